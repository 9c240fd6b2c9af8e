/** Estimates how far the members' clocks differ. As in NTP, a vote request and its response bound the offset from both sides. */
import type { Fact, FactOf, MemberId } from './facts.ts';
import type { Member, Members } from './members.ts';
import { historiesOf } from './recoveries.ts';
import { MILLISECOND, MINUTE, type Micros, SECOND } from './time.ts';

export interface Clock {
  /** How far the clock is ahead of the reference, which is the median clock of the cluster. */
  readonly ahead: Micros;
  /** The greatest possible error of `ahead`. It is infinite if no line relates this clock to another member's. */
  readonly error: Micros;
  /** The part of `ahead` that a different time zone or a missing year explains. It is a multiple of 15 minutes. */
  readonly zone: Micros;
}

/** How far a second clock is ahead of a first one, and the greatest possible error of that value. */
interface Offset {
  readonly ahead: Micros;
  readonly error: Micros;
}

const QUARTER_HOUR = 15 * MINUTE;
/** Synchronized clocks differ by up to this much, so a smaller offset is not corrected. */
const SYNCED_TOLERANCE = 10 * MILLISECOND;
/** The longest time that is assumed to pass between two members learning of the same leader. */
const ZONE_TOLERANCE = 10 * SECOND;

/** Returns each member's clock, in the order of `members.all`. */
export function clocksOf(members: Members): readonly Clock[] {
  const offsets = offsetsBetween(members);
  const clocks = members.all.map((): Clock => ({ ahead: 0, error: Number.POSITIVE_INFINITY, zone: 0 }));
  const open = new Set(members.all.keys());
  for (const first of open) {
    const group = reachedFrom(first, members.all.length, offsets);
    if (group.length === 1) continue;
    // The median clock is the reference, so that one wrong clock does not shift the other members' lines. Logs that state their time zone
    // are preferred, and so are clocks that were never set back.
    const steady = group.filter(({ member }) => members.all[member]?.clockSteps.length === 0);
    const candidates = steady.length > 0 ? steady : group;
    const zoned = candidates.filter(({ member }) => members.all[member]?.hasZone);
    const sorted = [...(zoned.length > 0 ? zoned : candidates)].sort((a, b) => a.ahead - b.ahead);
    const median = sorted[Math.floor((sorted.length - 1) / 2)]?.member ?? first;
    for (const { member, ahead, error } of reachedFrom(median, members.all.length, offsets)) {
      clocks[member] = clockOf(ahead, error);
      open.delete(member);
    }
  }
  return clocks;
}

function clockOf(ahead: Micros, error: Micros): Clock {
  // An offset that is smaller than its error may really be zero.
  if (Math.abs(ahead) <= Math.max(error, SYNCED_TOLERANCE)) return { ahead: 0, error, zone: 0 };
  const zone = QUARTER_HOUR * Math.round(ahead / QUARTER_HOUR);
  return { ahead: Math.abs(ahead - zone) <= error ? zone : ahead, error, zone };
}

interface Reached extends Offset {
  readonly member: number;
}

/** Returns the offset from `first` of every member that it is connected to, along the path with the least total error (Dijkstra). */
function reachedFrom(first: number, size: number, offsets: ReadonlyMap<string, Offset>): readonly Reached[] {
  const near = new Map<number, Reached>([[first, { member: first, ahead: 0, error: 0 }]]);
  const group = new Map<number, Reached>();
  for (let next = nearest(near); next !== undefined; next = nearest(near)) {
    near.delete(next.member);
    group.set(next.member, next);
    for (let member = 0; member < size; member++) {
      const step = group.has(member) ? undefined : offsets.get(`${next.member} ${member}`);
      if (step === undefined) continue;
      const error = next.error + step.error;
      if (error < (near.get(member)?.error ?? Number.POSITIVE_INFINITY))
        near.set(member, { member, ahead: next.ahead + step.ahead, error });
    }
  }
  return [...group.values()];
}

function nearest(near: ReadonlyMap<number, Reached>): Reached | undefined {
  return [...near.values()].reduce<Reached | undefined>(
    (best, each) => (best === undefined || each.error < best.error ? each : best),
    undefined,
  );
}

/** Returns the most precise offset for each pair of members, in both directions. A key holds the two members' indexes. */
function offsetsBetween(members: Members): ReadonlyMap<string, Offset> {
  const numberOf = new Map(members.all.map((member, i) => [member, i]));
  const offsets = new Map<string, Offset>();
  const note = (from: number, to: number, { ahead, error }: Offset) => {
    if (error >= (offsets.get(`${from} ${to}`)?.error ?? Number.POSITIVE_INFINITY)) return;
    offsets.set(`${from} ${to}`, { ahead, error });
    offsets.set(`${to} ${from}`, { ahead: -ahead, error });
  };
  const lines = linesOfVotes(members);
  for (const [exchange, asked] of lines.asked) {
    const answered = lines.answered.get(exchange);
    const heard = lines.heard.get(exchange);
    const from = members.of(asked?.by ?? '');
    const to = members.of(answered?.by ?? '');
    if (!asked || !answered || !heard || from === undefined || to === undefined) continue;
    // The voter logged its vote after the request was sent and before the response arrived, which bounds the offset.
    const least = answered.at - (heard.at + heard.precision);
    const most = answered.at + answered.precision - asked.at;
    note(numberOf.get(from) ?? 0, numberOf.get(to) ?? 0, { ahead: (least + most) / 2, error: (most - least) / 2 });
  }
  for (const [from, to, offset] of offsetsByLeaders(members)) note(from, to, offset);
  return offsets;
}

/**
 * Estimates time zone differences from the times at which two members began to follow the same leader in the same term. It skips pairs
 * whose logs both state their zone. If a clock was set back, the difference need not be a zone's.
 */
function offsetsByLeaders({ all }: Members): readonly (readonly [from: number, to: number, offset: Offset])[] {
  const times = all.map(({ facts }) => {
    const first = new Map<string, Micros>();
    for (const fact of facts) {
      const leader = fact.type === 'follows' && fact.leader !== undefined ? `${fact.leader} ${fact.term}` : undefined;
      if (leader !== undefined && !first.has(leader)) first.set(leader, fact.at);
    }
    return first;
  });
  return all.flatMap((one, from) =>
    all.flatMap((other, to): readonly (readonly [number, number, Offset])[] => {
      const wasSetBack = one.clockSteps.length + other.clockSteps.length > 0;
      if (from === to || (one.hasZone && other.hasZone && !wasSetBack)) return [];
      const apart = [...(times[from] ?? [])].flatMap(([leader, at]) => (times[to]?.get(leader) ?? Number.NaN) - at);
      if (wasSetBack)
        return apart
          .filter(Number.isFinite)
          .slice(0, 1)
          .map((ahead) => [from, to, { ahead, error: SECOND }]);
      const zone = apart
        .map((by) => QUARTER_HOUR * Math.round(by / QUARTER_HOUR))
        .find((near, i) => Math.abs(near - (apart[i] ?? 0)) < ZONE_TOLERANCE);
      return zone === undefined ? [] : [[from, to, { ahead: zone, error: ZONE_TOLERANCE }]];
    }),
  );
}

/** The most vote responses that are examined in one history of a member. The offset is assumed to be constant, so more add little. */
const MAX_RESPONSES = 20_000;

type Lines = ReadonlyMap<string, Fact | null>;

/**
 * Returns the three lines of each vote whose response arrived, keyed by candidate, voter and term. A value is null if several lines have
 * the same key, because they cannot be paired.
 */
function linesOfVotes({ all }: Members): { readonly asked: Lines; readonly answered: Lines; readonly heard: Lines } {
  const heard = new Map<string, Fact | null>();
  const [asked, answered] = [new Map<string, Fact | null>(), new Map<string, Fact | null>()];
  const note = (lines: Map<string, Fact | null>, exchange: string, fact: Fact) => lines.set(exchange, lines.has(exchange) ? null : fact);
  // Terms repeat after a restore.
  const histories = all.flatMap((member) => historiesOf(member).map((facts, history) => ({ facts, history })));
  for (const { facts, history } of histories) {
    let left = MAX_RESPONSES;
    for (const fact of facts) {
      if (left === 0) break;
      if (fact.type !== 'heard' || fact.by === undefined || fact.from === fact.by) continue;
      note(heard, exchangeKey(fact, fact.by, history), fact);
      left -= 1;
    }
  }
  for (const { facts, history } of histories) {
    for (const fact of facts) {
      if (fact.by === undefined || (fact.type !== 'asked' && fact.type !== 'answered')) continue;
      const exchange = exchangeKey(fact, fact.by, history);
      // Keep only answered requests, because an isolated member may log millions of others.
      if (heard.has(exchange)) note(fact.type === 'asked' ? asked : answered, exchange, fact);
    }
  }
  return { asked, answered, heard };
}

function exchangeKey(fact: FactOf<'asked' | 'answered' | 'heard'>, by: MemberId, history: number): string {
  const [candidate, voter] = fact.type === 'answered' ? [fact.candidate, by] : [by, fact.type === 'asked' ? fact.to : fact.from];
  return `${candidate} ${voter} ${fact.term} ${fact.pre} ${history}`;
}

/** Returns the member with its clock's offset subtracted from all its times. */
export function corrected(member: Member, { ahead }: Clock): Member {
  if (ahead === 0) return member;
  const move = (fact: Fact): Fact => ({
    ...fact,
    at: fact.at - ahead,
    ...(fact.until === undefined ? {} : { until: fact.until - ahead }),
  });
  return { ...member, facts: member.facts.map(move), warnings: member.warnings.map(move), moments: member.moments.map((at) => at - ahead) };
}
