/** What every language reads from the parts of a claim in the same way. */
import type { NodeId } from '#raft';
import type { Hindrance, LagPart } from '../narrator/claims/followers.ts';

/** More leaders in between, or more faulty links, than this are only counted. */
export const MOST_NAMED_WINS = 2;
export const MOST_NAMED_LINKS = 4;

/** Returns each node once, in ascending order. */
export function nodesOf(facts: readonly { readonly node: NodeId }[]): readonly NodeId[] {
  return [...new Set(facts.map(({ node }) => node))].sort((a, b) => a - b);
}

/** Returns the first item if all have the same key; otherwise undefined. */
export function shared<Item>(items: readonly Item[], keyOf: (item: Item) => unknown): Item | undefined {
  return new Set(items.map((item) => JSON.stringify(keyOf(item)))).size === 1 ? items[0] : undefined;
}

export function mostOf(parts: readonly LagPart[]): number {
  return Math.max(...parts.map(({ count }) => count));
}

/** A sentence about several followers names a cause only if it is the same for all. */
export function sharedCause(parts: readonly LagPart[]): Hindrance | undefined {
  return shared(parts, ({ cause }) => cause)?.cause;
}
