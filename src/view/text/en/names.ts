/** English: the names of a node and of a log entry, with a reference to it. The capitalized forms begin a sentence. */
import type { Index, NodeId } from '#raft';
import { refer } from '../references.ts';

export const ref = {
  node: (id: NodeId): string => refer('node', [id], `node ${id}`),
  Node: (id: NodeId): string => refer('node', [id], `Node ${id}`),
  entry: (index: Index): string => refer('entry', [index], `entry ${index}`),
  Entry: (index: Index): string => refer('entry', [index], `Entry ${index}`),
};
