/** Checks for every node: its start, its term, and what it saves (Figure 2, State and All Servers; section 5.1). */
import type { AppendReply, VoteReply } from '#node';
import { isLeaderRequest, termOf } from '../adapter/observer.ts';
import { commonLength } from '../adapter/output.ts';
import { acknowledgedIndex, type Case, type Departure, departure, isSticky } from './rules.ts';

export function checkStart({ input, before, after }: Case): Departure | undefined {
  if (input.type !== 'start') return undefined;
  if (after.role !== 'follower') return departure('start-state', 'role', after.role, 'follower');
  if (before.snapshot === undefined && after.commitIndex !== 0) return departure('start-state', 'commitIndex', after.commitIndex, 0);
  if (after.currentTerm !== before.currentTerm) return departure('restore', 'currentTerm', after.currentTerm, before.currentTerm);
  if (after.votedFor !== before.votedFor) return departure('restore', 'votedFor', after.votedFor, before.votedFor);
  if (after.entries === before.entries) return undefined;
  const index = commonLength(before.entries, after.entries) + 1;
  return departure('restore', `log[${index}]`, entryText(after.entries[index - 1]), entryText(before.entries[index - 1]));
}

export function entryText(entry: { readonly term: number; readonly command: string | null } | undefined): string {
  return entry === undefined ? 'undefined' : `{ term: ${entry.term}, command: ${entry.command?.slice(0, 60) ?? null} }`;
}

export function checkTerm(call: Case): Departure | undefined {
  const { input, before, after } = call;
  const [was, is] = [before.currentTerm, after.currentTerm];
  if (is < was) return departure('term-monotonic', 'currentTerm', is, `≥ ${was}`);
  const seen = 'from' in input ? termOf(input) : 0;
  if (seen > was) {
    if (is === was && (isObsoleteReply(call) || isSticky(call))) return undefined;
    if (is !== seen) return departure('higher-term', 'currentTerm', is, seen);
    return after.role === 'follower' ? undefined : departure('higher-term', 'role', after.role, 'follower');
  }
  if (is === was || (input.type === 'timer' && is === was + 1)) return undefined;
  return departure('term-change', 'currentTerm', is, input.type === 'timer' ? `${was} | ${was + 1}` : was);
}

/** A reply to a request of an earlier term or role may be ignored unread, which is the same as losing it. */
function isObsoleteReply({ input, before }: Case): boolean {
  if (!('reply' in input)) return false;
  return input.args.term < before.currentTerm || before.role !== (input.type === 'requestVoteReply' ? 'candidate' : 'leader');
}

export function checkReply({ input, before, after, result }: Case): Departure | undefined {
  if (input.type !== 'requestVote' && !isLeaderRequest(input)) return undefined;
  const reply = result as VoteReply & AppendReply;
  // Many programs fill in the reply's term before they adopt the sender's. The sender learns nothing from either value.
  if (reply.term !== after.currentTerm && reply.term !== before.currentTerm)
    return departure('reply-term', 'reply.term', reply.term, after.currentTerm);
  if (input.args.term >= before.currentTerm) return undefined;
  const verdict = input.type === 'requestVote' ? 'voteGranted' : 'success';
  if (reply[verdict]) return departure('stale-request', `reply.${verdict}`, true, false);
  return after.role === before.role ? undefined : departure('stale-request', 'role', after.role, before.role);
}

/** A crash falls between calls, so `persist` may come anywhere in the call that sends the message. */
export function checkPersistence(call: Case): Departure | undefined {
  const { input, after, saved, result, effects, checksPersistence } = call;
  if (!checksPersistence) return undefined;
  const replies = input.type === 'requestVote' || isLeaderRequest(input);
  if (replies || effects.some((effect) => 'args' in effect && effect.args.term === after.currentTerm)) {
    if (saved.currentTerm !== after.currentTerm)
      return departure('persist-vote', 'saved.currentTerm', saved.currentTerm, after.currentTerm);
    // A vote that only names the known leader was never granted to anyone.
    const isPromised = input.type === 'requestVote' ? (result as VoteReply).voteGranted : !replies;
    if (isPromised && saved.votedFor !== after.votedFor) return departure('persist-vote', 'saved.votedFor', saved.votedFor, after.votedFor);
  }
  if (input.type !== 'appendEntries' || !(result as AppendReply).success) return undefined;
  const stored = commonLength(saved.entries, after.entries);
  if (stored >= acknowledgedIndex(call, input.args)) return undefined;
  return departure('persist-log', `saved.log[${stored + 1}]`, entryText(saved.entries[stored]), entryText(after.entries[stored]));
}
