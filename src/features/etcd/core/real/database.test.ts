/** The database reader against the store that wrote the changes, and on damaged files. */
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Random } from '#raft';
import { writes } from '../replica/entries.testkit.ts';
import { Replica } from '../replica/replica.ts';
import type { Change } from '../store/change.ts';
import { encodeEntry } from '../wire/entry.ts';
import { boltBytes, keyBucket, memoryFile, metaBucket } from './bbolt.testkit.ts';
import { fnv1a, viewOf } from './bbolt.ts';
import { FileError } from './files.ts';
import { type KeyQuery, listKeys, type RealStore } from './listing.ts';
import { openMemberFiles } from './member-files.ts';

/** Saved by `etcdctl snapshot save` from etcd 3.4.16. */
const BACKUP = new Uint8Array(readFileSync(new URL('recorded-restored/backup.db', import.meta.url)));
const ALL = { prefix: '', limit: 1_000, valueBytes: 1_000_000 };

async function storeIn(bytes: Uint8Array): Promise<RealStore> {
  return (await openMemberFiles([memoryFile('db', bytes)])).store ?? expect.unreachable();
}

const newest = (store: RealStore, query: Partial<KeyQuery> = {}) => listKeys(store, { ...ALL, revision: store.revision, ...query });

function puts(count: number, keys: number, value = 'v'): Change[] {
  return Array.from({ length: count }, (_, i) => {
    const kv = {
      key: `k${i % keys}`,
      value,
      createRevision: 2 + (i % keys),
      modRevision: i + 2,
      version: 1 + Math.floor(i / keys),
      lease: 0n,
    };
    return { main: i + 2, sub: 0, isDeletion: false, kv };
  });
}

const databaseOf = (changes: Iterable<Change>, meta = {}, pageSize?: number) =>
  boltBytes({ key: keyBucket(changes), meta: metaBucket(meta) }, pageSize);

test('every revision reads as in the store that made it, page by page, with any page size', async () => {
  const cases = fc.tuple(fc.array(writes, { minLength: 100, maxLength: 200 }), fc.constantFrom(1_024, 4_096, 65_536), fc.nat(), fc.nat(3));
  const property = fc.property(cases, async ([requests, pageSize, pick, extra]) => {
    const replica = new Replica({ shortestTtl: 1 });
    for (const [i, request] of requests.entries()) replica.apply(encodeEntry(BigInt(i), request), i + 1);
    const { changes, revision: last, compacted } = replica.store.image();
    const store = await storeIn(databaseOf(changes, compacted < 0 ? {} : { finishedCompactRev: compacted }, pageSize));
    expect(store.revision).toBe(last);
    const revision = store.oldestRevision + (pick % (last - store.oldestRevision + 1));
    const expected = replica.store.range({ key: '\0', rangeEnd: '\0' }, revision);
    const found = [];
    do {
      const page = await newest(store, { revision, limit: 1 + extra, after: found.at(-1)?.key });
      expect([page.count, page.skipped]).toEqual([expected.length, found.length]);
      found.push(...page.keys);
    } while (found.length < expected.length);
    expect(found).toEqual(expected.map((kv) => ({ ...kv, valueSize: kv.value.length })));
  });
  await fc.assert(property, { numRuns: 40 });
});

test('a compaction that was interrupted counts, and its leftover records do not', async () => {
  const store = await storeIn(databaseOf(puts(100, 10).slice(35), { finishedCompactRev: 20, scheduledCompactRev: 80 }));
  expect([store.oldestRevision, (await newest(store, { revision: 80 })).count]).toEqual([80, 10]);
});

test.each([0, 2])('the empty record of --bump-revision raises the revision and is no key, with %i later writes', async (later) => {
  const [bumped, [first, ...others]] = [1_000_000_004, puts(3, 3)];
  const at = (main) => ({ ...first, main, kv: { ...first.kv, modRevision: main } });
  const bumps = [...keyBucket([at(500), at(bumped)])].map(([key]) => [key, new Uint8Array(0)]);
  const after = Array.from({ length: later }, (_, i) => at(bumped + 1 + i));
  const store = await storeIn(boltBytes({ key: [...keyBucket([first, ...others]), ...bumps, ...keyBucket(after)], meta: [] }));
  expect(store.revision).toBe(bumped + later);
  for (const revision of [bumped, store.revision]) {
    expect(await newest(store, { revision })).toMatchObject({ count: 3, keys: [{ key: 'k0' }, { key: 'k1' }, { key: 'k2' }] });
  }
});

test('a large file is read in small pieces, with progress, and can be cancelled', async () => {
  const file = memoryFile('db', databaseOf(puts(400, 150, 'v'.repeat(30_000))));
  let longest = 0;
  const read = (offset: number, length: number) => {
    longest = Math.max(longest, length);
    return file.read(offset, length);
  };
  const fractions: number[] = [];
  const { store } = await openMemberFiles([{ ...file, read }], (_, done, total) => void fractions.push(done / total));
  const page = await newest(store ?? expect.unreachable(), { prefix: 'k14', valueBytes: 2 });
  expect([page.count, page.keys[1]]).toMatchObject([11, { key: 'k140', value: 'vv', valueSize: 30_000, version: 2 }]);
  expect(longest).toBeLessThan(file.size / 5);
  expect(fractions.length).toBeGreaterThan(5);
  expect(fractions).toEqual(fractions.toSorted((a, b) => a - b));
  await expect(openMemberFiles([file], () => Promise.reject(new Error('cancelled')))).rejects.toThrow('cancelled');
});

test('each kind of damage has its own error', async () => {
  const problemOf = (bytes: Uint8Array) =>
    storeIn(bytes).then(
      () => 'none',
      (error: FileError) => error.problem.code,
    );
  const database = BACKUP.slice(0, -32);
  const future = database.slice();
  for (const page of [0, 4_096]) {
    future[page + 20] = 3;
    viewOf(future).setBigUint64(page + 72, fnv1a(future.subarray(page + 16, page + 72)), true);
  }
  const loop = databaseOf(puts(300, 300));
  const branch = [...Array(loop.length / 4_096).keys()].find((page) => loop[page * 4_096 + 8] === 1) ?? expect.unreachable();
  const cases = {
    none: database,
    'bad-checksum': BACKUP.with(Buffer.from(BACKUP).lastIndexOf('Bern'), 0x62),
    truncated: BACKUP.slice(0, 12_288),
    'bad-meta': database.with(40, 9).with(4_096 + 40, 9),
    'bad-version': future,
    'not-etcd': boltBytes({ logs: [] }),
    damaged: loop.with(branch * 4_096 + 24, branch),
    'no-segment': new Uint8Array(8_192),
  };
  expect(await Promise.all(Object.values(cases).map(problemOf))).toEqual(Object.keys(cases));
  expect(await problemOf(BACKUP.slice(0, -5))).toBe('truncated');
  expect(await problemOf(databaseOf(puts(300, 300).toReversed()))).toBe('damaged');
  for (const offset of [16, 4_096 + 16]) {
    expect((await storeIn(database.with(offset, 0))).database?.hasDamagedMeta).toBe(true);
  }
});

test('a file with random damage opens or fails with a FileError', { timeout: 120_000 }, async () => {
  const runs = Number(process.env.FLOTILLA_FUZZ_RUNS ?? 2_000);
  const files = [BACKUP.slice(0, -32), databaseOf([...puts(700, 40), ...puts(703, 40, 'v'.repeat(3_000)).slice(700)], {}, 1_024)];
  const outcomes = new Set<string>();
  for (let seed = 0; seed < runs; seed++) {
    const random = new Random(seed);
    const bytes = (files[seed % 2] as Uint8Array).slice();
    const pageSize = seed % 2 === 0 ? 4_096 : 1_024;
    const page = () => random.below(bytes.length / pageSize) * pageSize;
    for (let count = 1 + random.below(4); count > 0; count--) {
      const [start, kind] = [page(), random.below(8)];
      // Headers and element tables are at the start of a page.
      const offset = start + random.below(kind % 2 === 0 ? 80 : pageSize);
      if (kind === 7) bytes.copyWithin(page(), start, start + pageSize);
      else if (kind >= 5) bytes.fill(random.below(2) * 255, offset, offset + 1 + random.below(16));
      else bytes[offset] = random.below(256);
      // A valid checksum lets damage in a meta page through.
      if (start < 2 * pageSize) viewOf(bytes).setBigUint64(start + 72, fnv1a(bytes.subarray(start + 16, start + 72)), true);
    }
    try {
      await newest(await storeIn(bytes), { limit: 5 });
      outcomes.add('opened');
    } catch (error) {
      if (!(error instanceof FileError)) throw new Error(`seed ${seed}`, { cause: error });
      outcomes.add(error.problem.code);
    }
  }
  expect([...outcomes]).toEqual(expect.arrayContaining(['opened', 'damaged', 'truncated', 'not-etcd']));
});
