/** How far the clocks of the members differ: votes are an exchange as in NTP, and bound it on both sides. */
import type { Fact, FactOf, MemberId } from './facts.ts';
import type { Member, Members } from './members.ts';
import { historiesOf } from './recoveries.ts';
import { MILLISECOND, MINUTE, type Micros, SECOND } from './time.ts';

export interface Clock {
  /** How far it is ahead of true time, as far as anybody can know: most clocks are taken to be right. */
  readonly ahead: Micros;
  /** `ahead` is wrong by at most this much. Infinite: nothing ties this member to the others. */
  readonly error: Micros;
  /** Part of it that is no wrong clock: its lines have another time zone, or no year. */
  readonly zone: Micros;
}

/** `to`'s clock is ahead of `from`'s by this much. */
interface Offset {
  readonly ahead: Micros;
  readonly error: Micros;
}

const QUARTER = 15 * MINUTE;
/** Clocks that are kept right over a network differ by so much: nobody's lines are moved for it. */
const RIGHT = 10 * MILLISECOND;
/** How far two members may be apart in hearing of a new leader. */
const GUESS = 10 * SECOND;

/** Clocks in the order of the members. */
export function clocksOf(members: Members): readonly Clock[] {
  const offsets = offsetsBetween(members);
  const clocks = members.all.map((): Clock => ({ ahead: 0, error: Number.POSITIVE_INFINITY, zone: 0 }));
  const open = new Set(members.all.keys());
  for (const first of open) {
    const group = reachedFrom(first, members.all.length, offsets);
    if (group.length === 1) continue;
    // What most agree on: the middle one, so that one wrong clock moves nobody else's lines. A time zone that is named is right.
    const zoned = group.filter(({ member }) => members.all[member]?.hasZone);
    const sorted = [...(zoned.length > 0 ? zoned : group)].sort((a, b) => a.ahead - b.ahead);
    const middle = sorted[Math.floor((sorted.length - 1) / 2)]?.member ?? first;
    for (const { member, ahead, error } of reachedFrom(middle, members.all.length, offsets)) {
      clocks[member] = clockOf(ahead, error);
      open.delete(member);
    }
  }
  return clocks;
}

function clockOf(ahead: Micros, error: Micros): Clock {
  // An offset within its error may be none.
  if (Math.abs(ahead) <= Math.max(error, RIGHT)) return { ahead: 0, error, zone: 0 };
  const zone = QUARTER * Math.round(ahead / QUARTER);
  return { ahead: Math.abs(ahead - zone) <= error ? zone : ahead, error, zone };
}

interface Reached extends Offset {
  readonly member: number;
}

/** From member to member by the smallest sum of errors. */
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

/** The best that is known of each two members, both ways. */
function offsetsBetween(members: Members): ReadonlyMap<string, Offset> {
  const numberOf = new Map(members.all.map((member, i) => [member, i]));
  const offsets = new Map<string, Offset>();
  const note = (from: number, to: number, { ahead, error }: Offset) => {
    if (error >= (offsets.get(`${from} ${to}`)?.error ?? Number.POSITIVE_INFINITY)) return;
    offsets.set(`${from} ${to}`, { ahead, error });
    offsets.set(`${to} ${from}`, { ahead: -ahead, error });
  };
  const lines = linesOfVotes(members);
  for (const [question, asked] of lines.asked) {
    const answered = lines.answered.get(question);
    const heard = lines.heard.get(question);
    const from = members.of(asked?.by ?? '');
    const to = members.of(answered?.by ?? '');
    if (!asked || !answered || !heard || from === undefined || to === undefined) continue;
    // The answer was written between the question and its arrival: so far apart the clocks can be at least, and at most.
    const least = answered.at - (heard.at + heard.precision);
    const most = answered.at + answered.precision - asked.at;
    note(numberOf.get(from) ?? 0, numberOf.get(to) ?? 0, { ahead: (least + most) / 2, error: (most - least) / 2 });
  }
  for (const [from, to, zone] of zonesBetween(members)) note(from, to, { ahead: zone, error: GUESS });
  return offsets;
}

/** Where no votes tie two members together, and a time zone is not named: both say when they began to follow the same leader. */
function zonesBetween({ all }: Members): readonly (readonly [from: number, to: number, zone: Micros])[] {
  const times = all.map(({ facts }) => {
    const first = new Map<string, Micros>();
    for (const fact of facts) {
      const leader = fact.type === 'follows' && fact.leader !== undefined ? `${fact.leader} ${fact.term}` : undefined;
      if (leader !== undefined && !first.has(leader)) first.set(leader, fact.at);
    }
    return first;
  });
  return all.flatMap((one, from) =>
    all.flatMap((other, to) => {
      if (from === to || (one.hasZone && other.hasZone)) return [];
      const apart = [...(times[from] ?? [])].flatMap(([leader, at]) => (times[to]?.get(leader) ?? Number.NaN) - at);
      const zone = apart.map((by) => QUARTER * Math.round(by / QUARTER)).find((near, i) => Math.abs(near - (apart[i] ?? 0)) < GUESS);
      return zone === undefined ? [] : [[from, to, zone] as const];
    }),
  );
}

/** Answers to one member that are compared: a clock that is wrong is so all the time. */
const ENOUGH = 20_000;

type Lines = ReadonlyMap<string, Fact | null>;

/** The lines of each request that was answered, by who asks whom in which term. Null: there is more than one, and nobody knows which belong together. */
function linesOfVotes({ all }: Members): { readonly asked: Lines; readonly answered: Lines; readonly heard: Lines } {
  const heard = new Map<string, Fact | null>();
  const [asked, answered] = [new Map<string, Fact | null>(), new Map<string, Fact | null>()];
  const note = (lines: Map<string, Fact | null>, question: string, fact: Fact) => lines.set(question, lines.has(question) ? null : fact);
  // Terms repeat after a restore.
  const histories = all.flatMap((member) => historiesOf(member).map((facts, history) => ({ facts, history })));
  for (const { facts, history } of histories) {
    let left = ENOUGH;
    for (const fact of facts) {
      if (left === 0) break;
      if (fact.type !== 'heard' || fact.by === undefined || fact.from === fact.by) continue;
      note(heard, questionOf(fact, fact.by, history), fact);
      left -= 1;
    }
  }
  for (const { facts, history } of histories) {
    for (const fact of facts) {
      if (fact.by === undefined || (fact.type !== 'asked' && fact.type !== 'answered')) continue;
      const question = questionOf(fact, fact.by, history);
      // Who is cut off asks a million times in vain.
      if (heard.has(question)) note(fact.type === 'asked' ? asked : answered, question, fact);
    }
  }
  return { asked, answered, heard };
}

function questionOf(fact: FactOf<'asked' | 'answered' | 'heard'>, by: MemberId, history: number): string {
  const [candidate, voter] = fact.type === 'answered' ? [fact.candidate, by] : [by, fact.type === 'asked' ? fact.to : fact.from];
  return `${candidate} ${voter} ${fact.term} ${fact.pre} ${history}`;
}

/** The member's lines by true time. */
export function corrected(member: Member, { ahead }: Clock): Member {
  if (ahead === 0) return member;
  const move = (fact: Fact): Fact => ({
    ...fact,
    at: fact.at - ahead,
    ...(fact.until === undefined ? {} : { until: fact.until - ahead }),
  });
  return { ...member, facts: member.facts.map(move), warnings: member.warnings.map(move), moments: member.moments.map((at) => at - ahead) };
}
