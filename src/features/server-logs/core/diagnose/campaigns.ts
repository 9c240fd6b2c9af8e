/** Diagnoses an isolated member or a cut link from a member's failed campaigns, and from which peers received its requests. */
import type { FactOf } from '../facts.ts';
import { between } from '../lists.ts';
import type { Member } from '../members.ts';
import { type ObservedRun, written } from '../run.ts';
import { type Micros, SECOND } from '../time.ts';
import {
  covers,
  type Diagnosis,
  endedPeers,
  explains,
  type Finding,
  hasLogAt,
  isAlive,
  isLeaderUnknown,
  leaderAt,
  linkTroubles,
  listed,
  silenceBefore,
  votersAt,
} from './finding.ts';

type Campaign = FactOf<'campaign'>;

/** A voter logs a vote request within this time of the campaign. */
const AT_ONCE = SECOND;
/** The fewest consecutive campaigns that count as a series. */
const MIN_SERIES = 3;
/** The most campaigns whose responses are quoted as proof. */
const MOST_PROOF = 10;

/** Returns the member's series of campaigns. A series ends when the member restarts or follows a leader. */
function seriesOf(run: ObservedRun, member: Member): readonly (readonly Campaign[])[] {
  const allSeries: Campaign[][] = [[]];
  let followed: Member | undefined;
  for (const fact of member.facts) {
    if (fact.type === 'raft-start' || (fact.type === 'follows' && fact.leader !== undefined)) {
      followed = fact.type === 'follows' ? run.members.of(fact.leader ?? '') : undefined;
      if (allSeries.at(-1)?.length !== 0) allSeries.push([]);
    }
    if (fact.type === 'follows' && fact.leader === undefined) followed ??= run.members.of(fact.was ?? '');
    if (fact.type !== 'campaign' || fact.at < run.settledAt) continue;
    const leader = leaderAt(run, fact.at);
    // Other diagnoses cover a cluster without a leader, a member that was the leader, and one that was cut off with an old leader.
    const isLeaderless = leader === undefined && !isLeaderUnknown(run, fact.at);
    const wasLeader = (leader ?? followed) === member;
    const followedOldLeader = leader !== undefined && followed !== undefined && followed !== leader;
    if (isLeaderless || wasLeader || followedOldLeader) continue;
    allSeries.at(-1)?.push(fact);
  }
  return allSeries.filter((series) => series.length >= MIN_SERIES);
}

/** Returns, for a campaign, the last line of each voter that ignored the request because it had a leader. */
type Refusals = (campaign: Campaign) => ReadonlyMap<Member | undefined, FactOf<'answered'>>;

function refusalsOf(run: ObservedRun, member: Member): Refusals {
  const all = written(run, 'answered').filter(({ fact }) => fact.answer === 'ignored' && run.members.of(fact.candidate) === member);
  return ({ at }) => new Map(between(all, at - AT_ONCE, at + AT_ONCE, ({ fact }) => fact.at).map((answer) => [answer.member, answer.fact]));
}

interface FailedSeries {
  readonly member: Member;
  /** The campaigns of the series, in time order. */
  readonly row: readonly Campaign[];
  readonly from: Micros;
  readonly to: Micros;
  readonly isLikely: boolean;
}

/**
 * Finds failed campaigns that at least one running voter did not receive. With `isHeard`, it reports those that other voters did receive,
 * which indicates a cut link. Otherwise it reports those of a member that is isolated.
 */
export function failedCampaigns(run: ObservedRun, found: readonly Finding[], isHeard: boolean): ReturnType<Diagnosis> {
  // A wrong cluster ID or a TLS error already explains why the member reaches no one.
  if (explains(found, 'cluster-id-mismatch', 'tls-refused')) return undefined;
  // Campaigns during a stall of the leader do not show that the candidate is cut off.
  const stall = found.find(({ code }) => code === 'leader-stalled');
  const allSeries = run.members.all.flatMap((member) => {
    const refusals = refusalsOf(run, member);
    return seriesOf(run, member).flatMap((series): readonly FailedSeries[] => {
      const [first, last] = [series[0], series.at(-1)];
      if (first === undefined || last === undefined) return [];
      if (stall?.to !== undefined && first.at > stall.from && first.at < stall.to) return [];
      const others = votersAt(run, first.at).filter((voter) => voter !== member && isAlive(run, voter, first.at));
      const heardBy = series.map((campaign) => refusals(campaign).size);
      const isMost = (least: number) => 2 * heardBy.filter((count) => count >= least).length > series.length;
      if (isMost(Math.max(1, others.length))) return [];
      const troubles = linkTroubles(run, member, first.at - LOGGED_WITHIN, last.at + LOGGED_WITHIN);
      const unreached = new Set(troubles.flatMap(({ peer, fact: { why } }) => (why === 'silence' || why === 'unreachable' ? [peer] : [])));
      const leader = leaderAt(run, first.at);
      const isComplete = others.every((other) => hasLogAt(run, other, first.at));
      if (leader === undefined && !isComplete && !looksCutOff(run, found, member, series, unreached)) return [];
      // If a voter's log is missing, only the member's own connection errors distinguish one cut link from isolation.
      const isOneLink =
        isMost(1) || (!isComplete && unreached.size === 1 && others.length > 1 && (leader === undefined || unreached.has(leader)));
      const isLikely = !isComplete || (leader === undefined && !others.every((other) => covers(other, first.at, last.at)));
      return isOneLink === isHeard ? [{ member, row: series, from: first.at, to: last.at, isLikely }] : [];
    });
  });
  const [first] = allSeries;
  if (first === undefined) return undefined;
  // Members whose series overlap were cut off together.
  const same = isHeard ? [first] : allSeries.filter(({ from, to }) => from < first.to && to > first.from);
  const members = [...new Set(same.map(({ member }) => member)), ...(isHeard ? listed(leaderAt(run, first.from)) : [])];
  const ends = same.flatMap(({ row: series }) => [series[0], series.at(-1)]).filter((campaign) => campaign !== undefined);
  const refusals = refusalsOf(run, first.member);
  const proof = [...ends, ...first.row.slice(0, MOST_PROOF).flatMap((campaign) => [...refusals(campaign).values()])];
  const count = allSeries.filter(({ member }) => member === first.member).length;
  const onset = silenceBefore(run, first.member, first.from);
  return { from: first.from, onset, to: first.to, members, count, isLikely: first.isLikely, proof };
}

/** A lost connection is logged within this time. */
const LOGGED_WITHIN = 10 * SECOND;

/**
 * Returns whether the member's own log points to a fault of its network: no peer answers it, and either its connections time out or it lost
 * a leader whose process kept running.
 */
function looksCutOff(
  run: ObservedRun,
  found: readonly Finding[],
  member: Member,
  series: readonly Campaign[],
  unreached: ReadonlySet<Member>,
): boolean {
  // When the network heals, answers to earlier requests arrive.
  const [from = 0, to = from] = [series[0]?.at, series[MIN_SERIES - 1]?.at];
  if (explains(found, 'quorum-lost', 'leader-died', 'disk-stalled')) return false;
  if (endedPeers(run, member, from, to).size > 0) return false;
  const own = between(member.facts, from - AT_ONCE, to, ({ at }) => at);
  if (own.some((fact) => fact.type === 'answered' || (fact.type === 'heard' && run.members.of(fact.from) !== member))) return false;
  return unreached.size > 0 || own.some((fact) => fact.type === 'follows' && fact.was !== undefined);
}
