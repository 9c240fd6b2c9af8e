/** A member of a new cluster was alone and asked for votes; nothing was lost, since there had never been a leader. */
import { written } from '../run.ts';
import { type Diagnosis, isAlive, votersAt } from './finding.ts';

const ROW = 5;

export const waitingForMembers: Diagnosis = (run) => {
  const [leader] = run.elections;
  if (run.settledAt === Number.NEGATIVE_INFINITY) return undefined;
  const early = written(run, 'campaign').filter(({ fact }) => {
    const voters = votersAt(run, fact.at);
    const up = voters.filter((voter) => voter.files.length > 0 && isAlive(run, voter, fact.at));
    // Where a majority is there it is no waiting: several ask at once.
    return (leader === undefined || fact.at < leader.at) && 2 * up.length <= voters.length;
  });
  const [first] = early;
  if (first === undefined || early.length < ROW) return undefined;
  const members = [...new Set(early.flatMap(({ member }) => member ?? []))];
  return {
    from: first.fact.at,
    to: leader?.at,
    members,
    count: leader?.term,
    isLikely: run.missing.length > 0 || leader === undefined,
    proof: early.map(({ fact }) => fact),
  };
};
