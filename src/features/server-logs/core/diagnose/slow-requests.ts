/** Requests took long to apply. etcd logs those above 100 ms, of which a busy cluster always has a few. */
import { countOf, untilOf } from '../facts.ts';
import { largest } from '../lists.ts';
import { distinctWarnings, type Member } from '../members.ts';
import { SECOND } from '../time.ts';
import { type Diagnosis, factsOf } from './finding.ts';

const MANY = 5;

export const slowRequests: Diagnosis = (run) => {
  const slowOf = (member: Member) => factsOf({ facts: distinctWarnings(member) }, 'warning').filter(({ took }) => took !== undefined);
  const members = run.members.all.filter((member) => slowOf(member).length > 0);
  const facts = members.flatMap(slowOf).sort((a, b) => (b.took ?? 0) - (a.took ?? 0));
  const span = facts[0]?.took ?? 0;
  // Each member applies the same writes.
  const count = largest(members.map((member) => slowOf(member).reduce((sum, fact) => sum + countOf(fact), 0)));
  if (count < MANY && span < SECOND) return undefined;
  const reads = facts.filter(({ isRead }) => isRead).length;
  const detail = reads === facts.length ? 'reads' : reads === 0 ? 'writes' : undefined;
  const from = -largest(facts.map(({ at }) => -at));
  return { from, to: largest(facts.map(untilOf)), members, count, span, detail, isHarmless: true, proof: facts };
};
