/**
 * The rules that keep Multi-Raft correct while regions split and replicas move. They follow TiKV.
 *
 * The Raft core never consults them: the shared log (wal/shared-log.ts) and the replicas (node/groups) do. Like the rules in rules.ts,
 * each is a small pure function, so that it can be shown, counted and replaced by a broken form (breaks.ts).
 */
import type { EntryId, HardState } from './types.ts';

export interface RegionRules {
  /** A request takes effect only if the region's version, checked again at apply time, is the one it was proposed for. TiKV. */
  readonly isSameVersion: (asked: number, now: number) => boolean;
  /** An uninitialized replica keeps its term and vote when a split initializes it. TiKV. */
  readonly stateBefore: (state: HardState) => HardState;
  /** The entry after which a new region's log begins. It is not index 0, so a replica that missed the split needs a snapshot. TiKV. */
  readonly firstEntry: (entry: EntryId) => EntryId;
  /** Both halves of a split are written in one record, so a crash keeps both or neither. TiKV. */
  readonly isOneRecord: (isOne: boolean) => boolean;
  /** The first election timeout, in ticks, of the new region's replica on the parent leader's node; 0 draws a random one. TiKV. */
  readonly firstTimeout: (ticks: number) => number;
  /** A replica refuses a snapshot that overlaps the key range of another region on its node. TiKV. */
  readonly mayTakeKeys: (overlaps: boolean) => boolean;
  /** A replica accepts only messages addressed to its own replica ID, not to an earlier or later one on the same node. TiKV. */
  readonly isReceiver: (to: number, own: number) => boolean;
  /** A sender that is not a member and has an older epoch was removed. Its messages are ignored, and it is told so. TiKV. */
  readonly isRemoved: (isMember: boolean, isOlder: boolean) => boolean;
  /** The replica ID that a removed replica leaves behind, so that a late message cannot recreate it. TiKV. */
  readonly tombstone: (own: number) => number;
  /** The ID of a new replica: the region's count of membership changes, which is never reused. TiKV. */
  readonly newNumber: (changes: number) => number;
}

/** The correct region rules. */
export const REGION_RULES: RegionRules = {
  isSameVersion: (asked, now) => asked === now,
  stateBefore: (state) => state,
  firstEntry: (entry) => entry,
  isOneRecord: (isOne) => isOne,
  firstTimeout: (ticks) => ticks,
  mayTakeKeys: (overlaps) => !overlaps,
  isReceiver: (to, own) => to === own,
  isRemoved: (isMember, isOlder) => !isMember && isOlder,
  tombstone: (own) => own,
  newNumber: (changes) => changes,
};
