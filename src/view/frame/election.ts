import type { Term } from '#raft';
import { type Frame, hasMajority, leaderOf, type NodeView, tickOf, type VirtualTime } from '#sim';

export interface Timing {
  /** Microseconds of one tick of a clock that is right. */
  readonly tick: number;
  /** Ticks. */
  readonly heartbeatTick: number;
  readonly electionTick: number;
  readonly electionSpread?: number;
  readonly checkQuorum: boolean;
}

/** Ticks that its clock has made since its own were counted; a part of one counts too. */
function ticksSince({ paused, saving, asOf, faults, member, clockStoppedAt }: NodeView, now: VirtualTime, timing: Timing): number {
  return paused || saving || member?.isAsleep === true ? 0 : Math.max(0, (clockStoppedAt ?? now) - asOf) / tickOf(timing, faults);
}

/** The part (0..1) of the timer that is left at `now`: of the heartbeat for a leader, of the election timeout for all others. */
export function timerLeft(node: NodeView, now: VirtualTime, timing: Timing): number {
  if (node.health !== 'up') return 0;
  const since = ticksSince(node, now, timing);
  const leader = node.state === 'StateLeader';
  const elapsed = (leader ? node.heartbeatElapsed : node.electionElapsed) + since;
  const whole = leader ? timing.heartbeatTick : node.electionTimeout;
  if (whole <= 0) return 0;
  const left = 1 - elapsed / whole;
  return Math.max(0, Math.min(1, left));
}

/** Milliseconds that the election timeout takes which the node has drawn, by its own clock; rounded. */
export function timeoutMillis({ electionTimeout, faults }: NodeView, timing: Timing): number {
  return Math.round((electionTimeout * tickOf(timing, faults)) / 1_000);
}

/** Milliseconds until the node's election timer runs out, rounded; undefined for who does not count. */
export function timerMillis(node: NodeView, now: VirtualTime, timing: Timing): number | undefined {
  if (node.health !== 'up' || !node.promotable || node.state === 'StateLeader') return undefined;
  return Math.round((timerLeft(node, now, timing) * node.electionTimeout * tickOf(timing, node.faults)) / 1_000);
}

/** The part (0..1) of an election timeout that is left until a leader with CheckQuorum counts who has answered; undefined for all others. */
export function quorumLeft(node: NodeView, now: VirtualTime, timing: Timing): number | undefined {
  if (!timing.checkQuorum || node.health !== 'up' || node.state !== 'StateLeader') return undefined;
  const since = ticksSince(node, now, timing);
  return Math.max(0, 1 - ((node.electionElapsed + since) % timing.electionTick) / timing.electionTick);
}

/** Returns the term that has superseded a leader: one that has another leader, or that a majority of its voters have reached. */
export function supersedingTerm(frame: Pick<Frame, 'nodes'>, node: NodeView): Term | undefined {
  if (node.health !== 'up' || node.state !== 'StateLeader') return undefined;
  const later = frame.nodes.filter(({ term }) => term > node.term);
  const isOutvoted = later.length > 0 && hasMajority(node.conf, (id) => later.some((other) => other.id === id));
  return successorOf(frame, node)?.term ?? (isOutvoted ? Math.min(...later.map(({ term }) => term)) : undefined);
}

/** Returns the leader of a later term than this leader's. */
export function successorOf(frame: Pick<Frame, 'nodes'>, node: NodeView): NodeView | undefined {
  if (node.health !== 'up' || node.state !== 'StateLeader') return undefined;
  const leader = leaderOf(frame);
  return leader !== undefined && leader.term > node.term ? leader : undefined;
}

/** Returns all nodes that believe they lead, the highest term first. */
export function leadersOf({ nodes }: Pick<Frame, 'nodes'>): readonly NodeView[] {
  return nodes.filter((node) => node.health === 'up' && node.state === 'StateLeader').sort((a, b) => b.term - a.term);
}
