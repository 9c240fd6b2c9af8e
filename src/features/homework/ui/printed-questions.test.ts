import { readFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { sheetOf } from '../core/homework.testkit.ts';
import { readJson } from '../core/index.ts';
import { isOmitted, printedTask } from './printed-questions.ts';

await vi.hoisted(async () => (await import('#testkit/ui/state/without-browser')).withoutBrowser());

const { document } = readJson(readFileSync(new URL('../core/golden/assignment-in-flight-2.0.0.json', import.meta.url), 'utf8'));
const sheet = await sheetOf(document);
const printed = sheet.tasks.map((task) => printedTask('en', sheet, task, '1-1'));

test('the first question of a lesson is printed with its scene', () => {
  expect(printed[0].title).toBe(sheet.tasks[0].steps[sheet.tasks[0].position].name);
  expect(printed[0].prompt.slice(0, 2)).toEqual(['The leader has sent the entry.', sheet.tasks[0].question.text]);
});

test('a later question reveals no earlier answer, and keeps its entry in the key', () => {
  expect(sheet.tasks.map(isOmitted)).toEqual([false, true, true, true]);
  const key = { answer: expect.stringMatching(/\S/), reasons: [expect.any(String)] };
  expect(printed.slice(1)).toEqual(Array(3).fill({ ...key, prompt: ['Answer this question in the lesson on screen.'], options: [] }));
});
