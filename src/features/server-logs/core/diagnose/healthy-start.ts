/** Nothing was wrong: said only when the logs of all members are there. */
import { written } from '../run.ts';
import type { Diagnosis } from './finding.ts';

export const healthyStart: Diagnosis = (run, found) => {
  const [leader] = run.elections;
  if (found.length > 0 || run.missing.length > 0 || leader === undefined || !Number.isFinite(run.settledAt)) return undefined;
  // A member that was already running when its log begins has not just started.
  if (run.lifetimes.some(([first]) => first?.from === Number.NEGATIVE_INFINITY)) return undefined;
  // What no diagnosis explains is not healthy either.
  const hasEnded = run.lifetimes.some((lifetimes) => lifetimes.some(({ to }) => to !== undefined));
  const hasLost = written(run, 'link-lost').some(({ fact }) => fact.at > run.settledAt);
  if (hasEnded || hasLost || run.losses.length > 0) return undefined;
  return { from: leader.at, members: [leader.winner], proof: leader.proof };
};
