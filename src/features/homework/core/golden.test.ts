/** Stored assignments and results must keep their meaning. That includes the variants that a student's id generates. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { fingerprintOf, readDocuments } from './documents.ts';
import { entryOf } from './entry.ts';
import { sheetOf } from './homework.testkit.ts';
import { marksOf, scoreOf } from './marks.ts';

const documentsIn = (name: string) =>
  readDocuments(readFileSync(new URL(`golden/${name}`, import.meta.url), 'utf8')).map(({ document }) => document);

test('a result of version 1 belongs to its assignment and keeps its full score', async () => {
  const [[assignment], [result]] = [documentsIn('assignment-v1.json'), documentsIn('result-v1.json')];
  const sheet = await sheetOf(assignment);
  expect(sheet.fingerprint).toBe(result.assignment);
  expect([scoreOf(await marksOf(sheet, result), sheet.tasks), sheet.tasks.length]).toEqual([20, 20]);
});

test('a result for an assignment of version 2 keeps its variants and its points', async () => {
  const [[assignment], [result]] = [documentsIn('assignment-v2.json'), documentsIn('result-for-v2.json')];
  const sheet = await sheetOf(assignment);
  const marks = await marksOf(sheet, result);
  expect([sheet.fingerprint, scoreOf(marks, sheet.tasks), scoreOf(marks, sheet.tasks, ['2.1'])]).toEqual([result.assignment, 18, 16.83]);
});

test('instructions, the due date and the id of a draft are not part of the fingerprint, but points are', () => {
  const [assignment] = documentsIn('assignment-v1.json');
  const withFirst = (change) => ({ ...assignment, items: assignment.items.with(0, { ...assignment.items[0], ...change }) });
  const same = [{ ...assignment, instructions: 'Alone.', due: '2027-03-01' }, withFirst({ draft: 'x', points: undefined })];
  expect(same.map(fingerprintOf)).toEqual(same.map(() => fingerprintOf(assignment)));
  expect(fingerprintOf(withFirst({ points: 5 }))).not.toBe(fingerprintOf(assignment));
});

test('a corrected assignment grades the results of its earlier version, and that version grades the new ones', async () => {
  const [first, corrected, old, recent] = ['assignment-v1.json', 'assignment-v3.json', 'result-v1.json', 'result-v2.json'].flatMap(
    documentsIn,
  );
  const scoreWith = async (assignment, document) => {
    const sheet = await sheetOf(assignment);
    return scoreOf((await entryOf(sheet, { ok: true, source: '', document })).marks, sheet.tasks);
  };
  const full = 10 * corrected.items.length;
  expect([await scoreWith(corrected, old), await scoreWith(corrected, recent), await scoreWith(first, recent)]).toEqual([full, full, 20]);
});

test('an assignment of version 6 regrades its earlier version, and a result of version 3 is regraded by another key', async () => {
  const [first, corrected, recent] = ['assignment-before-v6.json', 'assignment-v6.json', 'result-v3.json'].flatMap(documentsIn);
  const verdictsWith = async (assignment, document) => {
    const { marks, changed } = await entryOf(await sheetOf(assignment), { ok: true, source: '', document });
    return [...marks.map(({ verdict }) => verdict), ...changed];
  };
  const old = { ...recent, version: 1, assignment: fingerprintOf(first), seed: undefined, questions: undefined };
  expect(await verdictsWith(corrected, old)).toEqual(['right', 'right', 'right']);
  expect(await verdictsWith(first, recent)).toEqual(['wrong', 'right', 'wrong']);
});
