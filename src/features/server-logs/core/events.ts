/** The sequence of events in a report. */
import { type Finding, lifetimesOf, rangeAt } from './diagnose/finding.ts';
import { type Fact, isMemoryKill, type Place, placeOf } from './facts.ts';
import { learnersOf } from './learners.ts';
import type { Ending, TimeRange } from './lifetimes.ts';
import type { Member } from './members.ts';
import { type DurationRange, durationRangeOf } from './precision.ts';
import { type ObservedRun, written } from './run.ts';
import { isExit, isStart } from './starts.ts';
import { type Micros, SECOND } from './time.ts';
import { ONE_TRANSFER, type TransferCause, transferLinesOf } from './transfers.ts';

interface Happened {
  readonly at: Micros;
  /** Present if `at` is only a bound. */
  readonly range?: TimeRange | undefined;
  readonly member: string;
  readonly line: Place | undefined;
}

interface Duration {
  readonly lasted: Micros | undefined;
  /** Present if the lines do not give the duration exactly. */
  readonly durationRange?: DurationRange | undefined;
}

export type ReportedEvent =
  | (Happened & { readonly type: 'elected'; readonly term: number; readonly votes: readonly string[] })
  | (Happened & Duration & { readonly type: 'no-leader' | 'saw-no-leader' })
  /** `exited`: the process said nothing, but the service manager, the kernel or a shell reports its end. */
  | (Happened & { readonly type: 'ended'; readonly how: Ending | 'exited'; readonly isOutOfMemory?: boolean })
  | (Happened & { readonly type: 'started' | 'learner-added' | 'promoted' })
  /** `isCutOff`: it had not heard from a majority. */
  | (Happened & { readonly type: 'stepped-down'; readonly isCutOff: boolean })
  | (Happened & { readonly type: 'transfer'; readonly to: string; readonly cause: TransferCause })
  /** The time is an estimate: the leader and the others notice a partition or a pause only after an election timeout. */
  | (Happened & { readonly type: 'outage'; readonly lasted: Micros })
  | (Happened & { readonly type: 'alarm' | 'disarmed'; readonly alarm: Alarm });

export type Alarm = 'CORRUPT' | 'NOSPACE';

/** A list longer than this is not read. */
const MOST_EVENTS = 500;

const happened = (at: Micros, { label }: Member, fact?: Fact): Happened => ({ at, member: label, line: fact && placeOf(fact) });

function durationOf(run: ObservedRun, from: Micros, to: Micros | undefined): Duration {
  return { lasted: to && to - from, durationRange: durationRangeOf(run, from, to) };
}

export function eventsOf(run: ObservedRun, findings: readonly Finding[]): readonly ReportedEvent[] {
  const elected = run.elections.slice(0, MOST_EVENTS).map(({ at, term, winner, votes, proof }): ReportedEvent => {
    return { type: 'elected', ...happened(at, winner, proof[0]), term, votes: votes.map(({ label }) => label) };
  });
  const alone = run.withoutLeader.slice(0, MOST_EVENTS).map(({ member, from, to, fact }): ReportedEvent => {
    return { type: 'saw-no-leader', ...happened(from, member, fact), ...durationOf(run, from, to) };
  });
  const known = run.leaderless.filter(({ isUnknown }) => !isUnknown);
  const lost = known.slice(0, MOST_EVENTS).map(({ from, to, after, proof }): ReportedEvent => {
    return { type: 'no-leader', ...happened(from, after, proof[0]), range: rangeAt(run, from), ...durationOf(run, from, to) };
  });
  const processes = run.members.all.flatMap((member) =>
    lifetimesOf(run, member).flatMap(({ from, to, range, how, facts, proof }): readonly ReportedEvent[] => [
      ...(Number.isFinite(from) && isStart(facts) ? [{ type: 'started', ...happened(from, member, facts[0]) } as const] : []),
      ...(to === undefined || how === undefined
        ? []
        : [
            {
              type: 'ended',
              ...happened(to, member, proof[0]),
              range,
              how: proof.some(isExit) ? 'exited' : how,
              ...(proof.some(isMemoryKill) && { isOutOfMemory: true }),
            } as const,
          ]),
    ]),
  );
  const outages = findings.flatMap(({ outage, members: [leader] }): readonly ReportedEvent[] =>
    outage && leader ? [{ type: 'outage', ...happened(outage.from, leader), lasted: outage.to - outage.from }] : [],
  );
  const all = [
    ...processes,
    ...outages,
    ...transfersOf(run),
    ...stepDownsOf(run),
    ...lost,
    ...alone,
    ...elected,
    ...alarmsOf(run),
    ...learnerEvents(run),
  ];
  return all.sort((a, b) => a.at - b.at).slice(0, MOST_EVENTS);
}

function learnerEvents(run: ObservedRun): readonly ReportedEvent[] {
  return learnersOf(run).flatMap(({ member, addition, promotion }): readonly ReportedEvent[] => [
    { type: 'learner-added', ...happened(addition.at, member, addition) },
    ...(promotion === undefined ? [] : [{ type: 'promoted', ...happened(promotion.at, member, promotion) } as const]),
  ]);
}

/** A leader's change to follower while its process runs. */
function stepDownsOf({ members, lifetimes }: ObservedRun): readonly ReportedEvent[] {
  const events: ReportedEvent[] = [];
  for (const [i, member] of members.all.entries()) {
    for (const { facts } of lifetimes[i] ?? []) {
      let [isLeader, isCutOff] = [false, false];
      for (const fact of facts) {
        // Only a leader checks the quorum, also one that was elected before its log begins.
        if (fact.type === 'no-quorum') [isLeader, isCutOff] = [true, true];
        if (fact.type !== 'role') continue;
        if (isLeader && fact.role === 'follower') events.push({ type: 'stepped-down', ...happened(fact.at, member, fact), isCutOff });
        [isLeader, isCutOff] = [fact.role === 'leader', false];
      }
    }
  }
  return events;
}

/** Both members log a transfer, and the leader does so in several lines. */
function transfersOf(run: ObservedRun): readonly ReportedEvent[] {
  const all = transferLinesOf(run).toSorted((a, b) => a.fact.at - b.fact.at);
  return all.flatMap(({ fact, from, to, cause }, i): readonly ReportedEvent[] => {
    const previous = all[i - 1];
    const isRepeated = previous !== undefined && previous.from === from && previous.to === to && fact.at - previous.fact.at <= ONE_TRANSFER;
    if (isRepeated || from === undefined || to === undefined) return [];
    return [{ type: 'transfer', ...happened(fact.at, from, fact), to: to.label, cause }];
  });
}

/** The first line of each alarm, and the first that disarms it. */
function alarmsOf(run: ObservedRun): readonly ReportedEvent[] {
  const lines = [
    ...written(run, 'inconsistent').map((each) => ({ ...each, alarm: 'CORRUPT' as const })),
    ...written(run, 'no-space').map((each) => ({ ...each, alarm: 'NOSPACE' as const })),
    ...written(run, 'disarmed').map((each) => ({ ...each, alarm: each.fact.alarm })),
  ].sort((a, b) => a.fact.at - b.fact.at);
  const latest = new Map<Alarm, 'alarm' | 'disarmed'>();
  return lines.flatMap(({ fact, member, alarm }): readonly ReportedEvent[] => {
    const type = fact.type === 'disarmed' ? 'disarmed' : 'alarm';
    if (member === undefined || latest.get(alarm) === type) return [];
    latest.set(alarm, type);
    // All members apply an alarm at nearly the same time. Their clocks cannot tell which was first, so their names decide.
    const [first] = lines
      .filter((each) => each.fact.type === fact.type && each.alarm === alarm && Math.abs(each.fact.at - fact.at) <= SECOND / 20)
      .flatMap((each) => (each.member === undefined ? [] : happened(each.fact.at, each.member, each.fact)))
      .sort((a, b) => Number(a.member > b.member) - Number(a.member < b.member));
    return first === undefined ? [] : [{ type, ...first, alarm }];
  });
}
