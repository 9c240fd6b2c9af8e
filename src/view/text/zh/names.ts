/** Chinese: the names of a node and of a log entry, with a reference to it. */
import type { Index, NodeId } from '#raft';
import { refer } from '../references.ts';

export const ref = {
  node: (id: NodeId): string => refer('node', [id], `节点 ${id}`),
  entry: (index: Index): string => refer('entry', [index], `条目 ${index}`),
};
