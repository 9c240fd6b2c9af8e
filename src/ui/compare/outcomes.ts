/** The outcomes of an open comparison. */

import { changesTiming } from '#scenario';
import type { Comparison } from '#session';
import { deliverableFlights, type FrameNumber, lastAtMost, mapPair, type Pair, SIDES, type Side } from '#sim';
import { type ComparedOutcome, compareOutcomes } from '#view/compare';
import type { Catalogue } from '#view/text';
import type { OpenComparison } from '../state/comparison/comparison.ts';
import { cursorOf, runWithoutScenes } from '../state/comparison/comparison.ts';

interface LatestOutcome {
  readonly key: string;
  readonly text: Catalogue;
  readonly outcome: ComparedOutcome;
}

const latestOutcomes = new WeakMap<OpenComparison, LatestOutcome>();

/** Several parts of the page ask for the same outcomes, so the latest ones are kept. */
export function outcomesAt(open: OpenComparison, frames: Pair<FrameNumber>, text: Catalogue): ComparedOutcome {
  const key = mapPair(open.comparison.sessions, (session, side) => `${frames[side]} ${session.frame(frames[side]).hash}`).join();
  const latest = latestOutcomes.get(open);
  if (latest?.key === key && latest.text === text) return latest.outcome;
  const outcome = tellOutcomes(open, frames, text);
  latestOutcomes.set(open, { key, text, outcome });
  return outcome;
}

function tellOutcomes(
  { comparison: { sessions }, versus, alignment, transfer }: OpenComparison,
  frames: Pair<FrameNumber>,
  text: Catalogue,
): ComparedOutcome {
  const isTimed = versus.type === 'options' && changesTiming(sessions[0].setup(), versus.cluster);
  const runs = mapPair(sessions, runWithoutScenes);
  return compareOutcomes({ runs, alignment, isTimed, transfer: versus.type === 'branch' ? undefined : transfer }, frames, text);
}

/** Returns the frames of the outcomes if those describe what is shown: no key event has followed, and no message waits. */
export function outcomeFrames(comparison: Comparison): Pair<FrameNumber> | undefined {
  const outcome = comparison.outcome();
  const holds = (side: Side, frames: Pair<FrameNumber>): boolean => {
    const session = comparison.sessions[side];
    const frame = session.frame(cursorOf(session));
    const keyFrames = session.keyEvents().frames();
    const lastKeyEvent = keyFrames[lastAtMost(keyFrames.length, (each) => keyFrames[each] as FrameNumber, frame.number)] ?? 0;
    const isWaiting = frame.manual === 'waits' && deliverableFlights(frame).length > 0;
    return frame.number >= frames[side] && lastKeyEvent <= frames[side] && !isWaiting;
  };
  return outcome !== undefined && SIDES.every((side) => holds(side, outcome)) ? outcome : undefined;
}
