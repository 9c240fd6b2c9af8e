/** Divides the latency of a request along its critical path, which is the chain of events that its response has waited for. */
import type { EntryId, NodeId } from '#raft';
import { type Flight, type Frame, type FrameNumber, lastIndexOf, nodeIn, nodeOf, termAt, type VirtualTime } from '#sim';
import type { RequestFate } from './facts.ts';
import type { OutagePart, Phase } from './outages.ts';
import { outagesBetween, type SummarizedRun } from './summary.ts';

/**
 * - `network`: a message from `node` to `to`.
 * - `unsent`: the leader `node` had the entry, but had not yet sent the copy that reached `to`.
 * - `retry`: the time before the client's last attempt.
 * - `waiting`: anything else, such as the wait for the next heartbeat.
 */
export type PathKind = 'network' | 'disk' | 'apply' | 'paused' | 'unsent' | 'retry' | 'outage' | 'waiting';

export interface PathPart {
  readonly kind: PathKind;
  readonly node: NodeId;
  readonly to?: NodeId | undefined;
  readonly start: VirtualTime;
  readonly length: VirtualTime;
}

/** What a step has waited for, and the step at which that wait began. */
interface Wait extends Pick<PathPart, 'kind' | 'node' | 'to'> {
  readonly since: FrameNumber;
}

/** The parts are in the order of time, and add up to the latency. The list is empty if the request has none. */
export function pathOf(run: SummarizedRun, request: RequestFate): readonly PathPart[] {
  const { frame: call, answered } = request;
  if (answered?.latency === undefined) return [];
  const walk = new BackwardWalk(run, request);
  const parts: PathPart[] = [];
  for (let step = answered.frame; step > call;) {
    for (const { since, ...wait } of walk.waitsOf(step)) {
      const [start, end] = [run.frame(Math.max(call, since)).time, run.frame(step).time];
      if (end > start) parts.push({ ...wait, start, length: end - start });
      step = Math.max(call, since);
    }
  }
  return outagesBetween(run, call, answered.frame)
    .flatMap((outage) => outage.parts.filter(({ kind }) => WITHOUT_LEADER.includes(kind)))
    .reduce((path, phase) => withOutage(path, phase, request.node), parts.toReversed());
}

/** Finds the waits of a request from its response back to its call. It reads no step outside that range. */
class BackwardWalk {
  readonly #run: SummarizedRun;
  readonly #request: RequestFate;
  /** The follower to which the step that comes next in the walk has sent the request's entry. */
  #receiver: NodeId | undefined;

  constructor(run: SummarizedRun, request: RequestFate) {
    this.#run = run;
    this.#request = request;
  }

  /** Returns the waits that directly precede a step, the latest first. The last one begins before that step. */
  waitsOf(step: FrameNumber): readonly Wait[] {
    const { frame: call, appended } = this.#request;
    const frame = this.#run.frame(step);
    const { event } = frame;
    const node = nodeIn(frame);
    const getsEntry = this.#hasEntry(node, step) && !this.#hasEntry(node, step - 1);
    if (event.type === 'stored' && event.thread === 'append' && !getsEntry)
      return [{ kind: 'disk', node, since: this.#diskWait(node, step) }];
    const to = this.#receiver;
    this.#receiver = undefined;
    if (to !== undefined && node === appended?.node && step > appended.frame) return [{ kind: 'unsent', node, to, since: appended.frame }];
    if (event.type === 'deliver') {
      const { sentIn, message } = event.flight;
      if (getsEntry && message.type !== 'MsgProp') this.#receiver = node;
      return [
        { kind: 'paused', node, since: this.#arrivalOf(event.flight, step) },
        { kind: 'network', node: message.from, to: node, since: sentIn },
      ];
    }
    if (event.type === 'stored') return [{ kind: 'apply', node, since: this.#applyWait(node, step) }];
    if (event.type === 'retry') return [{ kind: 'retry', node, since: call }];
    const { committed, attempts, waits } = this.#request;
    const facts = [appended, committed, ...attempts, ...waits].map((fact) => fact?.frame ?? call);
    const isResumed = event.type === 'command' && event.command.type === 'resume';
    return [{ kind: isResumed ? 'paused' : 'waiting', node, since: Math.max(...facts.filter((earlier) => earlier < step)) }];
  }

  #hasEntry(node: NodeId, step: FrameNumber): boolean {
    const { entry } = this.#request;
    return entry !== undefined && holds(this.#run.frame(step), node, entry);
  }

  /** Returns the first step, not before the call, from which a test holds up to the step before `end`. */
  #firstOfStretch(end: FrameNumber, holdsAt: (step: FrameNumber) => boolean): FrameNumber {
    let first = end - 1;
    while (first > this.#request.frame && holdsAt(first - 1)) first -= 1;
    return first;
  }

  /** The disk may have been busy for longer, but the request has waited for it only since its entry came. */
  #diskWait(node: NodeId, end: FrameNumber): FrameNumber {
    const hadEntry = this.#hasEntry(node, end - 1);
    const isBusy = (step: FrameNumber): boolean => (nodeOf(this.#run.frame(step).nodes, node)?.flushDue ?? 0) > 0;
    return this.#firstOfStretch(end, (step) => isBusy(step) && (!hadEntry || this.#hasEntry(node, step)));
  }

  /** The apply thread takes a fixed time, so it got its work from the node's last event before that time. */
  #applyWait(node: NodeId, end: FrameNumber): FrameNumber {
    const latest = this.#run.frame(end).time - this.#run.setup().applyLatency;
    const isLater = (step: FrameNumber): boolean => this.#run.frame(step).time > latest || nodeIn(this.#run.frame(step)) !== node;
    return this.#firstOfStretch(end, (step) => isLater(step + 1));
  }

  /** Returns the step since which a message has waited at a paused node; its delivery if it has not. */
  #arrivalOf({ id, sentIn, message }: Flight, delivery: FrameNumber): FrameNumber {
    for (let step = Math.max(sentIn, this.#request.frame); step < delivery; step += 1) {
      const { nodes, flights, time } = this.#run.frame(step);
      if (nodeOf(nodes, message.to)?.paused && flights.some((flight) => flight.id === id && flight.due <= time)) return step;
    }
    return delivery;
  }
}

/** A snapshot stands for the entries that it has replaced. */
function holds({ nodes }: Frame, id: NodeId, { index, term }: EntryId): boolean {
  const log = nodeOf(nodes, id)?.log;
  return log !== undefined && lastIndexOf(log) >= index && (termAt(log, index) ?? term) === term;
}

/** In the other phases, a leader still commits the entries that it has, so the request's own parts say more. */
const WITHOUT_LEADER: readonly Phase[] = ['no-majority', 'still-heard', 'timeout', 'election'];

/** Whatever a request did while no leader served, it was waiting for the end of that outage. Adjacent phases become one part. */
function withOutage(path: readonly PathPart[], phase: OutagePart, node: NodeId): PathPart[] {
  const pieces = path.flatMap((part): readonly PathPart[] => {
    const end = part.start + part.length;
    const [first, last] = [Math.max(part.start, phase.start), Math.min(end, phase.start + phase.length)];
    if (last <= first) return [part];
    return [
      { ...part, length: first - part.start },
      { kind: 'outage', node, start: first, length: last - first },
      { ...part, start: last, length: end - last },
    ];
  });
  const merged: PathPart[] = [];
  for (const piece of pieces.filter(({ length }) => length > 0)) {
    const previous = piece.kind === 'outage' && merged.at(-1)?.kind === 'outage' ? merged.pop() : undefined;
    merged.push(previous === undefined ? piece : { ...previous, length: previous.length + piece.length });
  }
  return merged;
}
