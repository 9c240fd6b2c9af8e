/** Every type of claim has a check, and the checks reject claims that are untrue. */
import { expect, test } from 'vitest';
import { SettlingRun } from '../../src/view/narrator/range/outcome.testkit.ts';
import { QUOTED_TYPES } from '../../src/view/narrator/words/quoted.ts';
import { NARRATOR_EN } from '../../src/view/text/en/narrator/narrator.ts';
import { CHECKS } from './checks/checks.testkit.ts';
import { Evidence } from './evidence.testkit.ts';
import { holds } from './verify.testkit.ts';

test('every type of claim has a check', () => {
  expect(Object.keys(CHECKS).sort()).toEqual([...Object.keys(NARRATOR_EN.claims), ...QUOTED_TYPES, 'labelled'].sort());
});

const newRun = () => new SettlingRun({ voters: 3, firstTimeouts: [150, 290, 290] }, 1).wait(300_000);

const written = newRun();
const request = { frame: written.world.head.number + 1 };
const { to } = written.write('7').settle();

test.each([
  [{ type: 'led-throughout', node: 1 }, true],
  [{ type: 'led-throughout', node: 2 }, false],
  [{ type: 'verdict', requests: [request], verdict: 'committed' }, true],
  [{ type: 'verdict', requests: [request], verdict: 'refused' }, false],
  [{ type: 'write-lost', request, isAcknowledged: true }, false],
  [{ type: 'retried', request, nodes: [2], cause: { type: 'unanswered' } }, false],
  [{ type: 'repeated', request, indexes: [3], isRetry: false }, false],
  [{ type: 'fault', fault: { type: 'down', nodes: [3] } }, false],
  [{ type: 'leaders-listed', leaders: [{ node: 1, term: 1 }] }, true],
  [{ type: 'leaders-listed', leaders: [{ node: 1, term: 1, end: { cause: 'transfer' } }] }, false],
])('after one write, %j is %s', (claim, isTrue) => {
  expect(holds(new Evidence(written.run, 0, to), claim)).toBe(isTrue);
});

const cut = newRun();
const cutAt = cut.world.head.number;
cut.give({ type: 'flush-latency', node: 1, micros: 400_000 }, { type: 'cut', from: 1, to: 2, both: false }).settle();

test.each([
  [{ type: 'timed-out', follower: 2, leader: 1, cause: 'cut' }, true],
  [{ type: 'heard-nothing', follower: 2, leader: 1 }, true],
  [{ type: 'timed-out', follower: 3, leader: 1, cause: 'cut' }, false],
  [{ type: 'timed-out', follower: 2, leader: 1, cause: 'lost' }, false],
  [{ type: 'timed-out', follower: 2, leader: 1, cause: 'slow-disk' }, false],
  [{ type: 'timed-out', follower: 2, leader: 1, cause: 'clock-skew' }, false],
  [{ type: 'leader-stopped', leader: 1, isDiskFull: false }, false],
  [{ type: 'requests-dropped', candidate: 3, isPreVote: false, areAll: true }, false],
  [{ type: 'late-votes', slowness: 'disks', least: 408_000, longestTimeout: 300_000 }, false],
  [{ type: 'statement', statement: 'no-node-leads' }, false],
])('after a cut link and an idle slow disk, %j is %s', (claim, isTrue) => {
  expect(holds(new Evidence(cut.run, cutAt, cut.world.head.number), claim)).toBe(isTrue);
});
