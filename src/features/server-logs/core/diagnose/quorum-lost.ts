/** Fewer than a majority of the voters were alive: no leader, no writes. */

import { between, firstFrom } from '../lists.ts';
import type { Member } from '../members.ts';
import { type ObservedRun, written } from '../run.ts';
import { MINUTE, type Micros, SECOND } from '../time.ts';
import {
  covers,
  type Diagnosed,
  type Diagnoses,
  type Diagnosis,
  endedPeers,
  explains,
  factsOf,
  hasLogAt,
  isAlive,
  isEndShown,
  leaderAt,
  lifetimesOf,
  pendingVoters,
  silenceBefore,
  stoodStill,
  votersAt,
} from './finding.ts';

/** The number of latest outages that become findings. The events list the others. */
const MAX_OUTAGES = 10;

export const quorumLost: Diagnoses = (run, found) => {
  const all = [addedInVain, gone, leaderStoodStill, majorityStoodStill, aloneAfterStart]
    .flatMap((each) => [...each(run)])
    .sort((a, b) => a.from - b.from);
  // Signs of one outage share its end.
  const outages = all.filter(
    ({ from, to }, i) => i === 0 || (to !== all[i - 1]?.to && from >= (all[i - 1]?.to ?? Number.POSITIVE_INFINITY)),
  );
  return outages.length > 0 ? outages.slice(-MAX_OUTAGES) : [unanswered(run, found) ?? []].flat();
};

const nextLeaderAt = ({ leaderPeriods }: ObservedRun, at: Micros): Micros | undefined =>
  leaderPeriods.find(({ from, leader }) => from > at && leader !== undefined)?.from;

/** A new voter raised the majority, and the leader stepped down because that voter had not joined. */
function* addedInVain(run: ObservedRun): Generator<Diagnosed> {
  // Without the leader's log, only its followers show the loss.
  const unlogged = run.losses.flatMap(({ after, proof }) => (after.files.length === 0 ? proof.slice(0, 1) : []));
  for (const fact of [...written(run, 'no-quorum').map((each) => each.fact), ...unlogged]) {
    const pending = pendingVoters(run, fact.at);
    const voters = votersAt(run, fact.at);
    const running = voters.filter((voter) => !pending.has(voter) && isAlive(run, voter, fact.at)).length;
    if (2 * running > voters.length || 2 * running <= voters.length - pending.size) continue;
    const proof = [...pending.values(), fact];
    const [members, isLikely] = [[...pending.keys()], fact.type !== 'no-quorum'];
    const onset = Math.max(fact.at - run.electionTimeout, ...[...pending.values()].map(({ at }) => at));
    yield { from: fact.at, onset, to: nextLeaderAt(run, fact.at), members, count: voters.length, how: 'added', isLikely, proof };
  }
}

/** A member restarts and reaches nobody, and the logs of the others end before its start, as after a power cut. */
function* aloneAfterStart(run: ObservedRun): Generator<Diagnosed> {
  for (const member of run.members.all) {
    const { from = 0, facts = [], to } = lifetimesOf(run, member).at(-1) ?? {};
    const [waiting] = factsOf({ facts }, 'unpublished');
    if (waiting === undefined || to !== undefined || facts.some(({ type }) => type === 'follows')) continue;
    const voters = votersAt(run, from);
    const reached = factsOf({ facts }, 'link-made').map(({ peer }) => run.members.of(peer));
    const silent = voters.filter((voter) => (voter.moments.at(-1) ?? 0) < from && !reached.includes(voter));
    if (2 * silent.length >= voters.length && silent.some(({ files }) => files.length > 0))
      yield { from, members: silent, others: [member], count: voters.length, isLikely: true, proof: [waiting] };
  }
}

/** Processes that end within this time of each other are one event. */
const TOGETHER = 3 * SECOND;

/** Their processes had ended. */
function* gone(run: ObservedRun): Generator<Diagnosed> {
  const cuts = written(run, 'network').flatMap(({ fact }) => (fact.connected ? [] : [fact.at]));
  if (run.voters[0]?.fact === undefined && cuts.length === 0 && written(run, 'asked').length === 0) return;
  const ends = [
    ...cuts,
    ...run.lifetimes.flatMap((lifetimes) =>
      lifetimes.flatMap(({ to, how }) => (to === undefined || to < run.settledAt || how === 'removed' ? [] : [to])),
    ),
  ];
  // The end of a process that nobody saw is only known to follow its last line.
  const unseen = new Set([
    ...cuts,
    ...run.lifetimes.flat().flatMap(({ to, how, proof }) => (how === 'killed' && proof.length === 0 ? [to] : [])),
  ]);
  let reported = Number.NEGATIVE_INFINITY;
  for (const at of ends.sort((a, b) => a - b)) {
    if (at < reported) continue;
    const voters = votersAt(run, at);
    const awayAt = (then: Micros) => voters.filter((voter) => !isAlive(run, voter, then));
    // No line lists the voters, and only the writer is mentioned.
    if (voters.length === 1 && run.voters[0]?.fact === undefined) continue;
    if (awayAt(at).length === 0 || 2 * awayAt(at).length < voters.length) continue;
    // After a power cut more of them follow before one is back.
    const firstBack = Math.min(...run.lifetimes.flatMap((lifetimes) => lifetimes.flatMap(({ from }) => (from > at ? [from] : []))));
    const away = awayAt(
      ends.findLast((end) => end >= at && end < firstBack && (end < at + TOGETHER || unseen.has(end) || unseen.has(at))) ?? at,
    );
    const ended = away.flatMap((member) => lifetimesOf(run, member).findLast(({ to }) => to !== undefined && to <= at) ?? []);
    const back = nextLeaderAt(run, at);
    const isShown = (member: Member) =>
      lifetimesOf(run, member).some((lifetime) => lifetime.to !== undefined && isEndShown(run, member, lifetime));
    const isLikely = cuts.length === 0 && !away.every(isShown);
    reported = back ?? Number.POSITIVE_INFINITY;
    const proof = ended.flatMap((lifetime) => lifetime.proof.slice(0, 1));
    const signals = back === undefined ? signalsToOnlyMember(run, voters, at) : undefined;
    yield { from: at, to: back, members: away, count: voters.length, isLikely, proof, ...signals };
  }
}

/** Describes the stops of a cluster's only voter, if a signal ended its last process at that moment. */
function signalsToOnlyMember(
  run: ObservedRun,
  voters: readonly Member[],
  at: Micros,
): Pick<Diagnosed, 'detail' | 'stops' | 'proof'> | undefined {
  const lifetimes = voters.flatMap((voter) => lifetimesOf(run, voter));
  const last = lifetimes.at(-1);
  if (voters.length !== 1 || last?.how !== 'stopped' || last.to !== at) return undefined;
  const stops = lifetimes.filter(({ how }) => how === 'stopped').reverse();
  return { detail: 'signal', stops: stops.length, proof: stops.flatMap(({ proof }) => proof.slice(0, 1)) };
}

/** Some were gone when the leader stood still, and too few were left to elect another one. */
function* leaderStoodStill(run: ObservedRun): Generator<Diagnosed> {
  for (const { after: leader, from, to, proof } of run.losses) {
    const voters = votersAt(run, from);
    const gone = voters.filter((voter) => voter !== leader && !isAlive(run, voter, from));
    const isStill = isAlive(run, leader, from) && stoodStill(run, leader, from);
    if (gone.length === 0 || !isStill || 2 * (gone.length + 1) < voters.length) continue;
    const ended = gone.flatMap(
      (member) => lifetimesOf(run, member).findLast((lifetime) => lifetime.to !== undefined && lifetime.to <= from)?.proof[0] ?? [],
    );
    yield {
      from,
      onset: silenceBefore(run, leader, from),
      to,
      members: voters.filter((voter) => voter === leader || gone.includes(voter)),
      count: voters.length,
      isLikely: true,
      proof: [...proof, ...ended],
    };
  }
}

/** The processes of a majority were there and did nothing, so the leader had no answers. */
function* majorityStoodStill(run: ObservedRun): Generator<Diagnosed> {
  for (const { member: leader, fact } of written(run, 'no-quorum')) {
    const voters = votersAt(run, fact.at);
    const still = voters.filter((voter) => voter !== leader && stoodStill(run, voter, fact.at));
    const away = voters.filter((voter) => still.includes(voter) || !isAlive(run, voter, fact.at));
    if (fact.at < run.settledAt || still.length === 0 || 2 * away.length < voters.length) continue;
    const woken = still.flatMap(({ moments }) => firstFrom(moments, fact.at, (moment) => moment) ?? []);
    yield {
      from: fact.at,
      onset: fact.at - run.electionTimeout,
      to: nextLeaderAt(run, fact.at),
      members: away,
      count: voters.length,
      span: Math.min(...woken) - fact.at,
      isLikely: !still.every((voter) => covers(voter, fact.at)),
      proof: [fact],
    };
  }
}

/**
 * A member asks for votes and no majority answers. That alone also fits a member that is cut off, so there must be more: the others
 * refuse its connections, or it has not reached anybody since it started.
 */
const unanswered: Diagnosis = (run, found) => {
  if (explains(found, 'tls-refused', 'cluster-id-mismatch') || run.settledAt === Number.POSITIVE_INFINITY) return undefined;
  for (const { member, from, to, fact } of run.withoutLeader) {
    if (leaderAt(run, from) !== undefined && fact.type !== 'no-quorum') continue;
    const until = to ?? Number.POSITIVE_INFINITY;
    const own = between(member.facts, from - 1, until, ({ at }) => at);
    const voters = votersAt(run, from);
    const ended = endedPeers(run, member, from, until);
    const refusing = voters.filter((voter) => ended.has(voter) || (voter !== member && !isAlive(run, voter, from)));
    if (ended.size > 0 && 2 * refusing.length >= Math.max(3, voters.length)) {
      const proof = [fact, ...refusing.flatMap((voter) => ended.get(voter) ?? [])];
      return { from, to, members: refusing, others: [member], count: voters.length, isLikely: true, proof };
    }
    const silent = voters.filter((voter) => voter !== member);
    const isHeard = own.some((each) => each.type === 'answered' || (each.type === 'heard' && run.members.of(each.from) !== member));
    if (to !== undefined) continue;
    const isStarting = member.facts.some(({ type }) => type === 'unpublished' || type === 'raft-start');
    const hasFollowed = member.facts.some(({ type, at }) => type === 'follows' && at <= from + MINUTE);
    if (isHeard || !isStarting || hasFollowed || silent.length === 0 || silent.some((voter) => hasLogAt(run, voter, from))) continue;
    const failures = factsOf(member, 'link-failed');
    const timeouts = silent
      .flatMap((voter) => failures.findLast(({ peer }) => run.members.of(peer) === voter) ?? [])
      .filter(({ why }) => why === 'silence');
    return {
      from,
      members: silent,
      others: [member],
      count: voters.length,
      isLikely: true,
      proof: [fact, ...factsOf(member, 'asked').slice(0, 4)],
      ...(timeouts.length === silent.length && { detail: 'timeouts', proof: [...timeouts, fact] }),
    };
  }
  return undefined;
};
