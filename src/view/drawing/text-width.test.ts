import { expect, test } from 'vitest';
import { codeWidth, fitText, labelWidth, lettersOf, letterWidth, textWidth } from './text-width.ts';

test('a Chinese character counts as two letters', () => {
  expect(['', 'x=7', '任期 2'].map(lettersOf)).toEqual([0, 3, 6]);
});

test('the widths by which logs divide their columns have no rounding error', () => {
  expect([letterWidth('command', 12), letterWidth('index', 12)]).toEqual([7, 6.5]);
});

test.each([textWidth, codeWidth, labelWidth])('a text is cut only if it is too wide by %o', (measure) => {
  const text = 'AppendEntries 追加条目';
  const width = measure(text, 12);
  expect(fitText(text, width, 12, measure)).toBe(text);
  const cut = fitText(text, width - 1, 12, measure);
  expect(cut).toMatch(/^AppendEntries.*…$/);
  expect(measure(cut, 12)).toBeLessThan(width);
});
