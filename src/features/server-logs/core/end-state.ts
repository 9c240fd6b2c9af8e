/** The state of the cluster when the logs end. Advice depends on it, because a repair that needs a quorum fails without one. */
import { type Code, endOfLogs, type Finding, factsOf, isAlive, leaderAt, livesOf, pendingVoters, votersAt } from './diagnose/finding.ts';
import { untilOf } from './facts.ts';
import { largest } from './lists.ts';
import type { Member } from './members.ts';
import { type ObservedRun, written } from './run.ts';
import type { Micros } from './time.ts';

export interface EndState {
  /** Whether a majority of the voters runs with intact data. */
  readonly quorum: 'held' | 'lost' | 'unknown';
  /** The voters whose data is not known to be damaged, by whether they run. */
  readonly running: readonly string[];
  readonly stopped: readonly string[];
  /** Voters that were added and have never joined. */
  readonly pending: readonly string[];
  /** Whether starting the stopped and pending voters would give a majority. */
  readonly canRegain: boolean;
}

/** The member's files cannot be used again. */
const DAMAGE = new Set<Code>(['data-inconsistent', 'wal-corrupt', 'database-damaged', 'member-data-lost', 'state-went-back']);
/** The member may run and serve although the fault remains. */
const LATENT = new Set<Code>(['data-inconsistent', 'state-went-back', 'cluster-restored']);
const OF_MEMBERS = new Set<Code>([...DAMAGE, 'disk-error', 'start-failed', 'member-removed', 'cluster-id-mismatch']);

const lastLineOf = ({ from, proof }: Finding): Micros => Math.max(from, largest(proof.map(untilOf)));

/** Whether the member has since been repaired, replaced or removed. */
function isRepaired(run: ObservedRun, finding: Finding, member: Member): boolean {
  const end = endOfLogs(run);
  const isLatent = LATENT.has(finding.code);
  const since = isLatent ? finding.from : lastLineOf(finding);
  const later = livesOf(run, member).filter((life) => factsOf(life, 'published').some(({ at }) => at > since));
  const oldIds = new Set(member.facts.flatMap(({ at, by }) => (at <= since ? [by] : [])));
  const isRenewed = later.some((life) =>
    factsOf(life, 'raft-start').some(({ at, by, isRestored }) => at > since && (isRestored || !oldIds.has(by))),
  );
  if (isLatent ? isRenewed : later.some(({ to, how }) => to === undefined || how === 'stopped' || how === 'killed')) return true;
  return finding.code !== 'member-removed' && votersAt(run, finding.from).includes(member) && !votersAt(run, end).includes(member);
}

/** Whether the logs show that the fault has ended, so that its advice no longer applies. */
export function isOver(run: ObservedRun, finding: Finding): boolean {
  const { code, members } = finding;
  const isDisarmed = (alarm: string) => written(run, 'disarmed').some(({ fact }) => fact.alarm === alarm && fact.at >= lastLineOf(finding));
  if (code === 'no-space') return isDisarmed('NOSPACE');
  if (code === 'quorum-lost') return finding.to !== undefined && leaderAt(run, endOfLogs(run)) !== undefined;
  // A restore is a fault only if other members kept their data.
  const isFault = OF_MEMBERS.has(code) || (code === 'cluster-restored' && (finding.others?.length ?? 0) > 0);
  return isFault && members.length > 0 && members.every((member) => isRepaired(run, finding, member));
}

export function endStateOf(run: ObservedRun, findings: readonly Finding[]): EndState {
  const end = endOfLogs(run);
  const voters = votersAt(run, end);
  const damaged = findings.flatMap((finding) =>
    DAMAGE.has(finding.code) ? finding.members.filter((each) => !isRepaired(run, finding, each)) : [],
  );
  const pending = [...pendingVoters(run, end).keys()];
  const intact = voters.filter((voter) => !damaged.includes(voter) && !pending.includes(voter));
  const running = intact.filter((voter) => isAlive(run, voter, end));
  const stopped = intact.filter((voter) => !running.includes(voter));
  const isMajority = (count: number) => 2 * count > voters.length;
  const isListed = run.voters.some(({ fact }) => fact !== undefined);
  // Members without a log may be cut off from the writer and still have a leader.
  const isDoubtful = findings.some(({ code, certainty }) => code === 'quorum-lost' && certainty === 'likely');
  const isLost = isListed && !isMajority(running.length) && !isDoubtful;
  const isHeld = isMajority(running.length) && leaderAt(run, end) !== undefined;
  const labels = (members: readonly Member[]) => members.map(({ label }) => label);
  return {
    quorum: isHeld ? 'held' : isLost ? 'lost' : 'unknown',
    running: labels(running),
    stopped: labels(stopped),
    pending: labels(pending),
    canRegain: isMajority(intact.length + pending.length),
  };
}
