/**
 * Checks, for one region, that a removed replica stays removed. No message brings it back, its ID (`life`) is never used again, its
 * messages are ignored, and a later replica on its node accepts none of the messages that were addressed to it. An event takes at most
 * O(replicas²).
 */
import type { Epoch, NodeInput, NodeOutput, RegionInfo, RegionMessage } from '#node';
import type { NodeId } from '#raft';
import type { NodeView } from '../frame.ts';
import type { Finding } from '../monitors/monitor.ts';

const NO_FINDINGS: readonly Finding[] = [];

export class RemovalMonitor {
  /** The ID of the last replica that was removed from each node. */
  private readonly lastRemovedIds = new Map<NodeId, number>();
  /** The lowest count of membership changes at which each replica, identified by its node and its ID, was seen as a member. */
  private readonly firstEpochs = new Map<string, number>();

  /** Checks one replica, given its state before and after an event. */
  check(before: NodeView | undefined, after: NodeView, input: NodeInput | undefined, output: NodeOutput | undefined): readonly Finding[] {
    const { id, term, applied } = after;
    // A crash can lose a tombstone that was not durable yet. That is harmless, because no other node has learned of it.
    if (output?.facts.some((fact) => fact.type === 'Crashed' && fact.lostOps > 0)) this.lastRemovedIds.delete(id);
    const found = this.checkReturn(before, after) ?? this.checkDelivery(before, input, output);
    return found === undefined ? NO_FINDINGS : [{ property: 'removed-is-gone', nodes: [id, ...found], term, index: applied }];
  }

  /**
   * Returns undefined if no removed replica has returned. Otherwise it returns the nodes whose replica IDs are in use again, or an empty
   * list if this replica itself has returned.
   */
  private checkReturn({ member: old }: Partial<NodeView> = {}, { id, member }: NodeView): readonly NodeId[] | undefined {
    if (member === old || member === undefined) return undefined;
    if (member.isGone) {
      if (old?.isGone === false) this.lastRemovedIds.set(id, old.life);
      return undefined;
    }
    if (member.life <= (this.lastRemovedIds.get(id) ?? -1)) return [];
    const reused = this.reusedIds(old?.info, member.info);
    return reused.length === 0 ? undefined : reused;
  }

  private reusedIds(before: RegionInfo | undefined, now: RegionInfo | undefined): readonly NodeId[] {
    if (now === undefined || now.members === before?.members) return [];
    const reused: NodeId[] = [];
    for (const [node, life] of now.members) {
      const name = `${node} ${life}`;
      const since = Math.min(this.firstEpochs.get(name) ?? now.epoch.members, now.epoch.members);
      this.firstEpochs.set(name, since);
      // A restart can go back to an older list of members, which proves nothing. An ID is reused only if it was seen up to the previous
      // epoch, was missing in that epoch, and is back in a newer one.
      if (before === undefined || since > before.epoch.members || before.epoch.members >= now.epoch.members) continue;
      if (!before.members.some(([other, replicaId]) => other === node && replicaId === life)) reused.push(node);
    }
    return reused;
  }

  /** Returns the sender if the replica has accepted a message that was addressed to another replica, or that came from a removed one. */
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
    const isRemoved = isOld && !info.members.some(([node, replicaId]) => node === from && replicaId === envelope.from);
    if (envelope.to === life && !isRemoved) return undefined;
    return output.facts.some(({ type }) => type === 'LetterIgnored' || type === 'MemberLeft') ? undefined : [from];
  }
}

function isOlder(epoch: Epoch, than: Epoch): boolean {
  return epoch.members < than.members && epoch.keys <= than.keys;
}
