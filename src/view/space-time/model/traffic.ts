/** Records each message of a run with its end, and connects replies with their requests. Each frame is read once. */
import type { Message, MessageType, NodeId } from '#raft';
import {
  type Flight,
  type Frame,
  type FrameNumber,
  isSteadyWrite,
  type KeyEvents,
  type MessageId,
  nodeIn,
  sentBy,
  type VirtualTime,
} from '#sim';
import type { NarratedRun } from '../../step/run.ts';

/** Each field is set at most once and names its step, so a record answers for earlier steps too. */
export interface MessageRecord {
  readonly flight: Flight;
  /** `unknown`: a real log stops following it. */
  end?: { readonly fate: 'arrived' | 'lost' | 'unknown'; readonly step: FrameNumber; readonly time: VirtualTime };
  readonly request: MessageRecord | undefined;
  /** The message that the network has duplicated. */
  readonly original: MessageRecord | undefined;
  reply?: MessageRecord;
}

const REQUESTS_OF: Partial<Record<MessageType, readonly MessageType[]>> = {
  MsgVoteResp: ['MsgVote'],
  MsgPreVoteResp: ['MsgPreVote'],
  MsgAppResp: ['MsgApp', 'MsgSnap', 'MsgHeartbeat'],
  MsgHeartbeatResp: ['MsgHeartbeat', 'MsgApp'],
  MsgReadIndexResp: ['MsgReadIndex'],
};

const REQUESTS: ReadonlySet<MessageType> = new Set(Object.values(REQUESTS_OF).flat());

/** The unanswered requests that are remembered for each link. */
const MAX_UNANSWERED = 256;

/** All lists of steps ascend. */
export class Traffic {
  /** The steps that the key events describe, including decisions that then wait for the disk. */
  readonly keySteps: FrameNumber[] = [];
  /** The steps in which a leader's timer sends heartbeats, or the steady client writes. */
  readonly rounds: FrameNumber[] = [];
  /** The steps of the commands. */
  readonly commands: FrameNumber[] = [];
  readonly #writes = new Map<NodeId, FrameNumber[]>();
  readonly #contacts = new Map<NodeId, FrameNumber[]>();
  readonly #records = new Map<MessageId, MessageRecord>();
  readonly #unanswered = new Map<string, MessageRecord[]>();
  #read: FrameNumber = -1;

  recordOf({ id }: Flight): MessageRecord | undefined {
    return this.#records.get(id);
  }

  /** Returns the steps in which a node completes a disk write. */
  writesOf(node: NodeId): readonly FrameNumber[] {
    return this.#writes.get(node) ?? [];
  }

  /** Returns the steps in which a heartbeat or an AppendEntries reaches a node. */
  contactsOf(node: NodeId): readonly FrameNumber[] {
    return this.#contacts.get(node) ?? [];
  }

  readUpTo(run: NarratedRun, to: FrameNumber): void {
    const keyEvents = run.keyEvents();
    for (; this.#read < to; this.#read += 1) {
      const frame = run.frame(this.#read + 1);
      if (keyEvents.at(frame.number) !== undefined) this.keySteps.push(frame.number);
      this.#add(frame, run.frame(Math.max(0, this.#read)));
    }
  }

  #add(frame: Frame, previous: Frame): void {
    const { event, number } = frame;
    if (event.type === 'command') this.commands.push(number);
    if (event.type === 'deliver') this.#addArrival(event.flight, frame);
    if (event.type === 'stored' && event.thread === 'append') listIn(this.#writes, event.node).push(number);
    const sent = sentBy(frame);
    for (const flight of sent) this.#addSent(flight, frame);
    const isRound = event.type === 'timer' && sent.length > 0 && frame.nodes[event.node - 1]?.state === 'StateLeader';
    if (isRound || isSteadyWrite(frame)) this.rounds.push(number);
    if (frame.flights !== previous.flights) this.#addLosses(frame, previous);
  }

  #addArrival(flight: Flight, { number, time }: Frame): void {
    const record = this.recordOf(flight);
    if (record === undefined) return;
    record.end = { fate: 'arrived', step: number, time };
    const { type, from, to } = flight.message;
    if (type === 'MsgHeartbeat' || type === 'MsgApp') listIn(this.#contacts, to).push(number);
    if (!REQUESTS.has(type)) return;
    const unanswered = listIn(this.#unanswered, `${from} ${to}`);
    if (unanswered.push(record) > MAX_UNANSWERED) unanswered.shift();
  }

  #addSent(flight: Flight, frame: Frame): void {
    const original = this.#records.get(flight.copyOf);
    const request = original === undefined ? this.#takeRequest(flight.message, frame) : original.request;
    const record: MessageRecord = { flight, request, original };
    if (request !== undefined) request.reply ??= record;
    this.#records.set(flight.id, record);
  }

  /** A reply answers the message that has just arrived, or else an earlier one that had to wait for the disk. */
  #takeRequest(reply: Message, frame: Frame): MessageRecord | undefined {
    const types = REQUESTS_OF[reply.type];
    if (types === undefined) return undefined;
    const unanswered = listIn(this.#unanswered, `${reply.to} ${reply.from}`);
    const possible = unanswered.filter(({ flight }) => types.includes(flight.message.type));
    const matching = possible.filter(({ flight }) => matches(flight.message, reply));
    const isNew = ({ end }: MessageRecord): boolean => end?.step === frame.number && nodeIn(frame) === reply.from;
    const request = matching.find(isNew) ?? matching[0] ?? possible.at(-1);
    if (request !== undefined) unanswered.splice(unanswered.indexOf(request), 1);
    return request;
  }

  /** A message to a node that is down can vanish between two frames without ever being marked as lost. Both lists ascend by id. */
  #addLosses({ flights, number, time, told }: Frame, previous: Frame): void {
    for (const flight of flights) {
      const record = flight.status === 'lost' ? this.recordOf(flight) : undefined;
      if (record !== undefined) record.end ??= { fate: 'lost', step: number, time };
    }
    let position = 0;
    for (const flight of previous.flights) {
      while ((flights[position]?.id ?? Number.POSITIVE_INFINITY) < flight.id) position += 1;
      const record = flights[position]?.id === flight.id ? undefined : this.recordOf(flight);
      const lostAt = flight.status === 'flying' ? Math.max(previous.time, Math.min(flight.due, time)) : time;
      if (record !== undefined) record.end ??= { fate: told === undefined ? 'lost' : 'unknown', step: number, time: lostAt };
    }
  }
}

function matches(request: Message, reply: Message): boolean {
  if (reply.type === 'MsgReadIndexResp') return `${request.entries[0]?.data}` === `${reply.entries[0]?.data}`;
  if (reply.type !== 'MsgAppResp') return request.term === reply.term;
  if (request.type === 'MsgSnap') return request.snapshot?.metadata.index === reply.index;
  const last = request.index + (reply.reject ? 0 : request.entries.length);
  return request.type === 'MsgApp' && request.term === reply.term && last === reply.index;
}

function listIn<Key, Value>(lists: Map<Key, Value[]>, key: Key): Value[] {
  const list = lists.get(key) ?? [];
  lists.set(key, list);
  return list;
}

/** A run's key events are replaced whenever its frames are, so they identify the frames that have been read. */
const TRAFFIC = new WeakMap<KeyEvents, Traffic>();

export function trafficOf(run: NarratedRun, to: FrameNumber): Traffic {
  const traffic = TRAFFIC.get(run.keyEvents()) ?? new Traffic();
  TRAFFIC.set(run.keyEvents(), traffic);
  traffic.readUpTo(run, to);
  return traffic;
}

/** True for a heartbeat or an empty AppendEntries, unless it confirms a read, and for a reply to one that rejects nothing. */
export function isRoutine({ flight, request }: MessageRecord): boolean {
  const { type, entries, context, reject } = flight.message;
  if (reject || context !== undefined) return false;
  if (type === 'MsgAppResp') return request !== undefined && isRoutine(request);
  return type === 'MsgHeartbeat' || type === 'MsgHeartbeatResp' || (type === 'MsgApp' && entries.length === 0);
}
