import { expect, test } from 'vitest';
import type { LinkContent } from './codec.ts';
import { decodeLink } from './decode-link.ts';
import { GOLDEN_LESSON } from './golden-lesson-links.testkit.ts';
import { encodeLessonLink } from './lesson-link.ts';

const NO_PRESETS = () => undefined;

function opened(link: string): LinkContent {
  const decoded = decodeLink(link, NO_PRESETS);
  return decoded.ok ? decoded.value : expect.unreachable(decoded.problem.code);
}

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
