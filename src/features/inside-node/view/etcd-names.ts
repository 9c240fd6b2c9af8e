/** The step that shows each of etcd's names. docs/etcd-source.md lists the same rows, under the same headings. */
import type { NodeId } from '#raft';
import type { FrameNumber } from '#sim';
import type { NAMES_EN } from '../text/en/names.ts';

export interface EtcdName {
  readonly name: keyof typeof NAMES_EN;
  readonly preset: string;
  readonly step: FrameNumber;
  /** The node to look into, and its substep from 1. Without them, the step is a scene with its own view. */
  readonly node?: NodeId;
  readonly substep?: number;
}

export function fragmentOf({ preset, step, node, substep }: EtcdName): string {
  return `${preset}?step=${step}${node === undefined ? '' : `&view=inside:${node}&substep=${substep}`}`;
}

export const ETCD_NAMES: Readonly<Record<string, readonly EtcdName[]>> = {
  'A write': [
    { name: 'raftexample', preset: 'raftexample-curl', step: 21 },
    { name: 'httpKVAPI', preset: 'inside-raftexample', step: 4, node: 1, substep: 1 },
    { name: 'proposeC', preset: 'inside-raftexample', step: 4, node: 1, substep: 2 },
    { name: 'propc', preset: 'inside-write', step: 29, node: 3, substep: 2 },
    { name: 'MsgProp', preset: 'inside-write', step: 29, node: 3, substep: 2 },
    { name: 'Step', preset: 'inside-write', step: 30, node: 3, substep: 2 },
    { name: 'stepLeader', preset: 'inside-write', step: 29, node: 3, substep: 2 },
    { name: 'unstable', preset: 'inside-write', step: 29, node: 3, substep: 3 },
    { name: 'readyc', preset: 'inside-write', step: 29, node: 3, substep: 4 },
    { name: 'Ready', preset: 'inside-write', step: 29, node: 3, substep: 4 },
    { name: 'RawNode', preset: 'inside-write', step: 29, node: 3, substep: 4 },
    { name: 'raftNode', preset: 'inside-write', step: 29, node: 3, substep: 4 },
    { name: 'serveChannels', preset: 'inside-raftexample', step: 14, node: 1, substep: 2 },
    { name: 'Messages', preset: 'inside-write', step: 29, node: 3, substep: 5 },
    { name: 'MsgApp', preset: 'inside-write', step: 29, node: 3, substep: 5 },
    { name: 'bcastAppend', preset: 'write-cost', step: 191 },
    { name: 'rafthttp', preset: 'inside-write', step: 29, node: 3, substep: 5 },
    { name: 'stream', preset: 'inside-write', step: 29, node: 3, substep: 5 },
    { name: 'Entries', preset: 'inside-write', step: 29, node: 3, substep: 6 },
    { name: 'WAL', preset: 'inside-write', step: 29, node: 3, substep: 7 },
    { name: 'MemoryStorage', preset: 'inside-write', step: 29, node: 3, substep: 6 },
    { name: 'Advance', preset: 'inside-write', step: 30, node: 3, substep: 2 },
    { name: 'advancec', preset: 'inside-write', step: 30, node: 3, substep: 2 },
    { name: 'recvc', preset: 'inside-write', step: 31, node: 2, substep: 1 },
    { name: 'stepFollower', preset: 'inside-write', step: 31, node: 2, substep: 1 },
    { name: 'MsgAppResp', preset: 'inside-write', step: 35, node: 1, substep: 2 },
    { name: 'Progress.Match', preset: 'inside-write', step: 39, node: 3, substep: 1 },
    { name: 'raftLog.committed', preset: 'inside-write', step: 39, node: 3, substep: 2 },
    { name: 'CommittedEntries', preset: 'inside-write', step: 39, node: 3, substep: 3 },
    { name: 'commitC', preset: 'inside-raftexample', step: 42, node: 1, substep: 5 },
    { name: 'kvstore', preset: 'inside-raftexample', step: 42, node: 1, substep: 5 },
    { name: 'appliedIndex', preset: 'inside-write', step: 39, node: 3, substep: 5 },
    { name: 'MsgStorageAppend', preset: 'async-writes', step: 196, node: 3, substep: 6 },
    { name: 'MsgStorageApply', preset: 'async-writes', step: 244, node: 1, substep: 6 },
    { name: 'StateProbe', preset: 'flow-control', step: 10 },
    { name: 'RejectHint', preset: 'log-repair', step: 169 },
    { name: 'StateReplicate', preset: 'flow-control', step: 26 },
    { name: 'StateSnapshot', preset: 'flow-control', step: 65 },
    { name: 'Inflights', preset: 'flow-control', step: 47 },
    { name: 'MaxUncommittedEntriesSize', preset: 'uncommitted-limit', step: 33 },
    { name: 'MsgUnreachable', preset: 'unreachable', step: 43, node: 2, substep: 1 },
  ],
  'Clocks and elections': [
    { name: 'tickc', preset: 'inside-election', step: 4, node: 1, substep: 1 },
    { name: 'electionElapsed', preset: 'inside-election', step: 4, node: 1, substep: 1 },
    { name: 'MsgHup', preset: 'inside-election', step: 4, node: 1, substep: 1 },
    { name: 'HardState', preset: 'inside-election', step: 4, node: 1, substep: 3 },
    { name: 'MsgVote', preset: 'inside-election', step: 5, node: 1, substep: 2 },
    { name: 'stepCandidate', preset: 'inside-election', step: 5, node: 1, substep: 3 },
    { name: 'MsgVoteResp', preset: 'inside-election', step: 8, node: 2, substep: 2 },
    { name: 'heartbeatElapsed', preset: 'inside-write', step: 49, node: 3, substep: 1 },
    { name: 'MsgBeat', preset: 'inside-write', step: 49, node: 3, substep: 1 },
    { name: 'MsgHeartbeat', preset: 'inside-write', step: 49, node: 3, substep: 3 },
    { name: 'sendHeartbeat', preset: 'heartbeat-commit', step: 45 },
    { name: 'MsgHeartbeatResp', preset: 'inside-write', step: 31, node: 2, substep: 3 },
    { name: 'MsgPreVote', preset: 'disruptive-returner-prevote', step: 98, node: 2, substep: 4 },
    { name: 'MsgCheckQuorum', preset: 'transfer-timeout', step: 44, node: 2, substep: 1 },
    { name: 'MsgTransferLeader', preset: 'leadership-transfer', step: 83, node: 2, substep: 1 },
    { name: 'MsgTimeoutNow', preset: 'leadership-transfer', step: 108, node: 2, substep: 3 },
    { name: 'abortLeaderTransfer', preset: 'transfer-timeout', step: 44 },
  ],
  Reads: [
    { name: 'MsgReadIndex', preset: 'inside-read', step: 46, node: 1, substep: 2 },
    { name: 'ReadStates', preset: 'inside-read', step: 56, node: 1, substep: 2 },
    { name: 'ReadOnlyLeaseBased', preset: 'lease-read', step: 54 },
    { name: 'Lookup', preset: 'raftexample-curl', step: 71 },
  ],
  Membership: [
    { name: 'confChangeC', preset: 'inside-raftexample', step: 53, node: 1, substep: 1 },
    { name: 'ApplyConfChange', preset: 'inside-membership', step: 41, node: 3, substep: 5 },
    { name: 'confc', preset: 'inside-membership', step: 41, node: 3, substep: 5 },
    { name: 'ConfState', preset: 'inside-membership', step: 41, node: 3, substep: 5 },
    { name: 'ConfChangeAddLearnerNode', preset: 'learner', step: 63 },
    { name: 'ConfChangeV2', preset: 'joint-consensus', step: 56 },
    { name: 'errorC', preset: 'inside-raftexample', step: 68, node: 3, substep: 1 },
    { name: 'stopc', preset: 'inside-raftexample', step: 68 },
  ],
  'Snapshots and starts': [
    { name: 'maybeTriggerSnapshot', preset: 'inside-snapshot', step: 84 },
    { name: 'MsgSnap', preset: 'two-connections', step: 71, node: 2, substep: 4 },
    { name: 'pipeline', preset: 'two-connections', step: 71, node: 2, substep: 4 },
    { name: 'peer.pick', preset: 'etcd-pipeline', step: 226, node: 3, substep: 3 },
    { name: 'Ready.Snapshot', preset: 'inside-snapshot', step: 95, node: 3, substep: 4 },
    { name: 'MsgSnapStatus', preset: 'inside-snapshot', step: 97, node: 2, substep: 1 },
    { name: 'ReportSnapshot', preset: 'snapshot-limbo', step: 180 },
    { name: 'StartNode', preset: 'inside-start', step: 3, node: 3, substep: 1 },
    { name: 'replayWAL', preset: 'inside-restart', step: 111, node: 3, substep: 1 },
    { name: 'RestartNode', preset: 'inside-start', step: 152, node: 3, substep: 1 },
  ],
  'The etcd server': [
    { name: 'mvcc', preset: 'etcd-watch', step: 259 },
    { name: 'applyc', preset: 'inside-start', step: 152, node: 3, substep: 6 },
    { name: 'v3rpc', preset: 'etcd-put', step: 186 },
    { name: 'Txn', preset: 'etcd-txn', step: 222 },
    { name: 'Watch', preset: 'etcd-registry', step: 228 },
    { name: 'cmux', preset: 'etcd-gateway', step: 279 },
    { name: 'LeaseKeepAlive', preset: 'etcd-registry', step: 564 },
    { name: 'concurrency.Mutex', preset: 'etcd-lock', step: 248 },
    { name: 'NOSPACE', preset: 'etcd-full-disk', step: 301 },
    { name: 'Compact', preset: 'etcd-watch', step: 374 },
    { name: 'Defragment', preset: 'etcd-full-disk', step: 403 },
    { name: 'auto-compaction', preset: 'etcd-auto-compaction', step: 666 },
    { name: 'initial-cluster', preset: 'etcd-static', step: 3 },
    { name: 'discovery', preset: 'etcd-discovery', step: 28 },
    { name: 'longestConnected', preset: 'etcd-stop', step: 174 },
    { name: 'peer-cert-allowed-cn', preset: 'etcd-certificates', step: 203 },
  ],
};
