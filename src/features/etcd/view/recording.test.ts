/** The log of one member of a real cluster of three (etcd 3.5.30), whose leader was killed and which was then given a learner. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { entriesOf, roleOf } from '#sim';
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

test('each entry is a frame: who belonged to the cluster, what was asked of whom, and how far the member was', async () => {
  const log = await opened();
  const { setup, frames } = recordingOf(ETCD_WORDS.en.realLog, log, { from: 0, to: log.steps.length });
  expect(setup.logs?.members).toEqual(['n1', 'n2', 'n3', 'n4']);
  expect([4, 12, 14, 18].map((place) => frames[place]?.told)).toEqual([
    'Entry 5, term 2: Member 3306b66a51490eae is named n3. Proposed by n3',
    'Entry 13, term 2: Put city = Paris. Proposed by n2',
    'Entry 15, term 3: No-op: a new leader starts its term',
    'Entry 19, term 3: Add member 751b012b2918049e as a learner, http://127.0.0.1:32041. Proposed by n1',
  ]);
  // Whoever proposed the entry stands out.
  expect(frames[12]?.event).toEqual({ type: 'line', node: 2 });
  // Before the new leader's first entry came, the member had voted for n2 in term 3.
  const [n1, n2] = frames[13]?.nodes ?? [];
  expect(n1).toMatchObject({ term: 3, vote: 2, commit: 14, conf: { voters: [1, 2, 3], learners: [] } });
  expect(entriesOf(n1?.log ?? expect.unreachable()).map(({ term }) => term)).toEqual([1, 1, 1, ...Array<number>(11).fill(2)]);
  expect(frames[18]?.nodes[0]?.conf).toMatchObject({ voters: [1, 2, 3], learners: [4] });
  expect(votedOf(ETCD_WORDS.en.realLog, log, 13)).toBe('In term 3 n1 voted for n2.');
  expect(votedOf(ETCD_WORDS.en.realLog, log, 0)).toBeUndefined();
  // Of the others a log says nothing.
  expect([roleOf(n2 ?? expect.unreachable()), n2?.term, n2?.log.length]).toEqual(['off', 0, 0]);
  expect(termsOf(log.steps)).toEqual([
    { term: 1, from: 0, count: 3 },
    { term: 2, from: 3, count: 11 },
    { term: 3, from: 14, count: 8 },
  ]);
});

test('a part of a long log has the same frames', async () => {
  const log = await opened();
  const [whole, part] = [0, 15].map((from) => recordingOf(ETCD_WORDS.zh.realLog, log, { from, to: 20 }));
  const shown = (frames = whole?.frames) => frames?.slice(-5).map(({ told, event, nodes }) => ({ told, event, nodes }));
  expect(part?.frames).toHaveLength(5);
  expect(shown(part?.frames)).toEqual(shown());
});
