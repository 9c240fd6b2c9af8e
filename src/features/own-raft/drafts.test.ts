import { expect, test } from 'vitest';
import { memoryStorage } from '#testkit/session/session';
import { check, finish } from './core/check/check.ts';
import { changeDrafts, DRAFTS_KEY, readDrafts } from './drafts.ts';
import { exerciseSource } from './exercises.ts';
import { native } from './programs.testkit.ts';

const VERSION_1 = '{"version":1,"sources":{"own":"// mine","two-votes":"// fixed"},"solved":["two-votes"],"selected":"two-votes"}';

test('drafts of version 1 are read, and a change keeps the other programs', () => {
  const storage = memoryStorage();
  storage.setItem(DRAFTS_KEY, VERSION_1);
  expect(
    changeDrafts(
      () => storage,
      (drafts) => ({ ...drafts, sources: { ...drafts.sources, own: '// new' } }),
    ),
  ).toBe(true);
  expect(readDrafts(storage)).toEqual({
    version: 1,
    sources: { own: '// new', 'two-votes': '// fixed' },
    solved: ['two-votes'],
    selected: 'two-votes',
  });
});

test.each(['{"version":2,"files":[]}', '{"version":1,"sources":{"own":'])('%s is reported and not overwritten', (stored) => {
  const storage = memoryStorage();
  storage.setItem(DRAFTS_KEY, stored);
  expect([
    changeDrafts(
      () => storage,
      (drafts) => drafts,
    ),
    storage.getItem(DRAFTS_KEY),
  ]).toEqual([false, stored]);
});

test.each([
  ['two-votes', 'persist-vote'],
  ['lost-entries', 'keep-entries'],
  ['early-commit', 'commit-term'],
] as const)('the exercise %s fails %s', (id, rule) => {
  expect(finish(check(native(exerciseSource(id)), { shrinks: false })).failure?.verdict.rule).toBe(rule);
});
