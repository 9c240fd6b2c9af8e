/** The unit's homework, as Create writes it and Homework grades it. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { unitAssignment } from '#features/create/ui/unit/assignment.ts';
import { perfectResult, sheetOf } from '#features/homework/core/homework.testkit.ts';
import { entryOf, pointsOf, readJson, scoreOf } from '#features/homework/core/index.ts';

const first = await sheetOf(readJson(readFileSync('src/features/homework/core/golden/unit-edition-1.json', 'utf8')).document);
const current = await sheetOf(readJson(unitAssignment('en', first.assignment.seed)).document);

test('most points are for questions that differ between students', () => {
  expect([pointsOf(current.tasks.filter(({ identity }) => identity.variant)), pointsOf(current.tasks)]).toEqual([38, 46]);
});

test('every answer to the first edition counts there, and in the current one', async () => {
  const received = { ok: true, source: '', document: perfectResult(first, '1001') };
  const { marks, changed } = await entryOf(current, received, { [first.fingerprint]: first.questions });
  expect(scoreOf((await entryOf(first, received)).marks, first.tasks)).toBe(20);
  expect([changed, marks.filter(({ verdict }) => verdict === 'right').length]).toEqual([[], first.tasks.length]);
});
