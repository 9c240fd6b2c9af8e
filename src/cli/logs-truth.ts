/** What is known of a recorded incident (a JSON block in its truth.md), and whether a reading of its logs agrees. */
import type { Summary } from '#features/server-logs/core/index.ts';

/** Times as in a summary. Of a fragment only the diagnosis is known. */
export interface Truth {
  readonly elections?: readonly { t?: string; atSeconds?: number; term: number; winner: string; votes: readonly string[] }[];
  /** `from`: the reader may begin anywhere between the two. */
  readonly leaderless?: readonly { from: readonly [string, string]; to: string | null }[];
  readonly restarts?: Summary['restarts'];
  readonly diagnosis: readonly string[];
  readonly toleranceSeconds?: number;
  /** Wrong on purpose: nobody can know whose clock is right, so all times may be off by the same. */
  readonly clockAheadSeconds?: Readonly<Record<string, number>>;
  /** How the lines of a lab are built, as the person would say it. */
  readonly pattern?: string;
}

interface Verdict {
  readonly what: string;
  readonly ok: boolean;
}

/** Undefined: the text has no such block. */
export function truthIn(text: string): Truth | undefined {
  const block = /```json\n([\s\S]*?)\n```/.exec(text)?.[1];
  return block === undefined ? undefined : (JSON.parse(block) as Truth);
}

/** One verdict for each kind of thing that is known. */
export function compare(found: Summary, truth: Truth): readonly Verdict[] {
  const shift = truth.clockAheadSeconds === undefined ? 0 : shiftOf(found, truth);
  const within = (truth.toleranceSeconds ?? 1) * 1_000 + 1;
  const ms = (time: string) => Date.parse(time) - shift;
  const same = (time: string | null, other: string | null) =>
    time === null || other === null ? time === other : Math.abs(ms(time) - Date.parse(other)) <= within;
  const verdicts: Verdict[] = [];
  const judge = <F, T>(what: string, some: readonly F[], known: readonly T[] | undefined, agree: (one: F, other: T) => boolean) => {
    if (known === undefined) return;
    const ok = some.length === known.length && some.every((one, i) => agree(one, known[i] as T));
    verdicts.push({ ok, what: ok ? `${what}: ${known.length}` : `${what}: ${JSON.stringify(some)} and not ${JSON.stringify(known)}` });
  };
  judge('elections', found.elections, truth.elections, (one, other) => {
    const isSame = one.term === other.term && one.winner === other.winner;
    // A pattern tells how lines are built, not which votes arrived.
    if (truth.pattern !== undefined) return isSame;
    const isThen = other.t === undefined ? same(one.t, new Date((other.atSeconds ?? 0) * 1_000).toISOString()) : same(one.t, other.t);
    return isSame && isThen && one.votes.join() === other.votes.join();
  });
  judge('without a leader', found.leaderless, truth.leaderless, (one, { from, to }) => {
    const begin = ms(one.from);
    return begin >= Date.parse(from[0]) - within && begin <= Date.parse(from[1]) + within && same(one.to, to);
  });
  judge('restarts', found.restarts, truth.restarts, (one, other) => {
    return one.member === other.member && one.how === other.how && same(one.gone, other.gone) && same(one.back, other.back);
  });
  const isMain = found.diagnosis[0] === truth.diagnosis[0] && truth.diagnosis.every((code) => found.diagnosis.includes(code));
  verdicts.push({ ok: isMain, what: `diagnosis: ${found.diagnosis.join(', ')}${isMain ? '' : ` and not ${truth.diagnosis.join(', ')}`}` });
  return verdicts;
}

function shiftOf({ elections }: Summary, truth: Truth): number {
  const [one, other] = [elections[0]?.t, truth.elections?.[0]?.t];
  return one === undefined || other === undefined ? 0 : Date.parse(one) - Date.parse(other);
}
