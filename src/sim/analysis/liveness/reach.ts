/**
 * Says whose votes, acknowledgements and heartbeat replies a node can get in a frame, and whether a leader serves. It describes the
 * present, and predicts nothing.
 */
import type { MessageType } from '#raft';
import type { Frame, NodeView } from '../../frame.ts';
import type { ClusterSetup } from '../../setup.ts';
import { Channels, isBlocked, isRunning, linkBetween, mayPass } from './channels.ts';
import { isMajorityFor, waitsForSnapshot } from './voters.ts';

/** `serving`: a running leader can commit new writes. `no-leader`: none can, although the links connect a majority. */
export type Service = 'serving' | 'no-leader' | 'no-majority';

/** A running node always reaches itself. The lists may include nodes that are no voters, which no majority counts. */
export class Reach {
  readonly #frame: Frame;
  readonly #setup: ClusterSetup;
  readonly #channels: Channels;

  constructor(frame: Frame, setup: ClusterSetup) {
    this.#frame = frame;
    this.#setup = setup;
    this.#channels = new Channels(frame, setup);
  }

  /** Returns the nodes that can exchange votes with the candidate. With `ifRunning`, a candidate that does not run is asked as if it did. */
  votersOf(candidate: NodeView, ifRunning: boolean = false): readonly NodeView[] {
    const asked: NodeView =
      ifRunning && (candidate.health !== 'up' || candidate.paused) ? { ...candidate, health: 'up', paused: false } : candidate;
    return this.#exchanging(asked, 'MsgVote', 'MsgVoteResp');
  }

  /** Returns the nodes whose links carry the leader's entries and their replies, whatever those replies would say. */
  linkedTo(leader: NodeView): readonly NodeView[] {
    return this.#exchanging(leader, 'MsgApp', 'MsgAppResp');
  }

  /** Returns the nodes that can acknowledge a new entry. A node of a later term rejects it, and some need a snapshot that cannot arrive. */
  acknowledgersOf(leader: NodeView): readonly NodeView[] {
    return this.linkedTo(leader).filter((node) => node.term <= leader.term && !waitsForSnapshot(this.#frame, leader, node));
  }

  /** Returns the nodes whose links carry the leader's heartbeats and their replies. The paper's heartbeat is an AppendEntries. */
  inContactWith(leader: NodeView): readonly NodeView[] {
    return this.#setup.algorithm === undefined ? this.#exchanging(leader, 'MsgHeartbeat', 'MsgHeartbeatResp') : this.linkedTo(leader);
  }

  canGetVotes(candidate: NodeView): boolean {
    return isMajorityFor(candidate, this.votersOf(candidate));
  }

  canGetAcknowledgements(leader: NodeView): boolean {
    return isMajorityFor(leader, this.acknowledgersOf(leader));
  }

  /** True if a majority can confirm a read. A follower that waits for a snapshot does so too, but one of a later term does not. */
  canGetConfirmations(leader: NodeView): boolean {
    return isMajorityFor(
      leader,
      this.inContactWith(leader).filter(({ term }) => term <= leader.term),
    );
  }

  /** True if the links alone, whichever nodes are running, keep the node's messages from a majority. */
  cannotSendToMajority(node: NodeView): boolean {
    const open = this.#frame.nodes.filter((other) => other === node || !isBlocked(linkBetween(this.#frame.links, node.id, other.id)));
    return !isMajorityFor(node, open);
  }

  /** True if the node leads, takes writes, and can get them acknowledged by a majority. */
  serves(node: NodeView): boolean {
    const { id, conf, state } = node;
    // A leader that has been removed refuses writes, except in the paper, where it goes on until the change is committed.
    const isMember = [conf.voters, conf.votersOutgoing, conf.learners].some((ids) => ids.includes(id));
    return state === 'StateLeader' && (isMember || this.#setup.membership === 'paper') && this.canGetAcknowledgements(node);
  }

  /** True if a leader's heartbeats reach every node that could win an election, so that none of them times out. */
  isStillHeard(): boolean {
    const running = this.#frame.nodes.filter(isRunning);
    const heartbeat = this.#setup.algorithm === undefined ? 'MsgHeartbeat' : 'MsgApp';
    const isHeardBy = ({ id, term, conf }: NodeView, node: NodeView): boolean =>
      node.term <= term && [...conf.voters, ...conf.votersOutgoing].includes(node.id) && mayPass(this.#frame, id, node.id, heartbeat);
    const isVoter = ({ id, conf }: NodeView): boolean => conf.voters.includes(id) || conf.votersOutgoing.includes(id);
    const isHeard = (leader: NodeView): boolean => {
      const rivals = running.filter((node) => node !== leader && isVoter(node) && this.canGetVotes(node));
      return rivals.length > 0 && rivals.every((node) => isHeardBy(leader, node));
    };
    return running.some((node) => node.state === 'StateLeader' && isHeard(node));
  }

  /** `leader` is set if one serves. */
  service(): { readonly service: Service; readonly leader?: NodeView } {
    const running = this.#frame.nodes.filter(isRunning);
    const leader = running.find((node) => this.serves(node));
    if (leader !== undefined) return { service: 'serving', leader };
    const isAvailable = running.some((node) => node.conf.voters.length > 0 && isMajorityFor(node, this.linkedTo(node)));
    return { service: isAvailable ? 'no-leader' : 'no-majority' };
  }

  #exchanging(node: NodeView, request: MessageType, reply: MessageType): readonly NodeView[] {
    return this.#frame.nodes.filter((other) => this.#channels.mayExchange(node, other, request, reply));
  }
}
