/**
 * The key events of a run: the frames at which the step buttons stop, and which Events lists. `happeningIn` decides what matters in one
 * frame. This class adds what needs earlier frames: waits for the disk, messages that the user touched, and heartbeats of an idle cluster.
 */

import type { NodeId } from '#raft';
import type { CommandType, FrameNumber, MessageId, VirtualTime } from '../../command.ts';
import type { Frame, NodeView } from '../../frame.ts';
import { entryAt, lastIndexOf } from '../../log-view.ts';
import { lastAtMost } from '../../ordered.ts';
import { leaderOf, nodeOf } from '../../role.ts';
import type { ClusterSetup } from '../../setup.ts';
import { isSteadyWrite } from '../../variants/steady-client.ts';
import { sentBy } from '../frames.ts';
import { type EventKind, eventKind } from './event-kind.ts';
import { happeningIn, happeningOf, nodeIn } from './happening.ts';
import type { Happening } from './moment.ts';
import { type Pace, paceOf } from './pace.ts';
import { ProgressStops } from './progress-stops.ts';
import { RoutineWrites } from './routine-writes.ts';

/** The commands of manual mode whose result is the next event. */
const CHOOSING_COMMANDS: ReadonlySet<CommandType> = new Set(['deliver', 'release', 'deliver-all', 'timeout'] as const);

export interface KeyEvent {
  /** The kind and the node of the decision. */
  readonly kind: EventKind;
  readonly node: NodeId;
  /** The frame in which the node made its decision. It is earlier than the event's own if the node then waited for its disk. */
  readonly decision: FrameNumber;
  /** The earlier decisions of other nodes that are still waiting for their disks. */
  readonly waiting: readonly FrameNumber[];
}

export class KeyEvents {
  /** Undefined unless the nodes run etcd's algorithm in one group, whose picture has progress states. */
  readonly progress: ProgressStops | undefined;
  readonly #pace: Pace;
  readonly #events = new Map<FrameNumber, KeyEvent>();
  /** The frames of the key events, ascending. */
  readonly #frames: FrameNumber[] = [0];
  /** The frames in which an idle cluster starts a round of heartbeats, or a round makes the leader resend entries; ascending. */
  readonly #rounds: FrameNumber[] = [];
  /** The rounds in which nothing is resent. */
  readonly #idleRounds = new Set<FrameNumber>();
  /** For each node, the decision that it is writing to disk. */
  readonly #waiting = new Map<NodeId, FrameNumber>();
  readonly #touched = new Set<MessageId>();
  readonly #writes = new RoutineWrites();
  #lastEventTime: VirtualTime = 0;
  #lastRoundTime: VirtualTime = Number.NEGATIVE_INFINITY;

  constructor(setup: ClusterSetup) {
    this.#pace = paceOf(setup);
    this.progress = setup.algorithm === undefined && setup.regions.length === 0 && !setup.logs ? new ProgressStops() : undefined;
  }

  /** Takes the next frame of the run, and returns what matters in it. */
  add(previous: Frame, frame: Frame): Happening | undefined {
    const { event } = frame;
    this.progress?.add(previous, frame);
    if (event.type === 'command' && 'message' in event.command) this.#touched.add(event.command.message);
    const isTouched = event.type === 'deliver' && (this.#touched.has(event.flight.id) || this.#touched.has(event.flight.copyOf));
    const happening = this.#happeningIn(previous, frame) ?? (isTouched ? happeningOf(frame, { type: 'minor' }) : undefined);
    if (frame.manual !== undefined) this.#recordManual(previous, frame, happening ?? happeningOf(frame, { type: 'minor' }));
    else if (happening !== undefined) this.#record(previous, frame, happening);
    else if (this.#startsIdleRound(frame)) {
      this.#rounds.push(frame.number);
      this.#lastRoundTime = frame.time;
      if (!resendsEntries(frame)) this.#idleRounds.add(frame.number);
    } else if (this.#waiting.size === 0 && resendsEntries(frame)) this.#rounds.push(frame.number);
    return happening;
  }

  /** Returns the frames of the key events in ascending order, starting with 0. The array grows with the run. */
  frames(): readonly FrameNumber[] {
    return this.#frames;
  }

  /** Returns the frame of the latest key event. */
  last(): FrameNumber {
    return this.#frames.at(-1) ?? 0;
  }

  /** Describes a frame in which something matters. Later frames never change the result. */
  at(frame: FrameNumber): KeyEvent | undefined {
    return this.#events.get(frame);
  }

  isIdleRound(frame: FrameNumber): boolean {
    return this.#idleRounds.has(frame);
  }

  /** Returns the next key event or idle round of heartbeats; undefined if the run has not reached one. */
  stopAfter(frame: FrameNumber): FrameNumber | undefined {
    const stops = [this.#frames, this.#rounds].flatMap((frames) => frames[positionOf(frames, frame) + 1] ?? []);
    return stops.length === 0 ? undefined : Math.min(...stops);
  }

  stopBefore(frame: FrameNumber): FrameNumber {
    return Math.max(...[this.#frames, this.#rounds].map((frames) => frames[positionOf(frames, frame - 1)] ?? 0));
  }

  #happeningIn(previous: Frame, frame: Frame): Happening | undefined {
    const happening = happeningIn(previous, frame);
    const isRoutine = happening !== undefined && this.#writes.isRoutine(previous, frame, happening);
    return isRoutine && !this.#waiting.has(nodeIn(frame)) ? undefined : happening;
  }

  #record(previous: Frame, frame: Frame, happening: Happening): void {
    const { type } = happening;
    const id = nodeIn(frame);
    const node = nodeOf(frame.nodes, id);
    const earlier = this.#waiting.get(id);
    this.#waiting.delete(id);
    const completesWrite = frame.event.type === 'stored' && (type === 'store' || type === 'minor') && !hasUnsavedState(node);
    // Something happened to the node during its wait, so the decision is a key event by itself.
    if (earlier !== undefined && !completesWrite) this.#frames.splice(positionOf(this.#frames, earlier) + 1, 0, earlier);
    const decision = earlier !== undefined && completesWrite ? earlier : frame.number;
    const kind = this.#events.get(decision)?.kind ?? eventKind(previous, frame, happening);
    this.#events.set(frame.number, { kind, node: id, decision, waiting: [...this.#waiting.values()] });
    this.#lastEventTime = frame.time;
    const wasWriting = hasUnsavedState(nodeOf(previous.nodes, id));
    if (type !== 'violation' && !wasWriting && node !== undefined && this.#startsShortWait(frame, node))
      this.#waiting.set(id, frame.number);
    else this.#frames.push(frame.number);
  }

  /** In manual mode the user has chosen each event, so each is a stop, together with the disk writes that follow it. */
  #recordManual(previous: Frame, frame: Frame, happening: Happening): void {
    const { event, number } = frame;
    const id = nodeIn(frame);
    const before = this.#events.get(previous.number);
    const completesWrite = event.type === 'stored' && (happening.type === 'store' || happening.type === 'minor');
    const decision = completesWrite ? (this.#waiting.get(id) ?? (before?.node === id ? before.decision : number)) : number;
    const kind = this.#events.get(decision)?.kind ?? eventKind(previous, frame, happening);
    this.#events.set(number, { kind, node: id, decision, waiting: [] });
    this.#waiting.delete(id);
    this.#lastEventTime = frame.time;
    const choosesNext = event.type === 'command' && CHOOSING_COMMANDS.has(event.command.type);
    const isWriting = (nodeOf(frame.nodes, id)?.flushDue ?? 0) > 0;
    if (frame.manual !== 'busy' || happening.type === 'violation' || !(choosesNext || isWriting)) this.#frames.push(number);
  }

  /** A leader does not wait: it sends its entries while it writes them. */
  #startsShortWait({ event, time }: Frame, node: NodeView): boolean {
    if ((event.type !== 'deliver' && event.type !== 'timer') || node.state === 'StateLeader' || !hasUnsavedState(node)) return false;
    const wait = Math.max(node.flushDue - time, node.faults.flushLatency);
    return node.flushDue > 0 && !node.faults.failNextFlush && wait <= this.#pace.slowWrite;
  }

  #startsIdleRound(frame: Frame): boolean {
    const { event, time } = frame;
    // Figure 2's leader has a timer for each follower, and those can fire at different times.
    const isWrite = isSteadyWrite(frame);
    if ((event.type !== 'timer' && !isWrite) || this.#waiting.size > 0 || time - this.#lastRoundTime < this.#pace.heartbeat) return false;
    // After two election timeouts, every timer that was running out has fired.
    return isWrite || time - this.#lastEventTime > 2 * this.#pace.election || isIdleRound(frame);
  }
}

function positionOf(frames: readonly FrameNumber[], frame: FrameNumber): number {
  return lastAtMost(frames.length, (position) => frames[position] as FrameNumber, frame);
}

/** True if the node has a term, a vote or entries that it has yet to write to its disk. */
export function hasUnsavedState(node: NodeView | undefined): boolean {
  if (node?.health !== 'up') return false;
  return node.durable.term !== node.term || node.durable.vote !== node.vote || node.stable < lastIndexOf(node.log);
}

/** True if the current leader's timer sends messages that reach its followers, and only heartbeats were under way before. */
function isIdleRound(frame: Frame): boolean {
  const { nodes, number } = frame;
  if (leaderOf(frame)?.id !== nodeIn(frame) || sentBy(frame).length === 0) return false;
  return frame.flights.every(({ sentIn, status, message: { type, from, to } }) =>
    sentIn === number
      ? status !== 'lost' || nodeOf(nodes, to)?.lead !== from
      : status !== 'flying' || type === 'MsgHeartbeat' || type === 'MsgHeartbeatResp',
  );
}

/** True if a leader sends entries again to a node that lacks them. Without a stop here, they would arrive without having been seen. */
function resendsEntries(frame: Frame): boolean {
  const { event, nodes, steady } = frame;
  // Under steady writes, most rounds of heartbeats meet an entry in flight.
  if (steady?.every) return false;
  if (event.type !== 'timer' && (event.type !== 'deliver' || event.flight.message.type !== 'MsgHeartbeatResp')) return false;
  return sentBy(frame).some(({ status, message }) => {
    const last = status === 'flying' && message.type === 'MsgApp' ? message.entries.at(-1) : undefined;
    const receiver = last && nodeOf(nodes, message.to);
    return last !== undefined && receiver?.health === 'up' && entryAt(receiver.log, last.index)?.term !== last.term;
  });
}
