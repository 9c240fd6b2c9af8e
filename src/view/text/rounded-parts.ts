/** Rounds the parts of a time, so that the figures which a user sees add up too. */
import type { VirtualTime } from '#sim';
import { isInSeconds, roundingUnit } from './duration.ts';

interface Part {
  readonly length: VirtualTime;
}

interface ListedParts<Own> {
  readonly parts: readonly Own[];
  /** Their figures add up to that of the time. */
  readonly isWhole: boolean;
  /** One part explains the time alone. */
  readonly isNearlyAll: boolean;
}

const NEARLY_ALL = 0.95;

const sumOf = (lengths: readonly number[]): number => lengths.reduce((sum, length) => sum + length, 0);

/** Rounds the parts to the unit in which their total is shown. Those with the largest remainders are rounded up, until the sum is right. */
export function apportioned<Own extends Part>(parts: readonly Own[]): readonly Own[] {
  const total = sumOf(parts.map(({ length }) => length));
  const unit = roundingUnit(total);
  const missing = Math.round(total / unit) - sumOf(parts.map(({ length }) => Math.floor(length / unit)));
  const raised = parts.toSorted((a, b) => (b.length % unit) - (a.length % unit)).slice(0, missing);
  return parts.map((part) => ({ ...part, length: unit * (Math.floor(part.length / unit) + Number(raised.includes(part))) }));
}

/** Returns the parts of a time that a sentence lists. Figures in seconds are too coarse to add up, so their small parts are left out. */
export function listedParts<Own extends Part>(time: VirtualTime, parts: readonly Own[]): ListedParts<Own> {
  const main = parts.find(({ length }) => length >= NEARLY_ALL * time);
  if (main !== undefined) return { parts: [main], isWhole: main.length === time, isNearlyAll: true };
  const isWhole = sumOf(parts.map(({ length }) => length)) === time && !isInSeconds(time);
  const least = isWhole ? 1 : (1 - NEARLY_ALL) * time;
  return { parts: (isWhole ? apportioned(parts) : parts).filter(({ length }) => length >= least), isWhole, isNearlyAll: false };
}
