/** How exact a time or a duration is. Raft's lines in etcd 3.4's text format have only whole seconds. */
import type { Fact, Place } from './facts.ts';
import { between } from './lists.ts';
import type { ObservedRun } from './run.ts';
import { type Micros, SECOND } from './time.ts';

/** The limits of a duration that the lines do not give exactly. */
export interface DurationRange {
  readonly least: Micros;
  readonly most: Micros;
}

/** Durations are printed in tenths of a second, so a smaller error is only rounding. */
const NOTICEABLE = SECOND / 10;

/** A line without any time does not count, because its event gets a range of its own. */
const isRounded = ({ precision }: Fact): boolean => precision >= NOTICEABLE && precision <= SECOND;

/** Returns a test of whether a line lacks the fraction of its second. */
export function roundedLineTest({ members }: ObservedRun): (place: Place) => boolean {
  const rounded = members.all.flatMap(({ facts }) => facts.filter(isRounded));
  const places = new Set(rounded.map(({ file, line }) => `${file} ${line}`));
  return ({ file, line }) => places.has(`${file} ${line}`);
}

/** Returns how much later the lines with this time may really have been written, or 0 if they are exact. */
function imprecisionAt({ members }: ObservedRun, time: Micros): Micros {
  const lines = members.all.flatMap(({ facts }) => between(facts, time - 1, time, ({ at }) => at));
  return lines.filter(isRounded).reduce((most, { precision }) => Math.max(most, precision), 0);
}

/** Returns the limits of the time between two lines; undefined if both are exact, or if there is no end. */
export function durationRangeOf(run: ObservedRun, from: Micros, to: Micros | undefined): DurationRange | undefined {
  if (to === undefined) return undefined;
  const least = Math.max(0, to - from - imprecisionAt(run, from));
  const most = to - from + imprecisionAt(run, to);
  return most - least < NOTICEABLE ? undefined : { least, most };
}
