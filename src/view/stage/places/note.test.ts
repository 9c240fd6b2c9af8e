import { expect, test } from 'vitest';
import { intersect } from '../stages.testkit.ts';
import { labelSizes } from './label-sizes.ts';
import { placeNote } from './note.ts';

const SIZES = labelSizes('medium');
const linesOf = (width, count) => [40, 21].slice(0, count).map((top) => ({ x: width / 2, left: 0, right: width, top, bottom: top + 18 }));
const words = (tone, ...wordings) => ({ type: 'words', tone, wordings });
const CAUSE = words('message', 'AppendEntries: x=1', 'x=1');
const FAULT = words('fault', 'slow disk');

test('a note takes its longest wording that fits', () => {
  expect(placeNote(linesOf(200, 1), [CAUSE], SIZES)[0].lines).toEqual(['AppendEntries: x=1']);
  expect(placeNote(linesOf(80, 1), [CAUSE], SIZES)[0].lines).toEqual(['x=1']);
});

test.each([1, 2])('with %i lines, a second item neither moves nor covers the first', (count) => {
  const [alone] = placeNote(linesOf(360, count), [CAUSE], SIZES);
  const [first, second] = placeNote(linesOf(360, count), [CAUSE, FAULT], SIZES);
  expect(first).toEqual(alone);
  expect(second.lines).toEqual(['slow disk']);
  expect(intersect(first, second)).toBe(false);
  expect(second.y === first.y).toBe(count === 1);
});

test('long words take both lines before they are cut', () => {
  const long = words('news', 'transfer to 3 aborted');
  expect(placeNote(linesOf(90, 2), [long], SIZES)[0].lines).toEqual(['transfer to 3', 'aborted']);
  expect(placeNote(linesOf(90, 1), [long], SIZES)[0].lines).toEqual([expect.stringMatching(/^transfer.*…$/)]);
});

test.each([44, 60])('news is left out where only a part of it would fit (%i px)', (width) => {
  expect(placeNote(linesOf(width, 1), [words('news', 'was leader')], SIZES)).toEqual([]);
});

test('a cause makes way along its line for a fault, but not for a lesser fact', () => {
  const cause = words('message', 'vote granted');
  expect(placeNote(linesOf(185, 1), [cause, FAULT], SIZES).map(({ lines }) => lines[0])).toEqual(['vote granted', 'slow disk']);
  expect(placeNote(linesOf(185, 1), [cause, words('fact', 'slow disk')], SIZES)).toEqual(placeNote(linesOf(185, 1), [cause], SIZES));
});
