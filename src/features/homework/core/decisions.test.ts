import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readAction, writeAction } from '#scenario';
import { readDocuments } from './documents.ts';
import { entryOf } from './entry.ts';
import { withVersion } from './format.ts';
import { Gradebook } from './gradebook.ts';
import { perfectResult, SAMPLE, sheetOf } from './homework.testkit.ts';
import { marksOf, scoreOf } from './marks.ts';
import { keepVariants } from './versions.ts';
import { decisionOf, tasksInOrder } from './worksheet.ts';

const golden = (name) => readDocuments(readFileSync(new URL(`golden/${name}`, import.meta.url), 'utf8'))[0].document;
const ASSIGNMENT = golden('assignment-v4.json');
const sheet = await sheetOf(ASSIGNMENT);
const entry = (document, of = sheet) => entryOf(of, { ok: true, source: document.student, document });

test('only an assignment with decisions needs version 4', () => {
  const versions = [ASSIGNMENT, { ...SAMPLE, earlier: {} }, SAMPLE].map((each) => withVersion({ ...each, version: 2 }).version);
  expect(versions).toEqual([4, 3, 1]);
});

test('students get the same kinds in different orders', () => {
  const [a, b] = ['1001', '1002'].map((student) =>
    tasksInOrder(sheet.sections[1], student).map((task) => decisionOf(sheet, task, student).decision.kind),
  );
  expect(a).not.toEqual(b);
  expect(a.toSorted()).toEqual(b.toSorted());
});

test('a classmate’s answers earn under half', async () => {
  expect(scoreOf(await marksOf(sheet, { ...perfectResult(sheet, '1001'), student: '1002' }), sheet.tasks)).toBeLessThan(21 / 2);
});

test('a corrected assignment keeps each student’s decisions', async () => {
  const corrected = await sheetOf(keepVariants(ASSIGNMENT, { ...ASSIGNMENT, items: ASSIGNMENT.items.toReversed() }));
  expect(decisionOf(corrected, corrected.sections[2].tasks[0], '1')).toEqual(decisionOf(sheet, sheet.tasks[0], '1'));
  expect(scoreOf((await entry(perfectResult(sheet, '1'), corrected)).marks, corrected.tasks)).toBe(21);
});

test('the chart of a rule counts the students by their wrong parts', async () => {
  const results = [{}, { term: 0 }, { term: 0 }, { accepts: false }].map((mistake, student) => {
    const result = perfectResult(sheet, `${student}`);
    return { ...result, answers: { 1.1: writeAction({ ...readAction(result.answers['1.1']), ...mistake }) } };
  });
  const book = new Gradebook(sheet, await Promise.all(results.map((each) => entry(each))));
  expect(book.answersTo(sheet.tasks[0]).map(({ answer, verdict, count }) => `${count} ${verdict} ${answer}`)).toEqual([
    '1 right ',
    '2 wrong term',
    '1 wrong accepts',
  ]);
});

test('common mistakes need version 5, and keep their keys', async () => {
  const assignment = golden('assignment-v5.json');
  const pitfalls = await sheetOf(assignment);
  const result = perfectResult(pitfalls, '1001');
  expect(withVersion({ ...assignment, version: 1 }).version).toBe(5);
  expect(scoreOf((await entry(result, pitfalls)).marks, pitfalls.tasks)).toBe(7);
  expect(result.answers).toMatchInlineSnapshot(`
    {
      "1.1": "no candidate 4 2 4 4 0 0 0",
      "1.2": "no leader 2 1 2 4 0 4 5",
      "1.3": "no leader 3 3 4 5 0 4 5",
      "1.4": "no follower 5 0 2 2 0 0 0",
      "1.5": "yes follower 3 1 2 2 0 0 0",
      "1.6": "yes follower 3 2 2 2 0 0 0",
      "1.7": "yes follower 2 5 3 2 1 0 0",
    }
  `);
});

test('the decisions of chapters need version 5, and keep their keys', async () => {
  const assignment = golden('assignment-v5-chapters.json');
  expect(withVersion({ ...assignment, version: 1 }).version).toBe(5);
  expect(perfectResult(await sheetOf(assignment), '1001').answers).toMatchInlineSnapshot(`
    {
      "1.1": "no candidate 3 3 2 2 0 0 0",
      "1.2": "yes follower 5 3 4 4 0 0 0",
      "1.3": "no follower 5 1 0 5 0 0 0",
      "1.4": "no follower 5 2 2 2 0 0 0",
      "1.5": "no leader 5 2 4 4 0 0 5",
      "2.1": "yes follower 3 1 2 2 1 0 0",
      "2.2": "yes follower 4 2 4 4 0 0 0",
      "2.3": "no follower 4 3 2 2 0 0 0",
      "2.4": "no follower 6 0 5 5 0 5 6",
      "3.1": "no follower 5 3 3 3 0 0 0",
      "3.2": "no follower 6 0 5 7 0 0 0",
      "3.3": "yes follower 5 0 2 2 1 0 0",
      "3.4": "yes follower 4 0 3 5 0 3 4",
      "3.5": "yes follower 4 3 3 5 0 0 0",
      "3.6": "no leader 4 3 5 6 0 0 6",
      "4.1": "no follower 5 0 3 4 0 0 0",
      "4.2": "no follower 4 0 4 5 0 0 0",
      "4.3": "yes follower 6 3 0 6 0 0 0",
      "5.1": "no leader 4 2 7 7 0 7 8",
      "5.2": "no leader 5 2 5 6 0 6 7",
      "6.1": "no follower 2 2 0 3 0 0 0",
    }
  `);
});
