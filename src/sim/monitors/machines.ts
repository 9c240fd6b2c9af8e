/**
 * Checks each node on its own: its indexes are in order, a restart recovers everything that was durable, and its core never panics. Nodes
 * with a damaged or lost disk, or with a fault beyond Raft's model, are skipped.
 */
import type { Index } from '#raft';
import type { NodeView } from '../frame.ts';
import { lastIndexOf } from '../log-view.ts';
import { Monitor, type Observed, termAt } from './monitor.ts';

export class Machines extends Monitor {
  check({ before, after, input, output, isSameProcess }: Observed): void {
    const { beyondModel, damaged, lost } = after.faults;
    if (beyondModel || damaged || lost) return;
    const { id, term, commit, applied, log } = after;
    const { failure } = after;
    if (failure?.code === 'assumption-broken') this.report('no-panic', [id], term, 0);
    if (input.type === 'start' && failure?.code === 'log-damaged') this.report('recovered', [id], term, 0);
    if (after.health !== 'up') return;
    const ordered = log.snapshot.index <= commit && applied <= commit && commit <= lastIndexOf(log);
    for (const fact of output.facts) if (fact.type === 'SnapshotTaken') this.checkSnapshot(after, fact.snapshot.index);
    if (!ordered || (isSameProcess && commit < before.commit)) this.report('indexes-ordered', [id], term, commit);
    if (input.type === 'start' && !hasRecovered(before, after)) this.report('recovered', [id], term, before.durable.last.index);
  }

  /** Checks that a snapshot covers only applied entries. */
  private checkSnapshot({ id, term, applied }: NodeView, index: Index): void {
    if (index > applied) this.report('indexes-ordered', [id], term, index);
  }
}

/** Returns whether a restarted node has the term, the vote and the last entry that were durable before the restart. */
function hasRecovered({ durable }: NodeView, after: NodeView): boolean {
  if (after.term < durable.term || (after.term === durable.term && after.vote !== durable.vote)) return false;
  const { term, index } = durable.last;
  return index <= after.log.snapshot.index || termAt(after, index) === term;
}
