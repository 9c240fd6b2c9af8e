/**
 * Checks at every event that a node's terms, votes and acknowledgements are durable before it sends them, and that committed entries are
 * kept. The cost is proportional to what the event sent or applied, and a new commit index looks at every voter once.
 *
 * The terms, votes and messages of a node with a fault beyond Raft's model are not checked. A damaged or lost disk still counts towards a
 * quorum, because its promises were true when they were made.
 */

import type { NodeOutput } from '#node';
import type { ConfState, Index, Message, NodeId, Term } from '#raft';
import type { NodeView, PropertyName } from '../frame.ts';
import { entryAt } from '../log-view.ts';
import { pairKey } from '../pair-key.ts';
import { type Finding, isExcused, isQuorum, termAt, type ViewOf } from './monitor.ts';

export class Durability {
  private readonly asyncStorageWrites: boolean;
  private readonly viewOf: ViewOf;
  /** For each node ID, the highest term of a message that required that term to be durable. */
  private readonly promisedTerms: Term[] = [];
  /** Each node's vote in each term, as its messages or its disk show it. */
  private readonly votes = new Map<number, NodeId>();
  /** The term of each committed entry, by index. */
  private readonly committedTerms: Term[] = [0];
  /** For each index, the term of the first node that knew it to be committed. The commit happened in that term or an earlier one. */
  private readonly termsAtCommit: Term[] = [0];
  private found: Finding[] = [];

  constructor(asyncStorageWrites: boolean, viewOf: ViewOf) {
    this.asyncStorageWrites = asyncStorageWrites;
    this.viewOf = viewOf;
  }

  /** Checks one node's change in an event. `viewOf` must already return the node's new view. */
  check(before: NodeView, after: NodeView, output: NodeOutput): readonly Finding[] {
    if (this.found.length > 0) this.found = [];
    if (after.health === 'up') {
      const isSameProcess = before.health === 'up' && before.incarnation === after.incarnation;
      if (before.member?.isGone) this.forget(after.id);
      if (!after.faults.beyondModel) this.checkPromises(before, after, output, isSameProcess);
      this.checkLog(before, after, output, isSameProcess);
    }
    return this.found;
  }

  /** Forgets a node's promises, because it has a new replica or a new data directory. */
  forget(node: NodeId): void {
    this.promisedTerms[node] = 0;
    for (const key of this.votes.keys()) if (key % pairKey(1, 0) === node) this.votes.delete(key);
  }

  private checkPromises(before: NodeView, after: NodeView, output: NodeOutput, isSameProcess: boolean): void {
    const { id, durable } = after;
    const minTerm = isSameProcess ? before.term : Math.max(this.promisedTerms[id] ?? 0, before.durable.term);
    if (after.term < minTerm) this.report('term-monotone', after, 0);
    const voted = durable.vote !== before.durable.vote || durable.term !== before.durable.term;
    if (voted && durable.vote !== 0) this.noteVote(after, durable.term, durable.vote);
    for (const message of output.messages) this.checkMessage(after, message);
  }

  private checkLog(before: NodeView, after: NodeView, output: NodeOutput, isSameProcess: boolean): void {
    if (isSameProcess && output.node.log !== undefined) this.checkReplaced(before, after, output.node.log.from);
    if (after.commit >= this.committedTerms.length) this.noteCommit(before, after);
    if (after.applied !== before.applied || !isSameProcess) this.checkApplied(before, after, output, isSameProcess);
  }

  private report(property: PropertyName, { id, term }: NodeView, index: Index): void {
    this.found.push({ property, nodes: [id], term, index });
  }

  /**
   * Checks that a message is backed by the disk. With synchronous storage, a term must be durable before any message of that term is sent,
   * except for pre-votes. With asynchronous writes, this applies only to votes, vote requests and acknowledgements.
   *
   * If the node is already durably in a newer term, an acknowledgement may name entries that a newer leader replaced before they were
   * written. This is harmless: the two quorums share a node that voted in the newer term, and it either had the entry then or never
   * acknowledged it.
   */
  private checkMessage(node: NodeView, message: Message): void {
    const { durable } = node;
    const { type, term, index, reject } = message;
    const acknowledges = type === 'MsgAppResp';
    const votes = type === 'MsgVoteResp';
    if (!acknowledges && !votes) {
      if (type === 'MsgPreVote' || type === 'MsgPreVoteResp') return;
      if (this.asyncStorageWrites && type !== 'MsgVote') return;
    }
    if (term > (this.promisedTerms[node.id] ?? 0)) this.promisedTerms[node.id] = term;
    if (term > durable.term) this.report('write-ahead', node, 0);
    else if (reject) return;
    else if (acknowledges && term === durable.term && index > durable.last.index) this.report('write-ahead', node, index);
    else if (votes) {
      if (term === durable.term && durable.vote !== message.to) this.report('write-ahead', node, 0);
      this.noteVote(node, term, message.to);
    }
  }

  private noteVote(node: NodeView, term: Term, candidate: NodeId): void {
    const key = pairKey(term, node.id);
    const known = this.votes.get(key);
    if (known === undefined) this.votes.set(key, candidate);
    else if (known !== candidate) this.report('one-vote', node, 0);
  }

  /**
   * Checks that a running node replaces no entry that it knows to be committed, or that really is committed. A node in a term before that
   * of the commit may replace its copy, because that copy was not part of the quorum.
   */
  private checkReplaced(before: NodeView, after: NodeView, from: Index): void {
    const replaced = entryAt(before.log, from);
    if (replaced === undefined || replaced === entryAt(after.log, from) || from <= after.log.snapshot.index) return;
    const isCommitted = replaced.term === this.committedTerms[from] && after.term >= (this.termsAtCommit[from] ?? 0);
    if (from <= before.commit || isCommitted) this.report('committed-kept', after, from);
  }

  private noteCommit(before: NodeView, after: NodeView): void {
    const index = after.commit;
    const term = termAt(after, index);
    // Start at the snapshot, because an imported disk may begin after millions of entries.
    for (let i = Math.max(this.committedTerms.length, after.log.snapshot.index); i <= index; i++) {
      this.committedTerms[i] = termAt(after, i);
      this.termsAtCommit[i] = after.term;
    }
    // A configuration change that is applied with this commit was not yet in force, so either configuration may supply the quorum.
    if (this.isDurable(before.conf, index, term) || this.isDurable(after.conf, index, term)) return;
    this.report('durable-quorum', after, index);
  }

  private isDurable(conf: ConfState, index: Index, term: Term): boolean {
    return isQuorum(conf, (id) => holdsDurably(this.viewOf(id), index, term));
  }

  /** Checks that a process applies entries in order, at most once each, and only up to its commit index. */
  private checkApplied(before: NodeView, after: NodeView, output: NodeOutput, isSameProcess: boolean): void {
    let last = isSameProcess ? before.applied : 0;
    for (const fact of output.facts) {
      const index = appliedBy(fact);
      if (index === undefined) continue;
      if (index <= last) return this.report('apply-order', after, index);
      last = index;
    }
    if (after.applied < last || after.applied > after.commit) this.report('apply-order', after, after.applied);
  }
}

function appliedBy(fact: NodeOutput['facts'][number]): Index | undefined {
  if (fact.type === 'Applied' || fact.type === 'ConfApplied' || fact.type === 'ConfCancelled') return fact.index;
  return fact.type === 'SnapshotInstalled' ? fact.snapshot.index : undefined;
}

function holdsDurably(view: NodeView | undefined, index: Index, term: Term): boolean {
  if (view === undefined) return false;
  if (isExcused(view)) return true;
  return view.durable.last.index >= index && (index <= view.log.snapshot.index || termAt(view, index) === term);
}
