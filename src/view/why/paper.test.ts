import { expect, test } from 'vitest';
import { fetchProgram } from '#programs';
import { framesOfActs, presetScenario } from '#scenario';
import { DEFAULT_SETUP, LocalRun } from '#sim';
import { playedOnce } from '#testkit/scenario/played';
import { playPresetBeats } from '#testkit/scenario/presets/beats';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { namedType } from '../frame/looks.ts';
import { messageLabel } from '../frame/message-label.ts';
import { messageSentence } from '../network/inbox.ts';
import { eventSentences } from '../step/step-text.ts';
import { EN } from '../text/en.ts';
import { ZH } from '../text/zh.ts';
import { nodeLine } from '../text-view/node-line.ts';
import { paperGroundsOf } from './grounds.ts';
import { whyNot } from './not.ts';
import { questionsFor } from './not-questions.ts';

const ETCD_WORDS =
  /\bhint|may match|→\d|[Pp]robe|Replicate\b|Heartbeat|window|CheckQuorum|lease\b|snapshot|[Ll]earner|membership|configuration|no-op|proposal|ReadIndex|提示|探测|窗口|租约|快照|成员变更|undefined|NaN/;

function textsAt(frames, frame, setup, text) {
  const context = { frame, frameAt: (number) => frames[number], setup, text };
  const questions = [null, ...frame.nodes.map(({ id }) => ({ type: 'node', node: id }))].flatMap((asked) => questionsFor(frame, asked));
  const answers = questions.map((question) => whyNot(question, context));
  for (const { answer } of answers) expect(answer).not.toBe('');
  const lines = (line) => [line.text, ...(line.lines ?? []).flatMap(lines)];
  return [
    ...Object.values(eventSentences(frame, frames[frame.number - 1], text, true)),
    ...frame.flights.flatMap(({ message }) => [
      messageLabel(message, text),
      messageSentence(message, text),
      text.messageName(namedType(message)),
    ]),
    ...frame.nodes.flatMap((node) => lines(nodeLine(node, frame.time, setup, text))),
    ...answers.flatMap(({ answer, checkGroups }) => [
      answer,
      ...checkGroups.flatMap(({ checks }) => checks.flatMap(({ claim, detail }) => [claim, detail])),
    ]),
  ];
}

function expectPaperWords(frames, setup) {
  for (const frame of frames.filter(({ number }) => number % 3 === 1)) {
    const texts = [EN, ZH].flatMap((text) => textsAt(frames, frame, setup, text));
    expect(texts.filter((each) => ETCD_WORDS.test(each ?? ''))).toEqual([]);
  }
}

test.each(['paper-figure-7', 'paper-figure-8'])('%s is narrated and explained without etcd’s terms', (id) => {
  const scenario = presetScenario(id, undefined, WITH_PROGRAMS);
  expectPaperWords(playedOnce(scenario, framesOfActs(scenario) + 30).frames, scenario.cluster);
});

test('reads and refused requests are explained by the paper’s rules', async () => {
  const setup = { ...DEFAULT_SETUP, algorithm: 'paper' };
  const run = new LocalRun(setup, 11, { program: await fetchProgram(setup) });
  run.runTo(40);
  const leader = run.head.nodes.find(({ state }) => state === 'StateLeader').id;
  run.act({ type: 'request', node: leader, op: { type: 'get', key: 'x' } });
  const frame = run.act({ type: 'request', node: (leader % 5) + 1, op: { type: 'put', key: 'x', value: '1' } });
  const context = { frame, frameAt: (number) => run.frames[number], setup, text: EN };
  expect(whyNot({ type: 'not-served', call: 1 }, context).answer).toMatch(
    /committed and applied\. It is acknowledged by node \d \(1 of 3 needed/,
  );
  expect(whyNot({ type: 'not-served', call: 2 }, context).answer).toMatch(/dropped the request\. It was not the leader\.$/);
  run.runTo(70);
  expectPaperWords(run.frames, setup);
});

test('Figure 8 (c): the entry on a majority is not committed because of its term', async () => {
  const pieces = playPresetBeats('paper-figure-8', 1, 'en', { program: await fetchProgram({ algorithm: 'paper' }) });
  let piece = pieces.next();
  while (!piece.done) piece = pieces.next();
  const { scenario, beats } = piece.value;
  const { frames } = playedOnce(scenario, framesOfActs(scenario));
  const frame = frames[beats.find(({ name }) => name.startsWith('(c)')).frame];
  const context = { frame, frameAt: (number) => frames[number], setup: scenario.cluster, text: EN };
  expect(whyNot({ type: 'not-committed', node: 1, index: 2, term: 2 }, context)).toMatchObject({
    reason: 'older-term',
    answer: expect.stringContaining(
      'The entry is from term 2, so the leader can commit it only together with an entry from its current term, 4.',
    ),
  });
  const majority = frames.findLast(({ number, event }) => number < frame.number && event.flight?.message.from === 3);
  expect(paperGroundsOf(majority, frames[majority.number - 1]).map(({ rule }) => rule)).toEqual(['mayCommit']);
});
