/**
 * Compares each call of a program with Figure 2 of the paper. The safety monitors wait for the damage; the referee names the cause.
 *
 * It must never object to a correct program, so a check demands only what the paper says and can be observed. Whatever a program may
 * put off, such as applying, retrying or advancing commitIndex, is left to the stages, which wait for progress.
 */
import type { AppendArgs, AppendReply, CompletedCall, LogEntry, VoteReply } from '#node';
import type { NodeId } from '#raft';
import type { Frame } from '#sim';
import { commonLength } from '../adapter/output.ts';
import { checkFirstRequests, checkRole, checkTimers, checkVote, checkVotedFor, checkVoteRequests, checkWin } from './elections.ts';
import { checkAppend, checkAppendRequests, checkApply, checkCommit, checkOwnLog, checkProgress } from './logs.ts';
import { acknowledgedIndex, type Check, type Departure, isMajority, type ProcessRecord, type RuleId, type TermRecord } from './rules.ts';
import { checkPersistence, checkReply, checkStart, checkTerm } from './terms.ts';
import { Timing } from './timing.ts';

/** Causes come before their consequences, because only the first departure is reported. */
const CHECKS: readonly Check[] = [
  checkFirstRequests,
  checkWin,
  checkStart,
  checkTerm,
  checkReply,
  checkVote,
  checkRole,
  checkVotedFor,
  checkVoteRequests,
  checkAppend,
  checkOwnLog,
  checkProgress,
  checkCommit,
  checkAppendRequests,
  checkApply,
  checkPersistence,
  checkTimers,
];

export interface Ruling extends Departure {
  readonly node: NodeId;
  readonly frame: number;
}

export class Referee {
  /** The tolerated rules that were broken, in the order in which that first happened. */
  readonly departures = new Set<RuleId>();
  readonly #timing: Timing;
  readonly #tolerated: readonly RuleId[];
  /** By reply: how far it vouches for the follower's log, where that is less than its request holds. */
  readonly #partialReplies = new Map<string, number>();
  readonly #checksPersistence: boolean;
  readonly #records = new Map<NodeId, ProcessRecord>();
  readonly #logs = new Map<NodeId, readonly LogEntry[]>();

  /** A harmless departure from a rule in `tolerated` is only recorded. The referee keeps `timing` up to date. */
  constructor(checksPersistence: boolean, timing: Timing = new Timing(), tolerated: readonly RuleId[] = []) {
    this.#timing = timing;
    this.#tolerated = tolerated;
    this.#checksPersistence = checksPersistence;
  }

  /** Takes the frames of one run in order. Returns the first departure in this frame. */
  judge({ event, handled, number }: Frame): Ruling | undefined {
    if (handled === undefined || event.type === 'origin') return undefined;
    const id = event.node;
    for (const call of handled) {
      if (call.problem !== undefined) return undefined;
      if (call.input.type === 'start') this.#records.set(id, newProcess(call.input.peers));
      const record = this.#records.get(id) as ProcessRecord;
      this.#noteReply(call, record);
      this.#timing.note(call);
      const subject = { ...call, id, record, timing: this.#timing, checksPersistence: this.#checksPersistence };
      for (const check of CHECKS) {
        const found = check(subject);
        if (found === undefined) continue;
        if (!found.isHarmless || !this.#tolerated.includes(found.rule)) return { ...found, node: id, frame: found.frame ?? number };
        this.departures.add(found.rule);
      }
      this.#noteAccepted(id, call, record);
      noteCall(call, record, number);
      this.#logs.set(id, call.after.entries);
    }
    return undefined;
  }

  #noteAccepted(id: NodeId, call: CompletedCall, record: ProcessRecord): void {
    const { input, result } = call;
    if (input.type !== 'appendEntries' || !(result as AppendReply).success) return;
    const index = acknowledgedIndex(call, input.args);
    record.leaderCommit = Math.max(record.leaderCommit, Math.min(input.args.leaderCommit, index));
    if (index < input.args.prevLogIndex + input.args.entries.length)
      this.#partialReplies.set(replyKey(id, input.args, result as AppendReply), index);
  }

  /** Records what a reply of the current term entitles its receiver to believe. */
  #noteReply({ input, before }: CompletedCall, { term }: ProcessRecord): void {
    if (!('reply' in input) || input.args.term !== before.currentTerm) return;
    const { from, reply } = input;
    if (input.type === 'requestVoteReply') {
      if (input.reply.voteGranted) term.votes.set(from, term.votes.get(from) === true || reply.term === before.currentTerm);
      return;
    }
    const partial = this.#partialReplies.size === 0 ? undefined : this.#partialReplies.get(replyKey(from, input.args, input.reply));
    const acknowledged = input.reply.success ? (partial ?? input.args.prevLogIndex + input.args.entries.length) : 0;
    // Extra fields may tell the leader more, so it may then believe whatever is true.
    const told = Object.keys(reply).length > 2 ? commonLength(before.entries, this.#logs.get(from) ?? []) : 0;
    term.matched.set(from, Math.max(term.matched.get(from) ?? 0, acknowledged, told));
  }
}

function replyKey(follower: NodeId, { term, prevLogIndex, entries }: AppendArgs, reply: AppendReply): string {
  return JSON.stringify([follower, term, prevLogIndex, entries.length, reply]);
}

function newProcess(peers: readonly NodeId[]): ProcessRecord {
  const unreset = { names: new Set<string>(), frame: 0 };
  return {
    peers,
    term: newTerm([], 0, 0),
    applied: 0,
    highestCommit: 0,
    followedIn: 0,
    heardAt: Number.NEGATIVE_INFINITY,
    leaderCommit: 0,
    sent: [],
    timers: [],
    unreset,
  };
}

function newTerm(unsent: readonly NodeId[], clock: number, frame: number): TermRecord {
  return { votes: new Map(), matched: new Map(), unsent: new Set(unsent), since: { clock, frame } };
}

function noteCall(call: CompletedCall, record: ProcessRecord, frame: number): void {
  const { input, before, after, effects } = call;
  if (after.currentTerm !== before.currentTerm || after.role !== before.role) {
    record.term = newTerm(after.role === 'follower' ? [] : record.peers, call.clock, frame);
  }
  if (input.type === 'appendEntries' && input.args.term === after.currentTerm)
    [record.followedIn, record.heardAt] = [after.currentTerm, call.clock];
  if (after.role === 'candidate' && isMajority([...record.term.votes.values()].filter(Boolean).length + 1, record))
    record.term.won ??= { clock: call.clock, frame };
  if (delaysElection(call)) record.unreset = { names: new Set(call.timers), frame };
  for (const effect of effects) {
    if (effect.type === 'apply') record.applied = effect.index;
    else if (effect.type === 'setTimer') record.unreset.names.delete(effect.name);
    else if ('args' in effect) {
      record.sent.push(effect.args);
      if (effect.args.term === after.currentTerm) record.term.unsent.delete(effect.to);
    }
  }
  record.highestCommit = Math.max(record.highestCommit, after.commitIndex);
  record.timers = call.timers;
}

/** Returns true for AppendEntries from the current leader, and for a vote that is granted for the first time. */
function delaysElection({ input, before, after, result }: CompletedCall): boolean {
  if (input.type === 'appendEntries') return input.args.term === after.currentTerm;
  return (
    input.type === 'requestVote' &&
    (result as VoteReply).voteGranted &&
    (before.votedFor === null || after.currentTerm > before.currentTerm)
  );
}
