/** Finds the requests that end differently in two runs, each with the reason that only one run has. */
import { mapPair, type Pair, paceOf, SIDES } from '#sim';
import type { RequestFate } from '../../summary/facts.ts';
import { type Candidate, type Claim, found } from '../claims/claim.ts';
import type { Contrast } from './contrasts.ts';
import type { Range } from './range.ts';
import { lostForwarding } from './reasons/lost-messages.ts';
import { tooFewCopies } from './reasons/writes.ts';
import type { RequestPair } from './request-pairs.ts';
import { resultOf } from './requests.ts';

const inBoth = (requests: readonly RequestPair[]): readonly Pair<RequestFate>[] =>
  requests.flatMap(([ours, theirs]) => (ours === undefined || theirs === undefined ? [] : [[ours, theirs] as const]));

const keyOf = ({ kind }: RequestFate): string | undefined => ('op' in kind ? kind.op.key : undefined);

/** A stale read comes first, and then the latest request. */
export function requestContrasts(ranges: Pair<Range>, requests: readonly RequestPair[]): readonly Contrast[] {
  const pairs = inBoth(requests);
  const earlySide = (pair: Pair<RequestFate>) =>
    SIDES.find((side) => isEarly(ranges[side], pair[side]) && pair[1 - side]?.refused === undefined);
  const failedAlone = pairs.filter(([ours, theirs]) => (ours.committed === undefined) !== (theirs.committed === undefined));
  const isStale = (pair: Pair<RequestFate>): number => Number(pair.some(({ answered }) => answered?.isStale));
  const ranked = pairs.toReversed().sort((a, b) => isStale(b) - isStale(a));
  return ranked.flatMap((pair): readonly Contrast[] => {
    const side = earlySide(pair);
    // Such a request shows only that the first election took longer.
    if (side !== undefined) {
      const claims = mapPair(pair, (request, own): readonly Claim[] => [
        own === side ? { type: 'too-early', request } : resultOf(ranges[own], request),
      ]);
      return [{ role: 'other-leader', side, claims }];
    }
    // A read that misses an earlier write only repeats that write's fate.
    const missesWrite = ([write]: Pair<RequestFate>): boolean =>
      write.kind.type === 'write' && keyOf(write) === keyOf(pair[0]) && write.frame < pair[0].frame;
    if (
      pair.every(({ kind, answered }) => kind.type === 'read' && answered?.result.ok && !answered.isStale) &&
      failedAlone.some(missesWrite)
    )
      return [];
    const claims = mapPair(pair, (fate, own) => explainedResult(ranges[own], fate, pair[own === 0 ? 1 : 0]));
    return [{ role: 'other-verdict', side: pair[0].answered?.isStale ? 0 : 1, claims }];
  });
}

/** A slower run may also have refused an early request, which a contrast of times must not hide. */
export function withEarlyRequest(contrast: Contrast, ofRequests: readonly Contrast[]): Contrast {
  const early = ofRequests.find(({ claims, side }) => claims[side][0]?.type === 'too-early');
  if (early === undefined) return contrast;
  return { ...contrast, claims: mapPair(contrast.claims, (own, side) => (side === early.side ? [...own, ...early.claims[side]] : own)) };
}

function isEarly({ summary: { leaders } }: Range, { refused }: RequestFate): boolean {
  return refused !== undefined && leaders[0] !== undefined && refused.frame < leaders[0].frame;
}

/** A result gets its reason only if the other run does not share it, so that a reason alone is no contrast. */
function explainedResult(range: Range, fate: RequestFate, other: RequestFate): readonly Claim[] {
  const result = resultOf(range, fate);
  if (result.type !== 'verdict') return [result];
  const { verdict } = result;
  if (verdict === 'refused' && fate.refused !== undefined && other.refused === undefined)
    return found(stepDownBefore(range, fate), { type: 'refused-because', requests: [fate], cause: fate.refused, naming: 'names' });
  if (verdict === 'committed' && fate.answered?.result.ok && other.committed !== undefined && other.answered === undefined)
    return [{ ...result, verdict: 'acknowledged' }];
  const failsAlone = verdict === 'uncommitted' && other.committed !== undefined;
  return found(result, failsAlone && (lostForwarding(range, fate) ?? tooFewCopies(range, fate)));
}

/** A node that knows no leader may have been the leader itself, until it gave up for lack of a quorum. */
function stepDownBefore({ summary }: Range, { refused }: RequestFate): Candidate {
  const leadership = summary.leaders.findLast(({ node, frame }) => node === refused?.node && frame < refused.frame);
  const hasGivenUp = refused?.reason === 'no-leader' && leadership?.end?.cause === 'no-quorum' && leadership.end.frame < refused.frame;
  return hasGivenUp ? { type: 'leadership', leadership } : undefined;
}

/** Finds a write that one run had long committed when a later request came, and that the other committed only with that request's entry. */
export function commitContrasts(ranges: Pair<Range>, requests: readonly RequestPair[]): readonly Contrast[] {
  const pairs = inBoth(requests);
  for (const side of SIDES) {
    const other = side === 0 ? 1 : 0;
    const { run, summary } = ranges[side];
    const byCommit = Map.groupBy(pairs, (pair) => pair[side].committed?.frame);
    for (const [commit, [write, later]] of byCommit) {
      if (commit === undefined || write?.[side].kind.type !== 'write' || later === undefined) continue;
      const win = summary.leaders.findLast(({ frame }) => frame < commit)?.frame ?? 0;
      const idle = run.frame(later[side].frame).time - run.frame(win).time;
      const hasWaited = write[side].frame < win && idle > paceOf(run.setup()).election;
      if (!hasWaited || (write[other].committed?.frame ?? Number.POSITIVE_INFINITY) > later[other].frame) continue;
      const claims = mapPair(write, (request, own): readonly Claim[] => [
        { type: 'commit-order', request, later: later[own], hasWaited: own === side },
      ]);
      return [{ role: 'other-entry', side, claims }];
    }
  }
  return [];
}
