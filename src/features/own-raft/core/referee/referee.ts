/**
 * Compares each call of a program with Figures 2 and 13 of the paper. The safety monitors wait for the damage; the referee names the cause.
 * A departure from the figures is only recorded. A breach of the rules in vote-safety.ts and log-safety.ts fails the run.
 *
 * It must never object to a correct program, so a check demands only what the paper says and can be observed. Whatever a program may
 * put off, such as applying, retrying or advancing commitIndex, is left to the stages, which wait for progress.
 */
import type { AppendArgs, AppendReply, CompletedCall, ProgramState, VoteReply } from '#node';
import type { NodeId } from '#raft';
import type { Frame } from '#sim';
import { isLeaderRequest } from '../adapter/observer.ts';
import { commonLength } from '../adapter/output.ts';
import { checkFirstRequests, checkRole, checkTimers, checkVote, checkVotedFor, checkVoteRequests, checkWin } from './elections.ts';
import { LogSafety } from './log-safety.ts';
import { checkAppend, checkAppendRequests, checkApply, checkCommit, checkOwnLog, checkProgress } from './logs.ts';
import { acknowledgedIndex, type Check, type Departure, isMajority, type ProcessRecord, type TermRecord } from './rules.ts';
import { checkInstall, checkLastEntry, checkRepairs, checkRestart, checkSnapshotRequests, noteRepairs } from './snapshots.ts';
import { checkPersistence, checkReply, checkStart, checkTerm } from './terms.ts';
import { Timing } from './timing.ts';
import { VoteSafety } from './vote-safety.ts';

/** Causes come before their consequences. */
const CHECKS: readonly Check[] = [
  checkFirstRequests,
  checkWin,
  checkRepairs,
  checkRestart,
  checkStart,
  checkTerm,
  checkReply,
  checkVote,
  checkRole,
  checkVotedFor,
  checkVoteRequests,
  checkAppend,
  checkInstall,
  checkOwnLog,
  checkProgress,
  checkCommit,
  checkAppendRequests,
  checkSnapshotRequests,
  checkApply,
  checkPersistence,
  checkTimers,
];

export interface Ruling extends Departure {
  readonly node: NodeId;
  readonly frame: number;
  readonly isBreach?: true;
}

export class Referee {
  readonly #votes = new VoteSafety();
  readonly #logs = new LogSafety();
  readonly #timing: Timing;
  /** By reply: how far it vouches for the follower's log, where that is less than its request holds. */
  readonly #partialReplies = new Map<string, number>();
  readonly #checksPersistence: boolean;
  readonly #records = new Map<NodeId, ProcessRecord>();
  #hasSnapshots = false;

  /** The referee keeps `timing` up to date. */
  constructor(checksPersistence: boolean, timing: Timing = new Timing()) {
    this.#timing = timing;
    this.#checksPersistence = checksPersistence;
  }

  /** Takes the frames of one run in order. Returns the departures in this frame, and last a breach, after which the run must end. */
  judge({ event, handled = [], number }: Frame): readonly Ruling[] {
    const rulings: Ruling[] = [];
    const id = event.type === 'origin' ? 0 : event.node;
    for (const call of handled) {
      if (call.problem !== undefined) {
        const breach = checkLastEntry(call.problem);
        return breach === undefined ? rulings : [...rulings, { ...breach, node: id, frame: number, isBreach: true }];
      }
      if (call.input.type === 'start') {
        this.#records.set(id, newProcess(call.input.peers, call.before));
        this.#hasSnapshots = call.input.snapshots === true;
      }
      const record = this.#records.get(id) as ProcessRecord;
      this.#noteReply(call, record);
      this.#timing.note(call);
      const subject = { ...call, id, record, records: this.#records, timing: this.#timing, checksPersistence: this.#checksPersistence };
      for (const check of CHECKS) {
        const found = check(subject);
        if (found !== undefined) rulings.push({ node: id, frame: number, ...found });
      }
      const breach = this.#votes.check(subject) ?? this.#logs.check(subject);
      if (breach !== undefined) return [...rulings, { ...breach, node: id, frame: number, isBreach: true }];
      this.#noteAccepted(id, call);
      noteCall(call, record, number);
      if (this.#hasSnapshots) noteRepairs(subject, number);
    }
    return rulings;
  }

  #noteAccepted(id: NodeId, call: CompletedCall): void {
    const { input, result } = call;
    if (input.type !== 'appendEntries' || !(result as AppendReply).success) return;
    const index = acknowledgedIndex(call, input.args);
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
    const isSnapshot = input.type === 'installSnapshotReply';
    const acknowledged = isSnapshot ? input.args.snapshot.index : this.#acknowledgedBy(from, input.args, input.reply);
    // Extra fields may tell the leader more, so it may then believe whatever is true.
    const told =
      Object.keys(reply).length > (isSnapshot ? 1 : 2) ? commonLength(before.entries, this.#records.get(from)?.state.entries ?? []) : 0;
    term.matched.set(from, Math.max(term.matched.get(from) ?? 0, acknowledged, told));
  }

  #acknowledgedBy(follower: NodeId, args: AppendArgs, reply: AppendReply): number {
    const partial = this.#partialReplies.size === 0 ? undefined : this.#partialReplies.get(replyKey(follower, args, reply));
    return reply.success ? (partial ?? args.prevLogIndex + args.entries.length) : 0;
  }
}

function replyKey(follower: NodeId, { term, prevLogIndex, entries }: AppendArgs, reply: AppendReply): string {
  return JSON.stringify([follower, term, prevLogIndex, entries.length, reply]);
}

function newProcess(peers: readonly NodeId[], state: ProgramState): ProcessRecord {
  const unreset = { names: new Set<string>(), frame: 0 };
  return {
    peers,
    term: newTerm([], 0, 0),
    applied: 0,
    highestCommit: 0,
    followedIn: 0,
    heardAt: Number.NEGATIVE_INFINITY,
    state,
    rejectedInsideIn: 0,
    sent: [],
    timers: [],
    unreset,
  };
}

function newTerm(unsent: readonly NodeId[], clock: number, frame: number): TermRecord {
  return { votes: new Map(), matched: new Map(), repairs: new Map(), unsent: new Set(unsent), since: { clock, frame } };
}

function noteCall(call: CompletedCall, record: ProcessRecord, frame: number): void {
  const { input, before, after, effects } = call;
  if (after.currentTerm !== before.currentTerm || after.role !== before.role) {
    record.term = newTerm(after.role === 'follower' ? [] : record.peers, call.clock, frame);
  }
  if (isLeaderRequest(input) && input.args.term === after.currentTerm)
    [record.followedIn, record.heardAt] = [after.currentTerm, call.clock];
  if (after.role === 'candidate' && isMajority([...record.term.votes.values()].filter(Boolean).length + 1, record))
    record.term.won ??= { clock: call.clock, frame };
  if (delaysElection(call)) record.unreset = { names: new Set(call.timers), frame };
  for (const effect of effects) {
    if (effect.type === 'apply') record.applied = Math.max(record.applied, effect.index);
    else if (effect.type === 'restore') record.applied = effect.snapshot.index;
    else if (effect.type === 'setTimer') record.unreset.names.delete(effect.name);
    else if ('args' in effect) {
      record.sent.push(effect.args);
      if (effect.args.term === after.currentTerm) record.term.unsent.delete(effect.to);
    }
  }
  record.highestCommit = Math.max(record.highestCommit, after.commitIndex);
  record.timers = call.timers;
  record.state = after;
}

/** Returns true for a request of the current leader, and for a vote that is granted for the first time. */
function delaysElection({ input, before, after, result }: CompletedCall): boolean {
  if (isLeaderRequest(input)) return input.args.term === after.currentTerm;
  return (
    input.type === 'requestVote' &&
    (result as VoteReply).voteGranted &&
    (before.votedFor === null || after.currentTerm > before.currentTerm)
  );
}
