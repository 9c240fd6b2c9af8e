/** What the others saw of a member: its connections, which close when its process ends. */
import type { Fact, FactOf } from './facts.ts';
import { between, firstFrom } from './lists.ts';
import type { Member, Members } from './members.ts';
import { type Micros, SECOND } from './time.ts';

export interface ConnectionEvent {
  readonly writer: Member;
  readonly fact: FactOf<'link-lost' | 'link-made'>;
}

const ENDINGS = new Set<Fact['type']>(['removed-for-good', 'fatal', 'out-of-range', 'signal', 'closing']);

/** Of each member, in the order of time. */
export function connectionEventsOf(members: Members): ReadonlyMap<Member, readonly ConnectionEvent[]> {
  const seen = new Map<Member, ConnectionEvent[]>(members.all.map((member) => [member, []]));
  for (const writer of members.all) {
    const ends = writer.facts.filter(({ type }) => ENDINGS.has(type));
    for (const fact of writer.facts) {
      if (fact.type !== 'link-lost' && fact.type !== 'link-made') continue;
      // Who is ending itself sees all its connections close.
      if (between(ends, fact.at - SECOND, fact.at + SECOND, ({ at }) => at).length > 0) continue;
      const peer = members.of(fact.peer);
      if (peer !== undefined && peer !== writer) seen.get(peer)?.push({ writer, fact });
    }
  }
  for (const list of seen.values()) list.sort((a, b) => a.fact.at - b.fact.at);
  return seen;
}

/** The connections that a member's end has closed and that did not come back, after one more line. */
export function closedAfter(closed: readonly ConnectionEvent[], next: ConnectionEvent): readonly ConnectionEvent[] {
  const { fact, writer } = next;
  if (fact.type === 'link-made')
    return closed.some((each) => each.writer === writer) ? closed.filter((each) => each.writer !== writer) : closed;
  // One of each writer proves it, however many there are.
  const isNew = (fact.why === 'ended' || fact.why === 'reset') && closed.every((each) => each.writer !== writer);
  return isNew ? [...closed, next] : closed;
}

/** Most of those who were connected say so: one alone may have been removed, or have closed it itself. The dead say nothing. */
export function isGone(closed: readonly ConnectionEvent[], seen: readonly ConnectionEvent[]): boolean {
  const at = closed[0]?.fact.at;
  if (at === undefined) return false;
  const ended = closed.filter(({ fact }) => fact.type === 'link-lost' && fact.why === 'ended');
  const witnesses = [...new Set(seen.map(({ writer }) => writer))].filter((writer) => goesOn(writer, at));
  return 2 * new Set(ended.map(({ writer }) => writer)).size > witnesses.length;
}

/** Its process wrote something after that moment. If the next lines are those of a start or an exit, it was dead itself. */
function goesOn({ facts, moments }: Member, at: Micros): boolean {
  const next = firstFrom(moments, at, (moment) => moment);
  if (next === undefined) return moments.length === 0;
  const fact = firstFrom(facts, at, (each) => each.at);
  return (fact?.type !== 'boot' && fact?.type !== 'exited') || fact.at > next + SECOND;
}
