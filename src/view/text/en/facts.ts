/** English: one sentence for every fact that a Raft core or its node reports. */

import type { ConfState, EntryId, NodeId } from '#raft';
import type { AnyFact, FactOf } from '../../frame/fact-types.ts';
import type { MessageNamer } from '../message-names.ts';

/** These are told with sentences of the catalogue; see narrate/facts.ts. */
type ToldElsewhere = 'Recovered' | 'Stopped' | 'Applied' | 'RequestRepeated' | 'RequestTooOld';
type FactSentences = { readonly [T in Exclude<AnyFact['type'], ToldElsewhere>]: (fact: FactOf<T>, nameOf: MessageNamer) => string };

const place = ({ term, index }: EntryId): string => (index === 0 ? 'the start of the log' : `entry ${index} of term ${term}`);
const ids = (list: readonly NodeId[]): string => (list.length === 0 ? 'none' : list.join(', '));
const members = ({ voters, votersOutgoing, learners }: ConfState): string =>
  `voters ${ids(voters)}${votersOutgoing.length === 0 ? '' : `, outgoing voters ${ids(votersOutgoing)}`}${learners.length === 0 ? '' : `, learners ${ids(learners)}`}`;
const peer = (fact: { readonly progress: { readonly id: NodeId } }): string => `node ${fact.progress.id}`;
const pre = (voteType: string): string => (voteType.startsWith('MsgPre') ? 'pre-vote' : 'vote');

const REFUSED_CHANGE = {
  pending: 'another one is in progress',
  'new-leader': 'it must first commit an entry of its own term',
  'still-joint': 'the cluster must leave joint consensus first',
  'not-joint': 'the cluster is not in joint consensus',
};
const REFUSED_SNAPSHOT = {
  'not-newer': 'it is not newer',
  'not-member': 'its configuration does not include this node',
  'log-matches': 'the log already has all its entries',
};
export const UNPROMOTABLE = {
  'not-member': 'it is not a voter',
  learner: 'it is a learner',
  'snapshot-pending': 'a snapshot is still being restored',
};

const ROLES: Pick<
  FactSentences,
  'SwitchedConfig' | 'NewRaft' | 'BecameFollower' | 'BecamePreCandidate' | 'BecameCandidate' | 'BecameLeader'
> = {
  SwitchedConfig: ({ config }) => `The configuration is now: ${members(config)}.`,
  NewRaft: ({ term, commit, last }) => `The Raft core starts in term ${term} with commit index ${commit}; its log ends at ${place(last)}.`,
  BecameFollower: ({ term, lead }) => `It became a follower in term ${term}${lead === 0 ? '' : `; the leader is node ${lead}`}.`,
  BecamePreCandidate: ({ term }) => `It became a pre-candidate in term ${term}.`,
  BecameCandidate: ({ term }) => `It became a candidate in term ${term}.`,
  BecameLeader: ({ term }) => `It became leader in term ${term}.`,
};

const ELECTIONS: Pick<
  FactSentences,
  | 'HupIgnored'
  | 'Unpromotable'
  | 'CampaignBlocked'
  | 'ElectionStarted'
  | 'VoteRequested'
  | 'VoteReceived'
  | 'VoteRejectionReceived'
  | 'VotesCounted'
  | 'VoteCast'
  | 'VoteRejected'
  | 'VoteIgnored'
  | 'HigherTermReceived'
  | 'LowerTermIgnored'
  | 'LowerTermAppendIgnored'
  | 'QuorumLost'
  | 'TimeoutNowIgnored'
  | 'TimeoutNowReceived'
  | 'LeaderForgotten'
  | 'ForgetLeaderRefused'
> = {
  HupIgnored: () => 'It is already the leader and ignores the election timeout.',
  Unpromotable: ({ reason }) => `It cannot start an election: ${UNPROMOTABLE[reason]}.`,
  CampaignBlocked: () => 'It cannot start an election: a membership change in its log is not applied yet.',
  ElectionStarted: ({ term }) => `It starts a new election from term ${term}.`,
  VoteRequested: ({ voteType, to, term, last }) =>
    `It requests a ${pre(voteType)} for term ${term} from node ${to}; its log ${last.index === 0 ? 'is empty' : `ends at ${place(last)}`}.`,
  // The fact has the receiver's own term, whereas a pre-vote is for the next one.
  VoteReceived: ({ voteType, from, term }) => `In term ${term}, it received a ${pre(voteType)} from node ${from}.`,
  VoteRejectionReceived: ({ voteType, from }) => `It received a ${pre(voteType)} rejection from node ${from}.`,
  VotesCounted: ({ voteType, granted, rejected }) =>
    `It has received ${granted} ${pre(voteType)}${granted === 1 ? '' : 's'} and ${rejected} ${rejected === 1 ? 'rejection' : 'rejections'}.`,
  VoteCast: ({ voteType, candidate, term }) => `It cast its ${pre(voteType)} for node ${candidate} in term ${term}.`,
  VoteRejected: ({ voteType, candidate, last, candidateLast }) =>
    `It rejected the ${pre(voteType)} request of node ${candidate}; its log ends at ${place(last)}, the candidate’s at ${place(candidateLast)}.`,
  VoteIgnored: ({ candidate, remaining }) =>
    `It ignored the vote request of node ${candidate}: the leader’s lease is valid for ${remaining} more ${remaining === 1 ? 'tick' : 'ticks'}.`,
  HigherTermReceived: ({ messageType, from, messageTerm, term }, nameOf) =>
    `It received ${nameOf(messageType)} from node ${from} with a higher term: ${messageTerm}, own term ${term}.`,
  LowerTermIgnored: ({ messageType, from, messageTerm, term }, nameOf) =>
    `It ignored ${nameOf(messageType)} from node ${from} with a lower term: ${messageTerm}, own term ${term}.`,
  LowerTermAppendIgnored: ({ messageType, messageTerm, term }, nameOf) =>
    `It ignored ${nameOf(messageType)} from its storage with a lower term: ${messageTerm}, own term ${term}.`,
  QuorumLost: () => 'It stepped down: the quorum was not active for an election timeout.',
  TimeoutNowIgnored: ({ from }, nameOf) => `It ignored ${nameOf('MsgTimeoutNow')} from node ${from}.`,
  TimeoutNowReceived: ({ from }, nameOf) => `It received ${nameOf('MsgTimeoutNow')} from node ${from} and starts an election at once.`,
  LeaderForgotten: ({ lead }) => `It forgot its leader, node ${lead}.`,
  ForgetLeaderRefused: () => 'It did not forget its leader, because reads are lease-based.',
};

const REQUESTS: Pick<
  FactSentences,
  | 'ProposalDroppedNoLeader'
  | 'ProposalNotForwarded'
  | 'ProposalDroppedInTransfer'
  | 'ProposalOverLimit'
  | 'ConfChangeIgnored'
  | 'AutoLeaveProposed'
  | 'AutoLeaveRefused'
  | 'TransferToLearnerIgnored'
  | 'TransferRepeated'
  | 'TransferReplaced'
  | 'TransferToSelfIgnored'
  | 'TransferStarted'
  | 'TimeoutNowAtOnce'
  | 'TimeoutNowAfterCatchUp'
  | 'TransferDroppedNoLeader'
  | 'ReadDroppedNoLeader'
  | 'ReadAnswerMalformed'
> = {
  ProposalDroppedNoLeader: () => 'It dropped the proposal: no leader.',
  ProposalNotForwarded: ({ lead }) => `It dropped the proposal: forwarding to the leader, node ${lead}, is disabled.`,
  ProposalDroppedInTransfer: ({ transferee }) => `It dropped the proposal: a leadership transfer to node ${transferee} is in progress.`,
  ProposalOverLimit: () => 'It dropped the proposal: too many uncommitted bytes in the log.',
  ConfChangeIgnored: ({ reason }) => `It ignored the membership change and appended a no-op entry: ${REFUSED_CHANGE[reason.type]}.`,
  AutoLeaveProposed: () => 'It initiated the automatic transition out of joint consensus.',
  AutoLeaveRefused: () => 'It could not initiate the transition out of joint consensus and will retry.',
  TransferToLearnerIgnored: ({ transferee }) => `It ignored the leadership transfer: node ${transferee} is a learner.`,
  TransferRepeated: ({ transferee }) => `It ignored the request: a transfer to node ${transferee} is in progress.`,
  TransferReplaced: ({ transferee }) => `It aborted the previous leadership transfer to node ${transferee}.`,
  TransferToSelfIgnored: () => 'It ignored the leadership transfer: it is already the leader.',
  TransferStarted: ({ transferee }) => `It started a leadership transfer to node ${transferee}.`,
  TimeoutNowAtOnce: ({ transferee }, nameOf) =>
    `It sent ${nameOf('MsgTimeoutNow')} to node ${transferee}, whose log is already up to date.`,
  TimeoutNowAfterCatchUp: ({ transferee }, nameOf) => `It sent ${nameOf('MsgTimeoutNow')} to node ${transferee}, whose log has caught up.`,
  TransferDroppedNoLeader: () => 'It dropped the leadership transfer: no leader.',
  ReadDroppedNoLeader: () => 'It dropped the read: no leader.',
  ReadAnswerMalformed: ({ from }, nameOf) => `It ignored an invalid ${nameOf('MsgReadIndexResp')} from node ${from}.`,
};

const REPLICATION: Pick<
  FactSentences,
  | 'AppendRejected'
  | 'ConflictFound'
  | 'AppendRejectionReceived'
  | 'ProgressDecreased'
  | 'NoProgress'
  | 'PeerUnreachable'
  | 'SnapshotNotSentInactive'
  | 'SnapshotUnavailable'
  | 'SnapshotSent'
  | 'ReplicationPaused'
  | 'SnapshotNoLongerNeeded'
  | 'SnapshotSucceeded'
  | 'SnapshotFailed'
> = {
  AppendRejected: ({ index, logTerm, ownTerm, from }, nameOf) =>
    `It rejected ${nameOf('MsgApp')} from node ${from}: no match at entry ${index} of term ${logTerm}; ${ownTerm === 0 ? 'it has no such entry' : `its own has term ${ownTerm}`}.`,
  ConflictFound: ({ index, existingTerm, conflictingTerm }) =>
    existingTerm === 0
      ? `Entry ${index} is new.`
      : `It found a conflict at entry ${index}: existing term ${existingTerm}, new term ${conflictingTerm}.`,
  AppendRejectionReceived: ({ from, index, hint }) => `Node ${from} has no matching entry ${index}; its hint is ${place(hint)}.`,
  ProgressDecreased: ({ progress }) => `It lowered nextIndex for node ${progress.id} to ${progress.next}.`,
  NoProgress: ({ from }) => `It tracks no progress for node ${from}.`,
  PeerUnreachable: ({ progress }) => `Node ${progress.id} was reported unreachable, so it is probed.`,
  SnapshotNotSentInactive: ({ to }) => `It did not send a snapshot to node ${to}, which is not recently active.`,
  SnapshotUnavailable: ({ to }) => `The snapshot for node ${to} is temporarily unavailable.`,
  SnapshotSent: ({ firstIndex, progress }) => `Node ${progress.id} needs a snapshot, because the log starts at entry ${firstIndex}.`,
  ReplicationPaused: (fact) => `The leader paused sending entries to ${peer(fact)} until the snapshot arrives.`,
  SnapshotNoLongerNeeded: ({ progress }) => `Node ${progress.id} has caught up without the snapshot, so replication resumes.`,
  SnapshotSucceeded: (fact) => `The snapshot for ${peer(fact)} arrived.`,
  SnapshotFailed: (fact) => `The snapshot for ${peer(fact)} failed; it will be sent again.`,
};

const LOGS: Pick<
  FactSentences,
  | 'RestoreStarted'
  | 'LogRestored'
  | 'SnapshotRestored'
  | 'SnapshotIgnored'
  | 'CommitFastForwarded'
  | 'NotInSnapshot'
  | 'StableEntryUnknown'
  | 'StableEntryInSnapshot'
  | 'StableEntryMismatched'
  | 'UnstableReplaced'
  | 'UnstableTruncated'
> = {
  RestoreStarted: ({ snapshot }) => `It starts to restore the snapshot up to ${place(snapshot)}.`,
  LogRestored: ({ snapshot }) => `Its log now starts after ${place(snapshot)}.`,
  SnapshotRestored: ({ snapshot }) => `It restored the snapshot up to ${place(snapshot)}.`,
  SnapshotIgnored: ({ snapshot, reason }) => `It ignored the snapshot up to ${place(snapshot)}: ${REFUSED_SNAPSHOT[reason]}.`,
  CommitFastForwarded: ({ snapshot }) => `It fast-forwarded its commit index to the snapshot, ${place(snapshot)}.`,
  NotInSnapshot: ({ config }) => `The configuration of the snapshot does not include this node: ${members(config)}.`,
  StableEntryUnknown: ({ index }) => `The disk write of entry ${index} completed, but the entry is no longer in the log.`,
  StableEntryInSnapshot: ({ index }) => `The disk write of entry ${index} completed, but the entry is already in a snapshot.`,
  StableEntryMismatched: ({ reported, found }) => `The disk write of ${place(reported)} completed, but the log now has ${place(found)}.`,
  UnstableReplaced: ({ index }) => `It replaced the unstable entries from entry ${index}.`,
  UnstableTruncated: ({ index }) => `It kept the unstable entries before entry ${index}, and replaced the rest.`,
};

const MACHINES: Pick<
  FactSentences,
  | 'Crashed'
  | 'Damaged'
  | 'NothingToDamage'
  | 'OldDiskRestored'
  | 'DiskLost'
  | 'DiskLoaded'
  | 'FlushStarted'
  | 'Flushed'
  | 'ConfApplied'
  | 'ConfCancelled'
  | 'SnapshotTaken'
  | 'SplitOff'
  | 'RegionTooLarge'
  | 'EpochPassed'
  | 'MemberLeft'
  | 'PlacementAsked'
  | 'LetterIgnored'
  | 'FellAsleep'
  | 'WokeUp'
  | 'SnapshotInstalled'
  | 'RequestDropped'
  | 'ProposalHeld'
  | 'ProposalsReleased'
  | 'ReadServed'
  | 'LocalReadServed'
  | 'JobStarted'
  | 'Printed'
  | 'JobWaits'
  | 'JobInput'
  | 'ClusterRecovered'
  | 'JobEnded'
  | 'EndpointTried'
> = {
  Crashed: ({ keptOps, lostOps, lostBytes }) =>
    `Crash: of the unsynced writes, ${keptOps} reached the disk and ${lostOps} were lost (${lostBytes} bytes).`,
  Damaged: ({ file, offset, bit }) => `Bit ${bit} of byte ${offset} in ${file} flipped.`,
  NothingToDamage: () => 'The disk has no such data.',
  OldDiskRestored: ({ records }) => `The disk was restored from an old backup; records missing: ${records}.`,
  DiskLost: () => 'All files are gone.',
  DiskLoaded: ({ files, bytes }) => `A disk was loaded: ${files} ${files === 1 ? 'file' : 'files'}, ${bytes} bytes.`,
  FlushStarted: ({ id, bytes }) => `Fsync ${id} started, for ${bytes} bytes.`,
  Flushed: ({ id }) => `Fsync ${id} completed.`,
  ConfApplied: ({ index, conf }) => `It applied the membership change in entry ${index}: ${members(conf)}.`,
  ConfCancelled: ({ index }) => `It cancelled the membership change in entry ${index}, because it would remove the last voter.`,
  RegionTooLarge: ({ keys, most, key }) => `The region has ${keys} keys, more than ${most}; its leader splits it at ${key}.`,
  EpochPassed: ({ index, asked, now }) =>
    `Entry ${index} has no effect: it was proposed for region version ${asked}, and the current version is ${now}.`,
  PlacementAsked: () => 'After a long time without a leader it asked the placement driver, and learned that it had been removed.',
  MemberLeft: () => 'It was removed from the region, so it deletes its data and keeps only its replica ID (a tombstone).',
  LetterIgnored: ({ from, reason }) =>
    ({
      receiver: `It ignores the message from node ${from}: it is addressed to an earlier replica on this node.`,
      sender: `It ignores the message: the replica on node ${from} that sent it was removed.`,
      keys: `It ignores the snapshot from node ${from}: it overlaps another region on this node.`,
    })[reason],
  FellAsleep: () => 'Its region is idle, so it stops ticking and hibernates.',
  WokeUp: () => 'It woke up.',
  SplitOff: ({ key, region }) => `Keys from ${key} onward now belong to region ${region}.`,
  SnapshotTaken: ({ snapshot, compactedTo }) =>
    `It took a snapshot up to ${place(snapshot)}; the log is compacted up to entry ${compactedTo}.`,
  SnapshotInstalled: ({ snapshot }) => `The state machine was restored from the snapshot up to ${place(snapshot)}.`,
  RequestDropped: ({ call }) => `It dropped request ${call}.`,
  ProposalHeld: () => 'It knows no leader, so the proposal waits until it does.',
  ProposalsReleased: ({ count }) =>
    `It now knows a leader, so its core takes ${count === 1 ? 'the waiting proposal' : `the ${count} waiting proposals`}.`,
  LocalReadServed: ({ call, index }) => `It served read ${call} locally, with applied index ${index}.`,
  ReadServed: ({ call, index }) => `It served read ${call} at read index ${index}.`,
  JobStarted: ({ line }) => `$ ${line}`,
  Printed: ({ text }) => text.trimEnd(),
  JobWaits: () => 'The command waits for a line of input.',
  JobInput: ({ line }) => (line === '' ? 'The command reads an empty line.' : `The command reads: ${line}`),
  ClusterRecovered: ({ by, revision }) =>
    `It starts a new cluster from ${by === 'restore' ? 'a backup' : 'its own data'} at revision ${revision}. Later writes of the old cluster are not in it.`,
  JobEnded: ({ exit }) =>
    exit === 0 ? 'The command succeeded.' : exit < 0 ? 'The command was interrupted.' : `The command exited with code ${exit}.`,
  EndpointTried: ({ node, call, outcome }) => {
    if (outcome === 'asked') return `The client sends its ${call} to node ${node}. Any member accepts it.`;
    if (outcome === 'unreachable') return `The client cannot connect to node ${node} and tries its next endpoint.`;
    return outcome === 'repeated'
      ? `Node ${node} did not respond. The client sends its ${call} to the next endpoint: a read is safe to retry.`
      : `Node ${node} did not respond. The client does not retry its ${call}: it may have been applied.`;
  },
};

export const FACTS_EN: FactSentences = { ...ROLES, ...ELECTIONS, ...REQUESTS, ...REPLICATION, ...LOGS, ...MACHINES };
