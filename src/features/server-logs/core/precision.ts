/** How exact a time or a duration is. Raft's lines in etcd 3.4's text format have only whole seconds. */
import { between, largest } from './lists.ts';
import type { ObservedRun } from './run.ts';
import { type Micros, SECOND } from './time.ts';

/** The limits of a duration that the lines do not give exactly. */
export interface DurationRange {
  readonly least: Micros;
  readonly most: Micros;
}

/** Durations are printed in tenths of a second, so a smaller error is only rounding. */
const NOTICEABLE = SECOND / 10;

/** Returns how much later the lines with this time may really have been written, or 0 if they are exact enough. */
export function imprecisionAt({ members }: ObservedRun, time: Micros): Micros {
  const lines = members.all.flatMap(({ facts }) => between(facts, time - 1, time, ({ at }) => at));
  // A line without any time is not counted here, because its event gets a range of its own.
  const errors = lines.map(({ precision }) => precision).filter((precision) => precision >= NOTICEABLE && precision <= SECOND);
  return errors.length === 0 ? 0 : largest(errors);
}

/** Returns the limits of the time between two lines; undefined if both are exact, or if there is no end. */
export function durationRangeOf(run: ObservedRun, from: Micros, to: Micros | undefined): DurationRange | undefined {
  if (to === undefined) return undefined;
  const least = Math.max(0, to - from - imprecisionAt(run, from));
  const most = to - from + imprecisionAt(run, to);
  return most - least < NOTICEABLE ? undefined : { least, most };
}
