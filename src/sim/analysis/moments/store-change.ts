/** The changes that one event has made to the store of an etcd member. */

import type { ServerView } from '#node';

type Lease = ServerView['leases'][number];

export type StoreChange =
  | { readonly kind: 'alarm' | 'disarm'; readonly name: string }
  /** `expiry`: the leader proposes to revoke the lease. `revoke`: a member applies that, or a client's request to revoke it. */
  | { readonly kind: 'expiry' | 'revoke' | 'grant'; readonly lease: Lease }
  | { readonly kind: 'store-compaction' | 'revision'; readonly revision: number }
  /** The watch got the events of the revisions `from` to `to`. */
  | { readonly kind: 'watch-event'; readonly key: string; readonly from: number; readonly to: number; readonly isReplay: boolean }
  | { readonly kind: 'watch-start'; readonly key: string; readonly from: number };

/** Returns the changes, the most important first. A member that starts or stops changes nothing. */
export function storeChanges(before: ServerView | undefined, after: ServerView | undefined): readonly StoreChange[] {
  if (before === undefined || after === undefined || before === after) return [];
  const changes: StoreChange[] = [];
  for (const name of after.alarms) if (!before.alarms.includes(name)) changes.push({ kind: 'alarm', name });
  for (const name of before.alarms) if (!after.alarms.includes(name)) changes.push({ kind: 'disarm', name });
  changes.push(...leaseChanges(before.leases, after.leases));
  if (after.compacted > before.compacted) changes.push({ kind: 'store-compaction', revision: after.compacted });
  for (const { key, rangeEnd, start, sent } of after.watches) {
    const old = before.watches.filter((each) => each.key === key && each.rangeEnd === rangeEnd && each.start === start);
    const from = old.at(-1)?.next ?? start;
    if (sent >= from && old.every((each) => each.sent !== sent))
      changes.push({ kind: 'watch-event', key, from, to: sent, isReplay: sent <= before.revision });
    else if (old.length === 0 && after.watches.length > before.watches.length) changes.push({ kind: 'watch-start', key, from });
  }
  if (after.revision > before.revision) changes.push({ kind: 'revision', revision: after.revision });
  return changes;
}

function* leaseChanges(before: readonly Lease[], after: readonly Lease[]): Generator<StoreChange> {
  for (const lease of before) if (after.every(({ id }) => id !== lease.id)) yield { kind: 'revoke', lease };
  for (const lease of after) {
    const old = before.find(({ id }) => id === lease.id);
    if (lease.isExpired && !old?.isExpired) yield { kind: 'expiry', lease };
    // A view lists a limited number of leases, so an older one may appear when another ends.
    else if (old === undefined && after.length > before.length) yield { kind: 'grant', lease };
  }
}
