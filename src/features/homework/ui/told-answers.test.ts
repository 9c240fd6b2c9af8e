/** A scene's text must not answer its question where answers are hidden, and no question may lose its premise. */
import { expect, test, vi } from 'vitest';
import { COURSE, runLesson } from '#scenario';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { withoutAnswers } from '#ui/kit/lesson.ts';
import { SAMPLE, sheetOf } from '../core/homework.testkit.ts';
import { printedTask } from './printed-questions.ts';

await vi.hoisted(async () => (await import('#testkit/ui/state/without-browser')).withoutBrowser());

/** A lesson as the editor stored it before a question cleared its scene. */
const STORED = `scenario: An election
seed: 1
steps:
  step 5: scene "Soon there is a leader": The shortest timer wins.
  ask "Which node will be the next leader?": n == leader
  step 80: scene "": {explanation}
`;

async function shownBeside(source) {
  const sheet = await sheetOf({ ...SAMPLE, items: [{ type: 'lesson', source }] });
  const [task] = sheet.tasks;
  const { title = '', prompt } = printedTask('en', sheet, task, '1');
  const { name, note } = withoutAnswers(task.steps).scenes[task.position];
  return { paper: [title, ...prompt].join(' '), handout: `${name} ${note}`, identity: task.identity };
}

test('the text beside an offered question is omitted, unless the author keeps it, and the question stays the same', async () => {
  const [stored, kept] = [await shownBeside(STORED), await shownBeside(STORED.replace('ask', 'ask with text'))];
  expect(stored.paper + stored.handout).not.toMatch(/Soon|timer/);
  for (const text of [kept.paper, kept.handout]) expect(text).toContain('Soon there is a leader The shortest timer wins.');
  expect(kept.identity).toEqual(stored.identity);
});

test.each([
  ['the author’s own question', STORED.replace('Which node will be the next leader?', 'Who is it?').replace('{explanation}', 'That one.')],
  ['a hand-written lesson', STORED.replace('step 80: scene ""', 'when established: scene "Elected"')],
  ['a command before the answer', STORED.replace('  step 80', '  step 6: crash 5\n  step 80')],
])('the premise stays beside %s', async (_what, source) => {
  expect((await shownBeside(source)).paper).toContain('The shortest timer wins.');
});

test('a copy of a built-in lesson keeps every text', () => {
  const candidates = COURSE.filter(({ text }) => /(?:scene|beat) ""/.test(text));
  const steps = candidates.flatMap(({ text }) => runLesson(text, 'en', WITH_PROGRAMS).run.steps);
  expect(steps.filter(({ mayTellAnswer }) => mayTellAnswer)).toEqual([]);
});
