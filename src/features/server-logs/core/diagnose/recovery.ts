/** An operator recovered the cluster: from a snapshot, or by forcing a new cluster from one member. */
import type { Member } from '../members.ts';
import { type ObservedRun, written } from '../run.ts';
import { MINUTE, type Micros, SECOND } from '../time.ts';
import { type Diagnosis, endOfLogs, isAlive, votersAt, writersOf } from './finding.ts';

/** The members of one restore are started within this time. */
const ONE_RESTORE = 30 * MINUTE;

/** The earlier voters that still run with their old data when the logs end. */
function leftOver(run: ObservedRun, recovered: readonly Member[], at: Micros): readonly Member[] {
  const isRenewed = (member: Member) =>
    written(run, 'raft-start').some((each) => each.member === member && each.fact.at >= at && each.fact.term === 0);
  const writesLater = ({ moments }: Member) => (moments.at(-1) ?? 0) > at;
  return votersAt(run, at - SECOND).filter(
    (member) => !recovered.includes(member) && writesLater(member) && !isRenewed(member) && isAlive(run, member, endOfLogs(run)),
  );
}

export const clusterForced: Diagnosis = (run) => {
  const starts = run.recoveries.filter(({ fact }) => fact.type === 'forced');
  const last = starts.at(-1);
  if (last === undefined) return undefined;
  const { member, fact } = last;
  return { from: fact.at, members: [member], others: leftOver(run, [member], fact.at), proof: starts.map((each) => each.fact).reverse() };
};

export const clusterRestored: Diagnosis = (run) => {
  const all = run.recoveries.filter(({ fact }) => fact.type === 'raft-start');
  const starts = all.filter(({ fact }) => fact.at > (all.at(-1)?.fact.at ?? 0) - ONE_RESTORE);
  const from = starts[0]?.fact.at;
  if (from === undefined) return undefined;
  const members = run.members.all.filter((member) => writersOf(starts).includes(member));
  return { from, members, others: leftOver(run, members, from), proof: starts.map(({ fact }) => fact) };
};
