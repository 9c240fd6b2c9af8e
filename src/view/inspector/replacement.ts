/** The steps that replace a member whose disk is lost. */
import type { NodeId } from '#raft';
import type { ClusterSetup, Command, Frame, NodeView } from '#sim';
import { leaderOf, nodeOf } from '#sim';

/** The next step in replacing a member whose disk is lost. `fresh`: the machine that takes its place. */
type Replacement =
  | { readonly type: 'wait-for-leader' }
  | { readonly type: 'add-machine' }
  | { readonly type: 'add-member'; readonly fresh: NodeId; readonly command: Command }
  | { readonly type: 'remove-member'; readonly command: Command }
  | { readonly type: 'done' };

/** First a machine that never was a member becomes a voter, so that as many as at the beginning are whole; then the lost one is removed. */
export function replacementOf(frame: Frame, lost: NodeId, setup: ClusterSetup): Replacement {
  const leader = leaderOf(frame);
  if (leader === undefined) return { type: 'wait-for-leader' };
  const { voters, learners, votersOutgoing } = leader.conf;
  const isMember = ({ id }: NodeView) => voters.includes(id) || learners.includes(id) || votersOutgoing.includes(id);
  const isWhole = (node: NodeView | undefined) => node !== undefined && !node.faults.lost;
  if (!frame.nodes.some((node) => node.id === lost && isMember(node))) return { type: 'done' };
  const change = (type: 'ConfChangeAddNode' | 'ConfChangeRemoveNode', nodeId: NodeId): Command => ({
    type: 'conf-change',
    node: leader.id,
    changes: [{ type, nodeId }],
    transition: 'ConfChangeTransitionAuto',
    v1: false,
  });
  const whole = voters.filter((id) => isWhole(nodeOf(frame.nodes, id))).length;
  if (whole >= setup.voters) return { type: 'remove-member', command: change('ConfChangeRemoveNode', lost) };
  const fresh = frame.nodes.find((node) => !isMember(node) && isWhole(node) && node.id > setup.voters + setup.learners);
  return fresh === undefined
    ? { type: 'add-machine' }
    : { type: 'add-member', fresh: fresh.id, command: change('ConfChangeAddNode', fresh.id) };
}
