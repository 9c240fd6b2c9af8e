/** Replays from frames what a leader does with one ReadIndex request (thesis 6.4, steps 1 to 3; raft/step/reads.ts). */

import type { Index, Message, NodeId } from '#raft';
import type { Frame, NodeView } from '#sim';
import { hasMajority, nodeOf } from '#sim';
import { hasCommittedInTerm } from '../step/reads/topic.ts';
import { handlerIn } from './not-calls.ts';
import type { WhyNotContext } from './not-checks.ts';
import { framesSince } from './not-checks.ts';

export interface Confirmation {
  /** The frame from which the leader had committed an entry of its term. */
  readonly started: Frame | undefined;
  readonly index: Index;
  /** The leader, and the nodes that have answered a heartbeat sent after `started`. */
  readonly acknowledged: ReadonlySet<NodeId>;
  readonly confirmed: Frame | undefined;
  /** A lease or being the only voter replaces the round of heartbeats. */
  readonly needsHeartbeats: boolean;
}

export function isOnlyVoter({ state, conf }: NodeView): boolean {
  return state === 'StateLeader' && conf.voters.length === 1 && conf.votersOutgoing.length === 0;
}

/** `reached`: the frame in which the leader received the request. */
export function confirmationOf(reached: Frame, context: WhyNotContext): Confirmation {
  const id = handlerIn(reached);
  const then = nodeOf(reached.nodes, id) as NodeView;
  const acknowledged = new Set<NodeId>([id]);
  const needsHeartbeats = !context.setup.leaseReads && !isOnlyVoter(then);
  let started: Frame | undefined;
  let index = 0;
  let laterReads = 0;
  let position: number | undefined;
  for (const frame of framesSince(context, reached.number)) {
    const leader = nodeOf(frame.nodes, id) as NodeView;
    if (handlerIn(frame) !== id) continue;
    // A request that waits for the first commit of the term outlives the leadership; one that has started does not.
    if (leader.health !== 'up' || (started !== undefined && !isSameLeadership(nodeOf(started.nodes, id) as NodeView, leader))) break;
    if (leader.state !== 'StateLeader') continue;
    if (frame !== reached && receivesRead(frame)) laterReads += 1;
    if (started === undefined && hasCommittedInTerm(leader)) [started, index] = [frame, leader.commit];
    if (started === undefined) continue;
    if (!needsHeartbeats) return { started, index, acknowledged, confirmed: frame, needsHeartbeats };
    const { event } = frame;
    const reply = event.type === 'deliver' && event.flight.message.type === 'MsgHeartbeatResp' ? event.flight.message : undefined;
    const echoed = reply && leader.progress.some((peer) => peer.id === reply.from) ? positionIn(reply) : undefined;
    if (reply !== undefined && echoed !== undefined && position !== undefined) {
      if (echoed >= position) acknowledged.add(reply.from);
      if (hasMajority(leader.conf, (voter) => acknowledged.has(voter)))
        return { started, index, acknowledged, confirmed: frame, needsHeartbeats };
    }
    position ??= ownPosition(frame, laterReads);
  }
  return { started, index, acknowledged, confirmed: undefined, needsHeartbeats };
}

export function isSameLeadership(then: NodeView, now: NodeView): boolean {
  return now.health === 'up' && now.state === 'StateLeader' && now.term === then.term && now.incarnation === then.incarnation;
}

function receivesRead({ event, calls, http, facts }: Frame): boolean {
  if (http !== undefined || facts.some(({ type }) => type === 'LocalReadServed')) return false;
  if (event.type === 'deliver') return event.flight.message.type === 'MsgReadIndex';
  if (event.type === 'retry') return calls.some(({ call, op }) => call === event.call && op.type === 'get');
  return event.type === 'command' && event.note === undefined && event.command.type === 'request' && event.command.op.type === 'get';
}

/** Heartbeats carry the number of the newest read. Those that waited for the disk leave together, so later reads are subtracted. */
function ownPosition({ flights, number }: Frame, laterReads: number): number | undefined {
  const sent = flights.findLast(({ message, sentIn }) => sentIn === number && message.type === 'MsgHeartbeat');
  const newest = sent && positionIn(sent.message);
  return newest === undefined ? undefined : newest - laterReads;
}

/** Eight bytes, little-endian (raft/read-only.ts). */
function positionIn({ context }: Message): number | undefined {
  if (context?.length !== 8) return undefined;
  const view = new DataView(context.buffer, context.byteOffset, 8);
  return view.getUint32(0, true) + view.getUint32(4, true) * 2 ** 32;
}
