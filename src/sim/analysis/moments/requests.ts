/** Finds what playback tells about requests besides their success. None of it changes where the step buttons stop. */
import type { AnyFact } from '#node';
import { NONE, type NodeId } from '#raft';
import type { CommandType, VirtualTime } from '../../command.ts';
import type { ClientCall, Frame } from '../../frame.ts';
import { nodeOf } from '../../role.ts';
import { isSteadyWrite } from '../../variants/steady-client.ts';
import { happeningOf, nodeIn } from './happening.ts';
import type { Happening, MomentType } from './moment.ts';
import type { Pace } from './pace.ts';

/** A forwarded request is answered after four flights. It is overdue after twice as many. */
const OVERDUE_FLIGHTS = 8;

const REQUESTS: ReadonlySet<CommandType> = new Set(['request', 'transfer-leader', 'conf-change'] as const);

/** The happenings that say less than a refusal in the same event. */
const REPLACEABLE: ReadonlySet<MomentType> = new Set(['minor', 'write', 'transfer', 'change-proposed'] as const);

const REFUSALS: ReadonlySet<AnyFact['type']> = new Set<AnyFact['type']>([
  ...(['ProposalDroppedNoLeader', 'ProposalNotForwarded', 'ProposalDroppedInTransfer', 'ProposalOverLimit'] as const),
  ...(['TransferDroppedNoLeader', 'TransferToLearnerIgnored', 'TransferToSelfIgnored'] as const),
  ...(['RequestDropped', 'ReadDroppedNoLeader', 'ConfChangeIgnored'] as const),
]);

/** True if the frame's node refuses a request, or cannot take it because it is not running. */
export function refusesRequest({ event, facts }: Frame): boolean {
  const isRequest = event.type === 'command' && REQUESTS.has(event.command.type);
  if (isRequest && (event.note === 'node-is-down' || event.note === 'node-is-paused')) return true;
  return (isRequest || event.type === 'deliver') && facts.some(({ type }) => REFUSALS.has(type));
}

/** Returns the target of the leadership transfer that times out in this frame, or `NONE`. */
export function abortedTarget(previous: Frame | undefined, frame: Frame): NodeId {
  const leader = frame.event.type === 'timer' ? nodeOf(frame.nodes, nodeIn(frame)) : undefined;
  if (leader?.state !== 'StateLeader' || leader.leadTransferee !== NONE) return NONE;
  return nodeOf(previous?.nodes, leader.id)?.leadTransferee ?? NONE;
}

/** Invariant: `#awaited` is the latest request of a user or an author, until an entry is committed or the request becomes overdue. */
export class RequestHappenings {
  readonly #patience: VirtualTime;
  #awaited: ClientCall | undefined;

  constructor({ flight }: Pace) {
    this.#patience = OVERDUE_FLIGHTS * flight;
  }

  /** Takes every frame of a run in order, with its key event if it has one. Returns what playback tells about the frame. */
  refine(previous: Frame, frame: Frame, happening: Happening | undefined): Happening | undefined {
    const { event } = frame;
    if (isSteadyWrite(frame)) return happening;
    const command = event.type === 'command' ? event.command : undefined;
    const op = command?.type === 'request' ? command.op : undefined;
    if (op !== undefined) this.#awaited = frame.calls.findLast(({ askedIn }) => askedIn === frame.number);
    const type = happening?.type ?? 'minor';
    // The response may be on its way.
    if (type === 'commit') this.#awaited = undefined;
    if (happening !== undefined && REPLACEABLE.has(type) && refusesRequest(frame))
      return happeningOf(frame, { type: 'refused', op, command });
    if (type !== 'minor') return happening;
    if (op?.type === 'get' && this.#awaited !== undefined) return happeningOf(frame, { type: 'read-request', op, command });
    const target = abortedTarget(previous, frame);
    if (target !== NONE) return happeningOf(frame, { type: 'transfer-aborted', other: target });
    return happening ?? this.#overdue(frame);
  }

  #overdue(frame: Frame): Happening | undefined {
    const awaited = this.#awaited;
    if (awaited === undefined || frame.manual !== undefined || frame.time - awaited.askedAt < this.#patience) return undefined;
    this.#awaited = undefined;
    const call = frame.calls.find(({ call }) => call === awaited.call);
    return call?.status === 'pending' ? happeningOf(frame, { type: 'waiting', node: call.node, op: call.op }) : undefined;
  }
}
