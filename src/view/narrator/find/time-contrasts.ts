/** Finds the clear differences in time between two runs. Jitter and luck alone give none. */
import { mapPair, otherSide, type Pair, SIDES } from '#sim';
import type { RequestFate } from '../../summary/facts.ts';
import { faultsAt, outagesOf } from '../../summary/summary.ts';
import { isClearlySlower, outageTiming, requestTiming, startTiming, type Timing } from '../../summary/timings.ts';
import { type Candidate, found } from '../claims/claim.ts';
import type { Compared, Contrast } from './contrasts.ts';
import type { Range } from './range.ts';
import type { RequestPair } from './request-pairs.ts';
import { isSlowFault, outagesClaim, took, typicalWrite, writesTake } from './time.ts';

export interface TimeContrast extends Contrast {
  readonly subject: 'outage' | 'latency' | 'start';
}

/** Returns at most one contrast for each subject, the most important first. With `areAlike`, both runs have the same commands. */
export function timeContrasts(compared: Compared, requests: readonly RequestPair[], areAlike: boolean): readonly TimeContrast[] {
  const { ranges } = compared;
  // After a violation, how soon an entry was committed means nothing.
  if (ranges.some(({ summary }) => summary.violations.length > 0)) return [];
  const ofRequests = (pair: RequestPair, claimOf: (range: Range, request: RequestFate) => Candidate): TimeContrast | undefined => {
    if (!areComparable(ranges, pair, areAlike)) return undefined;
    const timings = mapPair(pair, (request, side) => request && requestTiming(ranges[side].run, request));
    return contrastOf('latency', timings, () => mapPair(pair, (request, side) => request && claimOf(ranges[side], request)));
  };
  let latency = ofRequests(
    mapPair(ranges, (range) => typicalWrite(range, range.to)),
    writesTake,
  );
  for (const pair of requests.toReversed()) latency ??= ofRequests(pair, took);
  return [outageContrast(compared, areAlike), latency, startContrast(ranges)].filter((contrast) => contrast !== undefined);
}

/** The sentence of the slower run is the headline. */
function contrastOf(
  subject: TimeContrast['subject'],
  timings: Pair<Timing | undefined>,
  claims: () => Pair<Candidate>,
): TimeContrast | undefined {
  const side = SIDES.find((each) => {
    const [own, other] = [timings[each], timings[otherSide(each)]];
    return own !== undefined && other !== undefined && isClearlySlower(own, other);
  });
  const [ours, theirs] = side === undefined ? [] : claims();
  return side === undefined || !ours || !theirs ? undefined : { subject, role: 'other-time', side, claims: [found(ours), found(theirs)] };
}

function outageContrast({ ranges, accounts }: Compared, areAlike: boolean): TimeContrast | undefined {
  const [first, second] = mapPair(accounts, ({ outages }, side) => outageTiming(ranges[side].run.setup(), outages));
  // Under the same commands, how often a needless election happens is chance, so a few more of them prove nothing.
  const hasOtherCount = accounts[0].outages.length !== accounts[1].outages.length;
  if (areAlike && hasOtherCount && Math.abs(first.least - second.least) < accounts[0].timeout) return undefined;
  return contrastOf('outage', [first, second], () => mapPair(accounts, ({ outages }) => outagesClaim(outages)));
}

function startContrast(ranges: Pair<Range>): TimeContrast | undefined {
  const times = mapPair(ranges, ({ run, to }) => {
    const first = outagesOf(run, to).firstService;
    return first !== undefined && first.frame <= to ? first.time : undefined;
  });
  const timings = mapPair(times, (time, side) => (time === undefined ? undefined : startTiming(ranges[side].run.setup(), time)));
  return contrastOf('start', timings, () => mapPair(times, (time = 0) => ({ type: 'first-leader', time })));
}

function areComparable(ranges: Pair<Range>, [ours, theirs]: RequestPair, areAlike: boolean): boolean {
  if (ours === undefined || theirs === undefined) return false;
  // That a read was served in another way says more than its time.
  if (ours.answered?.service?.way !== theirs.answered?.service?.way) return false;
  // On uneven links or disks, a time depends on who leads, which is chance.
  const isUneven = mapPair([ours, theirs], ({ frame }, side) => faultsAt(ranges[side].run, frame).some(isSlowFault)).every(Boolean);
  const leaderOf = ({ committed, answered }: RequestFate): number | undefined => committed?.node ?? answered?.service?.leader;
  return !areAlike || !isUneven || leaderOf(ours) === leaderOf(theirs);
}
