/**
 * Checks that a leader is a voter for whom a quorum really voted, that a pre-vote changes no term, and that election timeouts are random.
 * The cost is O(voters) for each election, and otherwise proportional to the messages sent.
 */

import type { NodeId } from '#raft';
import type { NodeView } from '../frame.ts';
import { hasChangeAfter } from '../log-view.ts';
import { pairKey } from '../pair-key.ts';
import type { ClusterSetup } from '../setup.ts';
import { type Finding, isQuorum, Monitor, type Observed } from './monitor.ts';

/** A correct node repeats its timeout often enough to be reported in at most one of this many cases. */
const FALSE_ALARM_ODDS = 1e12;

export class Elections extends Monitor {
  /** The votes that nodes have sent, by term and voter. */
  private readonly votes = new Map<number, NodeId>();

  /** For each node, the number of consecutive new terms in which it drew the same timeout again. */
  private readonly repeats: number[] = [];
  /** The number of repeats that is too unlikely to be random. */
  private readonly maxRepeats: number;
  /** Whether a configuration takes effect when it is appended, as in the paper, rather than when it is applied. */
  private readonly usesLatestConfig: boolean;

  constructor(findings: Finding[], { membership, electionTick, electionSpread = electionTick }: ClusterSetup) {
    super(findings);
    this.usesLatestConfig = membership === 'paper';
    let maxRepeats = 0;
    for (let odds = 1; electionSpread > 1 && odds < FALSE_ALARM_ODDS; odds *= electionSpread) maxRepeats += 1;
    // A cluster that is configured without randomness always repeats its timeout.
    this.maxRepeats = maxRepeats || Number.POSITIVE_INFINITY;
  }

  check({ before, after, input, output, isSameProcess }: Observed): void {
    if (!isSameProcess) this.repeats[after.id] = 0;
    else if (after.term > before.term) this.checkTimeout(before, after);
    for (const { type, reject, term, to } of output.messages) {
      if (type === 'MsgVoteResp' && !reject) this.votes.set(pairKey(term, after.id), to);
    }
    if (after.state === 'StateLeader' && (before.state !== 'StateLeader' || before.term !== after.term)) this.checkLeader(after);
    if (input.type !== 'message' || input.message.type !== 'MsgPreVote') return;
    const hasAdoptedTerm = after.term > before.term && after.term === input.message.term && after.state === 'StateFollower';
    if (hasAdoptedTerm) this.report('pre-vote-binds-nobody', [after.id], after.term, 0);
  }

  private checkTimeout(before: NodeView, { id, term, electionTimeout }: NodeView): void {
    const repeats = before.electionTimeout === electionTimeout ? (this.repeats[id] ?? 0) + 1 : 0;
    this.repeats[id] = repeats;
    if (repeats === this.maxRepeats) this.report('timeouts-vary', [id], term, 0);
  }

  private checkLeader({ id, term, conf, commit, log }: NodeView): void {
    const isVoter = conf.voters.includes(id) || conf.votersOutgoing.includes(id);
    // A node whose removal is stored but not committed may be elected, without its own vote (thesis 4.2.2).
    const mayLead = isVoter || (this.usesLatestConfig && hasChangeAfter(log, commit));
    if (mayLead && isQuorum(conf, (voter) => voter === id || this.votes.get(pairKey(term, voter)) === id)) return;
    this.report('elected-by-quorum', [id], term, 0);
  }
}
