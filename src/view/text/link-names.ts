import type { NodeId } from '#raft';
import { pairKey } from '#sim';

/** One direction of a link. */
export type Way = readonly [from: NodeId, to: NodeId];

/** Names both directions of a link as one, as in "1 ⇄ 2", and a single direction as in "3 → 4". */
export function linkNames(ways: readonly Way[]): readonly string[] {
  const keys = new Set(ways.map(([from, to]) => pairKey(from, to)));
  return ways.flatMap(([from, to]) => {
    if (!keys.has(pairKey(to, from))) return `${from} → ${to}`;
    return from < to ? `${from} ⇄ ${to}` : [];
  });
}
