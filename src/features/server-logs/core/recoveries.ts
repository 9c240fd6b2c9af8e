/** Restores, forced clusters and starts without data. Each begins a new history: terms and votes from before it cannot be compared with later ones. */
import type { Fact } from './facts.ts';
import type { Member, Members } from './members.ts';

export const isRecovery = (fact: Fact): boolean => fact.type === 'forced' || (fact.type === 'raft-start' && fact.isRestored === true);

export interface Recovery {
  readonly member: Member;
  readonly fact: Fact;
}

/** Each start of a member that is part of a recovery, in the order of time. */
export function recoveriesOf({ all }: Members): readonly Recovery[] {
  return all.flatMap((member) => member.facts.filter(isRecovery).map((fact) => ({ member, fact }))).sort((a, b) => a.fact.at - b.fact.at);
}

const SIGNS_OF_DATA = new Set<Fact['type']>(['raft-start', 'follows', 'published', 'signal', 'link-made', 'link-lost']);

/** Whether the fact at `index` founds a new cluster, although the member has run before. A founder begins in term 1; a member that joins does not. */
export function isEmptyStart(facts: readonly Fact[], index: number): boolean {
  const start = facts[index];
  if (start?.type !== 'raft-start' || start.term > 0) return false;
  const role = facts
    .slice(index, index + 5)
    .filter((fact) => fact.type === 'role')
    .find(({ term }) => term > 0);
  return (
    role?.role === 'follower' &&
    role.term === 1 &&
    facts.slice(0, index).some((fact) => SIGNS_OF_DATA.has(fact.type) || (fact.type === 'boot' && fact.sign === 'initialized'))
  );
}

/** Splits a member's facts into histories. A forced cluster keeps the term and the vote of its member, so it does not split them. */
export function historiesOf({ facts }: Pick<Member, 'facts'>): readonly (readonly Fact[])[] {
  const starts = [0];
  for (let i = 0; i < facts.length; i++) {
    const fact = facts[i];
    // Raft logs its role just before it says that it starts.
    if (fact?.type === 'raft-start' && (fact.isRestored || isEmptyStart(facts, i))) starts.push(facts[i - 1]?.type === 'role' ? i - 1 : i);
  }
  return starts.length === 1 ? [facts] : starts.map((start, i) => facts.slice(start, starts[i + 1]));
}
