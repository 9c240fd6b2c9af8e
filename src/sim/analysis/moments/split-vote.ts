/** A split vote: nobody can win the newest election any more. */
import type { NodeId } from '#raft';
import type { Frame } from '../../frame.ts';
import { nodeOf, roleOf } from '../../role.ts';

/** In the highest term the votes are so divided that nobody can get a majority any more, whoever still votes. */
export function isSplitVote({ nodes }: Frame): boolean {
  const term = nodes.reduce((highest, node) => Math.max(highest, node.term), 0);
  const candidate = nodes.find((node) => node.term === term && roleOf(node) === 'candidate');
  if (candidate === undefined) return false;
  const voteOf = (id: NodeId) => {
    const node = nodeOf(nodes, id);
    return node?.term === term ? node.vote : 0;
  };
  const canWin = (id: NodeId, among: readonly NodeId[]) => {
    const lost = among.filter((voter) => voteOf(voter) !== 0 && voteOf(voter) !== id).length;
    return among.length - lost > among.length / 2;
  };
  return !nodes.some(({ id, conf }) => {
    // During a membership change, each node that has campaigned counts by its own configuration.
    const { voters, votersOutgoing } = voteOf(id) === id ? conf : candidate.conf;
    return canWin(id, voters) && (votersOutgoing.length === 0 || canWin(id, votersOutgoing));
  });
}
