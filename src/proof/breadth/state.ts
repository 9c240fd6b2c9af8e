/** A state of the whole cluster in the breadth-first search. */
import type { Budget } from './budgets.ts';
import type { Ledger } from './ledger.ts';
import type { MachineState } from './machines.ts';

export interface BreadthState {
  /** The state's number in the order of discovery. */
  readonly number: number;
  /** The state of each node, with node i at index i - 1. */
  readonly machines: readonly MachineState[];
  /**
   * The messages in flight, oldest first, as the numbers of the choices that deliver them. Equal messages are listed next to each other.
   */
  readonly flights: readonly number[];
  readonly budget: Budget;
  readonly ledger: Ledger;
}

/** Returns the flights without one copy of `taken`, if it is there, and with `added`. Equal numbers stay next to each other. */
export function replaceFlights(numbers: readonly number[], taken: number, added: readonly number[]): readonly number[] {
  const at = numbers.indexOf(taken);
  if (added.length === 0) return at < 0 ? numbers : numbers.toSpliced(at, 1);
  const next = at < 0 ? [...numbers] : numbers.toSpliced(at, 1);
  for (const number of added) {
    const equal = next.lastIndexOf(number);
    if (equal < 0) next.push(number);
    else next.splice(equal, 0, number);
  }
  return next;
}

/** Yields every distinct way to choose `count` of the flights. Equal numbers must be next to each other. */
export function* lossCombinations(numbers: readonly number[], count: number, from = 0): Generator<readonly number[]> {
  if (count === 0) return yield [];
  for (let at = from; at <= numbers.length - count; at++) {
    if (at > from && numbers[at] === numbers[at - 1]) continue;
    for (const rest of lossCombinations(numbers, count - 1, at + 1)) yield [numbers[at] as number, ...rest];
  }
}
