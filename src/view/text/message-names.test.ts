import { expect, test } from 'vitest';
import { MESSAGE_TYPES } from '#raft';
import { framesOfActs, presetScenario } from '#scenario';
import { DEFAULT_SETUP, LocalRun, SENT_TYPES } from '#sim';
import { playedOnce } from '#testkit/scenario/played';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { messageLabel } from '../frame/message-label.ts';
import { narrate } from '../step/clauses.testkit.ts';
import { factSentences } from '../step/fact-sentences.ts';
import { flightTip } from '../tips/marks.ts';
import { type Catalogue, noticeText } from './catalogue.ts';
import { EN } from './en.ts';
import { withMessageNames } from './message-names.ts';
import { ZH } from './zh.ts';

const ETCD = withMessageNames<Catalogue>(EN, 'etcd');
const PAPER_NAME = /RequestVote|AppendEntries|InstallSnapshot|(?<!Msg)TimeoutNow/;
const ETCD_NAME = /Msg[A-Z]/;

test('the paper’s names are the default, and every message between nodes has its own', () => {
  expect(withMessageNames(EN, 'paper')).toBe(EN);
  expect((['MsgVote', 'MsgAppResp', 'MsgSnap'] as const).map(EN.messageName)).toEqual([
    'RequestVote',
    'AppendEntries reply',
    'InstallSnapshot',
  ]);
  expect((['MsgVoteResp', 'MsgHeartbeatResp'] as const).map(ZH.messageName)).toEqual(['RequestVote 响应', '心跳响应']);
  for (const text of [EN, ZH]) {
    const names = SENT_TYPES.map(text.messageName);
    expect(new Set(names).size).toBe(SENT_TYPES.length);
    expect(names.join()).not.toMatch(ETCD_NAME);
  }
});

test('etcd’s names are its identifiers in both languages, and other texts are unchanged', () => {
  for (const text of [EN, ZH]) {
    const renamed = withMessageNames<Catalogue>(text, 'etcd');
    expect(MESSAGE_TYPES.map(renamed.messageName)).toEqual(MESSAGE_TYPES);
    expect(renamed.screen).toBe(text.screen);
  }
});

test.each(['figure-7', 'figure-8'])('%s: sentences and tooltips use only the chosen names', (id) => {
  const scenario = presetScenario(id, undefined, WITH_PROGRAMS) ?? expect.unreachable();
  const { frames } = playedOnce(scenario, framesOfActs(scenario) + 100);
  const allText = (text: Catalogue): string =>
    JSON.stringify(
      frames.map((frame, i) => [
        narrate(frame, frames[i - 1], text),
        factSentences(text, frame.facts),
        frame.flights.map((flight) => flightTip(flight, text)),
      ]),
    );
  for (const text of [EN, ZH]) {
    const [paper, etcd] = [allText(text), allText(withMessageNames<Catalogue>(text, 'etcd'))];
    expect([PAPER_NAME.test(paper), ETCD_NAME.exec(paper)?.[0]]).toEqual([true, undefined]);
    expect([ETCD_NAME.test(etcd), PAPER_NAME.exec(etcd)?.[0]]).toEqual([true, undefined]);
  }
});

test('breakpoints and link filters use the chosen names', () => {
  expect([EN, ETCD].map((text) => noticeText(text, 'breakpoint', 'sent:MsgApp:1:0').text)).toEqual([
    'Breakpoint: AppendEntries from node 1 is sent.',
    'Breakpoint: MsgApp from node 1 is sent.',
  ]);
  const filter = { drop: ['MsgHeartbeat'], hold: ['MsgVote'] } as const;
  expect([EN, ETCD, ZH].map((text) => text.faults.told.filterAll(filter, text.messageName))).toEqual([
    'Every link drops Heartbeat and holds RequestVote.',
    'Every link drops MsgHeartbeat and holds MsgVote.',
    '所有链路丢弃心跳，拦截 RequestVote。',
  ]);
});

test('a label on the ring shows the name where it fits', () => {
  const run = new LocalRun(DEFAULT_SETUP, 11);
  while (run.head.flights.length === 0) run.step();
  const { message } = run.head.flights[0] ?? expect.unreachable();
  expect([messageLabel(message, EN), messageLabel(message, ETCD)]).toEqual(['RequestVote', 'MsgVote']);
  const replies = (['MsgVoteResp', 'MsgAppResp'] as const).flatMap((type) =>
    [false, true].map((reject) => messageLabel({ type, reject }, EN)),
  );
  expect(replies).toEqual(['granted', 'denied', 'success', 'rejected']);
});
