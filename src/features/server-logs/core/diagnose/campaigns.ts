/** Campaigns in vain of one member while another one led, and who heard them. */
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

/** A request that arrives leaves a line at once. */
const AT_ONCE = SECOND;
const ROW = 3;
/** Campaigns whose answers are shown. */
const MOST_PROOF = 10;

/** Campaigns between two leaders that the member heard. */
function rowsOf(run: ObservedRun, member: Member): readonly (readonly Campaign[])[] {
  const rows: Campaign[][] = [[]];
  let followed: Member | undefined;
  for (const fact of member.facts) {
    if (fact.type === 'raft-start' || (fact.type === 'follows' && fact.leader !== undefined)) {
      followed = fact.type === 'follows' ? run.members.of(fact.leader ?? '') : undefined;
      if (rows.at(-1)?.length !== 0) rows.push([]);
    }
    if (fact.type === 'follows' && fact.leader === undefined) followed ??= run.members.of(fact.was ?? '');
    if (fact.type !== 'campaign' || fact.at < run.settledAt) continue;
    const leader = leaderAt(run, fact.at);
    // Who was cut off together with an old leader has a trouble of another name.
    const isElsewhere =
      leader === undefined ? !isLeaderUnknown(run, fact.at) || followed === member : leader === member || (followed ?? leader) !== leader;
    if (isElsewhere) continue;
    rows.at(-1)?.push(fact);
  }
  return rows.filter((row) => row.length >= ROW);
}

/** The answers of those who hear a leader, the last one of each. */
type Refusals = (campaign: Campaign) => ReadonlyMap<Member | undefined, FactOf<'answered'>>;

function refusalsOf(run: ObservedRun, member: Member): Refusals {
  const all = written(run, 'answered').filter(({ fact }) => fact.answer === 'ignored' && run.members.of(fact.candidate) === member);
  return ({ at }) => new Map(between(all, at - AT_ONCE, at + AT_ONCE, ({ fact }) => fact.at).map((answer) => [answer.member, answer.fact]));
}

interface InVain {
  readonly member: Member;
  readonly row: readonly Campaign[];
  readonly from: Micros;
  readonly to: Micros;
  readonly isLikely: boolean;
}

/** `isHeard`: some member that hears the leader refuses most of them, but not all do. */
export function failedCampaigns(run: ObservedRun, found: readonly Finding[], isHeard: boolean): ReturnType<Diagnosis> {
  // To those of another cluster it cannot speak.
  if (explains(found, 'cluster-id-mismatch', 'tls-refused')) return undefined;
  // Who asks those that stand still is not cut off.
  const stall = found.find(({ code }) => code === 'leader-stalled');
  const rows = run.members.all.flatMap((member) => {
    const refusals = refusalsOf(run, member);
    return rowsOf(run, member).flatMap((row): readonly InVain[] => {
      const [first, last] = [row[0], row.at(-1)];
      if (first === undefined || last === undefined) return [];
      if (stall?.to !== undefined && first.at > stall.from && first.at < stall.to) return [];
      const others = votersAt(run, first.at).filter((voter) => voter !== member && isAlive(run, voter, first.at));
      const heardBy = row.map((campaign) => refusals(campaign).size);
      const isMost = (least: number) => 2 * heardBy.filter((count) => count >= least).length > row.length;
      if (isMost(Math.max(1, others.length))) return [];
      const troubles = linkTroubles(run, member, first.at - NOTICED, last.at + NOTICED);
      const unreached = new Set(troubles.flatMap(({ peer, fact: { why } }) => (why === 'silence' || why === 'unreachable' ? [peer] : [])));
      const leader = leaderAt(run, first.at);
      const isComplete = others.every((other) => hasLogAt(run, other, first.at));
      if (leader === undefined && !isComplete && !looksCutOff(run, found, member, row, unreached)) return [];
      // Without the log of the member that heard it, only its own lost connections tell one link from all.
      const isOneLink =
        isMost(1) || (!isComplete && unreached.size === 1 && others.length > 1 && (leader === undefined || unreached.has(leader)));
      const isLikely = !isComplete || (leader === undefined && !others.every((other) => covers(other, first.at, last.at)));
      return isOneLink === isHeard ? [{ member, row, from: first.at, to: last.at, isLikely }] : [];
    });
  });
  const [first] = rows;
  if (first === undefined) return undefined;
  // Several are cut off together.
  const same = isHeard ? [first] : rows.filter(({ from, to }) => from < first.to && to > first.from);
  const members = [...new Set(same.map(({ member }) => member)), ...(isHeard ? listed(leaderAt(run, first.from)) : [])];
  const ends = same.flatMap(({ row }) => [row[0], row.at(-1)]).filter((campaign) => campaign !== undefined);
  const refusals = refusalsOf(run, first.member);
  const proof = [...ends, ...first.row.slice(0, MOST_PROOF).flatMap((campaign) => [...refusals(campaign).values()])];
  const count = rows.filter(({ member }) => member === first.member).length;
  const onset = silenceBefore(run, first.member, first.from);
  return { from: first.from, onset, to: first.to, members, count, isLikely: first.isLikely, proof };
}

/** A lost connection is logged within this time. */
const NOTICED = 10 * SECOND;

/** Whether one member's log points to its own network: nobody answers it, and its peers time out or it lost a leader whose process went on. */
function looksCutOff(
  run: ObservedRun,
  found: readonly Finding[],
  member: Member,
  row: readonly Campaign[],
  unreached: ReadonlySet<Member>,
): boolean {
  // When the network heals, answers to earlier requests arrive.
  const [from = 0, to = from] = [row[0]?.at, row[ROW - 1]?.at];
  if (explains(found, 'quorum-lost', 'leader-died', 'disk-stalled')) return false;
  if (endedPeers(run, member, from, to).size > 0) return false;
  const own = between(member.facts, from - AT_ONCE, to, ({ at }) => at);
  if (own.some((fact) => fact.type === 'answered' || (fact.type === 'heard' && run.members.of(fact.from) !== member))) return false;
  return unreached.size > 0 || own.some((fact) => fact.type === 'follows' && fact.was !== undefined);
}
