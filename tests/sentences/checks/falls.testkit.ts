/** The checks of the claims that say why a leader fell, or why none is elected. */

import { tickOf } from '#sim';
import { healthyLink } from '../changes-oracle.testkit.ts';
import { lastEntryOf, runs } from '../evidence.testkit.ts';
import { failedSinceLeader } from './leaders.testkit.ts';
import { isMajority, isNewer, linkOf } from './shared.testkit.ts';

const HEARTBEATS = ['MsgHeartbeat', 'MsgApp', 'MsgSnap'];

/** The latest fall is that of the last leader, or of the one before it. */
const leadershipsOf = (run, id, isLatest) =>
  run.leaders
    .toSorted((a, b) => a.term - b.term)
    .slice(isLatest ? -2 : 0)
    .filter(({ node }) => node === id);

/**
 * Returns the follower's last timeout in the scene for each term of that leader. `heard` is the step at which its silence began, and `sent`
 * the one at which the leader sent the last message that it got.
 */
function silencesOf(run, isLatest, follower, leader) {
  return leadershipsOf(run, leader, isLatest).flatMap(({ term, won, ended = Number.POSITIVE_INFINITY }) => {
    const isTimeout = ({ node, step }) => {
      const { event, manual } = run.frames[step];
      const isOwnDecision = manual === undefined && (event.type === 'timer' || event.type === 'stored');
      return node === follower && isOwnDecision && step > Math.max(run.from, won) && step < ended && run.node(node, step - 1).term <= term;
    };
    const step = run.campaigns.findLast(isTimeout)?.step;
    if (step === undefined || !runs(run.node(leader, step))) return [];
    const isHeartbeat = ({ from, to, type, term: own }) => from === leader && to === follower && own === term && HEARTBEATS.includes(type);
    const last = run.frames.slice(won, step).findLast(({ event }) => event.flight && isHeartbeat(event.flight.message));
    return { follower, leader, step, heard: last?.number ?? won, sent: last?.event.flight.sentIn ?? won, isHeartbeat };
  });
}

/** Returns each message that should have ended the silence, as the list of its states. */
function missedMessages(run, { step, sent, isHeartbeat }) {
  const { latency, jitter } = run.setup;
  const frames = run.frames.slice(sent, step + 1);
  const arrived = new Set(frames.map(({ event }) => event.flight?.id));
  const isMissed = ({ id, message, sentAt }) => isHeartbeat(message) && !arrived.has(id) && sentAt + latency + jitter < frames.at(-1).time;
  const states = frames.flatMap(({ flights }) => flights.filter(isMissed));
  return [...new Set(states.map(({ id }) => id))].map((id) => states.filter((flight) => flight.id === id));
}

const FATES = {
  cut: ({ lostBy }) => lostBy === 'cut',
  dropped: ({ lostBy }) => lostBy === 'dropped' || lostBy === 'filter',
  lost: ({ lostBy }) => lostBy === 'chance',
  held: ({ status }) => status === 'held',
  late: ({ status }) => status === 'flying',
};

function sharedFate(run, silence, fate) {
  const wasPending = (states) => states[0].sentIn >= silence.heard || states[0].status !== 'lost';
  const missed = missedMessages(run, silence).filter(wasPending);
  const hadFate = (states) => (fate === 'late' ? states.every(FATES.late) : states.some(FATES[fate]));
  return missed.length > 0 && missed.every(hadFate);
}

/** The leader spent more than a heartbeat interval of the silence in slow fsyncs, and the network kept back none of its messages. */
function wasStalled(run, silence) {
  const { leader } = silence;
  const { tick, heartbeatTick, flushLatency } = run.setup;
  const frames = run.frames.slice(silence.heard, silence.step);
  const savingTime = ({ number, time }) => (run.node(leader, number).flushDue > 0 ? run.frames[number + 1].time - time : 0);
  const wasSlow = run.frames.slice(0, silence.step).some(({ nodes }) => nodes[leader - 1]?.faults.flushLatency > flushLatency);
  const isStall = frames.reduce((sum, frame) => sum + savingTime(frame), 0) > tick * heartbeatTick;
  return wasSlow && isStall && missedMessages(run, silence).every((states) => states[0].sentIn < silence.heard);
}

function heardNothing(run, { follower, leader, step }) {
  const last = run.frames.slice(0, step).findLast(({ event }) => event.node === follower && event.flight?.message.from === leader);
  const timeout = (run.setup.electionTick - 1) * tickOf(run.setup, run.node(follower, step).faults);
  return last === undefined || run.frames[step].time - last.time >= timeout;
}

function hasStopped(run, { leader, isDiskFull, isLatest }) {
  const code = isDiskFull ? 'disk-full' : 'flush-failed';
  return leadershipsOf(run, leader, isLatest).some(({ ended }) => ended > run.from && run.node(leader, ended).failure?.code === code);
}

/** The candidate was first in the winner's term, and the voters that got its request and accept its log were too few. */
function lostRequests(run, { candidate: id, isPreVote, areAll }) {
  const type = isPreVote ? 'MsgPreVote' : 'MsgVote';
  const winner = run.leaders.at(-1);
  const isRequest = ({ message }) => message.type === type && message.from === id && message.term === winner.term;
  const isGrant = (reply) => reply.type === `${type}Resp` && reply.to === id && reply.term === winner.term && !reply.reject;
  const dropped = run.losses.filter((loss) => isRequest(loss) && FATES.dropped(loss) && loss.step > run.from);
  return dropped.some(({ sentIn }) => {
    const candidate = run.node(id, sentIn);
    const deprived = dropped.filter((loss) => loss.sentIn === sentIn).map(({ message }) => message.to);
    const arrivals = run.frames.filter(({ event: { flight } }) => flight?.sentIn === sentIn && isRequest(flight));
    const acceptsLog = (voter) => !isNewer(lastEntryOf(run.node(voter, sentIn)), lastEntryOf(candidate));
    const grants = run.frames.flatMap(({ event: { flight } }) => (flight && isGrant(flight.message) ? flight.message.from : []));
    const isCounted = (voter) => voter === id || (!deprived.includes(voter) && grants.includes(voter));
    const wasFirst = winner.node !== id && run.node(winner.node, sentIn).state === 'StateFollower';
    return (
      wasFirst && isMajority(candidate.conf, acceptsLog) && !isMajority(candidate.conf, isCounted) && (!areAll || arrivals.length === 0)
    );
  });
}

const IS_SLOW = {
  latency: (run) => run.last.links.some(({ from, to }) => linkOf(run, from, to).latency > healthyLink(run, from, to).latency),
  disks: (run) => run.last.nodes.some(({ faults }) => faults.flushLatency > run.setup.flushLatency),
};

/** In the latest failed elections, no candidate had the replies of a majority sooner than the claim says, and no timeout was longer. */
function wereVotesLate(run, { slowness, least, longestTimeout }) {
  const terms = failedSinceLeader(run).slice(-3);
  const wasQuick = ({ node, term, step }) => {
    const deadline = run.frames[step].time + least;
    const replies = run.frames
      .filter(({ time, event }) => time < deadline && event.node === node)
      .map(({ event }) => event.flight?.message);
    const hasVoted = (id) =>
      replies.some((reply) => reply?.type === 'MsgVoteResp' && reply.term === term && reply.from === id && !reply.reject);
    return isMajority(run.node(node, step).conf, (id) => id === node || hasVoted(id));
  };
  const isShort = (node) => !runs(node) || !node.promotable || node.electionTimeout * tickOf(run.setup, node.faults) <= longestTimeout;
  const campaigns = run.campaigns.filter(({ isPreVote, term }) => !isPreVote && terms.includes(term));
  return (
    terms.length === 3 &&
    least > longestTimeout &&
    !campaigns.some(wasQuick) &&
    run.last.nodes.every(isShort) &&
    (IS_SLOW[slowness]?.(run) ?? true)
  );
}

function waitedBehindSnapshot(run, silence) {
  const isSnapshot = ({ status, message }) => status === 'flying' && message.type === 'MsgSnap' && silence.isHeartbeat(message);
  return run.setup.oneConnection && run.frames[silence.step].flights.some(isSnapshot) && sharedFate(run, silence, 'late');
}

/** No message was missing, so only the clocks can have caused the timeout. */
function hadFasterClock(run, silence) {
  const [leaders, followers] = [silence.leader, silence.follower].map((id) => run.node(id, silence.step).faults.tickPerMille);
  return followers < leaders && missedMessages(run, silence).every((states) => states[0].sentIn < silence.heard);
}

const CAUSES = { 'slow-disk': wasStalled, 'behind-snapshot': waitedBehindSnapshot, 'clock-skew': hadFasterClock };

/** Returns the silence that bears a `timed-out` claim out. */
export function blamedSilence(run, { follower, leader, cause, isLatest }) {
  return silencesOf(run, isLatest, follower, leader).findLast((silence) => (CAUSES[cause] ?? sharedFate)(run, silence, cause));
}

export const FALL_CHECKS = {
  'timed-out': blamedSilence,
  'heard-nothing': (run, { follower, leader, isLatest }) =>
    silencesOf(run, isLatest, follower, leader).some((each) => heardNothing(run, each)),
  'leader-stopped': hasStopped,
  'requests-dropped': lostRequests,
  'late-votes': wereVotesLate,
};
