/**
 * Checks that a leader hibernates only if a quorum has its whole log, and so does every replica that it has recently heard from. The check
 * takes O(replicas), and runs only when a leader begins to hibernate.
 */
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
  /** The time of the last message between each pair of nodes, with the receiver first in the key. */
  private readonly heardAt = new Map<number, VirtualTime>();

  constructor(setup: ClusterSetup) {
    this.setup = setup;
  }

  /** Checks one replica, given its state before and after an event. */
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

  /**
   * Returns true if the leader has heard from `other` within an election timeout on its own clock, less two ticks to allow for rounding.
   */
  private isHeard({ id, faults }: NodeView, other: NodeId, time: VirtualTime): boolean {
    const at = this.heardAt.get(pairKey(id, other));
    return at !== undefined && time - at < (this.setup.electionTick - 2) * tickOf(this.setup, faults);
  }
}
