/** As many regions as are wanted, with as many letters each, on three nodes each; all nodes have as many members as can be. */
import { type ClusterSetup, NEW_REGIONS, type RegionSetup } from '#sim';

/** One group for each letter at most. */
export const MOST_GROUPS = 16;
const LETTERS = 26;
const MEMBERS = 3;

export interface Groups {
  readonly count: number;
  readonly hibernate: boolean;
  readonly placement: boolean;
  readonly zones: number;
}

export const ONE_GROUP: Groups = { count: 1, hibernate: false, placement: false, zones: 1 };

/** None for one group: then all nodes are its members. */
function evenRegions(groups: number, nodes: number): readonly RegionSetup[] {
  if (groups < 2) return [];
  const members = Array.from({ length: Math.min(MEMBERS, nodes) }, (_, next) => next);
  return Array.from({ length: groups }, (_, at) => ({
    from: String.fromCharCode('a'.charCodeAt(0) + Math.floor((at * LETTERS) / groups)),
    on: members.map((next) => ((at + next) % nodes) + 1).sort((a, b) => a - b),
  }));
}

/** Neighbours share a zone. None for one zone. */
function evenZones(zones: number, nodes: number): readonly number[] {
  return zones < 2 ? [] : Array.from({ length: nodes }, (_, at) => Math.floor((at * zones) / nodes) + 1);
}

/** None of it for one group. */
export function setupOf({ count, hibernate, placement, zones }: Groups, voters: number): Partial<ClusterSetup> {
  const regions = evenRegions(count, voters);
  if (regions.length === 0) return {};
  const placed = placement ? { placement, hotMembers: true, zones: evenZones(zones, voters) } : {};
  return { ...NEW_REGIONS, regions, hibernate, ...placed, learners: 0 };
}
