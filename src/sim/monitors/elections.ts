/**
 * Who may lead: a voter that a quorum really voted for; a pre-vote binds nobody; and timeouts are left to chance. O(voters) an election, else O(1).
 */

import type { NodeId } from '#raft';
import type { NodeView } from '../frame.ts';
import { hasChangeAfter } from '../log-view.ts';
import { pairKey } from '../pair-key.ts';
import type { ClusterSetup } from '../setup.ts';
import { type Finding, isQuorum, Monitor, type Observed } from './monitor.ts';

/** One in so many sound runs may be taken for a broken one. */
const NEVER_BY_CHANCE = 1e12;

export class Elections extends Monitor {
  /** For whom a member said that it votes, by term and member. */
  private readonly votes = new Map<number, NodeId>();

  /** Times in a row that a machine's timeout was drawn anew, at a new term, and was the same. */
  private readonly repeats: number[] = [];
  /** As many times as do not happen by chance. */
  private readonly maxRepeats: number;
  private readonly usesLatestConfig: boolean;

  constructor(findings: Finding[], { membership, electionTick, electionSpread = electionTick }: ClusterSetup) {
    super(findings);
    this.usesLatestConfig = membership === 'paper';
    let most = 0;
    for (let unlikely = 1; electionSpread > 1 && unlikely < NEVER_BY_CHANCE; unlikely *= electionSpread) most += 1;
    // A cluster that is configured without randomness always repeats its timeout.
    this.maxRepeats = most || Number.POSITIVE_INFINITY;
  }

  check({ before, after, input, output, isSameProcess }: Observed): void {
    if (!isSameProcess) this.repeats[after.id] = 0;
    else if (after.term > before.term) this.checkTimeout(before, after);
    for (const { type, reject, term, to } of output.messages) {
      if (type === 'MsgVoteResp' && !reject) this.votes.set(pairKey(term, after.id), to);
    }
    if (after.state === 'StateLeader' && (before.state !== 'StateLeader' || before.term !== after.term)) this.checkLeader(after);
    if (input.type !== 'message' || input.message.type !== 'MsgPreVote') return;
    const bound = after.term > before.term && after.term === input.message.term && after.state === 'StateFollower';
    if (bound) this.report('pre-vote-binds-nobody', [after.id], after.term, 0);
  }

  private checkTimeout(before: NodeView, { id, term, electionTimeout }: NodeView): void {
    const same = before.electionTimeout === electionTimeout ? (this.repeats[id] ?? 0) + 1 : 0;
    this.repeats[id] = same;
    if (same === this.maxRepeats) this.report('timeouts-vary', [id], term, 0);
  }

  private checkLeader({ id, term, conf, commit, log }: NodeView): void {
    const isVoter = conf.voters.includes(id) || conf.votersOutgoing.includes(id);
    // A node whose removal is stored but not committed may be elected, without its own vote (thesis 4.2.2).
    const mayLead = isVoter || (this.usesLatestConfig && hasChangeAfter(log, commit));
    if (mayLead && isQuorum(conf, (voter) => voter === id || this.votes.get(pairKey(term, voter)) === id)) return;
    this.report('elected-by-quorum', [id], term, 0);
  }
}
