/**
 * Checks that a leader's progress for each follower is correct, and that all messages are well formed. The cost is proportional to the
 * followers when progress changes, and to the entries sent.
 */
import type { ProgressView } from '#node';
import type { Message } from '#raft';
import type { NodeView } from '../frame.ts';
import { lastIndexOf } from '../log-view.ts';
import { type Finding, isExcused, Monitor, type Observed, termAt, type ViewOf } from './monitor.ts';

export class ProgressMonitor extends Monitor {
  private readonly viewOf: ViewOf;
  private readonly maxInflight: number;

  constructor(findings: Finding[], viewOf: ViewOf, maxInflight: number) {
    super(findings);
    this.viewOf = viewOf;
    this.maxInflight = maxInflight;
  }

  check({ before, after, output }: Observed): void {
    if (after.progress !== before.progress && after.state === 'StateLeader') this.checkProgress(before, after);
    for (const message of output.messages) {
      if (!isWellFormed(after, message)) this.report('well-formed', [after.id, message.to], message.term, message.index);
    }
  }

  private checkProgress(before: NodeView, after: NodeView): void {
    const isSamePeriod = before.state === 'StateLeader' && before.term === after.term && before.conf === after.conf;
    for (let i = 0; i < after.progress.length; i++) {
      const current = after.progress[i] as ProgressView;
      const previous = before.progress[i];
      if (
        isSamePeriod &&
        previous !== undefined &&
        previous.id === current.id &&
        previous.match === current.match &&
        previous.next === current.next
      )
        continue;
      const hasDecreased = isSamePeriod && previous !== undefined && previous.id === current.id && current.match < previous.match;
      if (hasDecreased || current.match >= current.next || current.inflight > this.maxInflight || !this.isMatchCorrect(after, current)) {
        this.report('true-progress', [after.id, current.id], after.term, current.match);
      }
    }
  }

  /**
   * Returns whether the follower durably has the leader's entry at `match`. A follower in a newer term is exempt, because it may have
   * replaced that entry since.
   */
  private isMatchCorrect(leader: NodeView, { id, match }: ProgressView): boolean {
    const peer = this.viewOf(id);
    if (match === 0 || peer === undefined || peer.term > leader.term) return true;
    if (isExcused(peer) || peer.health === 'stopped') return true;
    // The progress may describe an earlier replica on that node, whose removal the leader has not applied yet.
    if (peer.member !== undefined && leader.member?.info?.members.every(([node, life]) => node !== id || life !== peer.member?.life))
      return true;
    if (peer.durable.last.index < match) return false;
    const covered = match <= peer.log.snapshot.index || match <= leader.log.snapshot.index;
    return covered || lastIndexOf(peer.log) < match || termAt(peer, match) === termAt(leader, match);
  }
}

/**
 * Checks a message's term and sender, which a forwarded request may leave as they were. Entries must have consecutive indexes and terms
 * that never decrease.
 */
function isWellFormed(node: NodeView, { type, from, term, logTerm, index, entries }: Message): boolean {
  if (type === 'MsgProp' || type === 'MsgReadIndex' || type === 'gRPC') return term === 0;
  if (term === 0 || (from !== node.id && type !== 'MsgTransferLeader')) return false;
  if (type !== 'MsgApp') return true;
  let last = { term: logTerm, index };
  for (const entry of entries) {
    if (entry.index !== last.index + 1 || entry.term < last.term || entry.term > term) return false;
    last = entry;
  }
  return true;
}
