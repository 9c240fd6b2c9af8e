/** Finds the first position at which two runs have both reached an outcome, so that their summaries cover the same time. */
import { type Alignment, type FrameNumber, otherSide, type Pair, paceOf, SIDES, type Side } from '#sim';
import { hasFlowingWrites } from '../narrator/range/outcome.ts';
import { isFinalOutcome } from '../narrator/range/outcome-at.ts';
import type { NarratedRun } from '../step/run.ts';

interface SearchedRun {
  /** It must have no scenes, because those suppress outcomes. */
  readonly run: NarratedRun;
  /** Returns the frame of the last command or scene. An outcome before it is not how the run ends. */
  readonly earliest: () => FrameNumber;
  /** Returns true if the run has no further event. */
  readonly hasEnded: () => boolean;
}

/** A lower rate of steady writes stands out from chance only after this many writes, or after this many election timeouts. */
const TO_JUDGE = { writes: 30, timeouts: 10 };

/** Returns a function that gives the frames, or else the run that must grow first. Each call reads only the new frames. */
export function outcomeFinder(runs: Pair<SearchedRun>, alignment: Alignment): () => Pair<FrameNumber> | Side {
  const next: [FrameNumber, FrameNumber] = [0, 0];
  const ownOutcome = (side: Side): FrameNumber | undefined => {
    const { run, earliest, hasEnded } = runs[side];
    const head = alignment.runs[side].head();
    for (next[side] = Math.max(next[side], earliest()); next[side] <= head; next[side] += 1) {
      if (isOutcome(run, next[side]) && !needsMoreWrites(run, earliest(), next[side])) return next[side];
    }
    return hasEnded() ? head : undefined;
  };
  return () => {
    const [first, second] = SIDES.map(ownOutcome);
    if (first === undefined) return 0;
    if (second === undefined) return 1;
    const later = alignment.order([first, second]) >= 0 ? 0 : 1;
    const frame = later === 0 ? first : second;
    const other = otherSide(later);
    return alignment.isAhead(later, frame) && !runs[other].hasEnded() ? other : alignment.settledPairAt(later, frame);
  };
}

/** A violation does not end the search, because its consequences follow it. */
function isOutcome(run: NarratedRun, number: FrameNumber): boolean {
  const frame = run.frame(number);
  if (frame.manual !== undefined) return frame.manual !== 'busy';
  const isFirstViolation = frame.violations.length > 0 && run.frame(number - 1).violations.length === 0;
  return !isFirstViolation && isFinalOutcome(run, frame);
}

function needsMoreWrites(run: NarratedRun, since: FrameNumber, step: FrameNumber): boolean {
  const [start, now] = [run.frame(since), run.frame(step)];
  const hasFew = hasFlowingWrites(now) && (now.steady?.acknowledged ?? 0) < TO_JUDGE.writes;
  return hasFew && now.time - start.time < TO_JUDGE.timeouts * paceOf(run.setup()).election;
}
