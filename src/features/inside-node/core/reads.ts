/**
 * Tracks when a node's reads are confirmed (thesis 6.4). A leader numbers its reads, its heartbeats carry the newest number, and a read is
 * confirmed once a majority has echoed that number or a later one. A follower's read is confirmed by the leader's MsgReadIndexResp.
 */
import type { Message, NodeId, Term } from '#raft';
import { entryAt, type Frame, type FrameEvent, hasMajority, type NodeView } from '#sim';

export interface ReadTracking {
  readonly term: Term;
  /** The reads that this leader has numbered in `term`, in order. Each is its call's number, or 0 if another node forwarded it. */
  readonly asked: readonly number[];
  /** The reads that arrived before the leader had committed an entry of its term. They are numbered once it has, even in a later term. */
  readonly parked: readonly number[];
  /** The number of reads at the start of `asked` that are confirmed. */
  readonly count: number;
  /** The highest read number that each member has echoed. */
  readonly echoes: ReadonlyMap<NodeId, number>;
  /** The calls whose reads are confirmed. */
  readonly confirmed: ReadonlySet<number>;
}

export const NO_READS: ReadTracking = { term: 0, asked: [], parked: [], count: 0, echoes: new Map(), confirmed: new Set() };

/**
 * Returns the tracking state after an event. `call` is the read that a client requests in the event, or 0, and `now` is the node after it.
 */
export function trackReads(known: ReadTracking, event: FrameEvent, call: number, now: NodeView, byLease: boolean): ReadTracking {
  const { id, conf, state, term } = now;
  const message = event.type === 'deliver' ? event.flight.message : undefined;
  if (message?.type === 'MsgReadIndexResp') return { ...known, confirmed: new Set(known.confirmed).add(callOf(message)) };
  if (state !== 'StateLeader') return known;
  const isParked = !hasCommittedInTerm(now);
  const reads = releaseParked(
    known.term === term ? known : { ...NO_READS, term, parked: known.parked, confirmed: known.confirmed },
    isParked,
  );
  if (call > 0 && (byLease || conf.voters.length === 1)) return { ...reads, confirmed: new Set(reads.confirmed).add(call) };
  if (call > 0 || message?.type === 'MsgReadIndex')
    return isParked ? { ...reads, parked: [...reads.parked, call] } : { ...reads, asked: [...reads.asked, call] };
  if (message?.type !== 'MsgHeartbeatResp' || message.context?.length !== 8 || message.term !== term)
    return reads.asked === known.asked ? known : reads;
  const echoed = numberAt(message.context);
  const echoes = new Map(reads.echoes).set(message.from, Math.max(echoed, reads.echoes.get(message.from) ?? 0));
  // Find the highest number that a majority has echoed, which may differ from the one in this reply.
  const count = Math.max(
    0,
    ...[...echoes.values()].filter((each) => hasMajority(conf, (member) => member === id || (echoes.get(member) ?? 0) >= each)),
  );
  if (count <= reads.count) return { ...reads, echoes };
  return { ...reads, echoes, count, confirmed: new Set([...reads.confirmed, ...reads.asked.slice(reads.count, count)]) };
}

/** Numbers the parked reads, unless they must stay parked. */
function releaseParked(reads: ReadTracking, isParked: boolean): ReadTracking {
  return isParked || reads.parked.length === 0 ? reads : { ...reads, asked: [...reads.asked, ...reads.parked], parked: [] };
}

/**
 * Returns true if the leader has committed an entry of its term. Until then its commit index may be out of date, so it confirms no reads.
 */
function hasCommittedInTerm({ log, commit, term }: NodeView): boolean {
  return (entryAt(log, commit)?.term ?? log.snapshot.term) === term;
}

/** Returns the call number in the request context of a MsgReadIndexResp, or 0 if the context is not a call number. */
function callOf({ entries }: Message): number {
  const data = entries[0]?.data;
  return data?.length === 4 ? numberAt(data) : 0;
}

function numberAt(bytes: Uint8Array): number {
  return new DataView(bytes.buffer, bytes.byteOffset).getUint32(0, true);
}

/** Returns the number of the read call that a client sends or retries in this event, or 0. */
export function readAsked({ event, calls }: Frame): number {
  const isRequest = event.type === 'retry' || (event.type === 'command' && event.command.type === 'request' && event.note === undefined);
  const call = event.type === 'retry' ? calls.find((each) => each.call === event.call) : calls.at(-1);
  return isRequest && call?.op.type === 'get' ? call.call : 0;
}
