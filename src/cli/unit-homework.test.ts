/** The unit's homework, as Create writes it and Homework grades it. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { unitAssignment } from '#features/create/ui/unit/assignment.ts';
import { perfectResult, sheetOf } from '#features/homework/core/homework.testkit.ts';
import { entryOf, pointsOf, readJson, scoreOf } from '#features/homework/core/index.ts';
import { DECISION_KINDS } from '#scenario';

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

test('the decisions follow the chapters, and include those of every role', () => {
  const sets = current.assignment.items.flatMap(({ role }) => role ?? []);
  const kinds = current.tasks.flatMap(({ type, kind, isPitfall }) => (type === 'decision' && !isPitfall ? kind : []));
  expect(sets).toEqual(['elections', 'replication', 'pitfalls', 'repair', 'restriction', 'commit-rule', 'persistence']);
  expect(kinds.toSorted()).toEqual(Object.values(DECISION_KINDS).flat().toSorted());
});

test('the second edition’s answers as a follower and a leader count in the current one', async () => {
  const items = ['follower', 'leader'].map((role) => ({ type: 'decisions', role }));
  const second = await sheetOf({ ...current.assignment, version: 4, items });
  const { marks, changed } = await entryOf(current, { ok: true, source: '', document: perfectResult(second, '1001') });
  expect([changed, scoreOf(marks, current.tasks)]).toEqual([[], 14]);
});
