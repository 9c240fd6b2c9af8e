/** The run of a changed rule as a lesson. */
import { expect, test } from 'vitest';
import { bookmarksOf, loadLessonOptions, printWithRecording, questionsOf, runLesson } from '#scenario';
import { EN } from '#view/text';
import { loadAlgorithm } from '../core/algorithm.ts';
import { check, finish } from '../core/check/check.ts';
import { changeCheckOptions } from '../core/paper/changes.ts';
import { PAPER_SOURCE } from '../core/paper/source.ts';
import { recordedFrames } from '../core/recording.ts';
import { edited, native } from '../programs.testkit.ts';
import { OWN_EN } from '../text/en.ts';
import { noteOfChange, scenesOfChange } from './difference.ts';
import GOLDEN from './golden/lesson-v1.txt?raw';

const TEXT = { ...EN, own: OWN_EN };

async function played(source: string) {
  return runLesson(source, 'en', await loadLessonOptions(source, async (need) => loadAlgorithm(need ?? {})));
}

test('a failing run becomes a lesson with the same frames and scenes, and its source is not run', async () => {
  const source = edited(PAPER_SOURCE, ['if (!isFree || !isUpToDate)', 'if (!isUpToDate)']);
  const { scenario, verdict } = finish(check(native(source), changeCheckOptions(''))).failure ?? expect.unreachable();
  const frames = recordedFrames(scenario);
  const bookmarks = bookmarksOf(scenesOfChange(TEXT, frames, verdict, { name: 'Vote twice', note: noteOfChange(TEXT, source) }));
  const code = { ...scenario.cluster.code, source: 'throw new Error()' };
  const file = await printWithRecording({ scenario: { ...scenario, cluster: { ...scenario.cluster, code } }, bookmarks });
  const { ok, run } = await played(file);
  expect([ok, run?.frames.map(({ hash }) => hash)]).toEqual([true, frames.map(({ hash }) => hash)]);
  expect(run?.steps.map(({ name }) => name)).toEqual(bookmarks.map(({ name }) => name));
  expect(run?.steps[0]?.note).toMatch(/^Removed: “if \(!isFree \|\| !isUpToDate\).* Added: “if \(!isUpToDate\)/);
  expect(run?.scenario.cluster.code).toEqual(code);
});

test('a lesson with a recording of version 1 plays, and can ask about its run', async () => {
  const question = 'ask "Can a term have two leaders?"\n  choice "Yes" if leaders == 2\n  choice "No" if leaders < 2\n';
  const { ok, run } = await played(
    GOLDEN.replace(/beat "Vote twice".*\n/, `$&  ${question}`).replace(
      /^ {2}step \d+: beat "(?:Node|The change acts")(?!.*violated).*\n/gm,
      '',
    ),
  );
  expect([ok, run?.frames.at(-1)?.hash, run?.frames.at(-1)?.violations[0]?.property]).toEqual([
    true,
    6_511_815_595_135_580,
    'election-safety',
  ]);
  expect(run && questionsOf(run)[0]?.choices.map(({ isRight }) => isRight)).toEqual([true, false]);
});

test.each([
  ['another seed', (text: string) => text.replace(/^seed: \d+/m, 'seed: 0')],
  ['another cluster', (text: string) => text.replace('cluster:\n', 'cluster:\n  clientRetries: 7\n')],
  ['a missing command', (text: string) => text.replace(/^ {2}step \d+: partition.*\n/m, '')],
  ['a further command', (text: string) => text.replace('recording:', '  crash 1\nrecording:')],
  ['a scene after its end', (text: string) => text.replace('recording:', '  step 500: scene "Later"\nrecording:')],
  ['an instruction', (text: string) => text.replace(/^ {2}step \d+: partition/m, '  you "Do it."\n$&')],
])('a recorded lesson with %s is refused', async (_name, change) => {
  expect(await played(change(GOLDEN))).toMatchObject({ ok: false, trouble: { code: 'not-recorded' } });
});

test.each([
  ['"v1/', '"v2/'],
  ['"v1/', '"v1/AAAA'],
])('a recording that begins with %s changed to %s is refused', async (old, damaged) => {
  expect(await played(GOLDEN.replace(old, damaged))).toMatchObject({ ok: false, problems: [{ code: 'bad-recording' }] });
});
