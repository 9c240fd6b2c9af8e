/**
 * Scripted runs that give a node with a snapshot each request, in each role, with a lower, equal and higher term, and before, at and
 * after its snapshot. situations.test.ts lists the combinations that cannot occur, and requires all others.
 *
 * Each script holds the sender's requests, brings the receiver into its role and term, and then delivers them.
 */
import type { ProgramRole } from '#node';
import type { MessageType, NodeId } from '#raft';
import { type Flight, lastIndexOf } from '#sim';
import type { Script } from './families.ts';
import { awaitSnapshot, compact, deliver, type Family, restart } from './snapshot-families.ts';
import { MOST_IGNORED_SNAPSHOTS } from './trial.ts';

const ROLES: readonly ProgramRole[] = ['follower', 'candidate', 'leader'];
const APPENDS: readonly MessageType[] = ['MsgApp', 'MsgHeartbeat'];

/** Holds all that is sent on a link from now on, and keeps the link open. */
function holdLink(script: Script, from: NodeId, to: NodeId): void {
  script.kept = [[from, to]];
  script.act({ type: 'link', from, to, both: false, hold: true });
}

/** Equal for a request and its repetitions. */
function requestKey({ message: { type, term, index, entries, snapshot } }: Flight): string {
  return [type, term, index, entries.length, snapshot?.metadata.index].join();
}

/** Returns the held requests of these types, oldest first and without repetitions. */
function heldRequests(script: Script, types: readonly MessageType[]): readonly Flight[] {
  const held = script.trial.head.flights.filter(({ status, message }) => status === 'held' && types.includes(message.type));
  return [...new Map(held.map((flight) => [requestKey(flight), flight])).values()];
}

/** Runs until a request of these types is held that was sent in frame `since` or later, and returns its id. */
function awaitHeld(script: Script, types: readonly MessageType[], since = 0): number | undefined {
  const latest = (): Flight | undefined => heldRequests(script, types).findLast(({ sentIn }) => sentIn >= since);
  script.until(() => latest() !== undefined, script.trial.timeout);
  return latest()?.id;
}

/** Makes a follower or candidate start elections until it has reached a term. */
function campaignUpTo(script: Script, node: NodeId, term: number): void {
  for (let next = script.node(node).term + 1; next <= term; next++) {
    if (!script.trial.timing.isPolled) script.act({ type: 'campaign', node });
    script.until(() => script.node(node).term >= next, script.trial.timeout);
  }
}

function writeTo(script: Script, leader: NodeId, followers: readonly NodeId[]): void {
  script.write(leader, 1);
  script.replicate(leader, followers);
}

/** Writes until `node` has a snapshot of the leader's whole log. One write suffices unless the program declines some snapshots. */
function writeUntilCompacted(script: Script, leader: NodeId, node: NodeId, write = (): void => script.write(leader, 1)): void {
  for (let offers = 0; offers < MOST_IGNORED_SNAPSHOTS; offers++) {
    write();
    const last = lastIndexOf(script.node(leader).log);
    compact(script, node, last);
    if (script.node(node).log.snapshot.index >= last || script.node(node).applied < last) return;
  }
}

/** RequestVote of three successive terms reaches a node in the second. The candidate's log ends at `position` of that node's snapshot. */
function voteRequests(role: ProgramRole, position: 'before' | 'at' | 'after'): Family {
  return (script, leader, sender, successor) => {
    const receiver = role === 'follower' ? leader : successor;
    const { term } = script.node(leader);
    writeTo(script, leader, [sender, successor]);
    if (position === 'before') script.connect(leader, [successor]);
    writeUntilCompacted(script, leader, receiver);
    script.settle();
    if (position === 'after') writeTo(script, leader, [sender, successor]);
    holdLink(script, sender, receiver);
    script.connect(leader, [successor]);
    // In one role, the entries after the snapshot decide against the candidate.
    if (role === 'leader') writeTo(script, leader, [successor]);
    campaignUpTo(script, sender, term + 3);
    script.connect(successor, []);
    campaignUpTo(script, successor, term + (role === 'candidate' ? 2 : 1));
    if (role !== 'candidate') script.elect(successor, [leader]);
    for (const { id } of heldRequests(script, ['MsgVote'])) deliver(script, id);
  };
}

const FIRST_REQUESTS = ['heartbeat', 'entries', 'later entries', 'snapshot'] as const;

/** A node first hears of a new leader through this request. A heartbeat and entries begin at its snapshot, and later entries after it. */
function firstRequest(role: ProgramRole, term: 'equal' | 'higher', request: (typeof FIRST_REQUESTS)[number]): Family {
  return (script, leader, sender, follower) => {
    const [receiver, voter] = role === 'leader' ? [leader, follower] : [follower, leader];
    writeUntilCompacted(script, leader, receiver, () => writeTo(script, leader, [sender, follower]));
    if (request === 'later entries') writeTo(script, leader, [sender, follower]);
    holdLink(script, sender, receiver);
    script.connect(sender, []);
    // These entries will conflict with the new leader's.
    if (role === 'leader') script.write(receiver, 3);
    if (role === 'candidate') campaignUpTo(script, receiver, script.node(receiver).term + 1);
    script.act({ type: 'pause', node: receiver });
    if (term === 'higher') campaignUpTo(script, sender, script.node(receiver).term);
    script.elect(sender, [voter]);
    if (request === 'snapshot') writeUntilCompacted(script, sender, sender);
    else if (request !== 'heartbeat') script.write(sender, 1);
    const message = awaitHeld(script, request === 'snapshot' ? ['MsgSnap'] : request === 'heartbeat' ? APPENDS : ['MsgApp']);
    script.act({ type: 'resume', node: receiver });
    if (term === 'equal') campaignUpTo(script, receiver, script.node(sender).term);
    deliver(script, message);
  };
}

/** Runs until the receiver has applied the leader's log, and holds a copy of each new request of these types on the way. */
function copyRequests(script: Script, leader: NodeId, receiver: NodeId, types: readonly MessageType[]): void {
  const copied = new Set(heldRequests(script, types).map(requestKey));
  script.until(() => {
    for (const flight of script.trial.head.flights) {
      const { id, status, message } = flight;
      if (status !== 'flying' || message.to !== receiver || !types.includes(message.type) || copied.has(requestKey(flight))) continue;
      copied.add(requestKey(flight));
      script.act({ type: 'duplicate', message: id });
      script.act({ type: 'hold', message: id });
    }
    return script.node(receiver).applied >= lastIndexOf(script.node(leader).log);
  }, script.trial.timeout);
}

/** While the receiver's replies are lost, all AppendEntries begin at the same index. */
const LATE_REQUESTS = ['entries', 'unacknowledged entries', 'snapshots'] as const;

/** The requests of several writes arrive late. Their receiver has a snapshot of `compacted` of them, and has acknowledged the next two. */
function lateRequests(role: ProgramRole, term: 'lower' | 'equal', requests: (typeof LATE_REQUESTS)[number], compacted = 2): Family {
  return (script, sender, receiver, other) => {
    const types: readonly MessageType[] = requests === 'snapshots' ? ['MsgSnap'] : APPENDS;
    const replies = { from: receiver, to: sender, both: false };
    const write = (): void => (requests === 'snapshots' ? writeUntilCompacted(script, sender, sender) : script.write(sender, 1));
    const writeAndCopy = (): void => {
      write();
      copyRequests(script, sender, receiver, types);
    };
    if (requests !== 'entries') script.act({ type: 'cut', ...replies });
    for (let count = 1; count < compacted; count++) writeAndCopy();
    writeUntilCompacted(script, sender, receiver, writeAndCopy);
    if (requests === 'snapshots') script.act({ type: 'heal', ...replies });
    for (let count = 0; count < 2; count++) {
      script.write(sender, 1);
      copyRequests(script, sender, receiver, types);
    }
    holdLink(script, sender, receiver);
    const since = script.trial.head.number;
    write();
    awaitHeld(script, types, since);
    script.connect(receiver, []);
    if (role === 'candidate') campaignUpTo(script, receiver, script.node(sender).term + 1);
    else if (term === 'lower') script.elect(other, [receiver]);
    if (role === 'leader') {
      script.replicate(other, [receiver]);
      script.elect(receiver, [other]);
      script.write(receiver, 1);
    }
    script.act({ type: 'heal', ...replies });
    for (const { id } of heldRequests(script, types)) deliver(script, id);
    script.settle();
  };
}

/** The first two requests end inside a later snapshot. One arrives while the log after it is empty, and one when it is not. */
const requestsInsideSnapshot: Family = (script, leader, follower) => {
  const holdWrite = (): number | undefined => {
    const sent = (): Flight | undefined =>
      script.trial.head.flights.find(({ status, message }) => status === 'flying' && message.type === 'MsgApp' && message.to === follower);
    script.write(leader, 1);
    script.until(() => sent() !== undefined, script.trial.timeout);
    const message = sent()?.id;
    if (message !== undefined) script.act({ type: 'hold', message });
    return message;
  };
  const [first, second] = [holdWrite(), holdWrite()];
  writeUntilCompacted(script, leader, follower);
  deliver(script, second);
  writeTo(script, leader, [follower]);
  deliver(script, first);
};

/** Nodes take a snapshot whose next entry has a later term. */
const snapshotBetweenTerms: Family = (script, leader, successor, other) => {
  script.write(leader, 1);
  script.until(() => script.node(successor).applied >= lastIndexOf(script.node(leader).log), script.trial.timeout);
  script.elect(successor, [leader, other]);
  writeTo(script, successor, [leader]);
  for (const node of script.nodes) script.act({ type: 'snapshot', node });
};

/** The reply to a snapshot arrives when its sender leads a later term. */
const lateSnapshotReply: Family = (script, leader, follower, other) => {
  script.connect(leader, [other]);
  writeUntilCompacted(script, leader, leader);
  script.connect(leader, [follower, other]);
  deliver(script, awaitSnapshot(script, follower));
  const reply = script.holdReply(follower, leader);
  script.act({ type: 'pause', node: follower });
  script.elect(other, [leader]);
  script.elect(leader, [other]);
  deliver(script, reply);
};

/** A node votes, installs the winner's snapshot, and then gets the request of another candidate of that term. */
const rivalAfterSnapshot: Family = (script, rival, winner, voter) => {
  script.connect(rival, [winner]);
  writeUntilCompacted(script, rival, winner);
  holdLink(script, rival, voter);
  script.connect(rival, []);
  restart(script, rival);
  script.elect(winner, [voter]);
  campaignUpTo(script, rival, script.node(winner).term);
  deliver(script, awaitSnapshot(script, voter));
  for (const { id } of heldRequests(script, ['MsgVote'])) deliver(script, id);
};

/** AppendEntries names the first entry after the receiver's snapshot, which has another term there. */
const conflictAfterSnapshot: Family = (script, receiver, second, third) => {
  writeUntilCompacted(script, receiver, receiver, () => writeTo(script, receiver, [second, third]));
  script.connect(receiver, []);
  script.write(receiver, 1);
  script.elect(second, [third]);
  // A no-op entry may be at that index already.
  script.write(second, lastIndexOf(script.node(receiver).log) - lastIndexOf(script.node(second).log));
  script.replicate(second, [third]);
  script.elect(third, [second, receiver]);
};

/** Only the term of an installed snapshot tells a voter that a longer log is outdated. Both nodes lag behind a majority, so it takes five. */
function outdatedCandidate(voterState: 'running' | 'restarted'): Family {
  return (script, candidate, leader, voter) => {
    writeTo(script, candidate, script.nodes);
    script.connect(candidate, []);
    script.write(candidate, 2 + MOST_IGNORED_SNAPSHOTS);
    script.act({ type: 'crash', node: candidate });
    script.act({ type: 'pause', node: voter });
    script.elect(leader, script.nodes.slice(3));
    writeUntilCompacted(script, leader, leader);
    script.connect(leader, [voter]);
    script.act({ type: 'resume', node: voter });
    deliver(script, awaitSnapshot(script, voter));
    script.connect(candidate, [voter]);
    if (voterState === 'restarted') restart(script, voter);
    script.act({ type: 'restart', node: candidate });
    script.until(() => script.node(candidate).health === 'up', script.trial.timeout);
    campaignUpTo(script, candidate, script.node(voter).term + 1);
    script.settle();
  };
}

/** The most requests that `repeatRequests` repeats. */
const MOST_REPEATED = 12;

/** While the receiver catches up, it takes a snapshot after every `period` requests, and then gets those again, as after a lost reply. */
function repeatRequests(script: Script, leader: NodeId, receiver: NodeId, period: number): void {
  const { trial } = script;
  const copied = new Set<string>();
  const onTheWay = (): readonly Flight[] =>
    trial.head.flights.filter(({ status, message }) => status === 'flying' && message.to === receiver && APPENDS.includes(message.type));
  const next = (): Flight | undefined => onTheWay().find((flight) => !copied.has(requestKey(flight)));
  while (copied.size < MOST_REPEATED && script.node(receiver).applied < script.node(leader).applied) {
    script.until(() => next() !== undefined, trial.timeout);
    const request = next();
    if (request === undefined) return;
    copied.add(requestKey(request));
    script.act({ type: 'duplicate', message: request.id });
    script.act({ type: 'hold', message: request.id });
    deliver(script, onTheWay().find((copy) => requestKey(copy) === requestKey(request))?.id);
    if (copied.size % period !== 0) continue;
    script.act({ type: 'snapshot', node: receiver });
    for (const { id } of heldRequests(script, APPENDS)) deliver(script, id);
  }
}

/**
 * A former leader has `shared` entries of the new leader's log, and then a stale one. If the new leader backs up far and sends few entries
 * at a time, its requests end before the stale entry, while their leaderCommit lies beyond it.
 */
function staleTail(receiverState: 'running' | 'restarted', shared: number, period: number): Family {
  return (script, receiver, second, third) => {
    for (let count = 2; count < shared; count++) writeTo(script, receiver, [second, third]);
    script.settle();
    // The receiver never learns that the last two shared entries are committed. After a restart, it knows that of none.
    for (const from of [second, third]) script.act({ type: 'cut', from, to: receiver, both: false });
    script.write(receiver, 2);
    script.replicate(receiver, [second, third]);
    script.connect(receiver, []);
    script.write(receiver, 1);
    if (receiverState === 'restarted') restart(script, receiver);
    script.act({ type: 'pause', node: receiver });
    script.elect(second, [third]);
    writeTo(script, second, [third]);
    script.elect(third, [second]);
    script.write(third, 1);
    script.until(() => script.node(third).applied >= lastIndexOf(script.node(third).log), script.trial.timeout);
    script.connect(third, [second, receiver]);
    script.act({ type: 'resume', node: receiver });
    repeatRequests(script, third, receiver, period);
  };
}

const ON_THREE_NODES: readonly Family[] = [
  requestsInsideSnapshot,
  snapshotBetweenTerms,
  lateSnapshotReply,
  rivalAfterSnapshot,
  conflictAfterSnapshot,
  ...FIRST_REQUESTS.flatMap((request) => [
    firstRequest('candidate', 'equal', request),
    ...ROLES.map((role) => firstRequest(role, 'higher', request)),
  ]),
  ...LATE_REQUESTS.flatMap((requests) => [
    lateRequests('follower', 'equal', requests),
    ...ROLES.map((role) => lateRequests(role, 'lower', requests)),
  ]),
  ...ROLES.flatMap((role) => [voteRequests(role, 'before'), voteRequests(role, 'at'), voteRequests(role, 'after')]),
];

interface Situation {
  readonly voters: number;
  readonly family: Family;
  /** The entries between automatic snapshots, for a script whose leader must keep a long log. */
  readonly snapshotEvery?: number;
}

export const SITUATIONS: readonly Situation[] = [
  ...ON_THREE_NODES.map((family) => ({ voters: 3, family })),
  { voters: 5, family: outdatedCandidate('running') },
  { voters: 5, family: outdatedCandidate('restarted') },
  // Even a request of two entries reaches across a snapshot of one.
  ...ROLES.map((role) => ({ voters: 3, family: lateRequests(role, 'lower', 'unacknowledged entries', 1) })),
  { voters: 3, family: staleTail('running', 3, 1) },
  { voters: 3, family: staleTail('restarted', 8, 2), snapshotEvery: 50 },
  { voters: 3, family: staleTail('restarted', 20, 1), snapshotEvery: 50 },
];
