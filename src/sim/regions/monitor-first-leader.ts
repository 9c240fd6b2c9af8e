/**
 * Checks that a new region elects a leader quickly: its replica on the node of the parent's leader must campaign at its first tick. O(1).
 */
import type { NodeInput } from '#node';
import type { NodeView } from '../frame.ts';
import type { Finding } from '../monitors/monitor.ts';

/** The term in which a region begins after a split. */
const FIRST_TERM = 5;

const NO_FINDINGS: readonly Finding[] = [];

/** Checks the replica that should campaign first, after one of its events. */
export function checkFirstLeader(
  { id, incarnation, term, state, lead, applied }: NodeView,
  input: NodeInput | undefined,
): readonly Finding[] {
  const isTime = input !== undefined && input.ticks > 0;
  const isWaiting = incarnation === 1 && term === FIRST_TERM && state === 'StateFollower' && lead === 0;
  return isTime && isWaiting ? [{ property: 'campaigns-after-split', nodes: [id], term, index: applied }] : NO_FINDINGS;
}
