/** Diagnoses a member that returned with a higher term, and whose response deposed a healthy leader. */

import type { Fact } from '../facts.ts';
import { between } from '../lists.ts';
import type { Member } from '../members.ts';
import { written } from '../run.ts';
import { MINUTE, SECOND } from '../time.ts';
import { type Diagnosis, isLongAway } from './finding.ts';

export const termInflation: Diagnosis = (run, found) => {
  for (const { member, fact } of written(run, 'higher-term')) {
    const by = run.members.of(fact.from);
    if (member === undefined || by === undefined || fact.at < run.settledAt || !fact.message.endsWith('Resp')) continue;
    const answers = between(written(run, 'answered'), fact.at - MINUTE, fact.at, (answer) => answer.fact.at);
    const refused = answers.filter((answer) => answer.fact.answer === 'ignored' && run.members.of(answer.fact.candidate) === by);
    // During a stall or a loss of the quorum, the others raise their terms for a good reason.
    const isDuringStall = found.some(
      ({ code, members, from, to = from }) =>
        (code === 'leader-stalled' || code === 'quorum-lost') && members.includes(member) && fact.at > from && fact.at < to + SECOND,
    );
    if (isDuringStall) continue;
    if (isLongAway(run, fact) && leads(member, fact))
      return {
        from: fact.at,
        members: [by, member],
        count: fact.term,
        isLikely: by.files.length === 0,
        proof: [fact, ...refused.map((answer) => answer.fact)],
      };
  }
  return undefined;
};

/** Returns whether the member led before this line, since followers also log higher terms. An unknown role counts as leader. */
function leads({ facts }: Member, before: Fact): boolean {
  const role = facts.findLast(({ type, at }) => type === 'role' && at < before.at);
  return role === undefined || (role.type === 'role' && role.role === 'leader');
}
