/**
 * Who was removed is gone: no message brings that member back, its number is never given again, nobody hears it, and whoever comes after it on its node gets
 * none of its messages. Of one region.
 * O(members) where a description changes, else O(1).
 */
import type { Epoch, NodeInput, NodeOutput, RegionInfo, RegionMessage } from '#node';
import type { NodeId } from '#raft';
import type { NodeView } from '../frame.ts';
import type { Finding } from '../monitors/monitor.ts';

const NO_FINDINGS: readonly Finding[] = [];

export class RemovalMonitor {
  /** The number of the newest member that has left a node. */
  private readonly lastRemovedIds = new Map<NodeId, number>();
  /** By node and number: the first epoch that names this member. */
  private readonly firstEpochs = new Map<string, number>();

  /** One member before and after an event. */
  check(before: NodeView | undefined, after: NodeView, input: NodeInput | undefined, output: NodeOutput | undefined): readonly Finding[] {
    const { id, term, applied } = after;
    // A power cut may take a tombstone that was not on disk yet; nobody was told of it.
    if (output?.facts.some((fact) => fact.type === 'Crashed' && fact.lostOps > 0)) this.lastRemovedIds.delete(id);
    const found = this.checkReturn(before, after) ?? this.checkDelivery(before, input, output);
    return found === undefined ? NO_FINDINGS : [{ property: 'removed-is-gone', nodes: [id, ...found], term, index: applied }];
  }

  /** The nodes of other members whose numbers were given again; none: this one is itself back. */
  private checkReturn({ member: old }: Partial<NodeView> = {}, { id, member }: NodeView): readonly NodeId[] | undefined {
    if (member === old || member === undefined) return undefined;
    if (member.isGone) {
      if (old?.isGone === false) this.lastRemovedIds.set(id, old.life);
      return undefined;
    }
    if (member.life <= (this.lastRemovedIds.get(id) ?? -1)) return [];
    const again = this.reusedIds(old?.info, member.info);
    return again.length === 0 ? undefined : again;
  }

  private reusedIds(before: RegionInfo | undefined, now: RegionInfo | undefined): readonly NodeId[] {
    if (now === undefined || now.members === before?.members) return [];
    const again: NodeId[] = [];
    for (const [node, life] of now.members) {
      const name = `${node} ${life}`;
      const since = Math.min(this.firstEpochs.get(name) ?? now.epoch.members, now.epoch.members);
      this.firstEpochs.set(name, since);
      // A restart goes back to an older description. In a newer one: it was there, then it was not, and now it is again.
      if (before === undefined || since > before.epoch.members || before.epoch.members >= now.epoch.members) continue;
      if (!before.members.some(([other, its]) => other === node && its === life)) again.push(node);
    }
    return again;
  }

  /** The sender, if its message was meant for another member on this node, or it is no member any more, and it was heard nevertheless. */
  private checkDelivery(
    before: NodeView | undefined,
    input: NodeInput | undefined,
    output: NodeOutput | undefined,
  ): readonly NodeId[] | undefined {
    const { info, life } = before?.member ?? {};
    if (input?.type !== 'message' || output === undefined) return undefined;
    const { from, envelope }: RegionMessage = input.message;
    if (envelope === undefined || life === undefined || output.node.health !== 'up') return undefined;
    const isOld = info !== undefined && envelope.epoch !== undefined && isOlder(envelope.epoch, info.epoch);
    const isRemoved = isOld && !info.members.some(([node, its]) => node === from && its === envelope.from);
    if (envelope.to === life && !isRemoved) return undefined;
    return output.facts.some(({ type }) => type === 'LetterIgnored' || type === 'MemberLeft') ? undefined : [from];
  }
}

function isOlder(epoch: Epoch, than: Epoch): boolean {
  return epoch.members < than.members && epoch.keys <= than.keys;
}
