/** A member's disk has forgotten a term, or entries: for one id both only grow, also across restarts. */
import type { Fact, FactOf, MemberId } from '../facts.ts';
import { historiesOf } from '../recoveries.ts';
import { SECOND } from '../time.ts';
import type { Diagnosis } from './finding.ts';

export const stateWentBack: Diagnosis = (run) => {
  for (const { member, facts } of run.members.all.flatMap((member) => historiesOf(member).map((facts) => ({ member, facts })))) {
    const highest = new Map<MemberId, FactOf<'role' | 'raft-start'>>();
    const starts = new Map<MemberId, FactOf<'raft-start'>>();
    for (const fact of facts) {
      if (fact.by === undefined || (fact.type !== 'role' && fact.type !== 'raft-start')) continue;
      const before = highest.get(fact.by);
      const start = starts.get(fact.by);
      // A forced start discards the entries that are not committed.
      const isForced = run.recoveries.some((each) => each.member === member && each.fact.at <= fact.at && each.fact.at > (start?.at ?? 0));
      const isShorter = !isForced && start !== undefined && fact.type === 'raft-start' && isBehind(fact, start);
      if (before !== undefined && (fact.term < before.term || isShorter)) {
        // Without a restart in between, the lines are out of order or an extract lacks the start.
        const isRestart = (each: Fact) =>
          (each.type === 'raft-start' || each.type === 'boot') && each.at > before.at && each.at < fact.at + SECOND;
        const isShown = member.facts.some(isRestart);
        if (!isShown && fact.at < before.at + 2 * SECOND) continue;
        return { from: fact.at, members: [member], count: before.term, isLikely: !isShown, proof: [before, fact] };
      }
      highest.set(fact.by, fact);
      if (fact.type === 'raft-start') starts.set(fact.by, fact);
    }
  }
  return undefined;
};

const isBehind = ({ last }: FactOf<'raft-start'>, { last: before }: FactOf<'raft-start'>) =>
  last.term < before.term || (last.term === before.term && last.index < before.index);
