/** Stored assignments and results must keep their meaning. That includes the variants that a student's id generates. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readDocuments } from './documents.ts';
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

test('links of version 1 hold the same documents', () => {
  expect(documentsIn('links-v1.txt')).toEqual([...documentsIn('assignment-v1.json'), ...documentsIn('result-v1.json')]);
});
