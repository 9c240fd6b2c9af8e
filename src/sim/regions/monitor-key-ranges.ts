/**
 * What must hold between the groups of one run: a key has one owner, on every node and in all, and a region's epoch says which of its descriptions is newer.
 * O(regions) where a description changes, else O(1).
 */
import type { MemberView, RegionInfo } from '#node';
import type { NodeId } from '#raft';
import type { NodeView } from '../frame.ts';
import type { Finding } from '../monitors/monitor.ts';
import { isOlder } from './clients.ts';

const NO_FINDINGS: readonly Finding[] = [];

export class KeyRangeMonitor {
  /** By region and epoch: as it was first described. */
  private readonly known = new Map<string, string>();

  /** One member before and after an event; `others`: what the other members on its node say of their regions. */
  check(before: NodeView | undefined, after: NodeView, others: readonly RegionInfo[]): readonly Finding[] {
    const { info } = after.member ?? {};
    const isNew = after.member !== before?.member;
    if (info === undefined || after.health !== 'up' || (!isNew && after.pairs === before?.pairs)) return NO_FINDINGS;
    const found: Finding[] = [];
    const report = (property: Finding['property'], nodes: readonly NodeId[]) =>
      found.push({ property, nodes, term: after.term, index: after.applied });
    const isStrange = [...after.pairs.keys()].some((key) => key < info.from || (info.to !== '' && key >= info.to));
    if (isStrange || (isNew && others.some((other) => other.region !== info.region && rangesOverlap(info, other))))
      report('one-owner', [after.id]);
    if (!isNew) return found;
    // A restart applies once more what came behind its snapshot.
    const lives = before?.incarnation === after.incarnation;
    if ((lives && hasRegressed(before?.member, after.member)) || !this.matchesEpoch(info)) report('epochs-ordered', [after.id]);
    return found;
  }

  /** Equal epochs: equal keys and members. */
  private matchesEpoch({ region, from, to, epoch, members }: RegionInfo): boolean {
    const name = `${region} ${epoch.members} ${epoch.keys}`;
    const said = JSON.stringify([from, to, members]);
    const known = this.known.get(name) ?? said;
    this.known.set(name, said);
    return known === said;
  }
}

/** The same member knows less than before, though it has applied all that it had. */
function hasRegressed(before: MemberView | undefined, after: MemberView | undefined): boolean {
  return before?.info !== undefined && after?.info !== undefined && before.life === after.life && isOlder(after.info, before.info);
}

export function rangesOverlap(a: RegionInfo, b: RegionInfo): boolean {
  return (a.to === '' || b.from < a.to) && (b.to === '' || a.from < b.to);
}

/** Some keys are in none of these. */
export function hasGap(infos: readonly RegionInfo[]): boolean {
  let end = '';
  for (const { from, to } of infos.toSorted((a, b) => (a.from < b.from ? -1 : 1))) {
    if (from > end) return true;
    if (to === '') return false;
    if (to > end) end = to;
  }
  return true;
}
