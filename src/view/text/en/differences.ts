/** English: one sentence for each difference between etcd's Raft and the paper. */
import type { Index } from '#raft';

export const DIFFERENCES_EN = {
  title: 'etcd vs. paper',
  noOp: 'In etcd, a new leader appends a no-op entry at once; in the paper, Figure 2 appends only client commands, and section 8 adds the no-op.',
  configuration:
    'In etcd, a node uses a new configuration once it has applied the entry; in the paper, as soon as the entry is in its log.',
  rejectionHint: (from: Index, to: Index) =>
    `In etcd, the follower’s hint moves nextIndex from ${from} straight to ${to}; in the paper, Figure 2 decrements it by one for each rejection.`,
  pipelining:
    'In etcd, AppendEntries are pipelined, so one that arrives before its predecessor is rejected; in the paper, it would repeat the unacknowledged entries and be accepted.',
  savedCommit: (commit: Index) =>
    `In etcd, the commit index is saved, so this node restarts with commit index ${commit}; in the paper, it is volatile and restarts at 0.`,
  heartbeat:
    'In etcd, a heartbeat has no consistency check, so it succeeds although this log lacks entries; in the paper, it is an AppendEntries with prevLogIndex and prevLogTerm.',
  commitNotice:
    'In etcd, the leader sends its new commit index at once; in the paper, followers learn it from the next AppendEntries or heartbeat.',
  staleRequest:
    'In etcd, this request from an old term gets no reply; in the paper, the reply carries the current term, and the sender becomes a follower.',
  knownLeader:
    'In etcd, a node that knows the leader of its term denies the vote; in the paper, it would grant it, because it has not voted in this term.',
  voteLost:
    'In etcd, a candidate becomes a follower once a majority has denied its vote; in the paper, it remains a candidate until it times out or hears from a leader.',
  timerReset:
    'In etcd, every higher term resets the election timer; in the paper, only a granted vote or an AppendEntries from the current leader does.',
};
