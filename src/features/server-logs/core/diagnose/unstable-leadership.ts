/** The leadership changes, and these lines do not show why. */
import type { Fact } from '../facts.ts';
import { type Diagnosis, endOfLeader, unseenAt } from './finding.ts';

const TERMS = 4;

export const unstableLeadership: Diagnosis = (run, found) => {
  if (found.some(({ isHarmless }) => isHarmless !== true)) return undefined;
  const first = new Map<number, Fact>();
  for (const { facts } of run.members.all) {
    for (const fact of facts) {
      if (fact.at > run.settledAt && 'term' in fact && fact.at < (first.get(fact.term)?.at ?? Number.POSITIVE_INFINITY))
        first.set(fact.term, fact);
    }
  }
  const terms = [...first.values()].sort((a, b) => a.at - b.at);
  const [from, to] = [terms[0]?.at ?? 0, terms.at(-1)?.at ?? 0];
  // Why a process ends is said elsewhere.
  const lost = run.losses.filter((span) => endOfLeader(run, span) === undefined && (!span.isUnknown || span.to !== undefined));
  // A member that is cut off raises its term without any change of leader.
  const hasLeaders = run.members.all.some(({ facts }) => facts.some((fact) => fact.type === 'follows' && fact.leader !== undefined));
  const changes = Math.max(lost.length, terms.length < TERMS || !hasLeaders ? 0 : terms.length - 1);
  if (changes === 0 || terms.length === 0) return undefined;
  return { from, to, members: [], wouldTell: unseenAt(run, from), count: changes, proof: terms };
};
