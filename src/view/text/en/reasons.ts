/** English: why a member did what it did, and what that changed. Each is a sentence that stands behind one of events.ts. */
import type { ConfState, EntryId, Index, NodeId, ProgressState, SnapshotRefusal, Term } from '#raft';

const entries = (from: Index, to: Index): string => (from === to ? `entry ${from}` : `entries ${from} to ${to}`);
export const nodes = (ids: readonly NodeId[]): string =>
  ids.length === 0
    ? 'no node'
    : `${ids.length === 1 ? 'node' : 'nodes'} ${ids.length < 3 ? ids.join(' and ') : `${ids.slice(0, -1).join(', ')} and ${ids.at(-1)}`}`;
export const logEnd = ({ index, term }: EntryId): string => (index === 0 ? 'is empty' : `ends at entry ${index} of term ${term}`);

/** A count toward a quorum: "nodes 1 and 4 (2 so far, needs 3)". In joint consensus there are two of them, the new configuration's first. */
export interface CountText {
  readonly have: readonly NodeId[];
  readonly needed: number;
}

const count = ({ have, needed }: CountText, where: string): string =>
  `${nodes(have)}${where} (${have.length < needed ? `${have.length} so far, needs ${needed}` : 'a majority'})`;
export const counts = ([one, old]: readonly CountText[]): string => {
  if (one === undefined) return nodes([]);
  return old === undefined ? count(one, '') : `${count(one, ' of the new configuration')} and ${count(old, ' of the old one')}`;
};

export const REASONS_EN = {
  // Votes.
  grants: (term: Term, candidate: NodeId, theirs: EntryId, own: EntryId) =>
    `It has not voted for another candidate in term ${term}, and node ${candidate}’s log, which ${logEnd(theirs)}, is at least as up-to-date as its own, which ${logEnd(own)}.`,
  grantsAgain: (term: Term, candidate: NodeId) => `It already voted for node ${candidate} in term ${term} and repeats its reply.`,
  grantsPre: (candidate: NodeId, theirs: EntryId, own: EntryId) =>
    `The term is higher than its own, and node ${candidate}’s log, which ${logEnd(theirs)}, is at least as up-to-date as its own, which ${logEnd(own)}.`,
  grantsPreSo: () => 'A pre-vote is not binding: its term, vote and election timer do not change.',
  logBehind: (candidate: NodeId, theirs: EntryId, own: EntryId) =>
    `Node ${candidate}’s log ${logEnd(theirs)}; its own ${logEnd(own)} and is more up-to-date: ${own.term === theirs.term ? 'it is longer' : 'its last term is higher'}.`,
  alreadyVoted: (term: Term, other: NodeId, self: boolean) =>
    `In term ${term} it has already voted for ${self ? 'itself' : `node ${other}`}, and a node votes only once per term.`,
  leaderKnown: (term: Term) => `It already knows the leader of term ${term}.`,
  questionOld: (own: Term, theirs: Term) => `The request is from term ${theirs}, and it is already in term ${own}.`,
  inLease: (ticks: number) =>
    `It heard from the current leader within the minimum election timeout (${ticks} ${ticks === 1 ? 'tick' : 'ticks'} left), so it disregards vote requests.`,
  inLeaseSo: (term: Term) => `It sends no reply and stays in term ${term}.`,
  tallyOf: (candidate: NodeId, granted: number, needed: number) =>
    `So node ${candidate} still has ${granted} of the ${needed} votes it needs.`,
  movesOn: (term: Term) => `It still updates its term to ${term}.`,
  stepsDown: (term: Term) => `It was the leader and steps down: term ${term} is higher.`,
  countedBefore: (from: NodeId) => `Node ${from} already replied; only its first reply counts.`,
  waits: (node: NodeId, granted: number, needed: number) =>
    `Node ${node} has ${granted} of the ${needed} votes it needs, and keeps waiting.`,
  wins: (granted: number, voters: number, needed: number) => `${granted} of ${voters} voters voted for it; a majority is ${needed}.`,
  loses: (rejected: number, voters: number) => `${rejected} of ${voters} voters denied their votes, so it can no longer win a majority.`,
  losesSo: (term: Term) => `It returns to follower state in term ${term}.`,
  /** `node`: who gets it; the sentence before is about who sent it. */
  answerLate: {
    StateFollower: (node: NodeId) => `Node ${node} is no longer a candidate.`,
    StatePreCandidate: (node: NodeId) => `Node ${node} is in a pre-vote now; replies to its earlier candidacy do not count.`,
    StateCandidate: (node: NodeId) => `Node ${node} is already a candidate; replies to its pre-vote no longer count.`,
    StateLeader: (node: NodeId) => `Node ${node} is already the leader.`,
  },
  nothingChanges: () => 'So nothing changes.',
  preVoteWon: (granted: number, voters: number) =>
    `${granted} of ${voters} voters granted the pre-vote, a majority, so it starts the election.`,
  timeoutNowIgnored: () => 'It is already a candidate.',
  timeoutNow: (from: NodeId) => `Node ${from}, the leader, transfers leadership to it, and its log is up to date.`,

  brokenRule: (title: string) => `The rule “${title}” would have prevented this, but it is broken on purpose in this cluster.`,

  // Terms.
  stale: (own: Term, theirs: Term) => `The message is from a stale term (${theirs}); this node is in term ${own}.`,
  staleSo: () => 'It sends no reply.',
  staleToLeader: (from: NodeId, term: Term) => `It replies with its own term, ${term}, to make node ${from} step down.`,
  newer: (from: NodeId, theirs: Term, own: Term) => `Node ${from}’s message has a higher term (${theirs}) than its own (${own}).`,
  newerSo: () => 'A node that sees a higher term adopts it and becomes a follower.',
  candidateFollows: (leader: NodeId, term: Term) => `Node ${leader} is already the leader of term ${term}, so it ends its candidacy.`,

  // Appends.
  fits: (index: Index, term: Term) =>
    index === 0 ? 'There is no earlier entry to check.' : `The preceding entry ${index} has term ${term}, as on the leader.`,
  agrees: (index: Index, term: Term) =>
    index === 0 ? 'There is no earlier entry to check.' : `Entry ${index} has term ${term}, as on the leader.`,
  alreadyCommitted: (index: Index, commit: Index) =>
    `The message starts after entry ${index}, but all entries up to ${commit} are already committed here.`,
  alreadyCommittedSo: (commit: Index) => `It replies that its log matches up to entry ${commit}.`,
  missing: (index: Index, last: Index) =>
    `The preceding entry ${index} is missing; its log ${last === 0 ? 'is empty' : `ends at entry ${last}`}.`,
  mismatch: (index: Index, own: Term, theirs: Term) =>
    `The preceding entry ${index} has term ${own} here and term ${theirs} on the leader.`,
  hint: (index: Index, term: Term) =>
    index === 0
      ? 'Its reply tells the leader to start from the first entry.'
      : `Its reply has a hint: the logs may match at entry ${index}${term > 0 ? ` of term ${term}` : ''}.`,
  acceptedSo: () => 'It acknowledges the entries once they are persisted.',
  knewSo: () => 'It already has these entries and acknowledges them.',
  refusedBecause: (from: NodeId, index: Index, hint: EntryId) =>
    `Node ${from} has no matching entry ${index}; its hint is ${hint.index === 0 ? 'the start of the log' : `entry ${hint.index}${hint.term > 0 ? ` of term ${hint.term}` : ''}`}.`,
  refusedStale: (from: NodeId) => `The reply is outdated: node ${from} has acknowledged more since.`,
  probes: (next: Index) => `It lowers nextIndex to ${next} and retries.`,
  ackNews: (from: NodeId, match: Index) => `Node ${from}’s matchIndex is now ${match}.`,
  ackNothingNew: (from: NodeId, match: Index) => `Node ${from}’s matchIndex was already ${match}.`,
  sendsMore: (to: NodeId, from: Index, last: Index) => `It sends node ${to} ${entries(from, last)}.`,
  notLeading: () => 'It is no longer the leader, so replies to its earlier messages have no effect.',
  notMember: (from: NodeId) => `Node ${from} is not in its configuration.`,

  // Commit.
  commits: (index: Index, halves: readonly CountText[], term: Term) =>
    `Entry ${index} is from the leader’s current term ${term} and acknowledged by ${counts(halves)}.`,
  commitsTell: (count: number, applied: boolean) => {
    const what = count === 1 ? 'it' : 'them';
    return applied ? `The leader applies ${what} and notifies its followers.` : `The leader will apply ${what} and notify its followers.`;
  },
  notEnough: (index: Index, halves: readonly CountText[]) => `Entry ${index} is not committed yet: acknowledged by ${counts(halves)}.`,
  olderTerm: (index: Index, entryTerm: Term, term: Term) =>
    `A majority has all entries up to ${index}, but the last one is from term ${entryTerm}: a leader commits by counting replicas only for entries from its current term, ${term}.`,
  committedBefore: (commit: Index) => `All entries up to ${commit} are already committed.`,
  followerCommit: (from: Index, to: Index) =>
    `The leader’s commit index covers ${entries(from, to)}, and its log matches the leader’s up to there.`,
  heartbeatCommit: (to: Index) => `The heartbeat carries commit index ${to}, limited to what this node has acknowledged.`,

  // Heartbeats, reads.
  heartbeat: (leader: NodeId, term: Term) => `Node ${leader} is the leader of its current term, ${term}.`,
  heartbeatSo: () => 'It replies.',
  timerReset: () => 'Its election timer is reset.',
  timerContinues: () => 'Its election timer is not reset.',
  alive: (from: NodeId) => `The reply is from the leader’s current term, so node ${from} is still its follower.`,
  aliveSo: () => 'Nothing else changes.',
  unpaused: (to: NodeId) => `Replication to node ${to} resumes.`,
  readsConfirmed: (reads: number) =>
    reads === 1
      ? 'A majority has now confirmed its leadership: one read can be served.'
      : `A majority has now confirmed its leadership: ${reads} reads can be served.`,
  aboveRaft: () => 'This is an RPC between etcd servers, outside Raft: a client request or its response.',
  readNeedsCommit: (term: Term) =>
    `It has not committed an entry from its current term ${term} yet, so it does not know which entries are committed.`,
  readParked: () => 'The read waits for that commit.',
  readQuorum: (index: Index) => `The read index is the current commit index, ${index}.`,
  readQuorumSo: () => 'It confirms its leadership with a round of heartbeats before it replies.',
  readLease: (index: Index) => `Its lease is valid: there can be no newer leader yet. The read index is ${index}.`,
  readAnswered: () => 'It replies at once.',
  readAlone: () => 'It is the only voter, so there can be no other leader.',
  readIndex: (leader: NodeId, index: Index) =>
    `Node ${leader} has confirmed its leadership: entry ${index} was the last committed one when it received the read.`,
  readWaits: (index: Index, applied: Index) => `The read waits until entry ${index} is applied; the last applied entry is ${applied}.`,
  readGone: () => 'No client is waiting for this read any more.',

  // Snapshots.
  restores: (index: Index, commit: Index) => `The snapshot covers all entries up to ${index}; this node’s commit index is ${commit}.`,
  restoresSo: (index: Index, term: Term) => `Its log now starts after entry ${index} of term ${term}.`,
  snapshotRefused: {
    'not-newer': 'It covers only entries that are already committed here.',
    'not-member': 'Its configuration does not include this node.',
    'log-matches': 'The log already has all its entries.',
  } satisfies Record<SnapshotRefusal, string>,
  fastForward: (index: Index) => `Only the commit index advances, to ${index}.`,
  snapshotNotSent: (to: NodeId) =>
    `Node ${to} needs a snapshot, but has not been active recently: the leader sends it after the next reply.`,

  // Proposals, transfer.
  leads: (term: Term) => `It is the leader of term ${term}, so it appends proposals to its log.`,
  proposes: (from: Index, to: Index) => `It appends ${entries(from, to)} and replicates ${from === to ? 'it' : 'them'}.`,
  passesOn: (leader: NodeId) => `It follows node ${leader}, and only the leader accepts proposals.`,
  dropsNoLeader: () => 'It does not know of a leader to forward it to.',
  dropsForwarding: (leader: NodeId) => `It follows node ${leader}, and forwarding proposals is disabled.`,
  dropsTransfer: (to: NodeId) => `A leadership transfer to node ${to} is in progress, so it accepts no proposals.`,
  dropsLimit: () => 'The limit on uncommitted bytes is reached.',
  dropsSo: () => 'The proposal is dropped; the client has to retry.',
  confChangeIgnored: {
    pending: 'An earlier membership change may not be applied yet, so a no-op entry takes its place.',
    'still-joint': 'The cluster is still in joint consensus, so a no-op entry takes its place.',
    'not-joint': 'The cluster is not in joint consensus, so a no-op entry takes its place.',
  },
  transferStarted: (to: NodeId, complete: boolean) =>
    complete
      ? `Node ${to}’s log is up to date, so it can start an election at once.`
      : `Node ${to} first has to catch up with the leader’s log.`,
  transferLearner: () => 'A learner cannot become leader.',
  transferSelf: () => 'It is already the leader.',
  transferRepeated: (to: NodeId) => `A transfer to node ${to} is already in progress.`,
  transferForwarded: (leader: NodeId) => `Only the leader, node ${leader}, can transfer leadership.`,

  // A membership change that was applied.
  membership: {
    inForce: (conf: ConfState) => {
      const { voters, votersOutgoing, learners } = conf;
      const members = [
        votersOutgoing.length > 0
          ? `joint consensus of {${voters.join(', ')}} and {${votersOutgoing.join(', ')}}`
          : `${voters.length === 1 ? 'voter' : 'voters'} ${voters.join(', ')}`,
        ...(learners.length === 0 ? [] : [`${learners.length === 1 ? 'learner' : 'learners'} ${learners.join(', ')}`]),
      ];
      return `The new configuration is in effect: ${members.join('; ')}.`;
    },
    isVoter: (node: NodeId) => `Node ${node} is now a voter.`,
    leaderRemoved: (node: NodeId, demoted: boolean) =>
      `Node ${node} is ${demoted ? 'now a learner' : 'no longer a member'}, so it steps down as leader.`,
    transferEnded: (to: NodeId) =>
      `The leadership transfer to node ${to} is aborted, because node ${to} is no longer a voter. The leader accepts proposals again.`,
    absent: (ids: readonly NodeId[]) =>
      ids.length === 1
        ? `Node ${ids[0]} is a voter, but does not exist yet, so it cannot acknowledge anything.`
        : `Nodes ${ids.join(', ')} are voters, but do not exist yet, so they cannot acknowledge anything.`,
  },

  // Timers and disks.
  quorumLost: () => 'It has not heard from a majority for an election timeout (CheckQuorum).',
  quorumLostSo: (term: Term) => `It becomes a follower in term ${term}, without a known leader.`,
  leaderTick: () => 'A leader sends heartbeats at every heartbeat interval.',
  leaderCheck: () => 'It has heard from a majority within the last election timeout, so it remains leader (CheckQuorum).',
  transferOver: (to: NodeId) =>
    `The transfer to node ${to} took longer than an election timeout and is aborted: the leader accepts proposals again.`,
  serverRequest: () => 'The etcd server on this node, or a client that runs there, has a request.',
  timerDue: () => 'One of its timers has fired.',
  timerOf: () => 'There is nothing to send.',
  heartbeatsWait: () => 'Heartbeats are due, but they wait until its disk write completes.',
  onDisk: {
    reply: 'Only persisted state survives a crash, so its reply had to wait for the fsync.',
    ownVote: 'Only persisted state survives a crash, so its own vote counts only now.',
    ownCopy: 'Only persisted state survives a crash, so the leader counts its own copy only now.',
    other: 'Only persisted state survives a crash.',
  },
  /** `writes`: how many are discarded. */
  discarded: {
    uncommitted: (writes: number) => (writes === 1 ? 'It was never committed.' : 'They were never committed.'),
    waiting: (writes: number) =>
      writes === 1 ? 'Its client has no acknowledgement and is still waiting.' : 'No client has an acknowledgement.',
    unacknowledged: (writes: number) => (writes === 1 ? 'Its client never got an acknowledgement.' : 'No client got an acknowledgement.'),
    acknowledged: (writes: number) => `${writes === 1 ? 'Its' : 'A'} client had got an acknowledgement, so an acknowledged write is lost.`,
  },
  applied: () => 'Committed entries are applied to the state machine.',
  feedback: (to: NodeId, state: ProgressState, next: Index) =>
    state === 'StateProbe' ? `It probes node ${to} from entry ${next}, after the next reply.` : undefined,
  notHeard: () => 'Its liveness support request did not arrive in time, or it has restarted.',
  connectionLost: () => 'A message to it was lost: the connection is broken.',
  endpointsInTurn: () => 'A client tries its endpoints in turn.',
  feedbackBecause: (ok: boolean) => (ok ? 'The snapshot arrived.' : 'The snapshot was lost on the network.'),
};
