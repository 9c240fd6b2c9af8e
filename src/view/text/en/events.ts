/** English: the sentences that tell a run. Each says who did what; `because` and `so` sentences stand after it. */
import type { ConfChangeTransition, EntryId, Index, NodeId, Term } from '#raft';
import type { Command, CommandNote, LossReason, PlacementReach } from '#sim';

/** `write`: the name of a single entry, such as `x=7`. */
const entries = (from: Index, to: Index, write?: string): string => write ?? (from === to ? `entry ${from}` : `entries ${from} to ${to}`);
const upTo = (index: Index): string => (index === 1 ? 'entry 1' : `entries up to ${index}`);
const list = (ids: readonly NodeId[]): string =>
  ids.length === 1 ? `node ${ids[0]}` : `nodes ${ids.slice(0, -1).join(', ')} and ${ids.at(-1)}`;
const braces = (ids: readonly NodeId[]): string => `{${ids.join(', ')}}`;
/** Links that are cut, both directions as one: 1 ⇄ 2, 3 → 4. */
const linksText = (cut: readonly (readonly [NodeId, NodeId])[]): string => {
  const has = (from: NodeId, to: NodeId) => cut.some(([a, b]) => a === from && b === to);
  const shown = cut.filter(([from, to]) => from < to || !has(to, from));
  return shown.map(([from, to]) => `${from} ${has(to, from) ? '⇄' : '→'} ${to}`).join(', ');
};
/** `applied`: in the same event; else when its disk or its apply thread has come so far. */
const learns = (from: Index, to: Index, applied: boolean, write?: string): string => {
  const one = from === to;
  return `learns that ${entries(from, to, write)} ${one ? 'is' : 'are'} committed, and ${applied ? 'applies' : 'will apply'} ${one ? 'it' : 'them'}.`;
};
const joined = (parts: readonly string[]): string =>
  parts.length < 2 ? parts.join('') : `${parts.slice(0, -1).join(', ')} and ${parts.at(-1)}`;

export type EntryRange = Parameters<typeof entries>;

/** What a membership change makes of a node. */
export interface MemberChange {
  readonly node: NodeId;
  readonly to: keyof typeof CHANGE;
}

const PLACEMENT: Record<PlacementReach, string> = {
  on: 'The placement driver is running.',
  slow: 'Messages to and from the placement driver are delayed.',
  cut: 'The placement driver is isolated from all nodes.',
  off: 'The placement driver is turned off.',
};
const CHANGE = {
  voter: (node: NodeId) => `add node ${node} as a voter`,
  promoted: (node: NodeId) => `promote node ${node} to voter`,
  learner: (node: NodeId) => `add node ${node} as a learner`,
  demoted: (node: NodeId) => `demote node ${node} to learner`,
  removed: (node: NodeId) => `remove node ${node}`,
  updated: (node: NodeId) => `update node ${node}`,
};
const TRANSITION: Record<ConfChangeTransition, string> = {
  ConfChangeTransitionAuto: '',
  ConfChangeTransitionJointImplicit: ', through joint consensus',
  ConfChangeTransitionJointExplicit: ', through joint consensus with manual leave',
};

export type LinkSettings = Omit<Extract<Command, { readonly type: 'link' }>, 'type' | 'from' | 'to' | 'both'>;

const ms = (micros: number): string => `${Math.round(micros / 100) / 10} ms`;

export const EVENTS_EN = {
  origin: (nodes: number) => `${nodes === 1 ? '1 node' : `${nodes} nodes`}, not started yet.`,
  booted: (node: NodeId) => `Node ${node} starts as a follower.`,
  bootedBecause: () => 'Every node starts as a follower.',
  recovered: (node: NodeId, last: EntryId, term: Term) =>
    `Node ${node} has restarted in term ${term}; its log ${last.index === 0 ? 'is empty' : `ends at entry ${last.index} of term ${last.term}`}.`,
  recoveredSo: () => 'It must learn the current leader and the latest commit index again.',

  stands: (node: NodeId, term: Term) => `Node ${node} becomes a candidate and starts term ${term}.`,
  standsBecause: (millis: number) => `Its election timeout elapsed: no message from a leader for ${millis} ms.`,
  /** `writing`: who has voted for it, and not on disk yet. */
  standsAgainBecause: (millis: number, writing: readonly NodeId[]) =>
    writing.length === 0
      ? `No candidate won within ${millis} ms, so it starts a new election.`
      : `It did not win within ${millis} ms: the ${writing.length === 1 ? 'vote' : 'votes'} of ${list(writing)} ${writing.length === 1 ? 'is' : 'are'} still being written to disk. So it starts a new election.`,
  standsSo: () => 'It requests votes from all other nodes. Its own vote counts once it is on disk.',
  standsWaits: () => 'It first writes the new term and its own vote to disk, and then requests votes.',
  standsAlone: () => 'Its own vote is a majority.',
  asksFirst: (node: NodeId, term: Term) => `Node ${node} starts a pre-vote for term ${term}.`,
  asksFirstSo: () => 'No node changes its term until a majority grants the pre-vote.',
  preVoteWon: () => 'It won the pre-vote, so it starts the election.',
  cannotStand: (node: NodeId) => `Node ${node} does not start an election.`,
  cannotStandBecause: {
    'not-member': 'It is not a voting member.',
    learner: 'It is a learner, and a learner cannot become leader.',
    'snapshot-pending': 'It is still restoring a snapshot.',
  },
  campaignBlocked: 'Its log has a membership change that is not applied yet.',
  alreadyLeads: 'It is already the leader.',
  stepsDownNoQuorum: (node: NodeId) => `Node ${node} steps down.`,
  heartbeatsSent: (node: NodeId, count: number) =>
    count === 1 ? `The leader, node ${node}, sends a heartbeat.` : `The leader, node ${node}, sends ${count} heartbeats.`,
  staleHeartbeatsSent: (node: NodeId, term: number) => `Node ${node}, the stale leader of term ${term}, still sends heartbeats.`,
  heartbeatsSo: () => 'Followers that receive one reset their election timers.',
  timer: (node: NodeId) => `Node ${node}’s clock ticks.`,
  sends: (node: NodeId, type: string, to: NodeId) => `Node ${node} sends ${type} to node ${to}.`,
  appendsOwn: (node: NodeId, from: Index, to: Index) => `Node ${node} appends ${entries(from, to)}.`,
  receives: (node: NodeId, type: string, from: NodeId) => `Node ${node} receives ${type} from node ${from}.`,

  votes: (node: NodeId, candidate: NodeId, term: Term) => `Node ${node} votes for node ${candidate} in term ${term}.`,
  votesPre: (node: NodeId, candidate: NodeId, term: Term) => `Node ${node} grants node ${candidate} a pre-vote for term ${term}.`,
  votesSo: () => 'The vote is persisted before the reply is sent, so a restart cannot lead to a second vote.',
  refuses: (node: NodeId, candidate: NodeId) => `Node ${node} rejects node ${candidate}’s vote request.`,
  ignoresVote: (node: NodeId, candidate: NodeId) => `Node ${node} ignores node ${candidate}’s vote request.`,
  voteCounted: (node: NodeId, from: NodeId, pre: boolean) => `Node ${node} receives node ${from}’s ${pre ? 'pre-vote' : 'vote'}.`,
  refusalCounted: (node: NodeId, from: NodeId, pre: boolean) =>
    `Node ${node} learns that node ${from} has denied it a ${pre ? 'pre-vote' : 'vote'}.`,
  wins: (node: NodeId, term: Term) => `Node ${node} wins the election and becomes leader of term ${term}.`,
  winsSo: (isAlone: boolean, index: Index) =>
    `It appends${isAlone ? '' : ' and sends'} an empty entry ${index} (a no-op)${index === 1 ? ', as every etcd leader does' : ', whose commit also commits all earlier entries'}.`,
  announces: () => 'It announces itself with heartbeats.',
  leader: (node: NodeId, isSole: boolean) => (isSole ? 'The leader' : `Node ${node}`),
  stepsDown: (node: NodeId, term: Term) => `Node ${node} sees term ${term} and steps down.`,
  loses: (node: NodeId) => `Node ${node} loses the election.`,
  /** `won`: a vote for a node that leads by now. Other replies to vote requests may be late for other reasons. */
  tooLate: (from: NodeId, won: boolean) =>
    won ? `Node ${from}’s vote arrives after the election is decided.` : `Node ${from}’s reply to a vote request arrives too late.`,

  follows: (node: NodeId, leader: NodeId, term: Term) => `Node ${node} follows node ${leader}, the leader of term ${term}.`,
  newerTerm: (node: NodeId, term: Term) => `Node ${node} becomes a follower in term ${term}.`,
  staleMessage: (node: NodeId, from: NodeId, messageTerm: Term, reject: boolean) =>
    `Node ${node} ${reject ? 'rejects' : 'ignores'} node ${from}’s message from stale term ${messageTerm}.`,

  appends: (node: NodeId, from: Index, to: Index, write?: string) => `Node ${node} appends ${entries(from, to, write)}.`,
  sendsAgain: (subject: string, ids: readonly NodeId[], entryRange: EntryRange | undefined) =>
    `${subject} sends ${entryRange === undefined ? 'unacknowledged entries' : entries(...entryRange)} to ${list(ids)}.`,
  entriesLost: (ids: readonly NodeId[], entryRange: EntryRange | undefined) =>
    `It also resends ${entryRange === undefined ? 'entries' : entries(...entryRange)} to ${ids.length === 1 ? `${list(ids)}, but that message is` : `${ids.length} nodes, but those messages are`} lost.`,
  replaces: (node: NodeId, from: Index, leader: NodeId) =>
    `Node ${node} overwrites conflicting entries with node ${leader}’s, from entry ${from}.`,
  replacesBecause: (index: Index, own: Term, leaders: Term) =>
    `Entry ${index} conflicts: its term is ${own} here and ${leaders} on the leader. Followers adopt the leader’s entries.`,
  agrees: (node: NodeId, leader: NodeId, index: Index) =>
    `Node ${node} confirms that its log matches node ${leader}’s${index > 0 ? ` up to entry ${index}` : ''}.`,
  rejectsAppend: (node: NodeId, leader: NodeId, name: string) => `Node ${node} rejects ${name} from node ${leader}.`,
  learnsRejection: (node: NodeId, from: NodeId, index: Index) =>
    `Node ${node} learns that node ${from}’s log has no matching entry ${index}.`,
  acked: (subject: string, from: NodeId, index: Index, write?: string) =>
    `${subject} learns that node ${from} has ${write ?? upTo(index)}.`,
  commits: (from: Index, to: Index, write?: string) =>
    `${from === to ? `${write ?? `Entry ${from}`} is` : `Entries ${from} to ${to} are`} committed.`,
  lowersCommit: (node: NodeId, index: Index) => `Node ${node} lowers its commit index to ${index}.`,
  nodeLearnsCommit: (node: NodeId, from: Index, to: Index, applied: boolean, write?: string) =>
    `Node ${node} ${learns(from, to, applied, write)}`,
  learnsCommit: (from: Index, to: Index, applied: boolean, write?: string) => `It ${learns(from, to, applied, write)}`,
  heartbeat: (node: NodeId, leader: NodeId) => `Node ${node} receives a heartbeat from node ${leader}.`,
  heartbeatAnswer: (from: NodeId, to: NodeId) => `Node ${to} receives a heartbeat reply from node ${from}.`,

  snapshotArrives: (node: NodeId, leader: NodeId, index: Index) => `Node ${node} installs node ${leader}’s snapshot up to entry ${index}.`,
  snapshotBecause: () => 'The leader has compacted the entries that this node needs next.',
  feedback: (node: NodeId, peer: NodeId, ok: boolean) =>
    `Node ${node} learns that its snapshot for node ${peer} ${ok ? 'arrived' : 'was lost'}.`,
  snapshotIgnored: (node: NodeId, index: Index) => `Node ${node} ignores the snapshot up to entry ${index}.`,
  snapshotTaken: (node: NodeId, index: Index) => `Node ${node} takes a snapshot up to entry ${index}.`,
  snapshotTakenSo: (snapshot: Index, to: Index) =>
    `The snapshot covers all entries up to ${snapshot}; ${to === 0 ? 'the log is not compacted' : `the log is compacted up to entry ${to}`}.`,
  nothingToSnapshot: () => 'Nothing happens: no entry has been applied since the last snapshot.',
  snapshotNeeded: (node: NodeId, to: NodeId) => `Node ${node} will send node ${to} a snapshot.`,
  snapshotSent: (node: NodeId, to: NodeId, index: Index) => `Node ${node} sends node ${to} a snapshot up to entry ${index}.`,

  timeoutNow: (node: NodeId, from: NodeId, name: string) => `Node ${from} tells node ${node} to start an election at once (${name}).`,
  transferStarts: (node: NodeId, to: NodeId) => `Node ${node} transfers leadership to node ${to}.`,
  askedToTransfer: (node: NodeId, target: NodeId) => `Node ${node} receives a request to transfer leadership to node ${target}.`,
  transferSo: () => 'Until the transfer is complete, it accepts no proposals.',
  proposal: (node: NodeId, from: NodeId) => `Node ${node} receives a proposal forwarded by node ${from}.`,
  /** `sent`: how many of the `followers` it sends the entries to at once. */
  proposes: (subject: string, from: Index, to: Index, sent: number, followers: number, write?: string) => {
    const receivers = sent === 1 ? 'one follower' : `${sent === followers ? 'all' : sent} followers`;
    return `${subject} appends ${entries(from, to, write)}${sent === 0 ? '' : ` and sends ${from === to ? 'it' : 'them'} to ${receivers}`}.`;
  },
  passesOn: (node: NodeId, leader: NodeId) => `Node ${node} forwards it to the leader, node ${leader}.`,
  dropped: (node: NodeId) => `Node ${node} drops the request.`,
  droppedBecause: {
    ProposalDroppedNoLeader: 'The node does not know of a leader.',
    ProposalNotForwarded: 'It is not the leader, and forwarding proposals is disabled.',
    ProposalDroppedInTransfer: 'A leadership transfer is in progress.',
    ProposalOverLimit: 'The limit on uncommitted bytes is reached.',
    ReadDroppedNoLeader: 'The node does not know of a leader.',
    TransferDroppedNoLeader: 'The node does not know of a leader.',
    TransferToLearnerIgnored: 'A learner cannot become leader.',
    TransferToSelfIgnored: 'It is already the leader.',
  },
  read: (node: NodeId, from: NodeId, name: string) => `Node ${node} receives a ${name} request from node ${from}.`,
  readAnswer: (node: NodeId, index: Index) => `Node ${node} can serve the read once entry ${index} is applied.`,

  stored: (node: NodeId) => `Node ${node} completes a disk write.`,
  storedSnapshot: (node: NodeId, index: Index) => `Node ${node} has persisted its snapshot up to entry ${index}.`,
  storedEntries: (node: NodeId, from: Index, to: Index, write?: string) => `Node ${node} has persisted ${entries(from, to, write)}.`,
  storedVote: (node: NodeId, candidate: NodeId, term: Term) =>
    `Node ${node} has persisted its vote for ${node === candidate ? 'itself' : `node ${candidate}`} in term ${term}.`,
  storedTerm: (node: NodeId, term: Term) => `Node ${node} has persisted term ${term}.`,
  storedSends: (count: number) => (count === 1 ? '1 waiting message is sent.' : `${count} waiting messages are sent.`),
  applied: (node: NodeId, from: Index, to: Index) => `Node ${node} applies ${entries(from, to)}.`,
  stopped: (node: NodeId) => `Node ${node} stops itself.`,
  elsewhere: (region: number, node: NodeId) =>
    region === 0
      ? 'The placement driver receives reports.'
      : `Node ${node} handles an event of region ${region}. This region is not affected.`,
  supports: () => 'The nodes exchange liveness support messages.',
  splitsItself: (node: NodeId, key: string) => `Node ${node} splits the region at ${key}.`,
  splitsItselfBecause: (keys: number, most: number) => `The region has ${keys} keys, above the limit of ${most}.`,
  /** Where members of regions come and go. */
  memberBorn: (node: NodeId) => `Node ${node} creates an uninitialized replica of this region.`,
  memberBornBecause: () =>
    'The first message for the replica has arrived. Without a key range or a configuration, it can only vote and wait for a snapshot.',
  memberLeft: (node: NodeId) => `Node ${node} deletes its replica of this region and keeps a tombstone.`,
  memberLeftBecause: () => 'The replica was removed. Its ID is kept so that a late message cannot recreate it.',
  fellAsleep: (node: NodeId) => `The replica on node ${node} hibernates.`,
  fellAsleepBecause: () => 'The region is idle. Until it is woken, the replica sends no heartbeats and has no election timeout.',
  letterIgnored: (node: NodeId, from: NodeId) => `Node ${node} ignores a message from node ${from}.`,
  letterIgnoredBecause: {
    receiver: () => 'It is addressed to an earlier replica on this node, which was removed.',
    sender: () => 'The replica that sent it was removed.',
    keys: () => 'The snapshot overlaps another region on this node.',
  },
  callTimeout: (what: string, node: NodeId) => `The client times out waiting for node ${node}: ${what}.`,
  callTimeoutSo: (isRead: boolean) =>
    isRead
      ? 'A read has no side effects; the client can retry it.'
      : 'The client cannot know whether the request took effect; it may still do so.',
  retry: (what: string, node: NodeId) => `The client got no response and retries at node ${node}: ${what}.`,
  retrySo: (isRead: boolean) =>
    isRead ? 'A read is always safe to retry.' : 'The request keeps its serial number, so it takes effect only once.',
  /** A client of regions was refused at `by`, and knows better now. `leader`: 0 = none was named. */
  redirected: (what: string, region: number, node: NodeId) => `The client retries at region ${region} on node ${node}: ${what}.`,
  redirectedBecause: {
    'not-leader': (region: number, by: NodeId, leader: NodeId) =>
      leader === 0
        ? `Node ${by} does not know the leader of region ${region} (NotLeader).`
        : `Node ${by} is not the leader of region ${region} and redirected the client to node ${leader} (NotLeader).`,
    'epoch-not-match': (region: number, by: NodeId) =>
      `The client’s cache for region ${region} was stale, so node ${by} returned the current regions (EpochNotMatch).`,
    'region-not-found': (region: number, by: NodeId) =>
      `Node ${by} no longer has a replica of region ${region} (RegionNotFound), so the client looked up the region again.`,
  },
  redirectedSo: () => 'The rejected request had no effect.',
  answered: (what: string, result: string) => `The client receives the response to ${what}: ${result}.`,

  crash: (node: NodeId) => `Node ${node} crashes.`,
  crashOfLeader: () => 'It was the leader, so its heartbeats stop.',
  crashKeepsState: () => 'Its term, vote and log are safe on disk.',
  crashLosesVote: (term: Term) => `Its latest term or vote was not on disk yet; the disk has term ${term}.`,
  crashLosesEntries: (last: EntryId) =>
    `Its latest entries were not on disk yet, so its log ${last.index === 0 ? 'is empty' : `ends at entry ${last.index}`}.`,
  crashLosesCommit: () => 'It forgets its latest commit index, which was not on disk but can be learned again.',
  restartReason: (term: Term, commit: Index) =>
    `It loads term ${term}, its vote and its log from disk, and starts as a follower${commit === 0 ? ' with commit index 0.' : `. etcd also saves a commit index, here ${commit}, which can lag behind; a leader will tell it the current one.`}`,
  restart: (node: NodeId) => `Node ${node} restarts.`,
  pause: (node: NodeId) => `Node ${node} is paused.`,
  pauseSo: () => 'Messages to it are queued.',
  resume: (node: NodeId) => `Node ${node} resumes.`,
  flushLatency: (node: NodeId, micros: number) => `An fsync on node ${node} now takes ${ms(micros)}.`,
  failFlush: (node: NodeId) => `Node ${node}’s next fsync will fail.`,
  diskCapacity: (node: NodeId, bytes: number) => `Node ${node}’s disk is limited to ${bytes} bytes.`,
  damage: (node: NodeId) => `One bit on node ${node}’s disk flips.`,
  damagedSo: (file: string, offset: number) => `It is in ${file}, at byte ${offset}. It can be detected only at the next restart.`,
  nothingToDamage: () => 'The disk has no such data yet.',
  lyingDisk: (node: NodeId, on: boolean) =>
    on ? `From now on node ${node}’s disk reports success for fsync without writing.` : `Fsync works again on node ${node}’s disk.`,
  lyingDiskSo: () => 'This is outside Raft’s fault model: entries that it acknowledged may be lost.',
  loadDisk: (node: NodeId, files: number) => `Node ${node}’s disk is replaced by one with ${files === 1 ? 'one file' : `${files} files`}.`,
  loadDiskSo: () => 'Its votes and acknowledged entries are on the old disk; the next restart reads the new one.',
  staleDisk: (node: NodeId) => `Node ${node}’s disk is restored from an old backup.`,
  staleDiskSo: (records: number) =>
    `Its log lacks the last ${records === 1 ? 'record' : `${records} records`}. This is outside Raft’s fault model: it may vote twice, or lack entries that it acknowledged.`,
  loseDisk: (node: NodeId) => `Node ${node}’s disk is lost.`,
  loseDiskSo: () => 'Its votes are lost too, so it must never rejoin under its old ID. A new node can replace it.',
  /** `isSamePort`: by HTTP, at the port at which etcdctl speaks gRPC. */
  run: (node: NodeId, line: string, isSamePort: boolean) =>
    `Command on node ${node}: ${line}${isSamePort ? ' (A member serves HTTP and gRPC on the same port.)' : ''}`,
  interrupt: (node: NodeId) => `Ctrl-C is pressed on node ${node}.`,
  muteFeedback: (node: NodeId, on: boolean) =>
    on ? `Node ${node} no longer receives snapshot status reports.` : `Node ${node} receives snapshot status reports again.`,
  addMachine: (node: NodeId) => `A new node is added: node ${node}.`,
  campaign: (node: NodeId) => `Node ${node}’s election timeout is triggered.`,
  transfer: (node: NodeId, to: NodeId) => `Node ${node} is asked to transfer leadership to node ${to}.`,
  split: (node: NodeId, key: string) => `Node ${node} is asked to split the region at ${key}.`,
  heartbeats: {
    alone: 'From now on each message is sent in its own packet.',
    bundled: 'From now on messages sent at the same time share a packet.',
    collected: 'From now on the heartbeats of all regions are coalesced into one packet.',
    shared: 'From now on one heartbeat reply counts for all regions.',
  },
  placement: (reach: PlacementReach | undefined, leaving: readonly NodeId[] | undefined) =>
    [
      reach && PLACEMENT[reach],
      leaving && (leaving.length === 0 ? 'No node is being drained.' : `The placement driver drains ${list(leaving)}.`),
    ]
      .filter(Boolean)
      .join(' '),
  byPlacement: () => 'The placement driver requested it.',
  forgetLeader: (node: NodeId) => `Node ${node} is told to forget its leader.`,
  snapshot: (node: NodeId) => `Node ${node} is asked to take a snapshot.`,
  confChange: (node: NodeId, changes: readonly MemberChange[], transition: ConfChangeTransition) => {
    const what = changes.map(({ node: id, to }) => CHANGE[to](id));
    return `Node ${node} is asked to ${what.length === 0 ? 'leave joint consensus' : `${joined(what)}${TRANSITION[transition]}`}.`;
  },
  cut: (from: NodeId, to: NodeId, both: boolean) => (both ? `Link ${from} ⇄ ${to} is cut.` : `Link ${from} → ${to} is cut.`),
  heal: (from: NodeId, to: NodeId, both: boolean) => (both ? `Link ${from} ⇄ ${to} heals.` : `Link ${from} → ${to} heals.`),
  partition: (groups: readonly (readonly NodeId[])[]) => {
    const sides = groups.filter((group) => group.length > 0).map(braces);
    return `Network partition: ${sides.length < 2 ? sides.join('') : `${sides.slice(0, -1).join(', ')} and ${sides.at(-1)}`}.`;
  },
  topology: (cut: readonly (readonly [NodeId, NodeId])[]) =>
    cut.length === 0 ? 'The network heals.' : `Links are cut: ${linksText(cut)}. All others are open.`,
  holdAll: (on: boolean) => (on ? 'From now on every message is held.' : 'All held messages are released.'),
  healAllSo: (hasLost: boolean) => `No link is cut any more.${hasLost ? ' Messages that were already lost stay lost.' : ''}`,
  dropSo: (to: NodeId, hasEntries: boolean) =>
    `It never reaches node ${to}.${hasEntries ? ' A leader sends entries again until the follower acknowledges them.' : ''}`,
  healAll: () => 'The network heals.',
  /** Only what is set is said. */
  link: (from: NodeId, to: NodeId, both: boolean, settings: LinkSettings) => {
    const { latency, jitter, loss, duplicate, reorder, hold } = settings;
    const set = [
      ...(latency === undefined ? [] : [`latency ${ms(latency)}`]),
      ...(jitter === undefined ? [] : [`jitter ${ms(jitter)}`]),
      ...(loss === undefined ? [] : [`loss ${loss / 10} %`]),
      ...(duplicate === undefined ? [] : [`duplicates ${duplicate / 10} %`]),
      ...(reorder === undefined ? [] : [reorder ? 'messages may be reordered' : 'messages keep their order']),
      ...(hold === undefined ? [] : [hold ? 'new messages are held' : 'messages are no longer held']),
    ];
    return `Link ${from} ${both ? '⇄' : '→'} ${to}: ${set.length === 0 ? 'no change' : set.join(', ')}.`;
  },
  drop: (message: string) => `${message} is dropped.`,
  hold: (message: string) => `${message} is held.`,
  release: (message: string) => `${message} is released.`,
  deliver: (message: string) => `${message} is delivered at once.`,
  delay: (message: string, micros: number) => `${message} is delayed by ${ms(micros)}.`,
  duplicate: (message: string) => `${message} is duplicated.`,
  request: (what: string, node: NodeId) => `A client sends ${what} to node ${node}.`,
  note: {
    'no-such-node': 'Nothing happens: there is no such node.',
    'no-such-message': 'Nothing happens: the message is no longer in flight.',
    'node-is-down': 'Nothing happens: the node is down.',
    'node-is-paused': 'Nothing happens: the node is paused.',
    'node-is-up': 'Nothing happens: the node is up.',
    'same-node': 'Nothing happens: a node has no link to itself.',
    'disk-is-lost': 'Nothing happens: its disk is lost, so it can rejoin only as a new member.',
    limit: 'Nothing happens: a limit is reached.',
    'not-in-figure-2': 'Nothing happens: this cluster’s program has no such operation.',
    'not-inside': 'Nothing happens: the key is not inside this region.',
  } satisfies Record<CommandNote, string>,
  message: (type: string, from: NodeId, to: NodeId) => `${type} from node ${from} to node ${to}`,
  messageGone: () => 'A message',
  lost: {
    chance: 'lost at random',
    cut: 'lost on a cut link',
    filter: 'dropped by a message filter',
    dropped: 'dropped',
    down: 'lost: the receiver is down',
  } satisfies Record<LossReason, string>,
};
