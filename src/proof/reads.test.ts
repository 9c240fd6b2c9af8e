/** Campaigns in which clients read while snapshots are sent and leaders are removed. `FLOTILLA_SEED` chooses other runs. */
import { expect, test } from 'vitest';
import { leaderOf } from '#sim';
import { sampleSize } from '#testkit/sample';
import { chaosRun } from './chaos.ts';

const FIRST = 1_000 * Number(process.env.FLOTILLA_SEED ?? 1);

const readAt = (node) => (node === undefined ? undefined : { type: 'request', node: node.id, op: { type: 'get', key: 'x' } });

function readDuringSnapshot(frame) {
  const behind = leaderOf(frame)?.progress.find(({ state }) => state === 'StateSnapshot');
  return frame.number % 5 === 0 ? readAt(behind) : undefined;
}

function readAtRemovedLeader({ number, nodes }) {
  const leader = nodes.find(({ health, state }) => health === 'up' && state === 'StateLeader');
  if (leader === undefined || number % 10 !== 0) return undefined;
  if (!leader.conf.voters.includes(leader.id)) return readAt(leader);
  const changes = [{ type: 'ConfChangeRemoveNode', nodeId: leader.id }];
  return number % 100 === 0
    ? { type: 'conf-change', node: leader.id, changes, transition: 'ConfChangeTransitionAuto', v1: false }
    : undefined;
}

const leavesReadWaiting = ({ nodes }) =>
  nodes.some(({ reads = [], applied }) => reads.some(({ waitsFor, index }) => waitsFor === 'apply' && index <= applied));

test.each([
  [
    'a snapshot completes a read',
    readDuringSnapshot,
    { voters: 3, snapshotEvery: 1, catchUpEntries: 0, bandwidth: 100_000, snapshotBytes: 4_000, reorder: true },
  ],
  ['a removed leader is asked for a read', readAtRemovedLeader, { stepDownOnRemoval: false }],
])(
  'every history is linearizable, and no confirmed read is forgotten, when %s',
  (probe, aim, cluster) => {
    const options = { aim, cluster: { ...cluster, leaseReads: false }, events: 600, liveness: false, goal: leavesReadWaiting };
    const runs = Array.from({ length: sampleSize(500, 40) }, (_, i) => chaosRun(FIRST + i, options));
    expect(runs.flatMap(({ seed, failure, reached }) => (failure || reached ? { seed, failure, reached } : []))).toEqual([]);
    expect(runs.filter(({ probes }) => probes.has(probe)).length).toBeGreaterThan(1);
  },
  120_000,
);
