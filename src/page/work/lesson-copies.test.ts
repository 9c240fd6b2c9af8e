import { expect, test } from 'vitest';
import { draftWithText, lessonsOf } from './lesson-copies.ts';

const textOf = (title, seed = 1) => `scenario: ${title}\nseed: ${seed}\n`;
const DRAFTS = [
  { id: 'a', source: textOf('Votes', 2) },
  { id: 'b', source: textOf('Logs', 2) },
  { id: 'c', source: textOf('Logs', 3) },
];

test('a copy records the draft that has its text, whatever its line ends', () => {
  expect(draftWithText(DRAFTS, textOf('Logs', 3).replaceAll('\n', '\r\n'))).toBe('draft/c');
  expect(draftWithText(DRAFTS, textOf('Logs'))).toBe('draft/');
});

test.each([
  ['a renamed draft', textOf('Elections'), 'a', 'a outdated'],
  ['a copy without an id', textOf('Votes'), undefined, 'a outdated'],
  ['a copy with an id that an earlier release invented', textOf('Votes'), 'x', 'a outdated'],
  ['a current copy', textOf('Votes', 2), undefined, 'a current'],
  ['a title that two drafts have', textOf('Logs'), undefined, undefined],
  ['the same title with an id', textOf('Logs'), 'c', 'c outdated'],
  ['a new copy of a renamed draft', textOf('Elections'), 'draft/a', 'a outdated'],
  ['a new copy without a draft, whose title a draft has', textOf('Votes'), 'draft/', undefined],
  ['a new copy of a deleted draft, whose title another draft has', textOf('Votes'), 'draft/x', undefined],
  ['another lesson', textOf('Reads'), undefined, undefined],
])('%s', (_what, source, draft, found) => {
  const [lesson] = lessonsOf(DRAFTS, [{ source, draft }]);
  expect(lesson && `${lesson.id} ${lesson.isOutdated ? 'outdated' : 'current'}`).toBe(found);
});

test('of two parts with one title, only the edited one has a lesson', () => {
  const copies = [{ source: textOf('Votes', 2), draft: 'a' }, { source: textOf('Votes', 7) }];
  expect(lessonsOf(DRAFTS, copies).map((lesson) => lesson?.id)).toEqual(['a', undefined]);
});
