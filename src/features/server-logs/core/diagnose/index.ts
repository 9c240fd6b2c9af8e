/** Why it happened: every diagnosis that the lines support, the main one first. */
import { largest } from '../lists.ts';
import type { ObservedRun } from '../run.ts';
import { SECOND } from '../time.ts';
import { clockDifference } from './clock-difference.ts';
import { clusterIdMismatch } from './cluster-id-mismatch.ts';
import { dataInconsistent } from './data-inconsistent.ts';
import { databaseDamaged } from './database-damaged.ts';
import { diskError } from './disk-error.ts';
import { diskStalled } from './disk-stalled.ts';
import { CODES, type Code, type Diagnosis, type Finding, unseenAt } from './finding.ts';
import { followerNeedsSnapshot } from './follower-needs-snapshot.ts';
import { halfOpenLink } from './half-open-link.ts';
import { healthyStart } from './healthy-start.ts';
import { leaderCutOff } from './leader-cut-off.ts';
import { leaderDied } from './leader-died.ts';
import { leaderStalled } from './leader-stalled.ts';
import { leadershipTransferred } from './leadership-transferred.ts';
import { linkCut } from './link-cut.ts';
import { memberCutOff } from './member-cut-off.ts';
import { memberDataLost } from './member-data-lost.ts';
import { memberDied } from './member-died.ts';
import { memberRemoved } from './member-removed.ts';
import { membershipChanged } from './membership-changed.ts';
import { noSpace } from './no-space.ts';
import { overloaded } from './overloaded.ts';
import { plannedRestart } from './planned-restart.ts';
import { quorumLost } from './quorum-lost.ts';
import { clusterForced, clusterRestored } from './recovery.ts';
import { slowRequests } from './slow-requests.ts';
import { startFailed } from './start-failed.ts';
import { stateWentBack } from './state-went-back.ts';
import { termInflation } from './term-inflation.ts';
import { clientTlsRefused, tlsRefused } from './tls-refused.ts';
import { unstableLeadership } from './unstable-leadership.ts';
import { votedTwice } from './voted-twice.ts';
import { waitingForMembers } from './waiting-for-members.ts';
import { walCorrupt } from './wal-corrupt.ts';

const DIAGNOSES: Readonly<Record<Code, Diagnosis>> = {
  'voted-twice': votedTwice,
  'data-inconsistent': dataInconsistent,
  'start-failed': startFailed,
  'cluster-forced': clusterForced,
  'cluster-restored': clusterRestored,
  'client-tls-refused': clientTlsRefused,
  'slow-requests': slowRequests,
  'wal-corrupt': walCorrupt,
  'database-damaged': databaseDamaged,
  'disk-error': diskError,
  'member-data-lost': memberDataLost,
  'cluster-id-mismatch': clusterIdMismatch,
  'no-space': noSpace,
  'quorum-lost': quorumLost,
  'disk-stalled': diskStalled,
  'leader-stalled': leaderStalled,
  'leader-cut-off': leaderCutOff,
  'leader-died': leaderDied,
  'link-cut': linkCut,
  'member-cut-off': memberCutOff,
  'half-open-link': halfOpenLink,
  'tls-refused': tlsRefused,
  'term-inflation': termInflation,
  'state-went-back': stateWentBack,
  'planned-restart': plannedRestart,
  'leadership-transferred': leadershipTransferred,
  'membership-changed': membershipChanged,
  'member-removed': memberRemoved,
  'follower-needs-snapshot': followerNeedsSnapshot,
  'waiting-for-members': waitingForMembers,
  'member-died': memberDied,
  overloaded: overloaded,
  'unstable-leadership': unstableLeadership,
  'clock-difference': clockDifference,
  'healthy-start': healthyStart,
};

/** What is seen when somebody ends the whole cluster, and with it the logs. */
const ENDS = new Set<Code>(['quorum-lost', 'leader-stalled', 'leader-cut-off', 'leader-died', 'member-died']);

function isAtEnd({ members }: ObservedRun, { from, to }: Pick<Finding, 'from' | 'to'>): boolean {
  const end = largest(members.all.map(({ moments }) => moments.at(-1) ?? 0));
  // An excerpt of a few seconds was chosen for what it shows.
  const isLong = members.all.some(({ moments }) => (moments[0] ?? end) < end - 10 * SECOND);
  return isLong && to === undefined && from > end - 2 * SECOND;
}

export function diagnose(run: ObservedRun): readonly Finding[] {
  const findings: Finding[] = [];
  if (run.members.all.length === 0) return findings;
  for (const code of CODES) {
    const finding = DIAGNOSES[code](run, findings);
    if (finding === undefined) continue;
    const isLast = isAtEnd(run, finding) && ENDS.has(code);
    // Once is enough.
    if (isLast && findings.some((each) => ENDS.has(each.code) && isAtEnd(run, each))) continue;
    const [first] = finding.members;
    // Why a process ended is in its own log.
    const isUnexplained = (code === 'leader-died' || code === 'member-died') && first !== undefined && run.missing.includes(first);
    const { isLikely, ...rest } = finding;
    const wouldTell = finding.wouldTell ?? (isUnexplained ? [first] : isLikely ? unseenAt(run, finding.from) : []);
    findings.push({
      code,
      certainty: isLikely ? 'likely' : 'shown',
      ...rest,
      ...(wouldTell.length > 0 ? { wouldTell } : {}),
      ...(isLast ? { isHarmless: true } : {}),
    });
  }
  const rankOf = ({ code, isHarmless }: Finding) => CODES.indexOf(isHarmless === true && code !== 'slow-requests' ? 'overloaded' : code);
  findings.sort((a, b) => rankOf(a) - rankOf(b));
  // The test of a lab does one thing after the other, and that is the order to read them in.
  const isLab = run.members.all.some(({ facts }) => facts.some(({ type }) => type === 'network'));
  return isLab ? findings.sort((a, b) => (a.code === 'voted-twice' ? -1 : a.from - b.from)) : findings;
}
