/** Skips to the step at which the run has settled. */

import { framesOfActs } from '#scenario';
import type { Comparison, Session } from '#session';
import { deliverableFlights, type Frame } from '#sim';
import { outcomeSearch, toldOutcomeAt } from '#view/narrator/range';
import { hasOutcomes } from '#view/summary';
import { giveCommand } from '../../state/commands/allowed-commands.ts';
import { comparisonState } from '../../state/comparison/comparison.ts';
import { sceneLoading } from '../../state/scenes/scene.ts';
import { narratedRun } from '../../state/steps/step.ts';
import { revealTab } from '../../tabs.ts';
import { waitingMessages } from './step.ts';

/** The notices of a search that cannot go on. Any other says that something has interrupted it. */
const END_NOTICES = ['not-within', 'quiet', 'recording-end', 'limit-frames', 'limit-kept', 'limit-flights'];

export function canSkipToOutcome(session: Session): boolean {
  return hasOutcomes(session.setup()) && !narratedRun(session).hidesOutcomes;
}

/** In manual mode, the waiting messages are delivered. Where no step states an outcome, the panel shows the summary so far. */
export async function skipToOutcome(session: Session): Promise<void> {
  session.pause();
  await session.idle();
  await sceneLoading.get(session).pending;
  const comparison = comparisonState.get(session).open?.comparison;
  if (comparison !== undefined) return skipToOutcomes(comparison);
  const shown = (): Frame => session.frame(session.store.getState().cursor);
  const { within, isReached } = outcomeSearch(narratedRun(session), framesOfActs(session.scenario()));
  if (!isReached(shown())) await session.runUntil({ name: 'outcome', happens: (_, frame) => isReached(frame), within });
  const frame = shown();
  if (frame.manual !== undefined && isReached(frame) && deliverableFlights(frame).length > 0)
    await giveCommand(session, { type: 'deliver-all' });
  const { cursor, head, notice } = session.store.getState();
  const hasEnded = cursor === head && (notice === null ? shown().manual !== undefined : END_NOTICES.includes(notice.code));
  if (!hasEnded || toldOutcomeAt(narratedRun(session), cursor) !== undefined) return;
  if (notice?.code === 'not-within') session.dismissNotice();
  revealTab('outcome');
}

async function skipToOutcomes(comparison: Comparison): Promise<void> {
  const { sessions } = comparison;
  if (await comparison.showOutcome()) return;
  const isManual = sessions[0].frame(sessions[0].store.getState().cursor).manual !== undefined;
  if (isManual && sessions.some((each) => waitingMessages(each).length > 0)) await giveCommand(sessions[0], { type: 'deliver-all' });
}
