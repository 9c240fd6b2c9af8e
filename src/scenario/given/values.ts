/** Chooses values for generated writes, so that two different writes never have the same name. */
import type { GivenLogs } from '#sim';

/** Up to this many digits, a number and its successors are exact. */
const WHOLE_NUMBER = /^\d{1,15}$/;
/** The number in a given command such as `x=1` or `x <- 1`. */
const ASSIGNED = /(?:=|←|<-)\s*(\d+)$/;

/** Returns the highest whole number among the values that the given logs write and the `others`, or 0 if there is none. */
export function highestValue(logs: GivenLogs, others: readonly string[] = []): number {
  const given = logs.flatMap(({ entries }) => entries.flatMap(({ command }) => ASSIGNED.exec(command ?? '')?.[1] ?? []));
  const numbers = [...given, ...others].filter((value) => WHOLE_NUMBER.test(value)).map(Number);
  return Math.max(0, ...numbers);
}
