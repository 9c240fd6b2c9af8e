import { expect, test } from 'vitest';
import { type DraftStorage, Drafts } from './drafts.ts';

function storageOf(items: Map<string, string>, quota = Number.POSITIVE_INFINITY): DraftStorage {
  return {
    get length() {
      return items.size;
    },
    key: (index) => [...items.keys()][index] ?? null,
    getItem: (key) => items.get(key) ?? null,
    removeItem: (key) => void items.delete(key),
    setItem: (key, value) => {
      if (value.length > quota) throw new Error('QuotaExceededError');
      items.set(key, value);
    },
  };
}

/** Version 1, as released. It must always be read. */
const GOLDEN = [
  'flotilla/draft/1x9k2',
  '{"version":1,"source":"scenario: 选举\\nsteps:\\n  scene \\"a\\"\\n","savedAt":1798252800000}',
] as const;
const DRAFT = { id: '1x9k2', source: 'scenario: 选举\nsteps:\n  scene "a"\n', savedAt: 1_798_252_800_000 };

test('a draft is read and written in the released format', () => {
  expect(new Drafts(() => storageOf(new Map([GOLDEN]))).list()).toEqual([DRAFT]);
  const items = new Map<string, string>();
  new Drafts(() => storageOf(items)).write(DRAFT);
  expect([...items]).toEqual([GOLDEN]);
});

test('damaged and newer drafts are skipped and left in place, and two tabs keep each other’s drafts', () => {
  const foreign = { 'flotilla/draft/a': '{', 'flotilla/draft/b': 'null', 'flotilla/draft/c': '{"version":2,"source":"x","savedAt":1}' };
  const items = new Map(Object.entries(foreign));
  const [first, second] = [new Drafts(() => storageOf(items)), new Drafts(() => storageOf(items))];
  first.write(DRAFT);
  second.write({ ...DRAFT, id: 'later', savedAt: DRAFT.savedAt + 1 });
  expect(first.list().map(({ id }) => id)).toEqual(['later', DRAFT.id]);
  first.remove(DRAFT.id);
  first.remove('later');
  expect(Object.fromEntries(items)).toEqual(foreign);
});

test('a full storage keeps the last saved text, and the page the newest', () => {
  const items = new Map<string, string>([GOLDEN]);
  const drafts = new Drafts(() => storageOf(items, 200));
  const long = { ...DRAFT, source: 'x'.repeat(300) };
  drafts.write(long);
  expect([drafts.isSaved(DRAFT.id), drafts.list(), [...items]]).toEqual([false, [long], [GOLDEN]]);
  drafts.write(DRAFT);
  expect(drafts.isSaved(DRAFT.id)).toBe(true);
});

test('without any storage, drafts last as long as the page', () => {
  const drafts = new Drafts(() => {
    throw new Error('SecurityError');
  });
  drafts.write(DRAFT);
  expect([drafts.isSaved(DRAFT.id), drafts.list()]).toEqual([false, [DRAFT]]);
  drafts.remove(DRAFT.id);
  expect(drafts.list()).toEqual([]);
});
