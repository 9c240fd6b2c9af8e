/** Detects the end of a member's process from its peers' logs, which show its connections closing. */
import type { FactOf } from './facts.ts';
import { between, firstFrom } from './lists.ts';
import type { Member, Members } from './members.ts';
import { announcesEnd } from './starts.ts';
import { type Micros, SECOND } from './time.ts';

/** A line in which the peer `writer` reports that its connection to a member was made or lost. */
export interface ConnectionEvent {
  readonly writer: Member;
  readonly fact: FactOf<'link-lost' | 'link-made'>;
}

/** Returns, for each member, the lines that its peers logged about their connections to it, in time order. */
export function connectionEventsOf(members: Members): ReadonlyMap<Member, readonly ConnectionEvent[]> {
  const events = new Map<Member, ConnectionEvent[]>(members.all.map((member) => [member, []]));
  for (const writer of members.all) {
    const ends = writer.facts.filter(announcesEnd);
    for (const fact of writer.facts) {
      if (fact.type !== 'link-lost' && fact.type !== 'link-made') continue;
      // A writer that is shutting down loses all its connections, which says nothing about its peers.
      if (between(ends, fact.at - SECOND, fact.at + SECOND, ({ at }) => at).length > 0) continue;
      const peer = members.of(fact.peer);
      if (peer !== undefined && peer !== writer) events.get(peer)?.push({ writer, fact });
    }
  }
  for (const list of events.values()) list.sort((a, b) => a.fact.at - b.fact.at);
  return events;
}

/** Updates the list of connections that were closed from the member's side and not reopened, given the next event. */
export function closedAfter(closed: readonly ConnectionEvent[], next: ConnectionEvent): readonly ConnectionEvent[] {
  const { fact, writer } = next;
  if (fact.type === 'link-made')
    return closed.some((each) => each.writer === writer) ? closed.filter((each) => each.writer !== writer) : closed;
  // Keep one line for each peer, although a peer has several connections.
  const isNew = (fact.why === 'ended' || fact.why === 'reset') && closed.every((each) => each.writer !== writer);
  return isNew ? [...closed, next] : closed;
}

/**
 * Returns whether most of the peers that were still running saw the member close its connections. One peer is not enough, because it may
 * have been removed or have closed the connection itself.
 */
export function isGone(closed: readonly ConnectionEvent[], events: readonly ConnectionEvent[]): boolean {
  const at = closed[0]?.fact.at;
  if (at === undefined) return false;
  const ended = closed.filter(({ fact }) => fact.type === 'link-lost' && fact.why === 'ended');
  const witnesses = [...new Set(events.map(({ writer }) => writer))].filter((writer) => isRunningAt(writer, at));
  return 2 * new Set(ended.map(({ writer }) => writer)).size > witnesses.length;
}

/** Returns whether the writer's process was still running at `at`. It was not if its next lines belong to a start or an exit. */
function isRunningAt({ facts, moments }: Member, at: Micros): boolean {
  const next = firstFrom(moments, at, (moment) => moment);
  if (next === undefined) return moments.length === 0;
  const fact = firstFrom(facts, at, (each) => each.at);
  return (fact?.type !== 'boot' && fact?.type !== 'exited') || fact.at > next + SECOND;
}
