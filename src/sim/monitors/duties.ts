/**
 * Checks a leader's duties: it steps down when it hears from no quorum (with CheckQuorum), accepts no proposals during a transfer, leaves a
 * joint configuration automatically, and sends entries to lagging followers that answer. The cost is O(voters) when ticks pass, and
 * O(messages) for each follower that awaits entries.
 */
import type { Message, MessageType, NodeId, Term } from '#raft';
import type { NodeView } from '../frame.ts';
import { hasChangeAfter, lastIndexOf } from '../log-view.ts';
import type { ClusterSetup } from '../setup.ts';
import { type Finding, isQuorum, Monitor, type Observed } from './monitor.ts';

/** The record of one leader in one term. Times are ticks of the leader's own clock. */
interface LeaderPeriod {
  readonly term: Term;
  /** The ticks since the election. */
  ticks: number;
  /** The tick at which the leader last received a message from each node. */
  readonly lastHeardAt: Map<NodeId, number>;
  /** The leader's last index at its election. The entries up to it may include configuration changes. */
  readonly lastIndexAtElection: number;
  /** Whether the missing quorum has been reported, which happens once for each period. */
  hasReportedNoQuorum: boolean;
  /** The followers that lack entries, and have answered a heartbeat since entries were last sent to them. */
  readonly awaitingEntries: Set<NodeId>;
}

export class Duties extends Monitor {
  private readonly maxSilentTicks: number;
  private readonly checkQuorum: boolean;
  private readonly periods: (LeaderPeriod | undefined)[] = [];

  /**
   * Allows two election timeouts of silence. A message just after one quorum check counts at the next, so a correct leader may hear nothing
   * for almost that long.
   */
  constructor(findings: Finding[], { electionTick, checkQuorum }: ClusterSetup) {
    super(findings);
    this.maxSilentTicks = 2 * electionTick;
    this.checkQuorum = checkQuorum;
  }

  check(event: Observed): void {
    const { after } = event;
    if (after.state !== 'StateLeader' || after.health !== 'up') {
      this.periods[after.id] = undefined;
      return;
    }
    const known = this.periods[after.id];
    if (known === undefined || known.term !== after.term || !event.isSameProcess) {
      this.periods[after.id] = {
        term: after.term,
        ticks: 0,
        lastHeardAt: new Map(),
        lastIndexAtElection: lastIndexOf(after.log),
        hasReportedNoQuorum: false,
        awaitingEntries: new Set(),
      };
      return;
    }
    if (this.checkQuorum) this.checkQuorumHeard(event, known);
    this.checkSending(event, known);
    this.checkTransfer(event);
    this.checkJoint(event, known);
  }

  private checkQuorumHeard({ before, after, input }: Observed, period: LeaderPeriod): void {
    period.ticks += input.ticks;
    if (input.type === 'message') period.lastHeardAt.set(input.message.from, period.ticks);
    // A new member needs time to answer, and a leadership transfer postpones the next quorum check.
    const restartsCheck = before.conf !== after.conf || (after.leadTransferee !== 0 && before.leadTransferee !== after.leadTransferee);
    if (restartsCheck) for (const { id } of after.progress) period.lastHeardAt.set(id, period.ticks);
    const maxSilentTicks = after.server === undefined ? this.maxSilentTicks : 2 * after.server.electionTick;
    if (input.ticks === 0 || period.ticks <= maxSilentTicks || period.hasReportedNoQuorum) return;
    const since = period.ticks - maxSilentTicks;
    if (isQuorum(after.conf, (id) => id === after.id || (period.lastHeardAt.get(id) ?? 0) >= since)) return;
    period.hasReportedNoQuorum = true;
    this.report('quorum-heard', [after.id], after.term, 0);
  }

  /** Checks that a lagging follower that answers a heartbeat is sent entries or a snapshot, at the latest with the next heartbeat. */
  private checkSending({ before, after, input, output }: Observed, { awaitingEntries }: LeaderPeriod): void {
    if (before.conf !== after.conf) awaitingEntries.clear();
    for (const id of awaitingEntries) this.checkEntriesSent(after, awaitingEntries, id, output.messages);
    if (input.type !== 'message' || input.message.type !== 'MsgHeartbeatResp' || input.message.term !== after.term) return;
    const peer = after.progress.find(({ id }) => id === input.message.from);
    if (peer === undefined || peer.state === 'StateSnapshot' || peer.match >= lastIndexOf(after.log)) return;
    if (!output.messages.some(({ type, to }) => to === peer.id && isReplication(type))) awaitingEntries.add(peer.id);
  }

  private checkEntriesSent(leader: NodeView, awaitingEntries: Set<NodeId>, id: NodeId, messages: readonly Message[]): void {
    const isSent = messages.some(({ type, to }) => to === id && isReplication(type));
    if (!isSent && !messages.some(({ type, to }) => to === id && type === 'MsgHeartbeat')) return;
    awaitingEntries.delete(id);
    if (!isSent) this.report('answers-are-heeded', [leader.id, id], leader.term, 0);
  }

  private checkTransfer({ before, after, input }: Observed): void {
    if (before.leadTransferee === 0 || before.leadTransferee !== after.leadTransferee) return;
    const last = lastIndexOf(after.log);
    if (last <= lastIndexOf(before.log)) return;
    const isProposal = input.type === 'request' || (input.type === 'message' && input.message.type === 'MsgProp');
    if (isProposal) this.report('transfer-is-quiet', [after.id], after.term, last);
  }

  /** Checks that a leader proposes to leave an automatic joint configuration when it applies entries and no other change is pending. */
  private checkJoint({ before, after }: Observed, period: LeaderPeriod): void {
    const { conf, applied, id } = after;
    if (!conf.autoLeave || applied === before.applied || applied < period.lastIndexAtElection || after.leadTransferee !== 0) return;
    if (before.leadTransferee !== 0 || hasChangeAfter(after.log, applied)) return;
    if (conf.voters.includes(id) || conf.votersOutgoing.includes(id)) this.report('joint-is-left', [id], after.term, applied);
  }
}

function isReplication(type: MessageType): boolean {
  return type === 'MsgApp' || type === 'MsgSnap';
}
