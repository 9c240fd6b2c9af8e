/** The log of one member of a real cluster of three (etcd 3.5.30), whose leader was killed and which was then given a learner. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readRealLog, replay } from '../core/index.ts';
import { memoryFile } from '../core/real/bbolt.testkit.ts';
import { ETCD_WORDS } from '../text/index.ts';
import { recordingOf, termsOf, votedOf } from './index.ts';

const NAME = '0000000000000000-0000000000000000.wal';
const FILE = memoryFile(NAME, readFileSync(new URL(`../core/real/recorded-three/${NAME}`, import.meta.url)));

async function opened() {
  const log = await readRealLog([FILE]);
  return { ...replay(log), ...log, commit: log.commit };
}

test('each entry is a frame that says what was asked of whom', async () => {
  const log = await opened();
  const { frames } = recordingOf(ETCD_WORDS.en.realLog, log, { from: 0, to: log.steps.length });
  expect([4, 12, 14, 18].map((place) => frames[place]?.told)).toEqual([
    'Entry 5, term 2: Member 3306b66a51490eae is named n3. Proposed by n3',
    'Entry 13, term 2: Put city = Paris. Proposed by n2',
    'Entry 15, term 3: No-op: a new leader starts its term',
    'Entry 19, term 3: Add member 751b012b2918049e as a learner, http://127.0.0.1:32041. Proposed by n1',
  ]);
  expect(votedOf(ETCD_WORDS.en.realLog, log, 13)).toBe('In term 3, member n1 voted for n2.');
  expect(votedOf(ETCD_WORDS.en.realLog, log, 0)).toBeUndefined();
  expect(termsOf(log.steps)).toEqual([
    { term: 1, from: 0, count: 3 },
    { term: 2, from: 3, count: 11 },
    { term: 3, from: 14, count: 8 },
  ]);
});

test('a part of a long log has the same frames', async () => {
  const log = await opened();
  const [whole, part] = [0, 15].map((from) => recordingOf(ETCD_WORDS.zh.realLog, log, { from, to: 20 }));
  const shown = (frames = whole?.frames) => frames?.slice(-5).map(({ told }) => told);
  expect(part?.frames).toHaveLength(5);
  expect(shown(part?.frames)).toEqual(shown());
});
