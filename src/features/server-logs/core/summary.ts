/** Summarizes an observed run as a plain object, for scripts and for comparison with the descriptions of recorded incidents. */
import { rangeAt } from './diagnose/finding.ts';
import { type DatedFinding, withLateLosses } from './late-losses.ts';
import type { TimeRange } from './lifetimes.ts';
import type { Member } from './members.ts';
import type { ObservedRun } from './run.ts';
import { DAY, isoTime, type Micros, SECOND } from './time.ts';
import { isEndFoundOnReturn } from './witnesses.ts';

/** The earliest and the latest possible time, where no line gives the exact one. */
type Bounds = readonly [string | null, string | null];

export function boundsOf(range: TimeRange | undefined): { readonly range?: Bounds } {
  return range === undefined ? {} : { range: [range.from ? isoTime(range.from) : null, range.to ? isoTime(range.to) : null] };
}

/** Times have the form `2026-12-17T15:23:01.525Z`, and are null if the logs do not show them. */
export interface Summary {
  /** `atSeconds` is set for a lab, whose times count from the start of its log. */
  readonly elections: readonly { t: string; atSeconds?: number; term: number; winner: string; votes: readonly string[] }[];
  /** The periods in which the whole cluster had no leader. Periods in which only some members saw none are left out. */
  readonly leaderless: readonly { from: string; range?: Bounds; to: string | null }[];
  readonly restarts: readonly { member: string; gone: string; range?: Bounds; how: string; back: string | null }[];
  /** The codes of the findings, with the main one first. */
  readonly diagnosis: readonly string[];
}

export function summaryOf(run: ObservedRun, findings: readonly DatedFinding[]): Summary {
  const timeOf = (at: Micros | undefined) => (at === undefined ? null : isoTime(at));
  const ends = run.members.all.flatMap((member, i) => endsOf(run, member, run.lifetimes[i] ?? []));
  return {
    elections: run.elections.map(({ at, term, winner, votes }) => ({
      t: isoTime(at),
      ...(at < DAY ? { atSeconds: at / SECOND } : {}),
      term,
      winner: winner.label,
      votes: votes.map(({ label }) => label),
    })),
    leaderless: withLateLosses(run, findings)
      .leaderless.filter(({ isUnknown }) => !isUnknown)
      .map(({ from, to, isEstimated }) => ({
        from: isoTime(from),
        ...(isEstimated ? { range: [null, isoTime(from)] as const } : boundsOf(rangeAt(run, from))),
        to: timeOf(to),
      })),
    restarts: ends
      .sort((a, b) => a.gone - b.gone)
      .map(({ member, gone, range, how, back }) => ({ member, gone: isoTime(gone), ...boundsOf(range), how, back: timeOf(back) })),
    diagnosis: [...new Set(findings.map(({ code }) => code))],
  };
}

function endsOf(run: ObservedRun, { label, files }: Member, lifetimes: ObservedRun['lifetimes'][number]) {
  return lifetimes.flatMap(({ to, range, how }, i) => {
    if (to === undefined || how === undefined) return [];
    const back = lifetimes[i + 1]?.from;
    const isBackUndated = files.length === 0 && isEndFoundOnReturn(run, to, back);
    return [{ member: label, gone: to, range, how, back: isBackUndated ? undefined : back }];
  });
}
