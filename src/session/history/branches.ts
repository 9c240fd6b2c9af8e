/**
 * Other futures of the run that is open: what acting in the past has cut off, what was undone, what was switched away from. All of
 * it stands in the revisions; a branch is a revision that the present run would not come by, however long it is played.
 */
import type { Act } from '#scenario';
import type { FrameNumber } from '#sim';
import { lastCommonFrame } from '../run/acts.ts';
import { endOf, partsFrom, type Revision, type Revisions } from './revisions.ts';

export interface Branch {
  readonly revision: Revision;
  /** The last frame that it has in common with the present run. */
  readonly parted: FrameNumber;
  /** Its own acts after that. */
  readonly acts: readonly Act[];
  /** Frames of its own that have been seen, or that lead to its bookmarks. */
  readonly length: number;
}

/** Latest first. */
export function branchesOf(revisions: Revisions, current: Revision): readonly Branch[] {
  const { past, future, lost } = revisions;
  const branches = new Set<Branch>();
  // One branch can be on the way to another only if both part from the present run at the same frame.
  const siblingsAt = new Map<FrameNumber, readonly Branch[]>();
  for (const revision of [...future, ...past.toReversed(), ...lost.toReversed()]) {
    const common = lastCommonFrame(revision.scenario, current.scenario);
    if (common < 0 || common >= endOf(revision)) continue;
    const siblings = siblingsAt.get(common) ?? [];
    if (siblings.some((sibling) => isOnTheWay(revision, sibling.revision))) continue;
    for (const sibling of siblings) if (isOnTheWay(sibling.revision, revision)) branches.delete(sibling);
    const branch = branchOf(revision, common);
    branches.add(branch);
    siblingsAt.set(common, [...siblings, branch]);
  }
  return [...branches];
}

/**
 * Returns the branches of the runs that the user has left, the latest run first. A run itself is not among them, because the browser's
 * history has its address. If only a reload has brought a run's branches, all of them are returned.
 */
export function branchesOfLeftRuns(revisions: Revisions, current: Revision): readonly Pick<Branch, 'revision'>[] {
  const { past, future, lost } = revisions;
  const found: Pick<Branch, 'revision'>[] = [];
  const seen = [current];
  for (const revision of [...future.toReversed(), ...past.toReversed(), ...lost.toReversed()]) {
    if (seen.some(({ scenario }) => lastCommonFrame(revision.scenario, scenario) >= 0)) continue;
    seen.push(revision);
    if (lost.includes(revision)) found.push({ revision });
    found.push(...branchesOf(revisions, revision));
  }
  return found;
}

/** The results of `isOnTheWay`. Every command asks again about the same pairs. */
const knownPairs = new WeakMap<Revision, WeakMap<Revision, boolean>>();

/** Whoever plays `end` comes by everything of `revision`. */
export function isOnTheWay(revision: Revision, end: Revision): boolean {
  if (endOf(end) < endOf(revision)) return false;
  let known = knownPairs.get(revision);
  if (known === undefined) {
    known = new WeakMap();
    knownPairs.set(revision, known);
  }
  let result = known.get(end);
  if (result === undefined) {
    result = !partsFrom(revision, end);
    known.set(end, result);
  }
  return result;
}

function branchOf(revision: Revision, common: FrameNumber): Branch {
  const parted = Math.min(common, revision.head);
  return { revision, parted, acts: revision.scenario.acts.filter((act) => act.after >= parted), length: endOf(revision) - parted };
}
