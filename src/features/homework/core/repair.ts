/** Traces how a new leader repairs a follower's log in Figure 2: nextIndex goes back by one after each rejection. */
import type { Index, NodeId, Term } from '#raft';
import type { GivenLogs } from '#sim';

/** One AppendEntries request. */
interface RepairStep {
  readonly prevLogIndex: Index;
  readonly prevLogTerm: Term;
  /** The term of the follower's entry at `prevLogIndex`; undefined if it has none. */
  readonly ownTerm: Term | undefined;
  readonly isAccepted: boolean;
}

/** Returns the rejected requests, and then the accepted one. */
export function repairSteps(logs: GivenLogs, leader: NodeId, follower: NodeId): readonly RepairStep[] {
  const termAt = (node: NodeId, index: Index): Term | undefined => (index === 0 ? 0 : logs[node - 1]?.entries[index - 1]?.term);
  const steps: RepairStep[] = [];
  for (let prevLogIndex = logs[leader - 1]?.entries.length ?? 0; steps.at(-1)?.isAccepted !== true; prevLogIndex--) {
    const [prevLogTerm = 0, ownTerm] = [termAt(leader, prevLogIndex), termAt(follower, prevLogIndex)];
    steps.push({ prevLogIndex, prevLogTerm, ownTerm, isAccepted: ownTerm === prevLogTerm });
  }
  return steps;
}
