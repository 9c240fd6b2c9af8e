/** Finds the changes that the chosen claims have not told. */
import type { Claim } from '../claims/claim.ts';
import { type Instance, nodesOf, type Part } from '../claims/instances.ts';

function partsOf(claim: Claim): readonly Part[] | undefined {
  return 'parts' in claim ? claim.parts : undefined;
}

export function coverOf(claims: readonly Claim[]): readonly Instance[] {
  return claims.flatMap((claim) => [...(claim.covers ?? []), ...(partsOf(claim) ?? []).map(({ instance }) => instance)]);
}

/** Drops the changes that are covered, and the covered parts of the others. */
export function untold(changes: readonly Claim[], covered: readonly Instance[]): readonly Claim[] {
  const told = new Set(covered);
  return changes.flatMap((change) => {
    const parts = partsOf(change)?.filter(({ instance }) => !told.has(instance));
    if (parts === undefined) return change.covers?.every((instance) => told.has(instance)) ? [] : change;
    if (parts.length === 0) return [];
    return { ...change, parts, isMinor: parts.every(({ isMinor }) => isMinor), about: { ...change.about, nodes: nodesOf(parts) } } as Claim;
  });
}
