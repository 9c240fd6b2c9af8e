/** A member refuses to start because of its host or its flags. Damaged data has findings of its own. */
import { START_FAILURES } from '../read/values.ts';
import { type AnyWritten, written } from '../run.ts';
import { type Detail, type Diagnosis, factsOf, leaderAt, lifetimesOf, writersOf } from './finding.ts';

const causeOf = (reason: string): Detail | undefined =>
  Object.entries(START_FAILURES).find(([, words]) => words.test(reason))?.[0] as Detail | undefined;

export const startFailed: Diagnosis = (run, found) => {
  const explained = new Set(found.flatMap(({ proof }) => proof));
  const refusals = new Set(
    run.lifetimes.flat().flatMap(({ how, proof }) => (how === 'refused' && !proof.some((fact) => explained.has(fact)) ? proof : [])),
  );
  const fatal = written(run, 'fatal').filter(
    ({ fact }) => !explained.has(fact) && (refusals.has(fact) || causeOf(fact.reason) !== undefined),
  );
  // The latest failure is the one that still needs a repair.
  const last = fatal.at(-1)?.fact;
  const detail = last === undefined ? 'name' : causeOf(last.reason);
  const unresolved = detail === 'name' ? written(run, 'unresolved') : [];
  const all = [
    ...fatal.filter(({ fact }) => (detail === undefined ? fact.reason === last?.reason : causeOf(fact.reason) === detail)),
    ...unresolved,
  ];
  if (all.length === 0) return undefined;
  const from = all.reduce((first, { fact }) => Math.min(first, fact.at), Number.POSITIVE_INFINITY);
  const servesLater = ({ member, fact }: AnyWritten) =>
    member !== undefined && lifetimesOf(run, member).some((lifetime) => factsOf(lifetime, 'published').some(({ at }) => at > fact.at));
  // A name that resolves after a few attempts only delays the start.
  const isHarmless = all.every(servesLater) && (last === undefined || leaderAt(run, from) !== undefined);
  return { from, members: writersOf(all), reason: last?.reason, detail, isHarmless, proof: all.map(({ fact }) => fact) };
};
