import { expect, test } from 'vitest';
import { DEFAULT_SETUP } from '#sim';
import { lastTwo, settledRun } from '#testkit/sim/run';
import { resizeCommand } from './cluster-size.ts';

const clusterOf = (voters) => ({ setup: { ...DEFAULT_SETUP, voters }, frame: lastTwo(settledRun({ voters }).world)[1] });
const links = (text) => text.split(' ').map((link) => link.split('>').map(Number));

test.each([
  ['from the largest side', '2>1 3>1', '4>1 5>1'],
  ['to the largest side', '1>2 1>3', '1>4 1>5'],
])('added nodes inherit a one-way cut %s in the same direction', (_direction, cut, inherited) => {
  expect(resizeCommand({ type: 'topology', cut: links(cut) }, clusterOf(3), clusterOf(5))).toEqual({
    command: { type: 'topology', cut: links(`${cut} ${inherited}`) },
    effect: { type: 'joined', nodes: [4, 5] },
  });
});
