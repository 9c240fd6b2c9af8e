/** English: the rulebook. What each rule says, what its broken forms do and who really made the mistake, and the words around them. */
import type { BreakId, RuleName } from '#raft';
import type { FrameNumber } from '#sim';
import { EVERY_BEHAVIOUR_EN } from './every-behaviour.ts';
import { CHANGED_RULES_EN } from './free-play/changed-rules.ts';

export interface RuleText {
  readonly title: string;
  /** One plain sentence. */
  readonly says: string;
  /** What it means when it says no; absent: it never does. */
  readonly no?: string;
}

export interface BreakText {
  readonly does: string;
  /** Implementations that had this bug; absent when none is known. Links are in rulebook/bug-reports.ts. */
  readonly who?: string;
}

const RULE: Readonly<Record<RuleName, RuleText>> = {
  quorumSize: {
    title: 'Majority quorums',
    says: 'A quorum is more than half of the voters, so any two quorums overlap.',
  },
  needsOutgoing: {
    title: 'Joint consensus needs both majorities',
    says: 'In joint consensus, decisions need separate majorities of the old and the new configuration.',
    no: 'a majority of the new configuration alone was not enough',
  },
  deciders: {
    title: 'Learners do not vote',
    says: 'Only voters count toward a majority; a learner receives the log but does not vote.',
    no: 'a learner did not count',
  },
  adoptsTerm: {
    title: 'Adopt a higher term',
    says: 'A node that receives a message with a higher term adopts the term and becomes a follower; pre-votes are an exception.',
    no: 'a pre-vote did not change the term',
  },
  isStale: {
    title: 'A node rejects a lower term',
    says: 'A message with a lower term is rejected.',
    no: 'a message with a stale term was rejected',
  },
  mayVote: {
    title: 'A node votes once in a term',
    says: 'Each node votes for at most one candidate in a given term, first-come-first-served.',
    no: 'a second vote was denied',
  },
  isUpToDate: {
    title: 'A voter denies an outdated log',
    says: 'Under the election restriction, a voter denies its vote if its own log is more up-to-date than the candidate’s: the higher last term counts first, then the longer log.',
    no: 'a candidate with an outdated log was denied the vote',
  },
  inLease: {
    title: 'No votes while a leader is alive',
    says: 'With CheckQuorum or leader stickiness, a node that heard from the leader within the minimum election timeout ignores vote requests.',
    no: 'a vote request was ignored',
  },
  mayCampaign: {
    title: 'Only voters start elections',
    says: 'Only a voter starts an election, and not while a committed membership change is waiting to be applied.',
    no: 'a node did not start an election',
  },
  mayStayLeader: {
    title: 'CheckQuorum: step down without replies',
    says: 'With CheckQuorum, a leader that has not heard from a majority for an election timeout steps down.',
    no: 'a leader stepped down',
  },
  electionJitter: {
    title: 'Election timeouts are random',
    says: 'Election timeouts are chosen randomly from an interval, so that split votes are rare and resolved quickly.',
  },
  previousMatches: {
    title: 'A follower checks the preceding entry',
    says: 'A follower accepts AppendEntries only if its log has the preceding entry with the same index and term.',
    no: 'entries were rejected',
  },
  replaceFrom: {
    title: 'A follower deletes only on a conflict',
    says: 'If an existing entry conflicts with a new one, it is deleted with all entries that follow it.',
    no: 'no entry conflicted, so nothing was deleted',
  },
  ackIndex: {
    title: 'Acknowledge only what matches',
    says: 'An acknowledgement covers the log up to the last entry in the request, not up to the end of the follower’s log.',
    no: 'less than the whole log was acknowledged',
  },
  followerCommit: {
    title: 'A follower commits only checked entries',
    says: 'A follower’s commit index is the minimum of the leader’s commit index and the last new entry.',
    no: 'a follower committed less than the leader had',
  },
  heartbeatCommit: {
    title: 'Heartbeats commit only matching entries',
    says: 'The commit index in a heartbeat is at most the follower’s matchIndex.',
    no: 'a heartbeat carried less than the leader’s commit index',
  },
  staysPaused: {
    title: 'A heartbeat reply resumes replication',
    says: 'When a follower replies to a heartbeat, the leader sends entries again, since earlier messages may be lost.',
    no: 'replication to a follower resumed',
  },
  mayCommit: {
    title: 'A leader commits old entries only indirectly',
    says: 'Only entries from the leader’s current term are committed by counting replicas; earlier entries are then committed indirectly.',
    no: 'an entry from an earlier term was not committed, although a majority had it',
  },
  countedMatch: {
    title: 'Count only durable replicas',
    says: 'A replica of an entry counts only once it is persisted, including the leader’s own.',
    no: 'the leader did not count its own replica, which was not yet persisted',
  },
  handedOut: {
    title: 'Apply in order',
    says: 'The applied index advances only over entries that were passed to the state machine.',
    no: 'more was committed than could be applied yet',
  },
  savedState: { title: 'Persist term and vote', says: 'The current term and the vote are persisted, so they survive a crash.' },
  waitsForDisk: {
    title: 'Persist before replying',
    says: 'Votes and acknowledgements are sent only after the corresponding state is persisted.',
    no: 'a reply waited for the disk',
  },
  isStableReport: {
    title: 'Ignore outdated write reports',
    says: 'A completed disk write counts only if the log still has the entries that were written.',
    no: 'the report of an outdated write was ignored',
  },
  mayApplyUnstable: {
    title: 'Apply only durable entries',
    says: 'With asynchronous storage writes, a node applies only entries that are on its own disk.',
    no: 'applying waited for the disk',
  },
  mustSync: {
    title: 'Persist a snapshot with its commit index',
    says: 'A received snapshot is acknowledged, and old files are released, only after its commit index is persisted too.',
    no: 'a snapshot forced an fsync that nothing else required',
  },
  firstCrc: {
    title: 'Chained checksums',
    says: 'Each WAL segment starts with the checksum of the previous one, so a missing or replaced segment is detected.',
  },
  mayCutOff: {
    title: 'Truncate only torn writes',
    says: 'On restart, a log is truncated only where a power failure has torn the last write; with any other damage the node stays down.',
    no: 'a corrupt log was not truncated',
  },
  mayRemove: {
    title: 'Keep segments until compacted',
    says: 'A WAL segment is removed only when a snapshot on disk covers all its entries.',
    no: 'a WAL segment was kept',
  },
  isUsableSnapshot: {
    title: 'Restart from a committed snapshot',
    says: 'On restart, a snapshot is used only if the commit index in the log covers it.',
    no: 'a snapshot on disk was not used',
  },
  isNewerSnapshot: {
    title: 'Ignore old snapshots',
    says: 'A snapshot that covers only committed entries is ignored.',
    no: 'an old snapshot was ignored',
  },
  restoredConfig: {
    title: 'Snapshots include the configuration',
    says: 'A snapshot contains the latest cluster configuration, which is restored with it.',
  },
  snapshotIndex: {
    title: 'Snapshots cover applied entries',
    says: 'A snapshot replaces only entries that are applied, not entries that are only committed.',
    no: 'a snapshot covered less than the commit index',
  },
  savesSessions: {
    title: 'Snapshots include client sessions',
    says: 'The client sessions are part of a snapshot and are restored with it.',
  },
  isConfChangePending: {
    title: 'One membership change at a time',
    says: 'No membership change is proposed before the previous one is applied.',
    no: 'a membership change was ignored',
  },
  inForceTo: {
    title: 'When a configuration takes effect',
    says: 'A new configuration takes effect when its entry is applied. With the paper’s membership it takes effect when appended, and a leader must first commit an entry from its current term.',
    no: 'a membership change in the log was not in effect yet',
  },
  entersJoint: {
    title: 'Members change through joint consensus',
    says: 'A change of several members passes through a joint configuration, so that the old and the new members never decide separately.',
  },
  mayAutoLeave: {
    title: 'Joint consensus ends',
    says: 'With automatic leave, the leader ends joint consensus once the joint configuration is applied.',
    no: 'it was too early to leave joint consensus',
  },
  isRepeated: {
    title: 'A repeated request executes once',
    says: 'If a request has already been executed, the stored response is returned and the request is not executed again.',
    no: 'a retried request got its stored response',
  },
  mayRead: {
    title: 'A new leader commits before it reads',
    says: 'A leader serves reads only after it has committed an entry from its current term.',
    no: 'a read waited for the first commit of the term',
  },
  mayTrustLease: {
    title: 'Leases require CheckQuorum',
    says: 'In etcd, lease-based reads require that a leader steps down when it loses its quorum.',
    no: 'a lease without CheckQuorum was not used',
  },
  ackedReads: {
    title: 'A heartbeat confirms earlier reads',
    says: 'The reply to a heartbeat confirms only reads that arrived before the heartbeat was sent.',
    no: 'a heartbeat reply did not confirm newer reads',
  },
  confirmedReads: {
    title: 'A leader confirms before it reads',
    says: 'A read is served only after a majority has replied to a heartbeat sent for it.',
    no: 'reads waited for a majority',
  },
  mayPropose: {
    title: 'No proposals during a transfer',
    says: 'During a leadership transfer, the leader accepts no proposals.',
    no: 'a proposal was dropped during a transfer',
  },
  isSameVersion: {
    title: 'Recheck the epoch on apply',
    says: 'A request takes effect only if its region’s key range has not changed since it was proposed.',
    no: 'a request from before a split had no effect',
  },
  stateBefore: {
    title: 'Votes survive a split',
    says: 'A replica that voted while uninitialized keeps its term and vote when the split is applied.',
  },
  firstEntry: {
    title: 'A new region’s log starts compacted',
    says: 'The log of a new region starts as if compacted up to index 5, so a node that missed the split receives a snapshot with the keys.',
  },
  isOneRecord: {
    title: 'Splits are atomic',
    says: 'The old region’s new key range and the new region with its keys are written together, so a crash leaves both or neither.',
  },
  firstTimeout: {
    title: 'A new region elects a leader at once',
    says: 'The new region’s replica on the leader’s node does not wait for an election timeout, so the region has a leader after one round trip.',
  },
  mayTakeKeys: {
    title: 'No overlapping snapshots',
    says: 'A node ignores a snapshot whose key range overlaps another of its regions.',
    no: 'a snapshot was ignored until a split was applied',
  },
  isReceiver: {
    title: 'Messages are addressed to a replica',
    says: 'A node that is removed and added again gets a new replica with a new ID. A replica ignores messages for any other ID.',
    no: 'a message was for another replica on the same node',
  },
  isRemoved: {
    title: 'Ignore removed replicas',
    says: 'Messages from a removed replica are ignored; if it requests a vote, it is told that it was removed.',
    no: 'a message from a removed replica was ignored',
  },
  tombstone: {
    title: 'A removed replica leaves a tombstone',
    says: 'A removed replica deletes everything except its ID, so that a late message cannot recreate it.',
  },
  newNumber: {
    title: 'Replica IDs are never reused',
    says: 'A new replica gets an unused ID, because the votes and entries of an earlier replica are gone.',
  },
};

const BREAK: Readonly<Record<BreakId, BreakText>> = {
  M01: {
    does: 'commits entries from earlier terms by counting replicas (Figure 8)',
    who: 'LogCabin (2013) and PySyncObj',
  },
  M02: { does: 'forgets the vote in a crash', who: 'canonical/raft, with two leaders in term 11' },
  M03: { does: 'forgets the term in a crash' },
  M04: { does: 'votes for candidates with outdated logs' },
  M05: { does: 'compares only the length of the logs, not the last term' },
  M06: { does: 'votes twice in a term', who: 'CCF, and Xraft with two leaders in one term' },
  M07: { does: 'accepts entries without checking the term of the preceding entry', who: 'etcd-io/raft (2023)' },
  M08: { does: 'keeps conflicting entries', who: 'WRaft' },
  M09: { does: 'truncates the log after every append, including newer entries', who: 'CCF and RaftOS' },
  M10: { does: 'acknowledges the whole log', who: 'CCF' },
  M11: { does: 'adopts the leader’s commit index without checking that the log matches' },
  M12: { does: 'sends the leader’s commit index in heartbeats without regard to matchIndex' },
  M13: { does: 'acknowledges entries before they are persisted', who: 'etcd and TiKV' },
  M14: { does: 'sends a vote before it is persisted', who: 'RobustMQ, which uses openraft' },
  M15: { does: 'counts the leader’s own replica before it is persisted', who: 'etcd up to 3.5.4' },
  M16: { does: 'counts acknowledgements from earlier terms', who: 'implementations tested by SandTable (EuroSys 2024)' },
  M17: { does: 'counts votes from earlier terms' },
  M18: { does: 'accepts several membership changes at once', who: 'etcd' },
  M19: { does: 'uses a new configuration before it is committed', who: 'the Raft thesis itself, corrected by Ongaro in 2015' },
  M57: { does: 'changes several members in one step' },
  M20: {
    does: 'ignores the old configuration in joint consensus',
    who: 'etcd-io/raft (2019) and Zeebe (2026)',
  },
  M21: { does: 'omits the configuration from snapshots', who: 'canonical/raft and RethinkDB 2.2.3' },
  M22: { does: 'serves reads before an entry of the current term is committed', who: 'etcd (2017)' },
  M23: { does: 'uses lease-based reads without CheckQuorum', who: 'TiKV and Nebula' },
  M24: { does: 'confirms reads with one reply instead of a majority', who: 'Xraft and Redis-Raft' },
  M25: {
    does: 'lets the reply to an old heartbeat confirm newer reads',
    who: 'etcd-io/raft up to 3.6, and Dgraph',
  },
  M26: { does: 'restores old snapshots', who: 'hashicorp/raft' },
  M27: { does: 'omits the client sessions from snapshots', who: 'etcd 3.5, where the state and the applied index diverged' },
  M28: { does: 'skips committed entries that were not applied yet', who: 'etcd-io/raft (2018)' },
  M29: { does: 'executes retried requests again' },
  M30: { does: 'accepts half of the voters as a majority' },
  M31: { does: 'never leaves joint consensus automatically', who: 'etcd-io/raft (2019)' },
  M32: { does: 'takes snapshots of entries that are committed but not applied' },
  M33: {
    does: 'counts learners as voters',
    who: 'etcd-io/raft (2019) and ScyllaDB, with related bugs in how learners vote',
  },
  M34: { does: 'increments terms on pre-vote requests', who: 'etcd-io/raft (2017)' },
  M35: { does: 'keeps a leader that has lost its quorum' },
  M36: { does: 'accepts proposals during a leadership transfer', who: 'hashicorp/raft' },
  M37: { does: 'acknowledges a snapshot before its commit index is persisted', who: 'etcd, with the panic “tocommit is out of range”' },
  M38: { does: 'does not chain the checksums of WAL segments' },
  M39: { does: 'truncates the log at any corruption', who: 'NuRaft, where committed entries were rolled back' },
  M40: { does: 'removes WAL segments that are still needed', who: 'hashicorp/raft' },
  M41: { does: 'restarts from a snapshot that may not be committed' },
  M42: { does: 'uses the same election timeout on all nodes' },
  M43: { does: 'counts disk writes of entries that were since overwritten', who: 'etcd-io/raft (2022), with asynchronous storage writes' },
  M44: { does: 'stops replicating to a follower whose reply was lost', who: 'etcd-io/raft (2023)' },
  M46: { does: 'applies requests from before a split' },
  M47: { does: 'forgets a vote when a split is applied', who: 'TiKV, where it can lead to two leaders in one term' },
  M48: { does: 'starts a new region with an empty log' },
  M49: { does: 'accepts a snapshot with keys of another region' },
  M50: { does: 'accepts messages for an earlier replica on the same node' },
  M51: { does: 'accepts messages for a later replica on the same node' },
  M52: { does: 'accepts messages from removed replicas' },
  M53: { does: 'recreates a removed replica on a late message', who: 'TiKV, with two leaders in one region' },
  M54: { does: 'reuses the ID of a removed replica' },
  M55: { does: 'writes a split in two steps' },
  M56: { does: 'waits for an election timeout after a split' },
};

/** 12,345. */
const whole = (count: number): string => `${count}`.replace(/\B(?=(\d{3})+$)/g, ',');
const times = (count: number): string => (count === 1 ? 'once' : `${count} times`);

export const RULEBOOK_EN = {
  changed: CHANGED_RULES_EN,
  title: 'Rules',
  intro: 'The rules that make Raft safe. Break one on purpose to see what it prevents.',
  rule: RULE,
  break: BREAK,
  regionsGroup: 'Regions',
  find: 'Find a rule',
  noRule: (wanted: string) => `No rule matches “${wanted}”.`,
  /** Beside the name of a rule that is broken. */
  isBroken: 'broken',
  /** `step`: counted up to there. */
  asked: (count: number, step: FrameNumber) =>
    count === 0 ? `Not evaluated up to step ${step}.` : `Evaluated ${times(count)} up to step ${step}.`,
  counting: 'Counting …',
  countFailed: 'Counting failed: no worker is available.',
  refused: (count: number) => (count === 0 ? 'It has not prevented anything.' : `It took effect ${times(count)},`),
  lastRefused: (step: FrameNumber) => `last at step ${step}`,
  meansNo: (what: string) => `: ${what}.`,
  end: '.',
  neverRefuses: 'This rule determines a value.',
  differed: (count: number) =>
    count === 0 ? 'The broken rule has made no difference yet.' : `The broken rule made a difference ${times(count)},`,
  showStep: (step: FrameNumber, rule: string) => `Show step ${step}: ${rule}`,
  breakIt: 'Break it',
  breakLabel: (rule: string, does: string) => `${rule}: ${does}`,
  seeIt: (title: string) => `Watch: ${title}`,
  nobody: 'No implementation is known to have had this bug.',
  made: (who: string) => `Real-world case: ${who}.`,
  showHarm: 'Find what goes wrong',
  mend: 'Restore all rules',

  banner: {
    title: 'Deliberate bug:',
    show: 'Show the rules',
    /** In a picture. */
    stamp: (list: string) => `Deliberate bug: ${list}`,
  },

  search: {
    title: 'Find a counterexample',
    intro:
      'Tries other clusters, with random sizes, options and faults, until a property is violated. Then it shrinks that run. It does not start from the open run.',
    cluster: 'Rules',
    asHere: (rules: string) => `as in this cluster (${rules})`,
    sound: 'all intact',
    goal: 'Search for',
    anyViolation: 'any violated property',
    goals: {
      'two-leaders': 'two leaders at once',
      'committed-lost': 'a lost committed entry',
      'stale-read': 'a stale read',
      'no-leader': 'no leader for 10 election timeouts, although a majority is up',
      'nothing-commits': 'a leader that commits nothing for 10 election timeouts',
      'stuck-joint': 'joint consensus that does not end for 10 election timeouts',
      'split-vote': 'a split vote',
      overwritten: 'an overwritten entry',
    },
    events: 'At most',
    eventCount: (count: number) => `${whole(count)} events`,
    time: 'Time limit',
    seconds: (seconds: number) => (seconds < 60 ? `${seconds} s` : `${seconds / 60} min`),
    seed: 'Seed',
    start: 'Search',
    cancel: 'Cancel',
    running: 'Searching',
    strategies: {
      swarm: 'faults on all nodes',
      leader: 'faults on the leader',
      delays: 'few, long delays',
      moments: 'faults at critical moments',
      museum: 'delayed replies',
    },
    effort: (schedules: number, events: number, rate: number) =>
      `${whole(schedules)} ${schedules === 1 ? 'run' : 'runs'}, ${whole(events)} events, ${whole(rate)} per second`,
    by: (strategy: string) => `Current strategy: ${strategy}.`,
    aside: (what: string) => `Also found in other runs: ${what}.`,
    asideClients: 'responses that are not linearizable',
    minimising: (acts: number, tried: number) =>
      `Found. Shrinking: ${acts} ${acts === 1 ? 'action' : 'actions'} so far, ${tried} smaller runs tried.`,
    cancelled: 'Cancelled.',
    nothing: (events: number, runs: number) =>
      `Not found in ${whole(events)} events (${whole(runs)} runs). This is not a proof that none exists.`,
    outOfTime: 'The time limit was reached.',
    failed: 'The search failed.',
    failedWayOn: 'Try again. If it fails again, workers may not be available in this browser.',
    found: (runs: number, events: number) => `Found after ${whole(runs)} ${runs === 1 ? 'run' : 'runs'} and ${whole(events)} events.`,
    small: (acts: number, frame: FrameNumber) =>
      `Shrunk to ${acts === 0 ? 'no actions' : acts === 1 ? '1 action' : `${acts} actions`}, ${frame} steps.`,
    notSmall: 'It could not be shrunk.',
    happens: (frame: FrameNumber) => `It happens at step ${frame}.`,
    opened: (frame: FrameNumber) => `The run is open just before it. Step forward to see step ${frame}.`,
    next: (what: string) => `Next: ${what}`,
    brokenNext: (property: string, means: string) => `“${property}” will be violated. ${means}`,
    goalNext: (goal: string) => `${goal}.`,
    clientsNext: 'the client history is no longer linearizable.',
    acts: (count: number) => (count === 1 ? 'The action' : `The ${count} actions`),
    openAgain: 'Reopen',
    stepOnce: 'Step forward',
    scenarioName: (what: string) => `Counterexample: ${what}`,
    every: EVERY_BEHAVIOUR_EN,
  },
};
