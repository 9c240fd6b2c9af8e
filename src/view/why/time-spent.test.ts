import { expect, test } from 'vitest';
import { led } from '../narrator/range/staging.testkit.ts';
import { outagesBetween } from '../summary/index.ts';
import { EN } from '../text/en.ts';
import { WHY_WORDS } from '../text/later/why.ts';
import { timeSpentAt } from './time-spent.ts';

const THREE = { voters: 3, firstTimeouts: [150, 290, 290] };

/** The run throws if a step after `reached` is read. */
function linesAt({ run }, step, reached = step) {
  const frame = (number) => (number <= reached ? run.frame(number) : expect.unreachable(`step ${number} was read`));
  const steps = { since: run.frame(step - 1).time, step, reached };
  return timeSpentAt({ ...run, frame }, steps, { ...EN, ...WHY_WORDS.en }).flatMap(({ title, parts }) => [
    title,
    ...parts.map(({ time, text }) => `${time} ${text}`),
  ]);
}

const withoutTimes = (lines) => lines.map((line) => line.replace(/[\d.]+ ms/, 'T'));
const timesOf = (lines) => lines.map((line) => Number(/([\d.]+) ms/.exec(line)[1]));

test('a write waits for a message, a disk and a reply, and the figures add up', () => {
  const run = led(THREE).give({ type: 'crash', node: 2 }).write('7').wait(100_000);
  const lines = linesAt(
    run,
    run.world.frames.findIndex(({ calls }) => calls[0]?.status === 'answered'),
  );
  expect(withoutTimes(lines)).toEqual([
    'The request “put x = 7” took T',
    'T for a message from node 1 to node 3',
    'T for node 3’s disk',
    'T for a message from node 3 to node 1',
  ]);
  const [whole, ...parts] = timesOf(lines);
  expect(parts.reduce((sum, part) => sum + part)).toBe(whole);
});

test('at a win, the outage has its first commit only if the user has come back from there', () => {
  const run = led(THREE).give({ type: 'crash', node: 1 }).wait(600_000);
  const win = run.world.frames.findIndex(({ nodes }) => nodes.some(({ state, term }) => state === 'StateLeader' && term > 1));
  const [{ end }] = outagesBetween(run.run, 0, run.world.head.number);
  const phases = ['T waiting for a timeout', 'T for the election'];
  expect(withoutTimes(linesAt(run, win))).toEqual(['The outage has so far lasted T', ...phases]);
  expect(withoutTimes(linesAt(run, win, end))).toEqual(['The outage lasted T', ...phases, 'T for the first commit']);
});

test('a request that has touched Manual has no time', () => {
  const run = led(THREE).write('7').give({ type: 'manual', on: true }, { type: 'manual', on: false }).wait(100_000);
  expect(
    linesAt(
      run,
      run.world.frames.findIndex(({ calls }) => calls[0]?.status === 'answered'),
    ),
  ).toEqual([]);
});

test('a partition that is healed at the same instant causes no outage, although a write waits for its commit', () => {
  const run = led(THREE)
    .give({ type: 'partition', groups: [[1], [2, 3]] })
    .write('7')
    .give({ type: 'heal-all' })
    .wait(300_000);
  expect(run.world.head.calls[0].status).toBe('answered');
  expect(outagesBetween(run.run, 0, run.world.head.number)).toEqual([]);
});
