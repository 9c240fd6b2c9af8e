import { expect, test } from 'vitest';
import { settledRun } from '../../run.testkit.ts';
import { Alignment } from './alignment.ts';
import { firstDifference } from './first-difference.ts';

const { world } = settledRun({ voters: 3 });
world.runTo(world.head.number + 20);
const STEP = world.head.number - 10;

/** Compares the run with a copy in which node 2 is changed from STEP on. */
function differenceWith(change) {
  const changed = world.frames.map((frame) =>
    frame.number < STEP ? frame : { ...frame, nodes: frame.nodes.with(1, { ...frame.nodes[1], ...change(frame.nodes[1]) }) },
  );
  const runs = [world.frames, changed].map((frames) => ({ frame: (number) => frames[number], head: () => frames.length - 1 }));
  return firstDifference(new Alignment(runs, []), undefined, 0);
}

test.each([
  ['role', () => ({ state: 'StatePreCandidate' })],
  ['term', ({ term }) => ({ term: term + 1 })],
  ['vote', () => ({ vote: 9 })],
  ['health', () => ({ health: 'down' })],
  ['log', ({ log }) => ({ log: { ...log, length: 0 } })],
  ['commit index', ({ commit }) => ({ commit: commit + 5 })],
  ['configuration', ({ conf }) => ({ conf: { ...conf, voters: [1, 2] } })],
  ['stored value', () => ({ pairs: new Map([['x', '1']]) })],
])('another %s is a difference', (_, change) => {
  expect(differenceWith(change)).toEqual({ frames: [STEP, STEP], node: 2, isAfterFirstCommand: false });
});

test('another reading of a timer is no difference', () => {
  expect(differenceWith(({ electionElapsed }) => ({ electionElapsed: electionElapsed + 1 }))).toBeUndefined();
});
