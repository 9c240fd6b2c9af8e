import type { Random } from '#raft';

/** Returns the items in a random order. Stored seeds depend on this exact method. */
export function shuffled<Item>(items: readonly Item[], random: Random): readonly Item[] {
  const rest = [...items];
  return items.flatMap(() => rest.splice(random.below(rest.length), 1));
}
