/** Which nodes can exchange messages, and which of them reach a quorum. This describes the present; forecast.ts says what follows. */
import type { ConfState, NodeId } from '#raft';
import type { ClusterSetup, Frame, LinkView, NodeView } from '#sim';
import { decides, halvesOf, isRunning, linkBetween, Reach } from '#sim';

/** Voters that count, of all, in a configuration; `outgoing` while two configurations decide together. */
export interface Quorum {
  readonly incoming: Count;
  readonly outgoing: Count | undefined;
  /** More than half of each. */
  readonly reached: boolean;
}

interface Count {
  readonly voters: number;
  readonly of: number;
}

/** What one node can do by itself. */
export interface NodeReach {
  readonly node: NodeId;
  /** Running voters that its vote requests reach, and whose votes reach it, itself among them. */
  readonly quorum: Quorum;
  /** It is a running voter and reaches a quorum. That is necessary for leading, but not sufficient. */
  readonly canLead: boolean;
}

/** The configuration most of the cluster goes by: that of the node with the highest commit index, and among those the latest configuration. */
export function configurationOf(frame: Frame): ConfState {
  const nodes = frame.nodes.filter((node) => node.health === 'up');
  const known = nodes.length === 0 ? frame.nodes : nodes;
  const isJoint = ({ conf }: NodeView): boolean => conf.votersOutgoing.length > 0;
  // A node that the change removes never receives the entry that ends the joint configuration.
  const hasLeftJoint = (node: NodeView, other: NodeView): boolean =>
    isJoint(other) && !isJoint(node) && node.conf.voters.join() === other.conf.voters.join();
  const isAhead = (node: NodeView, other: NodeView): boolean =>
    node.commit > other.commit || (node.commit === other.commit && hasLeftJoint(node, other));
  return known.reduce((best, node) => (isAhead(node, best) ? node : best)).conf;
}

export function isVoter({ voters, votersOutgoing }: ConfState, id: NodeId): boolean {
  return voters.includes(id) || votersOutgoing.includes(id);
}

export function quorumOf(conf: ConfState, counts: (id: NodeId) => boolean): Quorum {
  const halves = halvesOf(conf, counts);
  const [incoming = { voters: 0, of: 0 }, outgoing] = halves.map(({ have, voters }): Count => ({ voters: have.length, of: voters.length }));
  return { incoming, outgoing, reached: decides(halves) };
}

/** Every node's reach, ascending by id. */
export function reachOf(frame: Frame, setup: ClusterSetup): readonly NodeReach[] {
  if (frame.nodes.length === 0) return [];
  const conf = configurationOf(frame);
  const reach = new Reach(frame, setup);
  return frame.nodes.map((view) => {
    const node = view.id;
    const voters = new Set(reach.votersOf(view, true).map(({ id }) => id));
    const quorum = quorumOf(conf, (id) => voters.has(id));
    return { node, quorum, canLead: isVoter(conf, node) && isRunning(view) && quorum.reached };
  });
}

/** Returns a test for whether the link from one node to another is cut. */
export function cutOf(links: readonly LinkView[]): (from: NodeId, to: NodeId) => boolean {
  return (from, to) => linkBetween(links, from, to)?.cut === true;
}
