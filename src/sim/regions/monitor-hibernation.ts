/** A leader may sleep only when all members that it has lately heard from have all of its log, and they are a quorum. O(members) when one falls asleep. */
import type { NodeInput } from '#node';
import type { NodeId } from '#raft';
import type { VirtualTime } from '../command.ts';
import type { NodeView } from '../frame.ts';
import { lastIndexOf } from '../log-view.ts';
import { tickOf } from '../loop/machine.ts';
import { type Finding, isQuorum } from '../monitors/monitor.ts';
import { pairKey } from '../pair-key.ts';
import type { ClusterSetup } from '../setup.ts';

const NO_FINDINGS: readonly Finding[] = [];

export class HibernationMonitor {
  private readonly setup: ClusterSetup;
  /** By listener and speaker. */
  private readonly heardAt = new Map<number, VirtualTime>();

  constructor(setup: ClusterSetup) {
    this.setup = setup;
  }

  /** One member before and after an event. */
  check(before: NodeView | undefined, after: NodeView, input: NodeInput | undefined, time: VirtualTime): readonly Finding[] {
    const { id, log, term, state, conf, progress, member } = after;
    if (input?.type === 'message') this.heardAt.set(pairKey(id, input.message.from), time);
    if (member?.isAsleep !== true || before?.member?.isAsleep === true || state !== 'StateLeader') return NO_FINDINGS;
    const last = lastIndexOf(log);
    const has = (other: NodeId) => other === id || progress.some((peer) => peer.id === other && peer.match === last);
    const late = progress.filter((peer) => !has(peer.id) && this.isHeard(after, peer.id, time)).map((peer) => peer.id);
    return late.length === 0 && isQuorum(conf, has)
      ? NO_FINDINGS
      : [{ property: 'sleeps-complete', nodes: [id, ...late], term, index: last }];
  }

  /** Within an election timeout by its own clock, but for what rounding may hide. */
  private isHeard({ id, faults }: NodeView, other: NodeId, time: VirtualTime): boolean {
    const at = this.heardAt.get(pairKey(id, other));
    return at !== undefined && time - at < (this.setup.electionTick - 2) * tickOf(this.setup, faults);
  }
}
