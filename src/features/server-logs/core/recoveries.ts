/** Restores and forced clusters. Each begins a new history: terms and votes from before it cannot be compared with later ones. */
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

/** Splits a member's facts into histories. A forced cluster keeps the term and the vote of its member, so only a restore splits them. */
export function historiesOf({ facts }: Pick<Member, 'facts'>): readonly (readonly Fact[])[] {
  const starts = [0];
  for (let i = 0; i < facts.length; i++) {
    const fact = facts[i];
    // Raft logs its role just before it says that it starts.
    if (fact?.type === 'raft-start' && fact.isRestored) starts.push(facts[i - 1]?.type === 'role' ? i - 1 : i);
  }
  return starts.length === 1 ? [facts] : starts.map((start, i) => facts.slice(start, starts[i + 1]));
}
