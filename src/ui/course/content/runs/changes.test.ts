/** The lectures' runs, repeated with one changed rule. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { runLesson, runScenario, transferCommands, withChange } from '#scenario';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';

/** Returns the frames of the run, and those of the changed run, which goes on a little longer. */
function framesOf(id, change) {
  const { run } = runLesson(readFileSync(new URL(`${id}.raft`, import.meta.url), 'utf8'), 'en', WITH_PROGRAMS);
  const { scenario, frames, commands } = transferCommands(run, withChange(run.scenario.cluster, change), WITH_PROGRAMS);
  expect(commands.filter(({ notRepeated }) => notRepeated !== undefined)).toEqual([]);
  return [run.frames, runScenario(scenario, frames.length + 10, WITH_PROGRAMS).frames];
}

test.each([
  ['unit-overlap', 'vote-for-any-log'],
  ['unit-figure-8', 'commit-any-term'],
])('%s loses a committed entry under %s', (id, change) => {
  expect(framesOf(id, change).map((frames) => frames.at(-1).violations[0]?.property)).toEqual([undefined, 'leader-completeness']);
});

test('the node of unit-restart comes back without its vote under vote-in-memory', () => {
  expect(framesOf('unit-restart', 'vote-in-memory').map((frames) => frames.at(-1).nodes[1].vote)).toEqual([1, 0]);
});

test.each(['vote-for-any-log', 'longer-log-wins'])('the outdated candidate of unit-restriction wins under %s', (change) => {
  const wins = (frames) => frames.some(({ nodes }) => nodes[4].state === 'StateLeader');
  expect(framesOf('unit-restriction', change).map(wins)).toEqual([false, true]);
});
