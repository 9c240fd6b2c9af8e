/**
 * When a machine may answer its reads: a leader numbers them, heartbeats carry the newest number, and a majority has to send it back (thesis 6.4).
 * Whoever follows is told by the leader.
 */
import type { Message, NodeId, Term } from '#raft';
import { entryAt, type Frame, type FrameEvent, hasMajority, type NodeView } from '#sim';

export interface ReadTracking {
  readonly term: Term;
  /** The reads that this leader has numbered in its term: calls asked here, 0 for those of others. */
  readonly asked: readonly number[];
  /** Asked of a leader that had committed nothing in its term: numbered when it has, be it in a later one. */
  readonly parked: readonly number[];
  /** So many of them are confirmed. */
  readonly count: number;
  /** The newest number that each member has sent back. */
  readonly echoes: ReadonlyMap<NodeId, number>;
  /** Calls that may be answered from now on. */
  readonly confirmed: ReadonlySet<number>;
}

export const NO_READS: ReadTracking = { term: 0, asked: [], parked: [], count: 0, echoes: new Map(), confirmed: new Set() };

/** After an event; the same object if it is about no read. `call`: what a client has asked in it. */
export function trackReads(known: ReadTracking, event: FrameEvent, call: number, now: NodeView, byLease: boolean): ReadTracking {
  const { id, conf, state, term } = now;
  const message = event.type === 'deliver' ? event.flight.message : undefined;
  if (message?.type === 'MsgReadIndexResp') return { ...known, confirmed: new Set(known.confirmed).add(callOf(message)) };
  if (state !== 'StateLeader') return known;
  const isParked = !hasCommittedInTerm(now);
  const reads = numbered(known.term === term ? known : { ...NO_READS, term, parked: known.parked, confirmed: known.confirmed }, isParked);
  if (call > 0 && (byLease || conf.voters.length === 1)) return { ...reads, confirmed: new Set(reads.confirmed).add(call) };
  if (call > 0 || message?.type === 'MsgReadIndex')
    return isParked ? { ...reads, parked: [...reads.parked, call] } : { ...reads, asked: [...reads.asked, call] };
  if (message?.type !== 'MsgHeartbeatResp' || message.context?.length !== 8 || message.term !== term)
    return reads.asked === known.asked ? known : reads;
  const echoed = numberAt(message.context);
  const echoes = new Map(reads.echoes).set(message.from, Math.max(echoed, reads.echoes.get(message.from) ?? 0));
  // The newest number that a majority has sent back: not always the one that came now.
  const count = Math.max(
    0,
    ...[...echoes.values()].filter((each) => hasMajority(conf, (member) => member === id || (echoes.get(member) ?? 0) >= each)),
  );
  if (count <= reads.count) return { ...reads, echoes };
  return { ...reads, echoes, count, confirmed: new Set([...reads.confirmed, ...reads.asked.slice(reads.count, count)]) };
}

function numbered(reads: ReadTracking, isParked: boolean): ReadTracking {
  return isParked || reads.parked.length === 0 ? reads : { ...reads, asked: [...reads.asked, ...reads.parked], parked: [] };
}

/** Before, a leader does not know what is committed, and neither reads nor tells others to. */
function hasCommittedInTerm({ log, commit, term }: NodeView): boolean {
  return (entryAt(log, commit)?.term ?? log.snapshot.term) === term;
}

function callOf({ entries }: Message): number {
  const data = entries[0]?.data;
  return data?.length === 4 ? numberAt(data) : 0;
}

function numberAt(bytes: Uint8Array): number {
  return new DataView(bytes.buffer, bytes.byteOffset).getUint32(0, true);
}

/** The call of a read that is asked in this event; 0: there is none. */
export function readAsked({ event, calls }: Frame): number {
  const isRequest = event.type === 'retry' || (event.type === 'command' && event.command.type === 'request' && event.note === undefined);
  const call = event.type === 'retry' ? calls.find((each) => each.call === event.call) : calls.at(-1);
  return isRequest && call?.op.type === 'get' ? call.call : 0;
}
