/** Chooses the nodes that the stage marks in red. */
import type { NodeId } from '#raft';
import { type Frame, nodeOf, type PropertyName } from '#sim';

const ABOUT_LEADERS: readonly PropertyName[] = ['election-safety', 'leader-completeness', 'leader-append-only'];

/** A node is marked in the step of its violation. If that was its leadership, the mark stays while it leads that term. */
export function violatingNodes(frame: Frame): readonly NodeId[] {
  return frame.violations.flatMap(({ property, nodes, term, frame: step }) =>
    nodes.filter((id) => {
      const node = nodeOf(frame.nodes, id);
      const stillLeads = node?.health === 'up' && node.state === 'StateLeader' && node.term === term;
      return step === frame.number || (stillLeads && ABOUT_LEADERS.includes(property));
    }),
  );
}
