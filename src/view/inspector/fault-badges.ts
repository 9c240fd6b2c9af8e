/** What is wrong with a machine's clock, disk and transport. */
import type { ClusterSetup, NodeView } from '#sim';
import { LIMITS, TICK_PER_MILLE } from '#sim';

/** What is in force on a machine; `beyond-model` stays for ever. */
export type FaultBadge =
  'clock-slow' | 'clock-fast' | 'slow' | 'fail-flush' | 'full' | 'limited' | 'lying' | 'muted' | 'damaged' | 'lost' | 'beyond-model';

/** What is in force, worst last. A node that only runs as it was set up to has none. */
export function faultBadges({ faults }: NodeView, setup: ClusterSetup): readonly FaultBadge[] {
  const badges: FaultBadge[] = [];
  if (faults.tickPerMille !== TICK_PER_MILLE.asSetUp)
    badges.push(faults.tickPerMille > TICK_PER_MILLE.asSetUp ? 'clock-slow' : 'clock-fast');
  if (faults.flushLatency !== setup.flushLatency) badges.push('slow');
  if (faults.failNextFlush) badges.push('fail-flush');
  if (faults.capacity < LIMITS.diskBytes) badges.push(faults.capacity === 0 ? 'full' : 'limited');
  if (faults.feedbackMuted) badges.push('muted');
  if (faults.damaged) badges.push('damaged');
  if (faults.lost) badges.push('lost');
  if (faults.beyondModel) badges.push('beyond-model');
  if (faults.lying) badges.push('lying');
  return badges;
}
