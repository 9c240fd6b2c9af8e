import { expect, test } from 'vitest';
import { withTitle } from '#scenario';
import { titleOf } from './drafts.ts';

test.each(['A \\ "B"', 'A \\ B', '\\"', 'C# and \\n', '选举 "1"'])('the title %s is listed as it was typed', (title) => {
  expect(titleOf(withTitle('scenario: x\n', title))).toBe(title);
});

test.each(['scenario: Terms  # week 3\r\n', 'scenario: x\ntitle: "\\u0054erms" # week 3\n'])('%j has the title Terms', (source) => {
  expect(titleOf(source)).toBe('Terms');
});
