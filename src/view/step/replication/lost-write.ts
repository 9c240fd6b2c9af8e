/** Finds a discarded write, which takes the headline from the event that discarded it. */

import type { FrameNumber, Moment, MomentType } from '#sim';
import type { NarratedRun } from '../run.ts';
import { discardedWrites } from './discarded.ts';

/** The moments in which a write can be discarded. */
const OVERWRITING: ReadonlySet<MomentType> = new Set<MomentType>(['repair', 'step-down', 'installed', 'store']);

/** Returns the last frame of a moment, up to `cursor`, in which a write was discarded. */
export function lostWriteIn(run: NarratedRun, { type, parts }: Moment, cursor: FrameNumber): FrameNumber | undefined {
  if (!OVERWRITING.has(type)) return undefined;
  return parts.findLast(({ frame }) => frame <= cursor && discardedWrites(run.frame(frame), run.frame(frame - 1)).length > 0)?.frame;
}
