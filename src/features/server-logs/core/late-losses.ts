/** Members notice a paused, stalled or disconnected leader only after an election timeout. No leader has served during that time either. */
import { type Finding, rangeAt } from './diagnose/finding.ts';
import { type LeaderPeriod, leaderlessOf } from './leaders.ts';
import type { ObservedRun } from './run.ts';
import type { Micros } from './time.ts';
import { isLeaderFoundOnReturn } from './witnesses.ts';

export type DatedFinding = Pick<Finding, 'code' | 'onset' | 'leaderOnsets'>;

/** Returns the run with each time without a leader dated from the onset of its fault. Diagnoses read the run as it was logged. */
export function withLateLosses(logged: ObservedRun, findings: readonly DatedFinding[]): ObservedRun {
  const run = withUnseenElections(logged);
  const onsets = findings.flatMap(onsetsOf).sort((a, b) => a - b);
  if (onsets.length === 0) return run;
  const leaderPeriods = run.leaderPeriods.flatMap((period, i): readonly LeaderPeriod[] => {
    const before = run.leaderPeriods[i - 1];
    if (before?.leader === undefined || period.isUnknown || period.isSeparate || rangeAt(run, period.from) !== undefined) return [period];
    const onset = onsets.find((at) => at < period.from && at >= period.from - run.electionTimeout);
    if (onset === undefined || onset <= before.from) return [period];
    const loss: LeaderPeriod = { from: onset, leader: undefined, fact: period.fact, isEstimated: true };
    if (period.leader === undefined) return [loss];
    // If the old leader is the first to log its successor, that successor may have been elected long before.
    const isOnlyWitness = period.leader.files.length === 0 && run.members.of(period.fact?.by ?? '') === before.leader;
    return [isOnlyWitness ? { ...loss, isUnknown: true } : loss, period];
  });
  return { ...run, leaderPeriods, leaderless: leaderlessOf(leaderPeriods) };
}

/** A leader that a restarted member finds may have led for long, so the time before is not known to be without a leader. */
function withUnseenElections(run: ObservedRun): ObservedRun {
  const leaderPeriods = run.leaderPeriods.map((period, i) => {
    const isUnseen = period.leader === undefined && isLeaderFoundOnReturn(run, period.from, run.leaderPeriods[i + 1]?.from);
    return isUnseen ? { ...period, isUnknown: true } : period;
  });
  return { ...run, leaderPeriods, leaderless: leaderlessOf(leaderPeriods) };
}

function onsetsOf({ code, onset, leaderOnsets = [] }: DatedFinding): readonly Micros[] {
  return code === 'quorum-lost' && onset !== undefined ? [onset] : leaderOnsets;
}
