/** The node and the log cell that the sentence under the stage is about. */
import type { Index, NodeId } from '#raft';
import { lastIndexOf, nodeOf } from '#sim';
import { useShownFrame } from './shown-frame.ts';

export interface StepSubject {
  readonly node: NodeId | undefined;
  /** An index in that node's log. */
  readonly index: Index | undefined;
}

export function useStepSubject(): StepSubject {
  const [{ event, nodes }, previous] = useShownFrame();
  const node = event.type === 'origin' ? undefined : nodeOf(nodes, event.node);
  const before = node && nodeOf(previous?.nodes, node.id);
  if (node === undefined || before === undefined) return { node: node?.id, index: undefined };
  if (node.commit > before.commit) return { node: node.id, index: node.commit };
  return { node: node.id, index: node.log !== before.log || node.stable > before.stable ? lastIndexOf(node.log) : undefined };
}
