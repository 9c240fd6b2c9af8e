/** Tracks the set of voters over time. Every start logs the whole membership history again; only later changes are new. */
import type { Fact, FactOf } from './facts.ts';
import type { Member, Members } from './members.ts';
import { recoveriesOf } from './recoveries.ts';
import { MILLISECOND, type Micros, SECOND } from './time.ts';

export interface Voters {
  readonly at: Micros;
  readonly voters: ReadonlySet<Member>;
  /** The line that says so; undefined: no line does, and these are all that are spoken of. */
  readonly fact: Fact | undefined;
}

type MembershipFact = FactOf<'voters' | 'added' | 'removed'>;

const isMembership = (fact: Fact): fact is MembershipFact => fact.type === 'voters' || fact.type === 'added' || fact.type === 'removed';
const isBoot = ({ type }: Fact): boolean => type === 'boot' || type === 'raft-start';

/** A start replays its history within this time. */
const REPLAY = 300 * MILLISECOND;

/** Whether the log begins while its process is serving, and not during a start. */
function beginsWhileServing({ facts, moments, ids }: Member): boolean {
  const boot = facts.findIndex(isBoot);
  const first = boot < 0 ? facts : facts.slice(0, boot);
  if (first.some(({ type }) => type === 'published' || type === 'unpublished')) return false;
  // A member learns that it was added only by replaying the history.
  if (first.some((fact) => fact.type === 'added' && ids.includes(fact.id))) return false;
  const early = first.filter(({ at }) => at < (moments[0] ?? at) + REPLAY);
  // Raft logs its configuration just before it says that it starts.
  if (boot >= 0 && early.length === first.length && (facts[boot]?.at ?? 0) < (moments[0] ?? 0) + REPLAY) return false;
  return early.filter(({ type }) => type === 'voters').length < 2 && early.filter(({ type }) => type === 'added').length < 2;
}

/** Calls `visit` for each line about the membership, and with no line when the member has caught up. */
function walk(member: Member, visit: (fact: MembershipFact | undefined, isNews: boolean) => void): void {
  let isNews = beginsWhileServing(member);
  // In an extract of Raft's lines, the configuration of a start precedes the only sign of that start.
  const starts = member.facts.flatMap(({ type, at }) => (type === 'raft-start' ? [at] : []));
  for (const fact of member.facts) {
    if (isBoot(fact)) isNews = false;
    if (isMembership(fact)) visit(fact, isNews && !starts.some((at) => at >= fact.at && at < fact.at + REPLAY));
    // A leader applies a change before it can be one for anybody else.
    if (isNews || (fact.type !== 'published' && !(fact.type === 'role' && fact.role === 'leader'))) continue;
    visit(undefined, false);
    isNews = true;
  }
  if (!isNews) visit(undefined, false);
}

/** The lines that report a change of membership as it happens, in the order of time. */
export function membershipNews({ all }: Members): readonly MembershipFact[] {
  const news: MembershipFact[] = [];
  for (const member of all) walk(member, (fact, isNews) => isNews && fact !== undefined && news.push(fact));
  return news.sort((a, b) => a.at - b.at);
}

/** Configurations in the order of time; the first one holds from the beginning. */
export function votersOf(members: Members): readonly Voters[] {
  const before = votersBefore(members, membershipNews(members));
  const news: Voters[] = [];
  const caughtUp: Voters[] = [];
  for (const member of members.all) {
    // From 3.4 on, one line lists all voters. Before, members are added and removed one by one.
    const listsVoters = member.facts.some(({ type }) => type === 'voters');
    const isServing = member.facts.some((fact) => fact.type === 'published' || (fact.type === 'role' && fact.role === 'leader'));
    let last: Voters | undefined;
    walk(member, (fact, isNews) => {
      if (fact === undefined) {
        // A start that ends while it replays the history has seen only the first members of it.
        const isCutShort = (member.moments.at(-1) ?? 0) < (last?.at ?? 0) + 2 * SECOND;
        if (last !== undefined && (isServing || last.voters.size > (isCutShort ? 2 : 1))) caughtUp.push(last);
        return;
      }
      if (listsVoters && fact.type !== 'voters') return;
      last = { at: fact.at, voters: changed(last?.voters ?? (isNews ? before : new Set()), fact, members), fact };
      if (isNews) news.push(last);
    });
  }
  for (const { member, fact } of recoveriesOf(members)) {
    const listed = member.facts.findLast((each) => each.type === 'voters' && each.at <= fact.at && each.at > fact.at - SECOND);
    if (fact.type === 'forced') news.push({ at: fact.at, voters: new Set([member]), fact });
    else if (listed?.type === 'voters') news.push({ at: fact.at, voters: changed(new Set(), listed, members), fact });
  }
  news.sort((a, b) => a.at - b.at);
  const begin = news[0]?.at ?? Number.POSITIVE_INFINITY;
  const [first] = caughtUp.filter(({ at, voters }) => at <= begin && voters.size > 0).sort((a, b) => b.voters.size - a.voters.size);
  return [{ voters: first?.voters ?? before, fact: first?.fact, at: Number.NEGATIVE_INFINITY }, ...news];
}

function changed(voters: ReadonlySet<Member>, fact: MembershipFact, members: Members): ReadonlySet<Member> {
  if (fact.type === 'voters') return new Set(fact.voters.flatMap((id) => members.of(id) ?? []));
  const about = members.of(fact.id);
  const others = [...voters].filter((member) => member !== about);
  return new Set(fact.type === 'added' && about !== undefined ? [...others, about] : others);
}

/** The voters when the logs begin, if no start lists them: all who are mentioned, except those who are added later. */
function votersBefore(members: Members, news: readonly MembershipFact[]): ReadonlySet<Member> {
  const isAddedLater = (member: Member) => news.find((fact) => fact.type !== 'voters' && members.of(fact.id) === member)?.type === 'added';
  return new Set(members.all.filter((member) => member.ids.length > 0 && !isAddedLater(member)));
}
