import { expect, test } from 'vitest';
import { settledRun, until } from '#testkit/sim/run';
import { isTimerDecisive } from './timer-figure.ts';

const decisive = (frame) => frame.nodes.filter((node) => node.health === 'up' && isTimerDecisive(frame, node)).map(({ id }) => id);
const isQuiet = ({ flights }) => flights.length === 0;

test('timers matter from the loss of the leader until votes are requested', () => {
  const { world, leader } = settledRun();
  expect(decisive(until(world, isQuiet))).toEqual([]);
  expect(decisive(world.act({ type: 'crash', node: leader }))).toHaveLength(4);
  expect(decisive(until(world, (frame) => !isQuiet(frame)))).toEqual([]);
});

test('in a partition, only the timers beyond the leader’s reach matter', () => {
  const { world, leader } = settledRun();
  const isolated = (leader % 5) + 1;
  until(world, isQuiet);
  const groups = [[isolated], [1, 2, 3, 4, 5].filter((id) => id !== isolated)];
  expect(decisive(world.act({ type: 'partition', groups }))).toEqual([isolated]);
});
