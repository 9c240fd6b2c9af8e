/**
 * Two strategies that time their faults by the cluster's state. `MomentFaults` strikes right after an election, a vote, an append, a
 * commit, a membership change or a new snapshot. `DelayedReplies` keeps copies of messages, and delivers them much later, when the receiver
 * may have another role or term.
 */

import type { Message, MessageType, NodeId, Random } from '#raft';
import type { Command, Frame, MessageId, NodeView } from '#sim';
import { leaderOf, nodeOf } from '#sim';
import { pick } from './swarm.ts';

/** A command that is computed only when its turn comes, because it depends on the effect of the previous command. */
type Planned = (frame: Frame) => Command | undefined;

/** A queue of commands that are given one directly after another. */
export class CommandQueue {
  readonly #planned: Planned[] = [];

  add(planned: readonly (Command | Planned)[]): void {
    for (const step of planned) this.#planned.push(typeof step === 'function' ? step : () => step);
  }

  next(frame: Frame): Command | undefined {
    for (let step = this.#planned.shift(); step !== undefined; step = this.#planned.shift()) {
      const command = step(frame);
      if (command !== undefined) return command;
    }
    return undefined;
  }
}

type CriticalMoment = 'elected' | 'voted' | 'appended' | 'committed' | 'changed' | 'installed';

/** On average, one in this many moments of each kind gets a fault. */
const MOMENTS_PER_FAULT: Readonly<Record<CriticalMoment, number>> = {
  elected: 2,
  voted: 6,
  appended: 12,
  committed: 6,
  changed: 3,
  installed: 3,
};

export class MomentFaults {
  readonly #random: Random;
  #before: Frame | undefined;

  constructor(random: Random) {
    this.#random = random;
  }

  /** Returns the commands with which to react to the latest frame. */
  next(frame: Frame): readonly Command[] {
    const before = this.#before;
    this.#before = frame;
    const { event } = frame;
    if (event.type === 'command' || event.type === 'origin' || before === undefined) return this.#hastenElection(frame);
    const [previous, current] = [nodeOf(before.nodes, event.node), nodeOf(frame.nodes, event.node)];
    const moment = previous !== undefined && current !== undefined && current.health === 'up' ? momentOf(previous, current) : undefined;
    if (moment === undefined || this.#random.below(MOMENTS_PER_FAULT[moment]) !== 0) return this.#hastenElection(frame);
    return this.#faultAt(frame, event.node);
  }

  #faultAt({ nodes }: Frame, node: NodeId): readonly Command[] {
    const rest = nodes.map(({ id }) => id).filter((id) => id !== node);
    const other = rest.length > 0 ? pick(this.#random, rest) : node;
    const without = rest.filter((id) => id !== other);
    return pick<readonly Command[]>(this.#random, [
      [{ type: 'crash', node, survive: { keep: 0, tornBytes: 0 } }],
      [
        { type: 'crash', node, survive: { keep: this.#random.below(3), tornBytes: 0 } },
        { type: 'restart', node },
      ],
      [{ type: 'partition', groups: [[node], rest] }],
      [{ type: 'partition', groups: [[node, other], without] }],
      [
        { type: 'partition', groups: [[node, other], without] },
        { type: 'campaign', node: other },
      ],
      [{ type: 'pause', node }],
      [{ type: 'campaign', node: other }],
    ]);
  }

  /** Sometimes makes a node campaign if there is no leader, because little happens until an election timeout expires. */
  #hastenElection(frame: Frame): readonly Command[] {
    if (leaderOf(frame) !== undefined || this.#random.below(16) !== 0) return [];
    const ready = frame.nodes.filter(({ health, paused, promotable }) => health === 'up' && !paused && promotable);
    return ready.length > 0 ? [{ type: 'campaign', node: pick(this.#random, ready).id }] : [];
  }
}

function momentOf(previous: NodeView, current: NodeView): CriticalMoment | undefined {
  if (current.state === 'StateLeader' && previous.state !== 'StateLeader') return 'elected';
  if (current.conf !== previous.conf) return 'changed';
  if (current.log.snapshot.index > previous.log.snapshot.index) return 'installed';
  if (current.commit > previous.commit && current.state === 'StateLeader') return 'committed';
  if (current.vote !== previous.vote && current.vote !== 0) return 'voted';
  return current.log !== previous.log ? 'appended' : undefined;
}

/** The maximum number of copies that are held at once. */
const MAX_HELD_COPIES = 12;
const DELAYED_TYPES: readonly MessageType[] = [
  'MsgAppResp',
  'MsgVoteResp',
  'MsgHeartbeatResp',
  'MsgApp',
  'MsgSnap',
  'MsgTimeoutNow',
  'MsgReadIndexResp',
];

/** Holds copies of messages, and delivers them later. The original messages arrive as usual. */
export class DelayedReplies {
  readonly #random: Random;
  readonly #kinds: readonly MessageType[];

  constructor(random: Random) {
    this.#random = random;
    this.#kinds = [pick(random, DELAYED_TYPES.slice(0, 3)), pick(random, DELAYED_TYPES.slice(0, 3)), pick(random, DELAYED_TYPES)];
  }

  /** Returns the commands that deliver a held copy, force an election or hold a new copy. In most frames it returns none. */
  next(frame: Frame): readonly (Command | Planned)[] {
    const { event, flights, nodes } = frame;
    if (event.type === 'command') return [];
    const copies = flights.filter(({ status, copyOf }) => status === 'held' && copyOf > 0);
    const wanted = copies.filter(({ message }) => isWanted(nodeOf(nodes, message.to), message));
    if (wanted.length > 0 && this.#random.below(8) === 0) return [{ type: 'deliver', message: pick(this.#random, wanted).id }];
    if (this.#random.below(24) === 0) return this.#depose(frame);
    if (copies.length >= MAX_HELD_COPIES || this.#random.below(4) !== 0) return [];
    const newest = flights.findLast(
      ({ status, copyOf, message }) => status === 'flying' && copyOf === 0 && this.#kinds.includes(message.type),
    );
    if (newest === undefined || copies.some(({ copyOf }) => copyOf === newest.id)) return [];
    return [{ type: 'duplicate', message: newest.id }, keepCopyOf(newest.id)];
  }

  /**
   * Makes another node campaign, and first isolates the leader if there is one. If there is a leader and a link is already held, it heals
   * the network instead. The links are held and not cut, so that the copies on them are not lost.
   */
  #depose(frame: Frame): readonly Command[] {
    const leader = leaderOf(frame);
    const rest = frame.nodes.filter(({ id, health }) => id !== leader?.id && health === 'up');
    if (rest.length === 0) return [];
    const next: Command = { type: 'campaign', node: pick(this.#random, rest).id };
    if (leader === undefined) return [next];
    const isLinkHeld = frame.links.some(({ hold }) => hold);
    if (isLinkHeld) return [{ type: 'heal-all' }];
    return [...rest.map(({ id }): Command => ({ type: 'link', from: leader.id, to: id, both: true, hold: true })), next];
  }
}

/**
 * Returns true if a held copy is worth delivering: a follower's reply to a leader or candidate, or any other message to a follower.
 * Its term must not be newer than the receiver's.
 */
function isWanted(node: NodeView | undefined, { type, term }: Message): boolean {
  if (node === undefined || node.health !== 'up') return false;
  const isReply = type.endsWith('Resp') && type !== 'MsgReadIndexResp';
  return isReply !== (node.state === 'StateFollower') && term <= node.term;
}

/** Returns a planned command that holds the newest copy of a message, whose ID is known only after the `duplicate` command. */
function keepCopyOf(original: MessageId): Planned {
  return ({ flights }) => {
    const copy = flights.findLast(({ copyOf }) => copyOf === original);
    return copy && { type: 'hold', message: copy.id };
  };
}
