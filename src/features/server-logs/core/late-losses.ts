/** Members notice a paused, stalled or disconnected leader only after an election timeout. No leader has served during that time either. */
import { type Finding, rangeAt } from './diagnose/finding.ts';
import { leaderlessOf, type Reign } from './leaders.ts';
import type { ObservedRun } from './run.ts';
import type { Micros } from './time.ts';
import { isLeaderFoundOnReturn } from './witnesses.ts';

export type DatedFinding = Pick<Finding, 'code' | 'onset' | 'leaderOnsets'>;

/** Returns the run with each time without a leader dated from the onset of its fault. Diagnoses read the run as it was logged. */
export function withLateLosses(logged: ObservedRun, findings: readonly DatedFinding[]): ObservedRun {
  const run = withUnseenElections(logged);
  const onsets = findings.flatMap(onsetsOf).sort((a, b) => a - b);
  if (onsets.length === 0) return run;
  const reigns = run.reigns.flatMap((reign, i): readonly Reign[] => {
    const before = run.reigns[i - 1];
    if (before?.leader === undefined || reign.isUnknown || reign.isSeparate || rangeAt(run, reign.from) !== undefined) return [reign];
    const onset = onsets.find((at) => at < reign.from && at >= reign.from - run.electionTimeout);
    if (onset === undefined || onset <= before.from) return [reign];
    const loss: Reign = { from: onset, leader: undefined, fact: reign.fact, isEstimated: true };
    if (reign.leader === undefined) return [loss];
    // If the old leader is the first to log its successor, that successor may have been elected long before.
    const isOnlyWitness = reign.leader.files.length === 0 && run.members.of(reign.fact?.by ?? '') === before.leader;
    return [isOnlyWitness ? { ...loss, isUnknown: true } : loss, reign];
  });
  return { ...run, reigns, leaderless: leaderlessOf(reigns) };
}

/** A leader that a restarted member finds may have led for long, so the time before is not known to be without a leader. */
function withUnseenElections(run: ObservedRun): ObservedRun {
  const reigns = run.reigns.map((reign, i) => {
    const isUnseen = reign.leader === undefined && isLeaderFoundOnReturn(run, reign.from, run.reigns[i + 1]?.from);
    return isUnseen ? { ...reign, isUnknown: true } : reign;
  });
  return { ...run, reigns, leaderless: leaderlessOf(reigns) };
}

function onsetsOf({ code, onset, leaderOnsets = [] }: DatedFinding): readonly Micros[] {
  return code === 'quorum-lost' && onset !== undefined ? [onset] : leaderOnsets;
}
