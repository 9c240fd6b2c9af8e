/** Every fault is a link that anybody can open, and this is what people then read, in this order. */

import { expect, test } from 'vitest';
import { presetScenario, runScenario } from '#scenario';
import { narrate } from '#testkit/view/step/clauses';
import { EN } from '#view/text';

/** Every sentence of the preset's run and of some frames after its last act. */
function told(id: string): readonly string[] {
  const scenario = presetScenario(id, undefined) ?? expect.unreachable();
  const { frames } = runScenario(scenario, (scenario.acts.at(-1)?.after ?? 0) + 600);
  return frames.map((frame, i) => {
    const { what, because, so } = narrate(frame, frames[i - 1], EN, scenario.cluster);
    return [what, because, so].filter((sentence) => sentence !== undefined).join(' ');
  });
}

const WAL = '0{16}-0{16}\\.wal';
const STAYS_DOWN = 'Starting without it could lose acknowledged entries, so the node stays down\\.';

const STORIES: readonly (readonly [fault: string, preset: string, sentences: readonly string[]])[] = [
  [
    'a crash that takes what was not flushed',
    'leader-crash',
    [
      'Node 3 crashes\\. .*Its latest entries were not on disk yet, so its log ends at entry 2\\.',
      'Node 3 restarts; .*It reads 7 records of its log\\. Its log ends at entry 2 of term 1\\.',
    ],
  ],
  [
    'a crash with a chosen surviving prefix',
    'lucky-crash',
    [
      'Node 1 crashes; 2 unsynced writes still reached the disk\\. Nothing is lost, although these writes were not acknowledged\\.',
      'Node 1 restarts; .*Its log ends at entry 5 of term 1\\.',
    ],
  ],
  [
    'a torn record',
    'torn-record',
    [
      'Node 1 crashes during a write: 16 bytes of it are on disk\\. The next restart must detect the torn record',
      `Node 1 restarts; its log ends at entry 4, a torn record was truncated\\. .*The last record is torn: ${WAL} is truncated at byte 336\\. Its log ends at entry 4 of term 1\\.`,
    ],
  ],
  [
    'a slow flush',
    'slow-disk',
    [
      'An fsync on node 4 now takes 120 ms\\. The node’s votes and acknowledgements must wait for this slow disk\\.',
      'Node 4’s disk has its normal speed again\\.',
    ],
  ],
  [
    'a flush error',
    'failed-flush',
    [
      'Node 1’s next fsync will fail\\. The node will then stop',
      'Node 1 stops itself\\. An fsync has failed\\. It is unknown which writes reached the disk, so the node must not retry\\.',
      'Node 1 restarts; .*Its log ends at entry 4 of term 1\\.',
    ],
  ],
  [
    'a full disk',
    'full-disk',
    [
      'Node 1’s disk is full\\. The node stops at the next segment or snapshot, before it acknowledges anything\\.',
      'Node 1 stops itself\\. The disk is full\\. The node has acknowledged only persisted state\\.',
      'Node 1’s disk has free space again\\.',
      'Node 1 restarts; .*It reads 28 records of its log\\.',
    ],
  ],
  [
    'a flipped bit in the middle',
    'flipped-bit',
    [
      `One bit on node 1’s disk flips\\. It is in ${WAL}, at byte 151\\. It can be detected only at the next restart\\.`,
      `Node 1 cannot restart\\. Record 6 \\(entry\\), in ${WAL} at byte 120, does not match its checksum\\. ${STAYS_DOWN}`,
      'x=4 is committed\\.',
    ],
  ],
  [
    'a flipped bit in the tail',
    'flipped-tail',
    [`Node 1 cannot restart\\. Record 11, in ${WAL} at byte 288, cannot be read\\. ${STAYS_DOWN}`, 'x=4 is committed\\.'],
  ],
  [
    'a flipped bit in the header',
    'flipped-header',
    [`Node 1 cannot restart\\. Record 1, in ${WAL} at byte 0, differs from what was written\\. ${STAYS_DOWN}`, 'x=4 is committed\\.'],
  ],
  [
    'a flipped bit in a snapshot',
    'flipped-snapshot',
    [
      'It is in 0{15}1-0{15}4\\.snap, at byte 50\\.',
      'Its log lists 2 valid snapshots\\. The snapshot file 0{15}1-0{15}4\\.snap is damaged and skipped\\. It loads the snapshot up to entry 2 of term 1\\.',
    ],
  ],
  [
    'a lying flush',
    'lying-disk',
    [
      'From now on node 1’s disk reports success for fsync without writing\\. This is outside Raft’s fault model',
      'Node 1 crashes\\. .*Its latest entries were not on disk yet, so its log ends at entry \\d\\.',
      'Violated: Leader completeness, at node \\d in term \\d, entry \\d\\. If an entry is committed .*Expected: node 1’s disk lost synced writes\\. This is outside Raft’s fault model\\.',
    ],
  ],
  [
    'a stale disk restored',
    'stale-disk',
    [
      'Node 1’s disk is restored from an old backup\\. Its log lacks the last 4 records\\. This is outside Raft’s fault model',
      'Violated: Leader completeness, at node \\d in term \\d, entry \\d\\. If an entry is committed .*Expected: node 1’s disk was replaced by an old backup or another disk\\. This is outside Raft’s fault model\\.',
    ],
  ],
  [
    'a slow clock under a lease',
    'lease-drift',
    [
      'Node 1’s clock runs slow: a tick takes 200 % of its normal time\\. Its timeouts take longer',
      'Violated: Fresh reads, at node \\d in term \\d, entry \\d\\. .*checks its quorum only periodically.*In addition, node 1’s clock drifts\\.',
    ],
  ],
  [
    'answers that are lost by their type',
    'answers-lost',
    [
      'Link 2 → 1 drops AppendEntries reply\\. This applies to new messages of these types; all others pass\\.',
      'Link 2 → 1 has no message filter\\.',
      'All message filters are removed\\.',
    ],
  ],
  [
    'a lost disk',
    'lost-disk',
    [
      'Node 1’s disk is lost\\. Its votes are lost too, so it must never rejoin under its old ID\\. A new node can replace it\\.',
      'A new node, node 4, starts\\.',
    ],
  ],
  [
    'a snapshot whose fate is not reported',
    'snapshot-limbo',
    [
      'Node 2 no longer receives snapshot status reports\\. If a snapshot is lost now, its follower waits until the loss is reported\\.',
      'Node 2 is told that its snapshot for node 3 was lost\\. The leader stops waiting and will retry\\.',
      'Node 3 installs node 2’s snapshot up to entry \\d+',
    ],
  ],
  [
    'asynchronous storage writes',
    'async-writes',
    ['An fsync on node 3 now takes 100 ms\\.', 'x=4 is committed\\.', 'Node 3 has persisted (x=4|entries 5.*)\\.'],
  ],
  [
    'a client without an answer that asks again',
    'exactly-once',
    [
      'Node 1 crashes\\.',
      'The client got no response and retries at node 2: set x = 1 if it is absent\\. The request keeps its serial number, so it takes effect only once\\.',
      'Entry 4 is a retry of a request that took effect at entry 2 \\(set x = 1 if it is absent\\): the stored response is returned, and the request is not executed again\\.',
    ],
  ],
];

test.each(STORIES)('%s: %s', (_fault, preset, sentences) => {
  const all = told(preset);
  let from = 0;
  for (const sentence of sentences) {
    const found = all.slice(from).findIndex((each) => new RegExp(sentence).test(each));
    expect(found, `"${sentence}" in ${preset}, from step ${from}`).toBeGreaterThanOrEqual(0);
    from += found + 1;
  }
});
