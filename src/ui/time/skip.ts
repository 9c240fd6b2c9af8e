/** Skips to the step at which the run has settled. */
import { framesOfActs } from '#scenario';
import type { Session } from '#session';
import { deliverableFlights, type Frame } from '#sim';
import { hasOutcomes, outcomeSearch } from '#view/step';
import { giveCommand } from '../state/allowed-commands.ts';
import { sceneLoading } from '../state/scene.ts';
import { narratedRun } from '../state/step.ts';

export function canSkipToOutcome(session: Session): boolean {
  return hasOutcomes(session.setup()) && !narratedRun(session).hidesOutcomes;
}

/** In manual mode, the waiting messages are delivered. */
export async function skipToOutcome(session: Session): Promise<void> {
  session.pause();
  await session.idle();
  await sceneLoading.get(session).pending;
  const shown = (): Frame => session.frame(session.store.getState().cursor);
  if (shown().violations.length > 0) return session.store.setState({ notice: { code: 'violation', detail: '' } });
  const { within, isReached } = outcomeSearch(narratedRun(session), framesOfActs(session.scenario()));
  const notice = { code: 'not-settled', detail: `${within / 1_000_000}` };
  if (!isReached(shown())) await session.runUntil({ name: 'outcome', happens: (_, frame) => isReached(frame), within, notice });
  const frame = shown();
  if (frame.manual !== undefined && isReached(frame) && deliverableFlights(frame).length > 0)
    await giveCommand(session, { type: 'deliver-all' });
}
