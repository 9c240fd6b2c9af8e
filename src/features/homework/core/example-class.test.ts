import { expect, test } from 'vitest';
import { entryOf } from './entry.ts';
import { exampleAssignment, exampleFiles } from './example-class.ts';
import { classListFor, Gradebook } from './gradebook.ts';
import { sheetOf } from './homework.testkit.ts';
import { mostMissed } from './missed-questions.ts';

const sheet = await sheetOf(exampleAssignment('Example'));

async function graded(label) {
  const files = exampleFiles(sheet, (number) => `${label} ${number}`);
  const entries = await Promise.all(files.slice(0, -1).map((file) => entryOf(sheet, file)));
  return new Gradebook(sheet, entries, {}, classListFor(entries, files.at(-1).table, {}));
}

test.each(['Student', '学生'])('twelve results labelled “%s” get various scores, and two need a decision', async (label) => {
  const book = await graded(label);
  expect(book.listed.size).toBe(11);
  expect(new Set(book.results.map(({ score }) => score)).size).toBeGreaterThan(2);
  expect(book.notes.map(({ kind, result }) => [kind, result.name])).toEqual([
    ['conflict', `${label} 4`],
    ['held', `${label} 9`],
  ]);
});

test('the questions are ranked by the points that the class lost on them', async () => {
  const book = await graded('Student');
  const missed = mostMissed(book).map((question) => question.missed);
  expect(missed).toEqual(missed.toSorted((a, b) => b - a));
  expect(missed.reduce((a, b) => a + b)).toBe(book.results.reduce((lost, { score }) => lost + book.maximum - score, 0));
});

test('a wrong answer ranks before a question that was left out', () => {
  const marks = sheet.tasks.map((_, at) => ({ verdict: at === 2 ? 'wrong' : 'unanswered' }));
  expect(mostMissed({ sheet, results: [{ marks }] })[0].task).toBe(sheet.tasks[2]);
});
