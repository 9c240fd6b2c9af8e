/** Checks for votes, candidates and timers (Figure 2, RequestVote RPC, Followers and Candidates; sections 5.2 and 5.4.1). */
import type { VoteReply } from '#node';
import { isLeaderRequest, isUpToDate, lastId } from '../adapter/observer.ts';
import { ELECTION_TIMER } from '../adapter/timers.ts';
import { type Case, type Departure, departure, isMajority, isRetry, isSticky } from './rules.ts';

/** The parts of the election timeout for which a program may put off its first requests, and becoming leader. */
const SEND_WITHIN = 1 / 12;
const WIN_WITHIN = 1 / 4;

export function checkVote(call: Case): Departure | undefined {
  const { input, before, after, result, record } = call;
  if (input.type !== 'requestVote' || input.args.term < before.currentTerm) return undefined;
  const { term, candidateId, lastLogIndex, lastLogTerm } = input.args;
  const isFree = term > before.currentTerm || before.votedFor === null || before.votedFor === candidateId;
  const isQualified = isUpToDate({ term: lastLogTerm, index: lastLogIndex }, lastId(before.entries));
  if ((result as VoteReply).voteGranted) {
    if (!isFree) return departure('one-vote', 'reply.voteGranted', true, false);
    if (!isQualified) return departure('up-to-date', 'reply.voteGranted', true, false);
    return after.votedFor === candidateId ? undefined : departure('record-vote', 'votedFor', after.votedFor, candidateId);
  }
  // Once a term has a leader, no vote in it matters.
  if (!isFree || !isQualified || record.followedIn === term || isSticky(call)) return undefined;
  return departure('grant-vote', 'reply.voteGranted', false, true);
}

export function checkVotedFor({ id, input, before, after, result }: Case): Departure | undefined {
  const isNewTerm = after.currentTerm > before.currentTerm;
  const previous = isNewTerm ? null : before.votedFor;
  if (input.type === 'timer' && isNewTerm)
    return after.votedFor === id ? undefined : departure('start-election', 'votedFor', after.votedFor, id);
  if (after.votedFor === previous || (input.type === 'requestVote' && (result as VoteReply).voteGranted)) return undefined;
  // Some programs record the leader as their vote, which cannot elect a second one.
  if (isLeaderRequest(input) && input.args.term === after.currentTerm && after.votedFor === input.from) return undefined;
  if (isNewTerm && after.votedFor === before.votedFor) return departure('vote-reset', 'votedFor', after.votedFor, null);
  return departure(previous === null ? 'record-vote' : 'one-vote', 'votedFor', after.votedFor, previous);
}

export function checkRole(call: Case): Departure | undefined {
  const { input, before, after, record } = call;
  const startsElection = input.type === 'timer' && after.currentTerm > before.currentTerm;
  if (startsElection && before.role === 'leader') return departure('leader-timeout', 'currentTerm', after.currentTerm, before.currentTerm);
  if (startsElection && after.role === 'follower') return departure('start-election', 'role', after.role, 'candidate');
  if (!startsElection && after.role === 'candidate' && before.role !== 'candidate') {
    return departure('start-election', 'currentTerm', after.currentTerm, before.currentTerm + 1);
  }
  if (isLeaderRequest(input) && input.args.term === after.currentTerm && after.role !== 'follower') {
    return departure('accept-leader', 'role', after.role, 'follower');
  }
  const isStanding = startsElection || (before.role === 'candidate' && after.currentTerm === before.currentTerm);
  const grants = startsElection ? [] : [...record.term.votes.values()];
  const needed = ((record.peers.length + 1) >> 1) + 1;
  if (after.role === 'leader' && before.role !== 'leader') {
    if (!isStanding) return departure('needs-majority', 'role', after.role, before.role);
    return isMajority(grants.length + 1, record) ? undefined : departure('needs-majority', 'votes', grants.length + 1, `≥ ${needed}`);
  }
  return undefined;
}

/** The rules of Figure 2 trigger independently, so the votes may be counted on a later tick. It runs before the call's own changes count. */
export function checkWin({ clock, timing, record: { term } }: Case): Departure | undefined {
  if (term.won === undefined || clock - term.won.clock <= WIN_WITHIN * timing.timeout) return undefined;
  return { ...departure('wins-election', 'role', 'candidate', 'leader'), frame: term.won.frame };
}

export function checkVoteRequests({ id, after, effects, record }: Case): Departure | undefined {
  for (const effect of effects) {
    if (effect.type !== 'requestVote') continue;
    const last = lastId(after.entries);
    const expected = { term: after.currentTerm, candidateId: id, lastLogIndex: last.index, lastLogTerm: last.term };
    const wrong = (Object.keys(expected) as (keyof typeof expected)[]).find((name) => effect.args[name] !== expected[name]);
    if ((after.role === 'candidate' && wrong === undefined) || isRetry(effect, record)) continue;
    if (after.role !== 'candidate' || wrong === undefined) return departure('vote-args', 'role', after.role, 'candidate');
    return departure('vote-args', `args.${wrong}`, effect.args[wrong], expected[wrong]);
  }
  return undefined;
}

/** Reports a candidate or leader that has left out a peer for too long. It runs before the call's own requests count. */
export function checkFirstRequests({ before, clock, timing, record: { term } }: Case): Departure | undefined {
  const limit = Math.round(SEND_WITHIN * timing.timeout);
  if (term.unsent.size === 0 || clock - term.since.clock <= limit) return undefined;
  const [rule, request] =
    before.role === 'leader' ? (['first-heartbeat', 'appendEntries'] as const) : (['request-votes', 'requestVote'] as const);
  return { ...departure(rule, `${request}(${[...term.unsent][0]}, …)`, '0×', `≥ 1× / ${limit} ms`), frame: term.since.frame };
}

/**
 * A program may name its timers freely, or count ticks of one timer. So the checks look at what a timer does: an election must not come
 * from a timer that was already running when the node last heard from the leader or granted a vote.
 */
export function checkTimers({ input, before, after, result, effects, timers, isForced, record, timing }: Case): Departure | undefined {
  if (timers.length === 0 && after.role !== 'leader') return departure('election-timer', 'timers', '[]', `["${ELECTION_TIMER}"]`);
  if (timers.length === 0 && record.peers.length > 0) return departure('heartbeat-timer', 'timers', '[]', '["heartbeat"]');
  if (input.type === 'timer' && !isForced && after.currentTerm > before.currentTerm && record.unreset.names.has(input.name)) {
    return { ...departure('reset-timer', `setTimer(${JSON.stringify(input.name)}, …)`, '0×', '1×'), frame: record.unreset.frame };
  }
  // A new term may restart the timer, as it does in etcd.
  const name = timing.isPolled ? undefined : timing.electionTimer;
  if (after.currentTerm > before.currentTerm || after.role === 'leader' || name === undefined || !record.timers.includes(name))
    return undefined;
  const isRefused =
    (input.type === 'requestVote' && !(result as VoteReply).voteGranted) ||
    (isLeaderRequest(input) && input.args.term < before.currentTerm);
  const resets = isRefused && effects.some((effect) => effect.type === 'setTimer' && effect.name === name);
  return resets ? departure('keep-timer', `setTimer(${JSON.stringify(name)}, …)`, '1×', '0×') : undefined;
}
