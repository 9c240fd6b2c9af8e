/** Two candidates of one term had the vote of one member: two leaders may follow. */
import type { Fact, MemberId } from '../facts.ts';
import { historiesOf } from '../recoveries.ts';
import type { Diagnosis } from './finding.ts';

export const votedTwice: Diagnosis = (run) => {
  for (const { member, facts } of run.members.all.flatMap((member) => historiesOf(member).map((facts) => ({ member, facts })))) {
    const votesOf = new Map<MemberId | undefined, Map<number, Fact>>();
    for (const fact of facts) {
      const vote = votedFor(fact);
      if (vote === undefined) continue;
      const votes = votesOf.get(fact.by) ?? new Map<number, Fact>();
      votesOf.set(fact.by, votes);
      const before = votes.get(vote.term);
      if (before === undefined) votes.set(vote.term, fact);
      else if (votedFor(before)?.candidate !== vote.candidate)
        return { from: fact.at, members: [member], count: vote.term, proof: [before, fact] };
    }
  }
  return undefined;
};

/** A candidate votes for itself. */
function votedFor(fact: Fact): { readonly candidate: string | undefined; readonly term: number } | undefined {
  if (fact.type === 'answered' && !fact.pre && fact.answer === 'cast') return fact;
  return fact.type === 'role' && fact.role === 'candidate' ? { candidate: fact.by, term: fact.term } : undefined;
}
