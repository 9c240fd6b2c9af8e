/** English: why nodes stop, how they recover, and the faults of disks, clocks and transport. */

import type { EntryId, Index, NodeId, Term } from '#raft';
import type { Filter, NodeView } from '#sim';
import type { DamagePlace, MachineFault, MachineState } from '../../faults/node-faults.ts';
import type { FaultBar } from '../../faults/offers.ts';
import type { WriteFate } from '../../inspector/crash-loss.ts';
import type { MessageNamer } from '../message-names.ts';
import { ref } from './names.ts';
import { nodes } from './reasons.ts';

type LogFailure = Extract<NodeView['failure'], { readonly code: 'log-damaged' }>;

const RECORD = { metadata: 'metadata', entry: 'entry', state: 'state', crc: 'crc', snapshot: 'snapshot', batch: 'batch' };
const counted = (count: number, one: string): string => (count === 1 ? `one ${one}` : `${count} ${one}s`);
const names = (ids: readonly NodeId[]): string => (ids.length === 0 ? 'none' : ids.join(', '));

/** A sentence in three parts: which record, what is wrong with it, and what follows from that. */
const FAILURES_EN = {
  log: 'The log',
  record: (record: number, type: NonNullable<LogFailure['recordType']> | undefined, file: string, offset: number) =>
    `Record ${record}${type === undefined ? '' : ` (${RECORD[type]})`}, in ${file} at byte ${offset},`,
  complaint: {
    'no-log': 'does not exist',
    exists: 'already exists',
    'no-segment': 'starts after the snapshot: older segments are missing',
    'sequence-gap': 'has a missing segment',
    'newest-segment-missing': 'lacks its newest segment',
    torn: 'is torn, as after a power failure',
    'crc-mismatch': 'does not match its checksum',
    'bad-record': 'cannot be read',
    'unknown-type': 'has an unknown type',
    'metadata-conflict': 'has a different node ID than the records before it',
    'snapshot-mismatch': 'records a different term for the snapshot',
    'snapshot-not-found': 'has no record of the snapshot',
    'entry-gap': 'leaves a gap: entries before it are missing',
    'no-conf-state': 'has a snapshot without a configuration',
    'data-after-end': 'is missing, but data follows it',
    'not-as-written': 'differs from what was written',
    'impossible-record': 'has values that Raft never writes',
  } satisfies Record<LogFailure['kind'], string>,
  logDamaged: (subject: string, complaint: string) => `${subject} ${complaint}.`,
  /** Why no guess is made; `etcd`: what etcd would have said. */
  logDamagedSo: () => 'Starting without it could lose acknowledged entries, so the node stays down.',
  etcd: (text: string) => `etcd reports: ${text}`,
  snapshotUnreadable: (index: Index) => `The snapshot up to ${ref.entry(index)} cannot be read.`,
  diskFull: () => 'The disk is full. The node has acknowledged only persisted state.',
  flushFailed: () => 'An fsync has failed. It is unknown which writes reached the disk, so the node must not retry.',
  /** Ids as etcd prints them: those of real members are long. */
  foreignDisk: (owner: number | undefined) =>
    `The log on this disk ${owner === undefined ? 'has no member ID' : `belongs to another member or cluster (member ID ${owner.toString(16)})`}. A member must not start with another member’s log.`,
  raftexampleRemoved: () => 'It has applied its own removal, so raftexample closes commitC and errorC, and its process ends.',
  memberRemoved: () => 'This member was removed from the cluster, so etcd has exited. Its machine can rejoin only as a new member.',
  awaitsMembership: (node: NodeId) => `${ref.Node(node)} cannot start until the cluster has a member with its address.`,
  notAMember: () => 'Add the node as a voter or a learner. If you already have, correct that member’s peer URL.',
  cannotJoin: (error: string) => `etcd cannot start this member: “${error}”.`,
  diskLost: () => 'The disk is lost, and with it the votes and acknowledged entries of this member. It can rejoin only as a new member.',
  assumptionBroken: (detail: string) => `Raft core panic: ${detail}`,
};

/** What a start found on the disk, in the order found. */
const RECOVERY_EN = {
  title: 'Last recovery',
  show: (step: number) => `Go to step ${step}`,
  marks: (count: number) => `Its log lists ${counted(count, 'valid snapshot')}.`,
  noSnapshot: () => 'It has no snapshot, so it reads the whole log.',
  snapshot: ({ term, index }: EntryId) => `It loads the snapshot up to ${ref.entry(index)} of term ${term}.`,
  setAside: (file: string) => `The snapshot file ${file} is damaged and skipped.`,
  read: (records: number) => `It reads ${counted(records, 'record')} of its log.`,
  cut: (file: string, offset: number) => `The last record is torn: ${file} is truncated at byte ${offset}.`,
  last: ({ term, index }: EntryId) => (index === 0 ? 'Its log is empty.' : `Its log ends at ${ref.entry(index)} of term ${term}.`),
  commit: (commit: Index) => `It resumes with commit index ${commit}.`,
  state: (term: number, vote: NodeId) => `It was in term ${term} and ${vote === 0 ? 'had not voted' : `had voted for ${ref.node(vote)}`}.`,
  members: (voters: readonly NodeId[], learners: readonly NodeId[]) =>
    `Its configuration: voters ${names(voters)}${learners.length === 0 ? '' : `, learners ${names(learners)}`}.`,
};

/** A crash, and what it loses. */
const CRASH_EN = {
  menu: 'Crash with partial writes',
  title: 'Crash with unsynced writes',
  pending: 'Writes in the page cache, oldest first',
  keep: 'The disk keeps',
  keepNone: 'only synced writes',
  keepFirst: (kept: number, all: number) => (kept === all ? `all ${all}` : `the first ${kept} of ${all}`),
  tear: 'and part of the next one',
  tornBytes: (bytes: number, all: number) => (bytes === 0 ? 'nothing' : `${bytes} of ${all} bytes`),
  fate: { kept: 'kept', torn: 'torn', lost: 'lost' } satisfies Record<WriteFate, string>,
  crash: 'Crash',
  nothingPending: () => 'All writes are persisted: a crash now loses nothing.',
  losesNothing: () => 'Lost: nothing. All writes happened to reach the disk.',
  loses: (gone: readonly string[]) => `Lost: ${gone.join('; ')}.`,
  record: {
    entry: ({ term, index }: EntryId, what: string) => `${ref.entry(index)} of term ${term} (${what})`,
    state: (term: number, vote: NodeId, commit: Index) =>
      `the hard state: term ${term}, ${vote === 0 ? 'no vote' : `vote for ${ref.node(vote)}`}, commit ${commit}`,
    snapshot: (index: Index) => `the record of the snapshot up to ${ref.entry(index)}`,
    crc: 'the header of a new segment',
    metadata: 'the metadata of a new segment',
  },
};

/** Faults: which can be injected, which are active, and how they end. */
const MENU_EN = {
  title: 'Clock, disk and transport',
  ofNode: (node: NodeId) => `Faults for node ${node}`,
  show: 'Disk and clock faults',
  inForce: 'Active',
  beyond: 'outside the fault model',
  beyondMeans: 'Raft assumes that synced writes are durable. Without that, violations are expected.',
  means: {
    clock: 'Its clock runs too slow or too fast. Raft’s safety does not depend on timing; lease-based reads do.',
    slow: 'Votes and acknowledgements wait.',
    'fail-flush': 'The node stops at the error.',
    full: 'The next segment or snapshot fails.',
    lying: 'Synced writes are not durable.',
    muted: 'The transport no longer reports whether a snapshot arrived, so the leader may wait indefinitely.',
    damage: 'Only a restart can detect it.',
    stale: 'The newest records are missing.',
    lose: 'The member can never rejoin.',
  } satisfies Record<MachineFault, string>,
  act: {
    clock: 'Set clock',
    slow: 'Slow the disk',
    'fail-flush': 'Fail the next fsync',
    full: 'Fill the disk',
    lying: 'Fake fsync',
    muted: 'Suppress snapshot reports',
    damage: 'Flip a bit',
    stale: 'Restore the backup',
    lose: 'Destroy the disk',
  } satisfies Record<MachineFault, string>,
  bar: {
    'in-force': 'Already active.',
    'node-is-up': 'Crash the node first.',
    'disk-is-lost': 'The disk is lost.',
  } satisfies Record<FaultBar, string>,
  clockRate: 'Set each tick to',
  clockRates: (perMille: number) => `${perMille / 10} %${perMille > 1_000 ? ' (slow)' : ' (fast)'}`,
  flushTime: 'Slow each fsync to',
  time: (micros: number) => (micros >= 1_000_000 ? `${micros / 1_000_000} s` : `${micros / 1_000} ms`),
  place: 'Where',
  places: {
    tail: 'newest record',
    middle: 'middle record',
    header: 'header of the oldest segment',
    length: 'length field of the middle record',
    snapshot: 'newest snapshot file',
  } satisfies Record<DamagePlace, string>,
  lacks: 'Missing',
  records: (count: number) => (count > 1_000 ? 'as many records as possible' : counted(count, 'record')),
};

/** Active faults of a node: a word for the stage, a sentence for the panel. */
const BADGES_EN = {
  means: {
    'clock-slow': 'Its clock runs slow, so its timeouts take longer.',
    'clock-fast': 'Its clock runs fast, so its timeouts are shorter.',
    slow: 'Its fsyncs take longer than normal.',
    'fail-flush': 'Its next fsync returns an error, and the node will stop.',
    full: 'No space is left on its disk.',
    limited: 'The space on its disk is limited.',
    lying: 'Its disk reports success for fsync without making writes durable.',
    muted: 'It does not learn whether its snapshots arrived.',
    damaged: 'A bit in its files has flipped.',
    lost: 'Its disk is lost.',
    'beyond-model': 'Its disk may have lost synced writes, so violations are expected from now on.',
  } satisfies Record<MachineState, string>,
  heal: {
    'clock-slow': 'Correct the clock',
    'clock-fast': 'Correct the clock',
    slow: 'Restore normal speed',
    'fail-flush': '',
    full: 'Free space',
    limited: 'Free space',
    lying: 'Restore fsync',
    muted: 'Restore snapshot reports',
    damaged: '',
    lost: '',
    'beyond-model': '',
  } satisfies Record<MachineState, string>,
};

/** A member whose disk is lost, and the one that takes its place. */
const REPLACE_EN = {
  title: 'Replace this member',
  why: (node: NodeId) =>
    `${ref.Node(node)} has lost its votes and acknowledged entries. It must not rejoin under its old ID; a new member replaces it.`,
  'wait-for-leader': 'A membership change needs a leader. Wait for one.',
  'add-machine': 'Step 1: add a node with an empty disk.',
  'add-member': (fresh: NodeId) => `Step 2: add ${ref.node(fresh)} as a voter. The leader replicates the log to it.`,
  'remove-member': (lost: NodeId) => `Step 3: remove ${ref.node(lost)} from the configuration.`,
  done: (lost: NodeId) => `${ref.Node(lost)} is no longer a member. The replacement is complete.`,
  act: {
    'add-machine': 'Add a node',
    'add-member': (fresh: NodeId) => `Add ${ref.node(fresh)} as a voter`,
    'remove-member': (lost: NodeId) => `Remove ${ref.node(lost)}`,
  },
};

/** What a transport reports to a leader, given by hand. */
const REPORT_EN = {
  title: 'Transport reports',
  means: 'Report the state of a peer to the leader, as its transport does.',
  peer: 'Peer',
  unreachable: 'Unreachable',
  failed: 'Snapshot failed',
  arrived: 'Snapshot arrived',
};

const EXPECTED_EN = {
  cause: {
    lied: (node: NodeId) => `${ref.node(node)}’s disk lost synced writes`,
    stale: (node: NodeId) => `${ref.node(node)}’s disk was replaced by an old backup or another disk`,
  },
  lease: () =>
    'Expected with etcd’s lease reads: a leader checks its quorum only periodically, so it can serve reads for two election timeouts on its own clock, while the others may vote after one.',
  leaseAfterTransfer: (to: NodeId) =>
    `Expected with etcd’s lease reads: the leadership was transferred to ${ref.node(to)}. In a transfer the nodes vote at once, although the old leader still trusts its lease.`,
  noSessions: (program: string) => `Expected: ${program} has no client sessions, so it executes a request as often as it is in the log.`,
  clock: (node: NodeId) => `In addition, ${ref.node(node)}’s clock drifts.`,
  sentence: (causes: readonly string[]) => `Expected: ${causes.join(', and ')}. This is outside Raft’s fault model.`,
};

const THREADS_EN = {
  append: 'Append thread',
  apply: 'Apply thread',
  idle: 'idle',
  entries: (from: Index, to: Index) => (from === to ? `${ref.entry(from)} pending` : `entries ${from} to ${to} pending`),
  state: 'term and vote pending',
  done: (time: string) => `done in ${time}`,
};

const types = (names: readonly string[], verb: string): string => (names.length === 0 ? '' : `${verb} ${names.join(', ')}`);
const filterText = ({ drop, hold }: Filter, nameOf: MessageNamer): string =>
  [types(drop.map(nameOf), 'drops'), types(hold.map(nameOf), 'holds')].filter((part) => part !== '').join(' and ');

/** Commands for clocks, disks and message filters, as the event list tells them. */
const TOLD_EN = {
  tickPeriod: (node: NodeId, perMille: number) =>
    perMille === 1_000
      ? `${ref.Node(node)}’s clock is correct again.`
      : `${ref.Node(node)}’s clock runs ${perMille > 1_000 ? 'slow' : 'fast'}: a tick takes ${perMille / 10} % of its normal time.`,
  tickPeriodSo: (slow: boolean) =>
    slow ? 'Its timeouts take longer, and so does its lease as a leader.' : 'Its timeouts are shorter: it may start an election too early.',
  filter: (from: NodeId, to: NodeId, both: boolean, filter: Filter, nameOf: MessageNamer) =>
    `Link ${from} ${both ? '⇄' : '→'} ${to} ${filterText(filter, nameOf) || 'has no message filter'}.`,
  filterAll: (filter: Filter, nameOf: MessageNamer) =>
    filterText(filter, nameOf) === '' ? 'All message filters are removed.' : `Every link ${filterText(filter, nameOf)}.`,
  filterSo: () => 'This applies to new messages of these types; all others pass.',
  crashKeeping: (node: NodeId, kept: number, tornBytes: number) =>
    kept === 0
      ? `${ref.Node(node)} crashes during a write: ${tornBytes} bytes of it are on disk.`
      : `${ref.Node(node)} crashes; ${counted(kept, 'unsynced write')} still reached the disk${tornBytes === 0 ? '' : `, and ${tornBytes} bytes of the next`}.`,
  restarts: (node: NodeId, last: Index, torn: boolean, setAside: number) =>
    `${ref.Node(node)} restarts; ${last === 0 ? 'its log is empty' : `its log ends at ${ref.entry(last)}`}${torn ? ', a torn record was truncated' : ''}${setAside === 0 ? '' : ', a damaged snapshot was skipped'}.`,
  etcdExits: (node: NodeId) => `etcd exits on ${ref.node(node)}.`,
  etcdExitsBecause: () => 'A command in its terminal has stopped it. Everything it has written is on the disk.',
  terminalGoesOn: (node: NodeId) => `The terminal on ${ref.node(node)} continues its work.`,
  terminalGoesOnBecause: () => 'A terminal also runs while there is no etcd member on its machine.',
  restartFails: (node: NodeId) => `${ref.Node(node)} cannot restart.`,
  tornSo: () => 'The next restart must detect the torn record and truncate it.',
  luckySo: () => 'Nothing is lost, although these writes were not acknowledged.',
  slowSo: () => 'The node’s votes and acknowledgements must wait for this slow disk.',
  slowEnds: (node: NodeId) => `${ref.Node(node)}’s disk has its normal speed again.`,
  failFlushSo: () => 'The node will then stop: after a failed fsync it is unknown which writes reached the disk.',
  diskFull: (node: NodeId) => `${ref.Node(node)}’s disk is full.`,
  diskFullSo: () => 'The node stops at the next segment or snapshot, before it acknowledges anything.',
  diskLimitedSo: () => 'When the space is used up, the node stops before it acknowledges anything.',
  diskRoom: (node: NodeId) => `${ref.Node(node)}’s disk has free space again.`,
  honestSo: () => 'The lost writes stay lost: the node remains outside the fault model.',
  mutedSo: () => 'If a snapshot is lost now, its follower waits until the loss is reported.',
  unreachable: (node: NodeId, peer: NodeId) => `${ref.Node(node)} is told that ${ref.node(peer)} is unreachable.`,
  snapshotReport: (node: NodeId, peer: NodeId, ok: boolean) =>
    `${ref.Node(node)} is told that its snapshot for ${ref.node(peer)} ${ok ? 'arrived' : 'was lost'}.`,
  reportedSo: {
    PeerUnreachable: 'The leader probes the follower until it replies.',
    SnapshotSucceeded: 'The leader continues with the entries after the snapshot.',
    SnapshotFailed: 'The leader stops waiting and will retry.',
  },
  reportIgnored: () => 'The report has no effect now.',
};

/** Client sessions: requests that are retried. */
const SESSION_EN = {
  applied: (index: Index, what: string) => `${ref.Entry(index)} takes effect: ${what}.`,
  repeated: (index: Index, first: Index, what: string) =>
    `${ref.Entry(index)} is a retry of a request${first === 0 ? '' : ` that took effect at ${ref.entry(first)}`} (${what}): the stored response is returned, and the request is not executed again.`,
  tooOld: (index: Index, what: string, remembered: number) =>
    `${ref.Entry(index)} (${what}) is too old to be applied. A session remembers only its client’s last ${remembered} requests, so it cannot tell whether this one is a duplicate. The client gets no response.`,
  attempt: (attempts: number, most: number) => `attempt ${attempts} of ${most}`,
  retrying: (attempts: number, most: number, node: NodeId) => `waiting; attempt ${attempts} of ${most}, at ${ref.node(node)}`,
  once: 'stored response: the request had already taken effect, exactly once',
  firstAt: (index: Index) => `at ${ref.entry(index)}`,
  unknown: (attempts: number, isRead: boolean) => {
    const tried = attempts === 1 ? 'no response in time' : `no response after ${attempts} attempts`;
    return `${tried}; ${isRead ? 'the read can be retried' : 'it may or may not take effect'}`;
  },
};

/** What the core and its node logged in one step. */
const NOTICED_EN = {
  title: 'Log output of this step',
};

/** In the picture: a few letters under a node. */
export const FAULTS_EN = {
  told: TOLD_EN,
  session: SESSION_EN,
  noticed: NOTICED_EN,
  failure: FAILURES_EN,
  recovery: RECOVERY_EN,
  crash: CRASH_EN,
  menu: MENU_EN,
  badge: BADGES_EN,
  replace: REPLACE_EN,
  report: REPORT_EN,
  expected: EXPECTED_EN,
  /** Where: at which nodes, in which term, at which entry; 0 is none. */
  where: (nodes: readonly NodeId[], term: Term, index: Index) =>
    `at ${nodes.length === 1 ? 'node' : 'nodes'} ${nodes.join(' and ')}${term > 0 ? ` in term ${term}` : ''}${index > 0 ? `, ${ref.entry(index)}` : ''}`,
  broken: (property: string, where: readonly string[], means: string) => `Violated: ${property}, ${where.join(' and ')}. ${means}`,
  threads: THREADS_EN,
  certificate: {
    refused: (node: NodeId, ids: readonly NodeId[]) =>
      `The certificate of ${ref.node(node)} is refused by ${nodes(ids)}, so they exchange no Raft messages.`,
    allowed: 'With --peer-cert-allowed-cn, this member accepts a peer’s certificate only if it has one of these names.',
    onlyNames: 'Only its name is checked here.',
    healsNothing: 'Healing does not lift the refusal of a certificate.',
    remedy: 'Restart etcd there with that name in --peer-cert-allowed-cn, or without the flag.',
  },
};
