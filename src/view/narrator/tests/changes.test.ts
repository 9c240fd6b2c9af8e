/** Runs whose summaries once said that nothing had happened. tests/sentences/changes.test.ts checks seeded runs against an oracle. */

import { expect, test } from 'vitest';
import { readScenarioFile, runScenarioFile } from '#scenario';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { failedCandidacies } from '../../step/elections/failed-election.ts';
import { momentHeadline } from '../../step/playback.ts';
import { stepAt } from '../../step/step.ts';
import { narratedRun } from '../../step/stories.testkit.ts';
import { EN } from '../../text/en.ts';
import { ZH } from '../../text/zh.ts';
import { describeOutcome } from '../index.ts';
import { commandScenesOf } from '../range/command-scenes.ts';
import { led, MANUAL, timeout } from '../range/staging.testkit.ts';
import { sceneRows } from '../scene-rows.ts';
import { NARRATOR } from '../step/index.ts';
import { subjectOf } from '../subject.ts';
import { crash, demonstrate, heal, restart, write } from './demonstrations.testkit.ts';

const rowsOf = (run, text = EN) => sceneRows(run, commandScenesOf(run).all(), run.ownCommands.head(), text);
const captionOf = (run, text = EN) => {
  const { headline, reason, furtherNews } = rowsOf(run, text).at(-1).result;
  return [headline, reason, furtherNews].filter(Boolean).join(' ');
};

function play(parts) {
  const source = Object.entries(parts).map(([name, lines]) => `${name}:\n  ${lines.join('\n  ')}\n`);
  const { scenario, frames } = runScenarioFile(readScenarioFile(`scenario: test\n${source.join('')}`).file, WITH_PROGRAMS);
  return { ...narratedRun(scenario.cluster, frames), ownCommands: { after: 0, acts: () => scenario.acts, head: () => frames.length - 1 } };
}

const stepTexts = (run) =>
  Array.from({ length: run.ownCommands.head() }, (_, step) => stepAt(run, step + 1).sentences(EN)).map(
    ({ headline, reason }) => `${headline.text} ${reason?.text}`,
  );

const PAPER = ['algorithm: paper'];
const ELECTION = ['manual on', 'timeout 1', 'deliver-all'];
const LONGER_TAIL = ['1: 1 1; term 2; commit 2', '2: 1 1; term 2; commit 2', '3: 1 1 2 2; term 2; commit 2'];

test.each([
  [
    'Node 3 overwrote its conflicting entries 3 to 5.',
    { logs: ['1: 1 1 3 3', '2: 1 1 3 3', '3: 1 1 2 2 2; down'], steps: [...ELECTION, 'restart 3', 'timeout 1', 'deliver-all'] },
  ],
  [
    'Node 3 overwrote its conflicting entries 3 and 4.',
    { cluster: PAPER, logs: LONGER_TAIL, steps: [...ELECTION, 'put x = 1 at 1', 'deliver-all'] },
  ],
  [
    'Nodes 2, 3 and 4 overwrote their conflicting entry 2, which a majority had stored.',
    {
      cluster: PAPER,
      logs: [
        '1: 1 2; term 3; commit 1',
        '2: 1 2; term 3; commit 1',
        '3: 1; term 3; commit 1',
        '4: 1; term 3; commit 1',
        '5: 1 3; term 3; commit 1; down',
      ],
      steps: [...ELECTION, 'crash 1', 'restart 5', 'timeout 5', 'deliver-all', 'timeout 5', 'deliver-all'],
    },
  ],
  [
    'Node 2 stopped when an fsync failed.',
    { cluster: ['voters: 3', 'firstTimeouts: 150 250 280'], steps: ['when agreed: fail-flush 2', 'wait 1s', 'crash 1', 'wait 2s'] },
  ],
])('the last scene says “%s”', (sentence, parts) => {
  expect(captionOf(play(parts))).toContain(sentence);
});

const link = (settings) => () => ({ type: 'link', from: 1, to: 5, both: true, ...settings });

/** Node 1 leads, and has committed twelve writes that were given at once. */
function afterBurst(fault, options = {}) {
  const run = led(options).give(fault());
  const from = run.world.head.number;
  for (let value = 1; value <= 12; value += 1) run.write(`${value}`);
  return { run: run.wait(200_000), from };
}

const outcomeOf = ({ run, world }, from, text = EN) => describeOutcome(run, { from, to: world.head.number, state: undefined }, text);
const alsoOf = ({ lines }) => lines.find(({ key }) => key === 'changes')?.text.text;

test('a follower behind a slow link is named with its cause, in the caption, the summary and during playback', () => {
  const { run, from } = afterBurst(link({ latency: 2_000_000 }), { preVote: true });
  const outcome = outcomeOf(run, from);
  expect(alsoOf(outcome)).toBe('Node 5 is 12 entries behind because its link to the leader is slow.');
  expect(outcome.gist.text.text).toContain(alsoOf(outcome));
  expect(alsoOf(outcomeOf(run, from, ZH))).toBe('节点 5 落后 12 个条目，因为其与领导者之间的链路很慢。');
  expect(NARRATOR.lastingTroubleAt(run.run, run.world.head.number, EN)).toBe(
    'Node 5 is still behind because its link to the leader is slow.',
  );
  expect(NARRATOR.lastingTroubleAt(run.run, from, EN)).toBeUndefined();
});

test('a link that has been healed is not said to be slow, and the catch-up replaces “led throughout”', () => {
  const { run, from } = afterBurst(link({ latency: 2_000_000 }), { preVote: true });
  const before = run.world.head.number;
  run.give(heal());
  expect(stepAt(run.run, before + 1).sentences(EN).reason.text).toContain('Every link is back to its normal settings.');
  expect(alsoOf(outcomeOf(run, from))).toBe('Node 5 is 12 entries behind because its link to the leader was slow.');
  const { headline } = outcomeOf(run.wait(5_000_000), before + 1);
  const { subject } = subjectOf(run.run, { from: before + 1, to: run.world.head.number, state: undefined });
  expect([headline.text, subject.nodes]).toEqual(['Node 5 has caught up from the log.', [5]]);
});

test('a slow disk is blamed for a lag', () => {
  const { run, from } = afterBurst(() => ({ type: 'flush-latency', node: 5, micros: 2_000_000 }));
  expect(alsoOf(outcomeOf(run, from))).toMatch(/^Node 5 is \d+ entries behind because its disk is slow\.$/);
});

test('the lag of a node that is down, and one message of lag, are no news', () => {
  const { run, from } = afterBurst(() => ({ type: 'crash', node: 5 }));
  expect(alsoOf(outcomeOf(run, from))).toBeUndefined();
  const healthy = led();
  const start = healthy.world.head.number;
  healthy.write('1');
  for (let step = 0; step < 30; step += 1) expect(alsoOf(outcomeOf(healthy.wait(1), start))).toBeUndefined();
});

test('a majority that was lost and regained replaces “led throughout”', () => {
  const run = led({ voters: 3, firstTimeouts: [150, 290, 290] });
  const from = run.world.head.number;
  run.give({ type: 'crash', node: 2 }, { type: 'crash', node: 3 }).wait(2_000_000);
  const lost = run.world.head.number;
  run.give({ type: 'restart', node: 2 }).wait(100_000);
  expect(outcomeOf(run, from).headline.text).toMatch(/^The outage lasted 2(\.\d)? s, all of it without a majority\.$/);
  expect(outcomeOf(run, lost).headline.text).toBe(outcomeOf(run, from).headline.text);
});

test('the picture points at the nodes of a plain headline', () => {
  const run = demonstrate(
    { voters: 3 },
    () => ({ type: 'fail-flush', node: 1 }),
    () => ({ type: 'snapshot', node: 1 }),
    crash(2),
    restart(2),
  );
  const row = rowsOf(run).find(({ result }) => /stopped/.test(result.headline));
  expect([row.result.headline, row.points]).toEqual(['Node 1 stopped when an fsync failed.', [1]]);
});

test('the caption of an outcome names a leader in between, although its sentence is about a request', () => {
  const run = led();
  const from = run.world.head.number;
  for (const node of [2, 3]) run.give({ type: 'campaign', node }).settle();
  run.write('7').settle();
  const { headline, gist } = outcomeOf(run, from);
  expect(`${headline.text} ${gist.text.text}`).toContain('In between, node 2 won term 2.');
});

test('a request that was refused before a takeover is told in that order', () => {
  const run = demonstrate({}, [crash(3), write(7, 3)]);
  expect(rowsOf(run).at(-1).result.headline).toMatch(/^x=7 was refused before node \d took over\.$/);
});

test('a term is not called lost while the votes for its candidate are on their way', () => {
  const run = led({ voters: 3, firstTimeouts: [150, 290, 290] });
  run.give(MANUAL, { type: 'partition', groups: [[1, 2], [3]] }, timeout(2), timeout(3), timeout(3));
  expect(failedCandidacies(run.run, 2, run.world.head.number)).toEqual([]);
  run.give({ type: 'drop-all' });
  expect(failedCandidacies(run.run, 2, run.world.head.number).map(({ node }) => node)).toEqual([2, 3]);
});

test('writes that were given at once are not said to go on', () => {
  const { run } = afterBurst(heal).run;
  const headlines = run.moments().map((moment) => momentHeadline(run, moment, EN));
  expect(headlines).toContain('Clients send several writes at once');
  expect(headlines).not.toContain('Clients keep writing');
});

test('an outdated rejection is ignored, and an empty AppendEntries deletes nothing', () => {
  const hold = 'when inflight(2, 1, "AppendEntries reply") > 0: hold AppendEntries reply 2 -> 1';
  const steps = ['campaign 1', hold, 'wait 200ms', 'put x = 1 at 1', 'wait 200ms', 'release AppendEntries reply 2 -> 1', 'wait 30ms'];
  const late = stepTexts(play({ cluster: PAPER, logs: ['1: 1 1; term 1', '2: 1; term 1', '3: 1 1; term 1'], steps }));
  expect(late).toContainEqual(expect.stringContaining('Node 1 ignores an outdated rejection from node 2.'));
  expect(stepTexts(play({ cluster: PAPER, logs: LONGER_TAIL, steps: ELECTION }))).toContainEqual(
    expect.stringContaining('It keeps entries 3'),
  );
});
