/** The families of runs of the stage for snapshots. Like those of families.ts, they assume nothing about the program. */
import type { NodeId, Random } from '#raft';
import { type Flight, lastIndexOf } from '#sim';
import { ROUND_TRIP, Script } from './families.ts';
import type { Trial } from './trial.ts';

export type Family = (script: Script, leader: NodeId, follower: NodeId, other: NodeId) => void;

/** Writes, and takes a snapshot on the leader once it has applied its whole log. */
function writeAndCompact(script: Script, leader: NodeId, count: number): void {
  script.write(leader, count);
  compact(script, leader, lastIndexOf(script.node(leader).log));
}

export function compact(script: Script, node: NodeId, index: number): void {
  script.until(() => script.node(node).applied >= index, script.trial.timeout);
  script.act({ type: 'snapshot', node });
}

/** Runs until a snapshot is on its way to the follower, and returns the message's id. */
export function awaitSnapshot(script: Script, follower: NodeId): number | undefined {
  const sent = (): Flight | undefined =>
    script.trial.head.flights.find(({ status, message }) => status === 'flying' && message.type === 'MsgSnap' && message.to === follower);
  script.until(() => sent() !== undefined, 3 * script.trial.timeout);
  return sent()?.id;
}

/** Delivers a message, and runs until its receiver has handled it. */
export function deliver(script: Script, message: number | undefined): void {
  script.deliver(message);
  script.until(() => script.trial.head.flights.every(({ id }) => id !== message), ROUND_TRIP);
}

export function restart(script: Script, node: NodeId): void {
  script.act({ type: 'crash', node });
  script.act({ type: 'restart', node });
  script.until(() => script.node(node).health === 'up', ROUND_TRIP);
}

/** A follower is down while the leader compacts. The leader compacts again before the reply to its snapshot arrives. */
const behindSnapshot: Family = (script, leader, follower) => {
  script.act({ type: 'crash', node: follower });
  for (let round = 0; round < 5; round++) writeAndCompact(script, leader, 1);
  script.until(() => false, 1.5 * script.trial.timeout);
  script.act({ type: 'restart', node: follower });
  deliver(script, awaitSnapshot(script, follower));
  const reply = script.holdReply(follower, leader);
  script.act({ type: 'cut', from: leader, to: follower, both: false });
  writeAndCompact(script, leader, 1);
  deliver(script, reply);
};

/** A former leader's uncommitted entries reach beyond the snapshot that it gets. */
const conflictingTail: Family = (script, leader, follower, other) => {
  script.connect(leader, []);
  script.write(leader, 5);
  script.elect(follower, [other]);
  writeAndCompact(script, follower, 1 + script.random.below(2));
  script.connect(follower, [leader, other]);
  script.replicate(follower, [leader]);
};

/** A snapshot is held until the follower has applied later entries. */
const lateSnapshot: Family = (script, leader, follower, other) => {
  script.connect(leader, [other]);
  writeAndCompact(script, leader, 2);
  script.connect(leader, [follower, other]);
  const message = awaitSnapshot(script, follower);
  if (message !== undefined) script.act({ type: 'hold', message });
  script.replicate(leader, [follower]);
  script.write(leader, 2);
  script.until(() => script.node(follower).applied >= lastIndexOf(script.node(leader).log), script.trial.timeout);
  deliver(script, message);
  script.settle();
};

/** A follower's acknowledgements are late, so it gets a snapshot of a prefix of its log. The leader then counts them, and is replaced. */
const lateAcknowledgements: Family = (script, leader, follower, other) => {
  script.act({ type: 'link', from: follower, to: leader, both: false, hold: true });
  script.write(leader, 1);
  script.replicate(leader, [other]);
  script.act({ type: 'cut', from: leader, to: other, both: false });
  script.write(leader, 1);
  compact(script, leader, lastIndexOf(script.node(other).log));
  script.replicate(leader, [follower]);
  deliver(script, awaitSnapshot(script, follower));
  script.act({ type: 'cut', from: leader, to: follower, both: false });
  for (const { id, status } of script.trial.head.flights) if (status === 'held') deliver(script, id);
  script.act({ type: 'link', from: follower, to: leader, both: false, hold: false });
  script.elect(other, [follower]);
};

/** A follower turns out not to need a snapshot, and gets it after it has applied later entries without taking one of its own. */
const overtakenSnapshot: Family = (script, leader, follower) => {
  script.act({ type: 'link', from: follower, to: leader, both: false, hold: true });
  writeAndCompact(script, leader, 1);
  const message = awaitSnapshot(script, follower);
  if (message !== undefined) script.act({ type: 'hold', message });
  script.act({ type: 'link', from: follower, to: leader, both: false, hold: false });
  script.settle();
  script.write(leader, 2);
  script.until(() => script.node(follower).applied >= lastIndexOf(script.node(leader).log), script.trial.timeout);
  deliver(script, message);
};

/** A follower compacts while its replies are lost, so the leader's requests begin inside its snapshot. */
const aheadOfLeader: Family = (script, leader, follower, other) => {
  script.write(leader, 1);
  script.replicate(leader, [follower, other]);
  script.settle();
  script.act({ type: 'cut', from: follower, to: leader, both: false });
  script.write(leader, 2);
  compact(script, follower, lastIndexOf(script.node(leader).log));
};

/** Nodes crash just after they have taken or installed a snapshot, and one whose log is empty starts an election. */
const crashAfterSnapshot: Family = (script, leader, follower, other) => {
  script.connect(leader, [other]);
  writeAndCompact(script, leader, 1 + script.random.below(3));
  script.connect(leader, [follower, other]);
  deliver(script, awaitSnapshot(script, follower));
  restart(script, follower);
  writeAndCompact(script, leader, 1);
  restart(script, leader);
  compact(script, other, script.node(other).commit);
  script.elect(script.random.below(2) === 0 ? leader : other, script.nodes);
};

export const SNAPSHOT_FAMILIES: readonly Family[] = [
  behindSnapshot,
  lateSnapshot,
  crashAfterSnapshot,
  lateAcknowledgements,
  conflictingTail,
  aheadOfLeader,
  overtakenSnapshot,
];

/** The scripts take their own snapshots, so the automatic ones are rare. */
export const SNAPSHOT_FAMILY_CLUSTER = { snapshots: true, snapshotEvery: 10 } as const;

/** Plays a run on a new trial of at least three nodes. */
export function playSnapshotFamily(trial: Trial, random: Random, family: Family): void {
  trial.boot();
  const script = new Script(trial, random);
  const [leader = 1, follower = 2, other = 3] = script.nodes;
  script.elect(leader, script.nodes.slice(1));
  script.settle();
  family(script, leader, follower, other);
}
