/** The figures of "Inside etcd" stop at substeps that exist, and that show the subjects of their sections. */
import { expect, test } from 'vitest';
import { PRESETS, runLesson } from '#scenario';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { stagedRun } from '#ui/course/learn/figures/figure-stops.ts';
import { machineOf } from '../core/index.ts';
import { openInside } from './inside.testkit.ts';

/** Returns the substep of each stop in the Inside view. */
async function substepsOfFigure(id) {
  const played = runLesson(PRESETS.find((preset) => preset.id === id).text, 'en', WITH_PROGRAMS).run;
  const { scenario, steps, frames } = stagedRun(id, played, 'en', false).run;
  const { substepsAt } = await openInside(scenario, frames.length - 1);
  return steps
    .filter(({ inside }) => inside !== undefined)
    .map(({ frame, inside, name }) => {
      const substep = substepsAt(frame).filter(({ step }) => step.kind === inside.kind)[inside.place - 1];
      expect([machineOf(frames[frame]), substep?.step.kind], name).toEqual([inside.node, inside.kind]);
      return substep;
    });
}

test.each([
  ['inside-write', ['propc', 'readyc', 'advancec', 'recvc']],
  ['inside-election', ['tickc']],
  ['inside-raftexample', ['proposeC', 'commitC', 'confChangeC']],
  ['inside-restart', ['apply']],
  ['inside-snapshot', ['apply']],
  ['etcd-put', ['applyc']],
  ['inside-membership', ['propc', 'confc']],
])('%s lights %j', async (id, channels) => {
  const substeps = await substepsOfFigure(id);
  expect(substeps.flatMap(({ contents }) => contents.channels)).toEqual(expect.arrayContaining(channels));
});

test('the entries of async-writes enter and leave unstable', async () => {
  const substeps = await substepsOfFigure('async-writes');
  const unstable = substeps.map(({ scene }) => scene().cells.flatMap(({ row, index }) => (row === 'unstable' ? index : [])));
  expect(unstable).toEqual([[5], [5, 6, 7], [6, 7], []]);
});

test('etcd-pipeline changes its connection twice', async () => {
  const substeps = await substepsOfFigure('etcd-pipeline');
  expect(substeps.map(({ scene }) => scene().travelling.at(-1).connection)).toEqual(['stream', 'pipeline', 'pipeline', 'stream']);
});

test('inside-read ends with ReadStates', async () => {
  expect((await substepsOfFigure('inside-read')).at(-1).contents.rows.map(({ name }) => name)).toContain('ReadStates');
});

test('a Ready draws an entry as unsaved, as saved, and then as committed', async () => {
  const substeps = await substepsOfFigure('inside-write');
  const states = substeps.map(({ contents }) => contents.rows.flatMap(({ chips }) => chips.flatMap(({ state }) => state ?? [])));
  expect([states[1], states[2], states[5]]).toEqual([['in-memory'], ['stored'], ['committed']]);
});
