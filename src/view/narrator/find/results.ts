/** Decides which differences between the accounts of two runs are results of the change, and not the change itself or chance. */
import type { NodeId } from '#raft';
import type { Pair } from '#sim';
import type { Account } from '../../summary/account.ts';
import { type Aspect, type Difference, differences } from '../../summary/differences.ts';
import { WRITES_UNDER_WAY } from '../../summary/returns.ts';

/** After a violation, no entry can be relied on as committed. */
const OF_COMMITS: readonly Aspect[] = ['behind', 'past-lag', 'commit', 'values'];
/** A smaller gap between two counts of steady writes can come from jitter. */
const LEAST_GAP = 10;
const OF_FOLLOWERS: readonly Aspect[] = ['behind', 'past-lag', 'snapshot'];

/** Between branches, other commands are the point. Elsewhere, what the change does by itself is no result. */
export function resultDifferences(accounts: Pair<Account>, isBranch: boolean): readonly Difference[] {
  const [first, second] = accounts;
  const hasViolation = accounts.some(({ violations }) => violations.length > 0);
  // A write that was executed twice shows only in the values.
  const keepsValues = accounts.every(({ violations }) => violations.every(({ property }) => property === 'exactly-once'));
  const isUnreliable = (aspect: Aspect): boolean => hasViolation && OF_COMMITS.includes(aspect) && !(aspect === 'values' && keepsValues);
  const haveSameSteadyWrites = `${first.steady.intervals}` === `${second.steady.intervals}`;
  const haveSameWrites = first.requests.length === second.requests.length && haveSameSteadyWrites;
  const isGiven: Partial<Record<Aspect, boolean>> = {
    requests: true,
    members: true,
    values: !haveSameWrites,
  };
  const isResult = (aspect: Aspect, id: NodeId): boolean => {
    const [ours, theirs] = [first.nodes[id - 1], second.nodes[id - 1]];
    if (ours === undefined || theirs === undefined) return false;
    const both = [ours, theirs];
    if (aspect === 'status') return isBranch || both.some(({ status }) => status === 'stopped');
    if (aspect === 'terms') return both.every(({ status }) => status === 'running');
    const lacksFarMore = aspect === 'behind' && Math.abs(ours.lacks - theirs.lacks) > WRITES_UNDER_WAY;
    const counts = isBranch && both.some(({ status }) => status === 'running');
    if (!both.every(({ isMember, status }) => isMember && (counts || lacksFarMore || status === 'running'))) return false;
    // If one run has a write less, a follower that is cut off there only has less to lack.
    return aspect !== 'behind' || (ours.lacks !== theirs.lacks && (isBranch || haveSameWrites || both.some(({ lag }) => lag)));
  };
  // That steady writes were switched on or off is worth a contrast only if nothing has followed from it.
  const isOwnEffect = ({ aspect }: Difference): number => Number(aspect === 'steady' && !haveSameSteadyWrites && !isBranch);
  const found = differences(accounts);
  const ofPace = hasOtherPace(accounts) && haveSameSteadyWrites && found.every(({ aspect }) => aspect !== 'steady');
  const ranked = [...found, ...(ofPace ? [{ aspect: 'steady', nodes: [] } as const] : [])].toSorted(
    (a, b) => isOwnEffect(a) - isOwnEffect(b),
  );
  return ranked.flatMap(({ aspect, nodes }) => {
    if ((!isBranch && isGiven[aspect]) || isUnreliable(aspect)) return [];
    const results = nodes.filter((id) => isResult(aspect, id));
    return nodes.length === 0 || results.length > 0 ? { aspect, nodes: results } : [];
  });
}

/** Where one leader has served all the time, no election excuses a gap between the counts of steady writes. */
function hasOtherPace(accounts: Pair<Account>): boolean {
  const counts = accounts.map(({ steady }) => steady.acknowledged);
  const [least, most] = [Math.min(...counts), Math.max(...counts)];
  return accounts.every(({ outages, wins }) => outages.length === 0 && wins.length === 1) && most - least > Math.max(LEAST_GAP, most / 3);
}

/**
 * Drops the differences that another winner explains. Under the same faults, it depends on the leader which follower is behind a faulty
 * link, and who wins is chance.
 */
export function withoutChance([first, second]: Pair<Account>, found: readonly Difference[]): readonly Difference[] {
  const haveSameWinners = first.wins.every(({ node }, position) => node === second.wins[position]?.node);
  return haveSameWinners ? found : found.filter(({ aspect }) => !OF_FOLLOWERS.includes(aspect));
}
