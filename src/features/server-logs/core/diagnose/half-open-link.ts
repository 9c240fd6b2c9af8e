/** A member hears the leader, but its answers get lost: the others lose it and cannot reach it, and it says nothing. */
import type { Member } from '../members.ts';
import { type ObservedRun, written } from '../run.ts';
import { type Micros, SECOND } from '../time.ts';
import { covers, type Diagnosis, isAlive, lifetimesOf } from './finding.ts';

export const halfOpenLink: Diagnosis = (run) => {
  for (const member of run.members.all) {
    const isAbout = (fact: { readonly peer: string; readonly at: Micros }) =>
      run.members.of(fact.peer) === member && isAlive(run, member, fact.at);
    const resets = written(run, 'link-lost').filter(({ fact }) => fact.why === 'reset' && isAbout(fact));
    const first = resets[0]?.fact;
    const witnesses = run.members.all.filter((other) => other !== member && other.files.length > 0);
    if (first === undefined || new Set(resets.map((reset) => reset.member)).size < Math.min(2, witnesses.length)) continue;
    const refused = written(run, 'link-failed').filter(({ fact }) => fact.why === 'refused' && fact.at >= first.at && isAbout(fact));
    const last = refused.at(-1)?.fact;
    if (last === undefined || hasNoticed(member, first.at, last.at) || restarts(run, member, first.at, last.at)) continue;
    const wouldTell = covers(member, first.at, last.at) ? undefined : [member];
    return {
      from: first.at,
      to: last.at,
      members: [member],
      isLikely: !covers(member, first.at, last.at),
      wouldTell,
      proof: [first, last],
    };
  }
  return undefined;
};

/** It asks for votes, or misses the others itself: then more than its answers is lost. */
function hasNoticed({ facts }: Member, from: Micros, to: Micros): boolean {
  return facts.some(({ type, at }) => at > from && at < to && (type === 'campaign' || type === 'link-lost' || type === 'link-failed'));
}

function restarts(run: ObservedRun, member: Member, from: Micros, to: Micros): boolean {
  return lifetimesOf(run, member).some((lifetime) => lifetime.from > from && lifetime.from <= to + 10 * SECOND);
}
