/**
 * Checks the properties that involve key ranges: each key belongs to exactly one region, and a region's epoch orders its descriptions. A
 * description (`RegionInfo`) is a region's key range, epoch and members, as one replica knows them.
 *
 * An event that changes neither a replica's description nor its keys takes O(1).
 */
import type { MemberView, RegionInfo } from '#node';
import type { NodeId } from '#raft';
import type { NodeView } from '../frame.ts';
import type { Finding } from '../monitors/monitor.ts';
import { isOlder } from './clients.ts';

const NO_FINDINGS: readonly Finding[] = [];

export class KeyRangeMonitor {
  /** The key range and the members that were last seen for each region and epoch, as JSON. */
  private readonly known = new Map<string, string>();

  /** Checks one replica, given its state before and after an event. `others` are the regions of the replicas on the same node. */
  check(before: NodeView | undefined, after: NodeView, others: readonly RegionInfo[]): readonly Finding[] {
    const { info } = after.member ?? {};
    const isNew = after.member !== before?.member;
    if (info === undefined || after.health !== 'up' || (!isNew && after.pairs === before?.pairs)) return NO_FINDINGS;
    const found: Finding[] = [];
    const report = (property: Finding['property'], nodes: readonly NodeId[]) =>
      found.push({ property, nodes, term: after.term, index: after.applied });
    const hasForeignKey = [...after.pairs.keys()].some((key) => key < info.from || (info.to !== '' && key >= info.to));
    if (hasForeignKey || (isNew && others.some((other) => other.region !== info.region && rangesOverlap(info, other))))
      report('one-owner', [after.id]);
    if (!isNew) return found;
    // A restarted replica returns to its snapshot and applies the later entries again, so its epoch may go back.
    const isSameProcess = before?.incarnation === after.incarnation;
    if ((isSameProcess && hasRegressed(before?.member, after.member)) || !this.matchesEpoch(info)) report('epochs-ordered', [after.id]);
    return found;
  }

  /** Records a description. Returns false if the same epoch of the region was seen with another key range or other members. */
  private matchesEpoch({ region, from, to, epoch, members }: RegionInfo): boolean {
    const name = `${region} ${epoch.members} ${epoch.keys}`;
    const description = JSON.stringify([from, to, members]);
    const known = this.known.get(name) ?? description;
    this.known.set(name, description);
    return known === description;
  }
}

/** Returns true if the same replica, identified by its ID `life`, now has an older epoch than before. */
function hasRegressed(before: MemberView | undefined, after: MemberView | undefined): boolean {
  return before?.info !== undefined && after?.info !== undefined && before.life === after.life && isOlder(after.info, before.info);
}

export function rangesOverlap(a: RegionInfo, b: RegionInfo): boolean {
  return (a.to === '' || b.from < a.to) && (b.to === '' || a.from < b.to);
}

/** Returns true if some keys belong to none of the regions. */
export function hasGap(infos: readonly RegionInfo[]): boolean {
  let end = '';
  for (const { from, to } of infos.toSorted((a, b) => (a.from < b.from ? -1 : 1))) {
    if (from > end) return true;
    if (to === '') return false;
    if (to > end) end = to;
  }
  return true;
}
