/** The cells that a broken property is about: those of the nodes that broke it, and of those whose committed entry differs from theirs. */
import type { Index, NodeId } from '#raft';
import type { Frame, Violation } from '#sim';
import { entryAt, nodeOf } from '#sim';

/** These are violated by a reply that comes too early. The entry at the violation's index is sound. */
const PROPERTIES_OF_REPLIES: readonly Violation['property'][] = ['write-ahead', 'fresh-reads'];

/** True for each node and index at which something is broken. */
export function brokenAt({ violations, nodes }: Frame): (node: NodeId, index: Index) => boolean {
  const ofEntries = violations.filter(({ property }) => !PROPERTIES_OF_REPLIES.includes(property));
  return (id, index) => ofEntries.some((violation) => violation.index === index && isConcerned(violation, nodes, id));
}

function isConcerned({ nodes: by, index }: Violation, nodes: Frame['nodes'], id: NodeId): boolean {
  if (by.includes(id)) return true;
  const [node, other] = [nodeOf(nodes, id), nodeOf(nodes, by[0] ?? 0)];
  if (node === undefined || other === undefined || node.commit < index) return false;
  const own = entryAt(node.log, index);
  return own !== undefined && own.term !== entryAt(other.log, index)?.term;
}
