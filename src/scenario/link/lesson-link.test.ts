import { expect, test } from 'vitest';
import { questionsOf, runLesson } from '../course/own-lesson.ts';
import { judgeSolution } from '../course/solution.ts';
import { decodeLink, encodeLink, type LinkContent } from './codec.ts';
import { GOLDEN_LESSON, GOLDEN_SOLUTION } from './golden-lesson-links.testkit.ts';
import { encodeLessonLink } from './lesson-link.ts';

const NO_PRESETS = () => undefined;

function opened(link: string): LinkContent {
  const decoded = decodeLink(link, NO_PRESETS);
  return decoded.ok ? decoded.value : expect.unreachable(decoded.problem.code);
}

function lessonIn({ lesson }: LinkContent) {
  const played = runLesson(lesson?.source ?? '');
  return played.ok ? played.run : expect.unreachable();
}

test('a released lesson link opens with its title, scenes, views and answers', () => {
  const run = lessonIn(opened(GOLDEN_LESSON));
  expect(run.scenario.name).toBe('Who leads? 谁当选');
  expect(run.steps.map(({ name, view }) => [name, view?.name])).toEqual([
    ['Start', undefined],
    ['Elected', 'logs'],
    ['', 'logs'],
  ]);
  const answers = questionsOf(run).map(({ choices }) => choices.find(({ isRight }) => isRight));
  expect(answers).toMatchObject([{ node: 3 }, { text: '3' }]);
});

test('a released solution link keeps its goal, and the solution is checked again', async () => {
  const content = opened(GOLDEN_SOLUTION);
  expect(content.lesson?.isChallenge).toBe(true);
  expect(judgeSolution(lessonIn(content), content.scenario, content.step)).toMatchObject({ type: 'solved', commands: 1 });
  expect(opened(await encodeLink(content, NO_PRESETS))).toEqual(content);
});

test.each([
  `${GOLDEN_LESSON}).`,
  encodeURIComponent(GOLDEN_LESSON),
  `${GOLDEN_LESSON.slice(0, 60)}%0D%0A${GOLDEN_LESSON.slice(60)}`,
  `${GOLDEN_LESSON.replace('lesson', 'Lesson')}?utm_source=mail`,
])('a lesson link survives mail and chat: %#', (link) => {
  expect(opened(link).lesson).toEqual(opened(GOLDEN_LESSON).lesson);
});

test('a damaged link names its problem', async () => {
  const links = [
    GOLDEN_LESSON.slice(0, 91),
    '#lesson/v1/',
    GOLDEN_LESSON.replace('/v1/', '/v2/'),
    `${GOLDEN_LESSON}?run=`,
    await encodeLessonLink('scenario: x\nsteps:\n  explode 3'),
  ];
  const problems = links.map((link) => decodeLink(link, NO_PRESETS)).map((decoded) => !decoded.ok && decoded.problem.code);
  expect(problems).toEqual(['cut-off', 'cut-off', 'unknown-version', 'cut-off', 'wrong-shape']);
});
