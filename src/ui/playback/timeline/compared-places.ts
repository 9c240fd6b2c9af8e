/** Puts the positions of a comparison on one line, as a slider needs them. */
import { type Alignment, type FrameNumber, lastAtMost, mapPair, type Pair, type Side } from '#sim';

/** A position's place on the line is the number of events of both runs, so that each run's events get room. */
export function placeOf([first, second]: Pair<FrameNumber>): number {
  return first + second;
}

/** Returns the last frame of either run whose place is at most `place`. */
export function frameAt(alignment: Alignment, place: number): readonly [Side, FrameNumber] {
  const placeAt = (side: Side, frame: FrameNumber): number => placeOf(alignment.pairAt(side, frame));
  const [first, second] = mapPair(alignment.runs, (run, side) =>
    Math.max(
      0,
      lastAtMost(run.head() + 1, (frame) => placeAt(side, frame), place),
    ),
  );
  return placeAt(1, second) > placeAt(0, first) ? [1, second] : [0, first];
}
