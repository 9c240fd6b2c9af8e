/** The entries of a real etcd's log in words, in both languages. */
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { encodeEntry, readRealLog, replay } from '../core/index.ts';
import { memoryFile } from '../core/real/bbolt.testkit.ts';
import { requests, writes } from '../core/replica/entries.testkit.ts';
import { ETCD_WORDS } from '../text/index.ts';
import { askedText, listedAround, problemText, readAt, storeAfter, storeScene } from './index.ts';

const NAME = '0000000000000000-0000000000000000.wal';
const FILE = memoryFile(NAME, readFileSync(new URL(`../core/real/recorded/${NAME}`, import.meta.url)));

test('every entry says what it asks for', async () => {
  const { steps } = replay(await readRealLog([FILE]));
  const { en, zh } = ETCD_WORDS;
  expect(steps.map((step) => askedText(en.realLog, step))).toEqual([
    'Add member 1c358ac42401f744, http://127.0.0.1:31541',
    'No-op: a new leader starts its term',
    'Member 1c358ac42401f744 is named m1',
    'Set the cluster version to 3.4.0',
    'Put city = Berlin',
    'Put fruit = apple',
    'Put city = Paris',
    'Grant lease 7744a2a3382f1909 for 600 s',
    'Put lock/a = mine',
    'Transaction: 1 condition, 3 operations',
    'Delete fruit',
    'Revoke lease 7744a2a3382f1909',
    'Compact up to revision 4',
    'List alarms',
    'Put city = Bern',
    'Delete all keys with prefix nothing',
  ]);
  expect(
    steps.filter((step) =>
      /[a-z]{4,}/.test(askedText(zh.realLog, step).replace(/city|fruit|apple|lock|mine|nothin[gh]|http|Berlin|Paris|Bern/g, '')),
    ),
  ).toEqual([]);
  expect([0, 7, 15].map((place) => listedAround(steps, place).map(({ index }) => index))).toEqual([
    [1, 2, 3, 4, 5, 6, 7, 8, 9],
    [4, 5, 6, 7, 8, 9, 10, 11, 12],
    [8, 9, 10, 11, 12, 13, 14, 15, 16],
  ]);
});

test('the store after an entry is drawn from its last revisions as from the whole log', async () => {
  let older = 0;
  await fc.assert(
    fc.property(
      fc.array(writes, { minLength: 150, maxLength: 150 }),
      fc.array(requests, { minLength: 20, maxLength: 20 }),
      fc.integer({ min: 100, max: 169 }),
      (first, then, place) => {
        const asked = [...first, ...then];
        const run = replay({ entries: asked.map((each, i) => ({ index: i + 1, term: 1, type: 0, data: encodeEntry(BigInt(i), each) })) });
        const step = run.steps[place] ?? expect.unreachable();
        older += storeAfter(run, step).scene.olderRevisions;
        expect(storeAfter(run, step)).toEqual({ scene: storeScene(run.writes, step), table: readAt(run.writes, step.revision) });
      },
    ),
    { numRuns: 40 },
  );
  expect(older).toBeGreaterThan(0);
});

test('files that are no log are refused in a sentence', async () => {
  const { problem } = await readRealLog([memoryFile('db', new Uint8Array(5))]);
  expect(problemText(ETCD_WORDS.en.realLog, problem ?? expect.unreachable())).toMatch(/^None of these files is an etcd WAL segment/);
  const cut = await readRealLog([{ ...FILE, size: 0x350 }]);
  expect(problemText(ETCD_WORDS.en.realLog, cut.problem ?? expect.unreachable())).toBe(`${NAME} is truncated or corrupt at byte 832.`);
});
