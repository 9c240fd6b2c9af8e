/** Nothing was wrong: said only when the logs of all members are there. */
import { written } from '../run.ts';
import { type Diagnosis, losses, settledAt } from './finding.ts';

export const healthyStart: Diagnosis = (run, found) => {
  const [leader] = run.elections;
  const settled = settledAt(run);
  if (found.length > 0 || run.missing.length > 0 || leader === undefined || !Number.isFinite(settled)) return undefined;
  // A member that was already running when its log begins has not just started.
  if (run.lives.some(([first]) => first?.from === Number.NEGATIVE_INFINITY)) return undefined;
  // What no diagnosis explains is not healthy either.
  const hasEnded = run.lives.some((lives) => lives.some(({ to }) => to !== undefined));
  const hasLost = written(run, 'link-lost').some(({ fact }) => fact.at > settled);
  if (hasEnded || hasLost || losses(run).length > 0) return undefined;
  return { from: leader.at, members: [leader.winner], proof: leader.proof };
};
