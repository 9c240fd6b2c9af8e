/**
 * Checks whether a history is linearizable. Each key is a separate register, and a history is linearizable exactly if the history of each
 * key is (Herlihy and Wing 1990). The keys are thus checked one by one, beginning with the one that has the fewest calls.
 *
 * If the run has shown each call's position in the log, that order is tried first. For a correct cluster, it explains all replies in one
 * pass.
 */
import type { Operation } from './operation.ts';
import { checkKey, explains } from './wgl.ts';

export type Verdict =
  | { readonly verdict: 'linearizable' }
  /**
   * `calls` are the key's calls, in the order in which they were made. `order` is the longest prefix of a linearization, and `blocked` is
   * the call that cannot be placed after it.
   */
  | {
      readonly verdict: 'illegal';
      readonly key: string;
      readonly calls: readonly Operation[];
      readonly order: readonly number[];
      readonly blocked: number;
    }
  /** A key needs more configurations than the budget allows, and no key is known to be illegal. */
  | { readonly verdict: 'unknown'; readonly key: string };

/**
 * The number of configurations that the check of one key may visit. A configuration is a set of ordered calls with the key's value. This
 * many take about 60 MB of memory.
 */
export const BUDGET = 5_000_000;

/** Checks every key of a history. The verdict identifies calls by their numbers in the run. */
export function checkLinearizable(history: readonly Operation[], budget: number = BUDGET): Verdict {
  const byKey = callsByKey(history);
  let unknown: string | undefined;
  for (const [key, calls] of [...byKey].sort(([, a], [, b]) => a.length - b.length)) {
    const order = orderInLog(calls);
    if (order !== undefined && explains(calls, order)) continue;
    const { result } = checkKey(calls, budget);
    const name = (place: number) => (calls[place] as Operation).call;
    if (result.verdict === 'illegal')
      return { verdict: 'illegal', key, calls, order: result.order.map(name), blocked: name(result.blocked) };
    if (result.verdict === 'unknown') unknown ??= key;
  }
  return unknown === undefined ? { verdict: 'linearizable' } : { verdict: 'unknown', key: unknown };
}

/**
 * Returns the indexes of `calls` in the order of the log, with a write before the reads at its index. Returns undefined if a call's
 * position is unknown.
 */
export function orderInLog(calls: readonly Operation[]): readonly number[] | undefined {
  if (calls.some(({ at }) => at === undefined)) return undefined;
  const rank = ({ at, op }: Operation) => 2 * (at ?? 0) + (op.type === 'get' ? 1 : 0);
  return calls
    .map((call, place) => ({ call, place }))
    .sort((a, b) => rank(a.call) - rank(b.call) || a.call.asked - b.call.asked)
    .map(({ place }) => place);
}

/** Groups the calls by key, and keeps their order. */
export function callsByKey(history: readonly Operation[]): ReadonlyMap<string, readonly Operation[]> {
  const byKey = new Map<string, Operation[]>();
  for (const operation of history) {
    const calls = byKey.get(operation.op.key);
    if (calls === undefined) byKey.set(operation.op.key, [operation]);
    else calls.push(operation);
  }
  return byKey;
}
