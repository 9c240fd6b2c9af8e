/**
 * Decides whether the calls of one key are linearizable as the clients saw them. This is the verdict that users are shown.
 *
 * It first tries the order of the log, and then searches with the run's knowledge of the calls that got no reply. Both attempts only narrow
 * down what the clients consider possible, so a linearization that they find is valid for the clients too. Only if both fail does it search
 * all the orders that the clients cannot rule out.
 */
import type { CallRecord } from '#sim';
import { clientOperation, completedOperation } from './calls.ts';
import { BUDGET, orderInLog } from './linearizability.ts';
import type { Operation } from './operation.ts';
import { checkKey, explains } from './wgl.ts';

export type CallsVerdict =
  /** `order` lists the call numbers in an order in which they may have taken effect. It may omit calls that got no reply. */
  | { readonly verdict: 'linearizable'; readonly order: readonly number[] }
  /** `order` is the longest prefix of a linearization, and `blocked` is the first call that cannot be placed after it. */
  | { readonly verdict: 'illegal'; readonly order: readonly number[]; readonly blocked: number }
  /**
   * The search needs more than `budget` configurations (sets of ordered calls, each with the key's value), which is the limit that memory
   * sets.
   */
  | { readonly verdict: 'unknown'; readonly budget: number };

/** Returns the verdict for `records`, which are all the calls of one key, in the order in which they were made. */
export function verdictOfKey(records: readonly CallRecord[], budget: number = BUDGET): CallsVerdict {
  const known = records.flatMap((record) => completedOperation(record) ?? []);
  const inLog = orderInLog(known);
  if (inLog !== undefined && explains(known, inLog)) return { verdict: 'linearizable', order: callNumbers(known, inLog) };
  const quick = checkKey(known, budget).result;
  if (quick.verdict === 'linearizable') return { verdict: 'linearizable', order: callNumbers(known, quick.order) };
  const seen = records.flatMap((record) => clientOperation(record) ?? []);
  const { result } = checkKey(seen, budget);
  if (result.verdict === 'unknown') return { verdict: 'unknown', budget };
  const order = callNumbers(seen, result.order);
  if (result.verdict === 'linearizable') return { verdict: 'linearizable', order };
  return { verdict: 'illegal', order, blocked: (seen[result.blocked] as Operation).call };
}

function callNumbers(operations: readonly Operation[], indexes: readonly number[]): readonly number[] {
  return indexes.map((index) => (operations[index] as Operation).call);
}
