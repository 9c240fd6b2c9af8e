/** Checks the claims about latencies and outages. */
import { hasMajority, serverAt as linkedLeaderAt, roundTripOf, siteNameOf, winsOf } from '../changes-oracle.testkit.ts';
import { lastEntryOf } from '../evidence.testkit.ts';
import { servesWithout } from './followers.testkit.ts';
import { steadyRequests } from './requests.testkit.ts';
import { acknowledges, at, isMajorityOfNodes, isSlowLink } from './shared.testkit.ts';

const sum = (numbers) => numbers.reduce((total, number) => total + number, 0);

/** Returns the leader that can commit. A follower that waits for a snapshot which cannot arrive does not count. */
function serverAt(run, frame) {
  const leader = linkedLeaderAt(run, frame);
  const then = at(run, frame.number);
  const counts = (node) => node === leader || (acknowledges(then, leader)(node) && node.term <= leader.term);
  return leader && isMajorityOfNodes(then, leader, counts) ? leader : undefined;
}

/** Adds up the time from `start` to `end` during which the frames pass. */
function timeWith(run, { start, end }, passes) {
  const lengthOf = ({ number, time }) => Math.min(end, run.frames[number + 1]?.time ?? end) - Math.max(start, time);
  return sum(run.frames.map((frame) => (lengthOf(frame) > 0 && passes(frame) ? lengthOf(frame) : 0)));
}

/** Returns the time at which the leader of the step before began its fsync, if that has kept it from sending a heartbeat. */
function stallBefore(run, { number, time }, notBefore) {
  const leader = serverAt(run, run.frames[number - 1]);
  if (!leader?.saving) return undefined;
  let first = number - 1;
  while (serverAt(run, run.frames[first - 1])?.flushDue === leader.flushDue && run.node(leader.id, first - 1).saving) first -= 1;
  const since = Math.max(notBefore, run.frames[first].time);
  return time - since > run.setup.tick * run.setup.heartbeatTick ? since : undefined;
}

/** Lists all outages of the run as `{ start, stall, end, endStep }`. `stall` is the earlier start that a deposed leader's fsync may give one. */
function scanOutages(run) {
  const outages = [];
  let [open, hasServed] = [undefined, false];
  for (const frame of run.frames.slice(1)) {
    const leader = serverAt(run, frame);
    hasServed = !frame.manual && (hasServed || leader !== undefined);
    const takesWrites = leader?.leadTransferee === 0;
    if (!hasServed && open) {
      outages.pop();
      open = undefined;
    } else if (hasServed && !open && !takesWrites) {
      open = { start: frame.time, stall: stallBefore(run, frame, outages.at(-1)?.end ?? 0), end: run.end ?? run.last.time };
      outages.push(open);
    } else if (open && takesWrites) {
      const { index, term } = lastEntryOf(leader);
      const hasCommitted = leader.commit > run.node(leader.id, frame.number - 1).commit;
      if (frame.time > open.start && !hasCommitted && leader.commit < index && term === leader.term) continue;
      Object.assign(open, { end: frame.time, endStep: frame.number });
      open = undefined;
    }
  }
  return outages;
}

/** True if an outage has ended in the range, and a client was active during it. Even a short one is then news. */
export function endsFeltOutage(run) {
  const isFelt = ({ start, endStep }) =>
    run.frames[endStep].steady?.every > 0 || run.requests.some(({ step }) => step <= endStep && run.frames[step].time >= start);
  return scanOutages(run).some((outage) => outage.endStep > run.from && outage.end > outage.start && isFelt(outage));
}

/** The leader runs, and at least one of its links to another node is not cut. */
const isHeardLeader =
  ({ nodes, links }) =>
  ({ id, state, health, paused }) =>
    state === 'StateLeader' && health === 'up' && !paused && links.filter(({ from, cut }) => from === id && cut).length < nodes.length - 1;

function areOutages(run, { count, time, shares, isOver }) {
  const all = scanOutages(run).filter(({ endStep = Infinity }) => endStep > run.from && (!isOver || endStep <= run.to));
  const shareOf = (kind) => shares.find((share) => share.kind === kind)?.length ?? 0;
  const during = (passes) => sum(all.map((outage) => timeWith(run, outage, passes)));
  const hasLength = ({ start, end }) => end > start;
  return (
    count >= all.filter(hasLength).length &&
    count <= all.filter((outage) => hasLength(outage) || outage.stall !== undefined).length &&
    isOver === all.filter((outage) => hasLength(outage) || shareOf('stall') > 0).every(({ endStep }) => endStep !== undefined) &&
    time === sum(shares.map(({ length }) => length)) &&
    time - shareOf('stall') === during(() => true) &&
    shareOf('stall') <= sum(all.map(({ start, stall = start }) => start - stall)) &&
    shareOf('no-majority') === during((frame) => !hasMajority(run, frame)) &&
    shareOf('still-heard') <= during((frame) => serverAt(run, frame) === undefined && frame.nodes.some(isHeardLeader(frame))) &&
    shareOf('transfer') === during((frame) => serverAt(run, frame)?.leadTransferee > 0) &&
    shareOf('first-commit') === during((frame) => serverAt(run, frame)?.leadTransferee === 0)
  );
}

/** A share of a latency cannot exceed the time for which the frames show such a wait at its places. */
const WAITS = {
  network: (_, { flights }, places) =>
    flights.some(({ message: { from, to } }) => places.some((ends) => ends.includes(from) && ends.includes(to))),
  disk: (_, { nodes }, places) => places.some(([id]) => nodes[id - 1].flushDue > 0),
  paused: (_, { nodes }, places) => places.some(([id]) => nodes[id - 1].paused),
  apply: (_, { nodes }, places) => places.some(([id]) => nodes[id - 1].applied < nodes[id - 1].commit),
  outage: (run, frame) => serverAt(run, frame) === undefined,
  unsent: (_, { nodes }) => nodes.some(({ state }) => state === 'StateLeader'),
  retry: (_, __, ___, call) => call.attempts > 1,
  waiting: () => true,
};

function tookThatLong(run, call, { time, shares }) {
  const span = { start: call.askedAt, end: call.endedAt };
  const touchesManual = run.frames.slice(call.askedIn).some((frame) => frame.manual && frame.time < call.endedAt);
  return (
    (call.result.ok || call.result.reason === 'cas-mismatch') &&
    !touchesManual &&
    span.end - span.start === time &&
    sum(shares.map(({ length }) => length)) <= time &&
    shares.every(({ kind, length, places }) => length <= timeWith(run, span, (frame) => WAITS[kind](run, frame, places, call)))
  );
}

const acknowledgedWrites = (run) =>
  steadyRequests(run)
    .map((request) => run.callOf(request))
    .filter(({ result }) => result?.ok);

function slowVoters(run, { nodes, areNeeded }) {
  const { leader, setup } = run;
  const isSlow = ({ id, faults }) =>
    faults.flushLatency > setup.flushLatency || isSlowLink(run, leader.id, id) || isSlowLink(run, id, leader.id);
  const isFast = (node) => node.id === leader.id || (acknowledges(run, leader)(node) && node.term <= leader.term && !isSlow(node));
  return nodes.every((id) => isSlow(run.node(id))) && areNeeded === !isMajorityOfNodes(run, leader, isFast);
}

/** The nodes that had the entry, and are no further from the leader than the site, were a majority. */
function isCommitAcross(run, { request: named, time, site, forwardedFrom }) {
  const request = run.request(named);
  const [{ step, node }] = run.commitsOf(request);
  const home = siteNameOf(run, node);
  const distanceOf = (name) => (name === home ? undefined : roundTripOf(run, home, name));
  const holders = run.holdersOf(request, step);
  const hasMajorityWithin = (limit) =>
    isMajorityOfNodes(
      at(run, step),
      run.node(node, step - 1),
      ({ id }) => holders.includes(id) && (distanceOf(siteNameOf(run, id)) ?? -1) <= limit,
    );
  const { node: asked } = run.callOf(request);
  return (
    tookThatLong(run, run.callOf(request), { time, shares: [] }) &&
    holders.some((id) => siteNameOf(run, id) === site.name) &&
    site.roundTrip === distanceOf(site.name) &&
    hasMajorityWithin(site.roundTrip ?? -1) &&
    (forwardedFrom?.name ?? home) === siteNameOf(run, asked) &&
    forwardedFrom?.roundTrip === distanceOf(siteNameOf(run, asked)) &&
    time >= (site.roundTrip ?? 0) + (forwardedFrom?.roundTrip ?? 0)
  );
}

export const TIME_CHECKS = {
  'site-commit': isCommitAcross,
  outages: areOutages,
  took: (run, claim) => tookThatLong(run, run.callOf(run.request(claim.request)), claim),
  'fate-took': (run, { request, time }) => tookThatLong(run, run.callOf(run.request(request)), { time, shares: [] }),
  'writes-take': (run, claim) => {
    const writes = acknowledgedWrites(run);
    const wasSo = claim.before === undefined || writes.some(({ askedAt, endedAt }) => endedAt - askedAt === claim.before);
    const latest = writes.slice(-5);
    const isNear = ({ askedAt, endedAt }) => Math.max(endedAt - askedAt, claim.time) <= 1.2 * Math.min(endedAt - askedAt, claim.time);
    return wasSo && latest.some(isNear) && (claim.isApproximate ? writes : latest).some((call) => tookThatLong(run, call, claim));
  },
  'writes-go-on': (run, { absences, wereStuck }) =>
    (!wereStuck || serverAt(run, run.frames[run.from]) === undefined) &&
    (absences.length === 0 || servesWithout(run, absences)) &&
    [run.frames[run.from], run.last].every(({ steady }) => steady.every > 0) &&
    run.last.steady.acknowledged > run.frames[run.from].steady.acknowledged &&
    serverAt(run, run.last) !== undefined,
  'client-stalled': (run, { node, time }) =>
    steadyRequests(run).some(({ call, step }) => {
      const isAnswered = ({ calls }) => calls.some((each) => each.call === call && each.status === 'answered');
      const isEnd = (frame) => (['call-timeout', 'retry'].includes(frame.event.type) && frame.event.call === call) || isAnswered(frame);
      const end = run.frames.find(isEnd);
      const hasWaited = time === undefined ? run.calls.get(call).status === 'pending' : end?.time - run.frames[step].time === time;
      const leader = run.leaders.findLast(({ won }) => won <= (end ?? run.last).number);
      return run.frames[step].event.node === node && hasWaited && leader.node !== node;
    }),
  'own-disk-last': (run, { request, node, commit, time }) => {
    const own = run.request(request);
    const [{ step, entry }] = run.commitsOf(own);
    const [start, end] = [run.frames[own.step].time, run.callOf(own).endedAt];
    return run.node(node, step).durable.last.index < entry.index && run.frames[step].time - start === commit && end - start === time;
  },
  'first-leader': (run, { time }) => run.frames.find((frame) => serverAt(run, frame)).time === time,
  'heartbeats-in-time': (run, { leader }) =>
    run.leader.id === leader && winsOf(run).length === 0 && run.campaigns.every(({ step }) => step <= run.from),
  'slow-voters': slowVoters,
};
