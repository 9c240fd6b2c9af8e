/** The lessons that show the harm of a mistake. Run with `-u` to record them again after changing their commands. */
import { expect, test } from 'vitest';
import { harmSource, loadLessonOptions, printWithRecording, recordRun, runLesson, runScenario } from '#scenario';
import { edited, native } from '../../programs.testkit.ts';
import { loadAlgorithm } from '../algorithm.ts';
import { changedSource, ruleChangeOf } from './changes.ts';
import { PAPER_PROGRAM } from './program.ts';
import { PAPER_SOURCE } from './source.ts';

const IDS = ['longer-log-wins', 'two-votes', 'vote-in-memory', 'always-truncate', 'check-index-only', 'commit-any-term'];
const scriptOf = (id) => harmSource(id).replace(/^recording:.*\n/m, '');

test.each(IDS)('%s is the recording of the program with that mistake', async (id) => {
  const source = id === 'two-votes' ? edited(PAPER_SOURCE, ['!isFree || ', '']) : changedSource(ruleChangeOf(id));
  const { run, trouble, problems } = runLesson(scriptOf(id), 'en', { program: native(source) });
  expect(trouble ?? problems).toBeUndefined();
  const recorded = await printWithRecording({ scenario: recordRun(run.scenario, run.frames) });
  await expect(scriptOf(id) + /^recording:.*\n/m.exec(recorded)[0]).toMatchFileSnapshot(`../../../../scenario/decision/harm/${id}.raft`);
});

test.each(IDS)('%s plays from its recording, and ends at its first violation', async (id) => {
  const source = harmSource(id);
  const { ok, run } = runLesson(source, 'zh', await loadLessonOptions(source, async (need) => loadAlgorithm(need)));
  expect([ok, run.frames.at(-1).violations[0].frame]).toEqual([true, run.steps.at(-1).frame]);
});

test.each(IDS)('the commands of %s do no harm with the unchanged rules', async (id) => {
  const source = harmSource(id);
  const { run } = runLesson(source, 'en', await loadLessonOptions(source, async (need) => loadAlgorithm(need)));
  const { code: _code, ...cluster } = run.scenario.cluster;
  expect(runScenario({ ...run.scenario, cluster }, run.frames.length + 50, { program: PAPER_PROGRAM }).last.violations).toEqual([]);
});
