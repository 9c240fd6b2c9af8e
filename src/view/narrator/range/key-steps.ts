import { type FrameNumber, type KeyEvents, lastAtMost } from '#sim';

/** Returns the key steps after `from`, up to and including `to`. */
export function keyStepsBetween(events: KeyEvents, from: FrameNumber, to: FrameNumber): readonly FrameNumber[] {
  const steps = events.frames();
  const countUpTo = (step: FrameNumber): number => lastAtMost(steps.length, (position) => steps[position] as FrameNumber, step) + 1;
  return steps.slice(countUpTo(from), countUpTo(to));
}
