/** Writes a length of time, which is the same in every language. */
import type { VirtualTime } from '#sim';

/** Returns the microseconds to which a time in milliseconds is rounded. A short one keeps a decimal, so that a fast link does not take "0 ms". */
export function roundingUnit(time: VirtualTime): VirtualTime {
  return time < 9_950 ? 100 : 1_000;
}

export function milliseconds(time: VirtualTime): string {
  const unit = roundingUnit(time);
  return `${(Math.round(time / unit) * unit) / 1_000} ms`;
}

/** For a time that the user has set. */
export function exactMilliseconds(time: VirtualTime): string {
  return `${time / 1_000} ms`;
}

export function isInSeconds(time: VirtualTime): boolean {
  return time >= 999_500;
}

export function duration(time: VirtualTime): string {
  return isInSeconds(time) ? `${Math.round(time / 100_000) / 10} s` : milliseconds(time);
}
