/** Tells the faults that last until the end of the logs from those that have ended. */
import { untilOf } from '../facts.ts';
import { largest } from '../lists.ts';
import type { Member } from '../members.ts';
import { type ObservedRun, written } from '../run.ts';
import { type Micros, SECOND } from '../time.ts';
import { type Code, type Finding, factsOf, lifetimesOf, votersAt } from './finding.ts';

/** The member may run and serve although the fault remains. */
const LATENT = new Set<Code>(['data-inconsistent', 'state-went-back', 'started-empty']);
const OF_MEMBERS = new Set<Code>([
  ...LATENT,
  'wal-corrupt',
  'database-damaged',
  'member-data-lost',
  'disk-error',
  'start-failed',
  'member-removed',
  'cluster-id-mismatch',
]);
/** These last if they have no `to`. */
const OPEN_ENDED = new Set<Code>([
  'voted-twice',
  'leader-died',
  'leader-stalled',
  'link-cut',
  'member-cut-off',
  'half-open-link',
  'member-died',
  'waiting-for-members',
]);
/** A fault that is logged repeatedly lasts if its latest line is this near the end. */
const REPEAT = 30 * SECOND;

export const lastLineOf = ({ from, proof }: Finding): Micros => Math.max(from, largest(proof.map(untilOf)));

/** Whether the member has since been repaired, replaced or removed. */
function isRepaired(run: ObservedRun, finding: Finding, member: Member): boolean {
  const isLatent = LATENT.has(finding.code) || finding.code === 'cluster-restored';
  const since = isLatent && finding.code !== 'started-empty' ? finding.from : lastLineOf(finding);
  const later = lifetimesOf(run, member).filter((lifetime) => factsOf(lifetime, 'published').some(({ at }) => at > since));
  const oldIds = new Set(member.facts.flatMap(({ at, by }) => (at <= since ? [by] : [])));
  const isRenewed = later.some((lifetime) =>
    factsOf(lifetime, 'raft-start').some(({ at, by, isRestored }) => at > since && (isRestored || !oldIds.has(by))),
  );
  if (isLatent ? isRenewed : later.some(({ to, how }) => to === undefined || how === 'stopped' || how === 'killed')) return true;
  return finding.code !== 'member-removed' && votersAt(run, finding.from).includes(member) && !votersAt(run, run.end).includes(member);
}

/** `over`: the logs show a repair, so that the advice no longer applies. `past`: an event whose cause is still worth looking for. */
export function statusOf(run: ObservedRun, finding: Finding): 'lasting' | 'over' | 'past' {
  const { code, members, others = [], to, span } = finding;
  if (code === 'no-space')
    return written(run, 'disarmed').some(({ fact }) => fact.alarm === 'NOSPACE' && fact.at >= lastLineOf(finding)) ? 'over' : 'lasting';
  if (code === 'quorum-lost') return to === undefined ? 'lasting' : 'over';
  // A recovery is a fault only while other members keep their old data.
  if (OF_MEMBERS.has(code) || (code === 'cluster-restored' && others.length > 0))
    return members.length > 0 && members.every((member) => isRepaired(run, finding, member)) ? 'over' : 'lasting';
  const lasts: Partial<Record<Code, boolean>> = {
    'cluster-forced': others.length > 0 || members.length > 1,
    'leader-cut-off': span === undefined,
    'tls-refused': lastLineOf(finding) > run.end - REPEAT,
    'disk-stalled': lastLineOf(finding) > run.end - REPEAT,
  };
  return (lasts[code] ?? (OPEN_ENDED.has(code) && to === undefined)) ? 'lasting' : 'past';
}
