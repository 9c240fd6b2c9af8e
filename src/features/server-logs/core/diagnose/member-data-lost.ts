/** A member starts without entries that it has acknowledged: its directory is empty, or older than it was. */
import { ALREADY_BOOTSTRAPPED } from '../read/values.ts';
import { written } from '../run.ts';
import { type Diagnosis, writersOf } from './finding.ts';

export const memberDataLost: Diagnosis = (run) => {
  const refused = written(run, 'fatal').filter(({ fact }) => ALREADY_BOOTSTRAPPED.test(fact.reason));
  const all = [...refused, ...written(run, 'out-of-range')].sort((a, b) => a.fact.at - b.fact.at);
  const first = all[0]?.fact;
  if (first === undefined) return undefined;
  const found = { from: first.at, members: writersOf(all), proof: all.map(({ fact }) => fact) };
  return first.type === 'out-of-range' ? { ...found, count: first.commit } : { ...found, count: refused.length, detail: 'empty' };
};
