/** A member starts without entries that it has acknowledged: its directory is empty, or older than it was. */
import { ALREADY_BOOTSTRAPPED } from '../read/values.ts';
import { written } from '../run.ts';
import { type Diagnosis, writersOf } from './finding.ts';

export const memberDataLost: Diagnosis = (run) => {
  const refused = written(run, 'fatal').filter(({ fact }) => ALREADY_BOOTSTRAPPED.test(fact.reason));
  const all = [...refused, ...written(run, 'out-of-range')].sort((a, b) => a.fact.at - b.fact.at);
  const first = all[0]?.fact;
  if (first === undefined) return undefined;
  return {
    from: first.at,
    members: writersOf(all),
    detail: first.type === 'fatal' ? 'empty' : undefined,
    proof: all.map(({ fact }) => fact),
  };
};
