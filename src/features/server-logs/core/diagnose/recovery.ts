/** Members began a new history: from a snapshot, as a forced cluster, or without data. */
import { isEmptyStart, type Recovery } from '../recoveries.ts';
import { type ObservedRun, written } from '../run.ts';
import { MINUTE, SECOND } from '../time.ts';
import { type Diagnosed, type Diagnosis, leaderAt, lifetimesOf, votersAt, writersOf } from './finding.ts';

/** The members of one recovery are started within this time. */
const ONE_RECOVERY = 30 * MINUTE;

/** Starts within this time are reported with one time. */
const TOGETHER = 5 * SECOND;

/** Describes the latest group of starts. `others` are the earlier voters that, as far as the logs show, still have their old data. */
function latestOf(run: ObservedRun, all: readonly Recovery[]): Diagnosed | undefined {
  const starts = all.filter(({ fact }) => fact.at > (all.at(-1)?.fact.at ?? 0) - ONE_RECOVERY);
  const from = starts[0]?.fact.at;
  if (from === undefined) return undefined;
  const members = run.members.all.filter((member) => writersOf(starts).includes(member));
  const withUpdatedMembers = writersOf(written(run, 'raft-start').filter(({ fact }) => fact.at >= from && fact.term === 0));
  const others = votersAt(run, from - SECOND).filter((member) => !members.includes(member) && !withUpdatedMembers.includes(member));
  const last = Math.max(...members.map((member) => starts.find((start) => start.member === member)?.fact.at ?? from));
  return { from, ...(last - from > TOGETHER && { lastStart: last }), members, others, proof: starts.map(({ fact }) => fact) };
}

const recoveriesBy = ({ recoveries }: ObservedRun, type: 'forced' | 'raft-start'): readonly Recovery[] =>
  recoveries.filter(({ fact }) => fact.type === type);

export const clusterForced: Diagnosis = (run) => {
  const forced = latestOf(run, recoveriesBy(run, 'forced'));
  const [member] = forced?.members ?? [];
  if (forced === undefined || member === undefined) return undefined;
  const left = (lifetimesOf(run, member).findLast(({ to }) => to !== undefined && to < forced.from)?.to ?? forced.from) + SECOND;
  const times = [left, ...run.leaderPeriods.map(({ from }) => from)].filter((at) => at >= left && at < forced.from);
  return { ...forced, detail: times.some((at) => forced.others?.some((other) => other === leaderAt(run, at))) ? 'behind' : undefined };
};

export const clusterRestored: Diagnosis = (run) => latestOf(run, recoveriesBy(run, 'raft-start'));

export const startedEmpty: Diagnosis = (run) =>
  latestOf(
    run,
    written(run, 'raft-start').flatMap(({ member, fact }) =>
      fact.term === 0 && member && isEmptyStart(member.facts, member.facts.indexOf(fact)) ? { member, fact } : [],
    ),
  );
