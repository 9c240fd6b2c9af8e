/** Why it happened: every diagnosis that the lines support, the main one first. */
import { isMemoryKill, UNTIMED } from '../facts.ts';
import { largest } from '../lists.ts';
import { DATABASE_DAMAGE, DISK_FAILURE, WAL_DAMAGE } from '../read/values.ts';
import type { ObservedRun } from '../run.ts';
import { DAY, SECOND } from '../time.ts';
import { isEndFoundOnReturn, isLeaderFoundOnReturn } from '../witnesses.ts';
import { clockDifference } from './clock-difference.ts';
import { clusterIdMismatch } from './cluster-id-mismatch.ts';
import { dataInconsistent } from './data-inconsistent.ts';
import { diskStalled } from './disk-stalled.ts';
import { type Code, type Diagnosed, type Finding, lifetimesOf, rangeAt, unseenAt } from './finding.ts';
import { halfOpenLink } from './half-open-link.ts';
import { healthyStart } from './healthy-start.ts';
import { statusOf } from './lasting.ts';
import { leaderCutOff } from './leader-cut-off.ts';
import { leaderDied } from './leader-died.ts';
import { leaderStalled } from './leader-stalled.ts';
import { linkCut, memberCutOff } from './member-cut-off.ts';
import { memberDied } from './member-died.ts';
import { memberRemoved } from './member-removed.ts';
import { membershipChanged } from './membership-changed.ts';
import { overloaded } from './overloaded.ts';
import { plannedRestart } from './planned-restart.ts';
import { quorumLost } from './quorum-lost.ts';
import { clusterForced, clusterRestored, startedEmpty } from './recovery.ts';
import { slowRequests } from './slow-requests.ts';
import { startFailed } from './start-failed.ts';
import { stateWentBack } from './state-went-back.ts';
import { endedWith, followerNeedsSnapshot, leadershipTransferred, memberDataLost, noSpace } from './stated.ts';
import { termInflation } from './term-inflation.ts';
import { clientTlsRefused, tlsRefused } from './tls-refused.ts';
import { unstableLeadership } from './unstable-leadership.ts';
import { votedTwice } from './voted-twice.ts';
import { waitingForMembers } from './waiting-for-members.ts';

/** In order of precedence. Each diagnosis sees the findings of those before it. */
export const DIAGNOSES = {
  'voted-twice': votedTwice,
  'data-inconsistent': dataInconsistent,
  'wal-corrupt': endedWith(WAL_DAMAGE),
  'database-damaged': endedWith(DATABASE_DAMAGE),
  'disk-error': endedWith(DISK_FAILURE),
  'member-data-lost': memberDataLost,
  'started-empty': startedEmpty,
  'start-failed': startFailed,
  'cluster-forced': clusterForced,
  'cluster-restored': clusterRestored,
  'cluster-id-mismatch': clusterIdMismatch,
  'tls-refused': tlsRefused,
  'no-space': noSpace,
  'quorum-lost': quorumLost,
  'disk-stalled': diskStalled,
  'leader-stalled': leaderStalled,
  'leader-cut-off': leaderCutOff,
  'leader-died': leaderDied,
  'link-cut': linkCut,
  'member-cut-off': memberCutOff,
  'half-open-link': halfOpenLink,
  'term-inflation': termInflation,
  'state-went-back': stateWentBack,
  'planned-restart': plannedRestart,
  'leadership-transferred': leadershipTransferred,
  'member-removed': memberRemoved,
  'membership-changed': membershipChanged,
  'follower-needs-snapshot': followerNeedsSnapshot,
  'waiting-for-members': waitingForMembers,
  'member-died': memberDied,
  'client-tls-refused': clientTlsRefused,
  overloaded: overloaded,
  'unstable-leadership': unstableLeadership,
  'slow-requests': slowRequests,
  'clock-difference': clockDifference,
  'healthy-start': healthyStart,
};

export const CODES = Object.keys(DIAGNOSES) as readonly Code[];

/** What is seen when somebody ends the whole cluster, and with it the logs. */
const ENDS = new Set<Code>(['quorum-lost', 'leader-stalled', 'leader-cut-off', 'leader-died', 'member-died']);

function isAtEnd({ members }: ObservedRun, { from, to }: Pick<Finding, 'from' | 'to'>): boolean {
  const end = largest(members.all.map(({ moments }) => moments.at(-1) ?? 0));
  // An excerpt of a few seconds was chosen for what it shows.
  const isLong = members.all.some(({ moments }) => (moments[0] ?? end) < end - 10 * SECOND);
  return isLong && to === undefined && from > end - 2 * SECOND;
}

/** The times of a lab count from the beginning of its test. */
const isLab = ({ end }: ObservedRun): boolean => end < DAY;

/** Names the kills for lack of memory among the ends that a finding is about, and puts their lines first in its proof. */
function withMemoryKills(run: ObservedRun, { members, proof }: Diagnosed): Pick<Finding, 'memoryKills' | 'proof'> | undefined {
  const lines = new Set(proof.filter(isMemoryKill));
  const kills = members.flatMap((member) => {
    const lifetime = lifetimesOf(run, member).find((each) => each.proof.some((fact) => lines.has(fact)));
    return lifetime?.to === undefined ? [] : [{ member: member.label, at: lifetime.to, line: lifetime.proof.slice(0, 1) }];
  });
  if (kills.length === 0) return undefined;
  return {
    memoryKills: kills.map(({ member, at }) => ({ member, at })),
    proof: [...new Set([...kills.flatMap(({ line }) => line), ...proof])],
  };
}

function completed(run: ObservedRun, code: Code, { isLikely, onset, leaderOnsets = [], ...finding }: Diagnosed): Finding {
  const { from, members, proof } = finding;
  const [first] = members;
  // Why a process ended is in its own log.
  const isUnexplained = (code === 'leader-died' || code === 'member-died') && first !== undefined && run.missing.includes(first);
  const wouldTell = finding.wouldTell ?? (isUnexplained ? [first] : isLikely ? unseenAt(run, from) : []);
  const isUntimed = proof[0]?.precision === UNTIMED && proof[0].at === from;
  const range = (ENDS.has(code) ? rangeAt(run, from) : undefined) ?? (isUntimed ? { from, to: undefined } : undefined);
  // People often end an excerpt at the failure, so a lost quorum counts even in the last line.
  const isLast = ENDS.has(code) && code !== 'quorum-lost' && isAtEnd(run, finding);
  const isFoundOnReturn = code === 'member-died' ? isEndFoundOnReturn : isLeaderFoundOnReturn;
  const isEndUndated = ENDS.has(code) && isFoundOnReturn(run, from, finding.to);
  return {
    code,
    certainty: isLikely ? 'likely' : 'shown',
    ...finding,
    // The election timeout of a lab is unknown.
    ...(onset !== undefined && !isLab(run) && { onset }),
    ...(leaderOnsets.length > 0 && !isLab(run) && { leaderOnsets }),
    ...(ENDS.has(code) && withMemoryKills(run, finding)),
    ...(range && { range }),
    ...(isEndUndated && { isEndUndated }),
    ...(wouldTell.length > 0 && { wouldTell }),
    ...(isLast && { isHarmless: true }),
  };
}

export function diagnose(run: ObservedRun): readonly Finding[] {
  const findings: Finding[] = [];
  if (run.members.all.length === 0) return findings;
  const isLast = (finding: Finding): boolean => ENDS.has(finding.code) && isAtEnd(run, finding);
  for (const code of CODES) {
    for (const finding of [DIAGNOSES[code](run, findings) ?? []].flat().map((each) => completed(run, code, each))) {
      if (!isLast(finding) || !findings.some(isLast)) findings.push(finding);
    }
  }
  const lasting = new Set(findings.filter((finding) => !finding.isHarmless && statusOf(run, finding) === 'lasting'));
  const rankOf = ({ code, isHarmless }: Finding): number =>
    CODES.indexOf(isHarmless === true && code !== 'slow-requests' ? 'overloaded' : code);
  findings.sort((a, b) => Number(lasting.has(b)) - Number(lasting.has(a)) || rankOf(a) - rankOf(b));
  // The test of a lab does one thing after the other, and that is the order to read them in.
  const hasTestFaults = run.members.all.some(({ facts }) => facts.some(({ type }) => type === 'network'));
  return hasTestFaults ? findings.sort((a, b) => (a.code === 'voted-twice' ? -1 : a.from - b.from)) : findings;
}
