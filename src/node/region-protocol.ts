/**
 * The Multi-Raft part of the node protocol (protocol.ts). A machine may hold replicas of many Raft groups, called regions, each of which
 * stores one key range. The types follow TiKV's.
 */
import type { ConfState, Index, Message, NodeId } from '#raft';

/** The fields of `NodeConfig` for a machine that holds several regions. */
export interface MultiRaftConfig {
  /** The initial regions, in ascending order. Their replicas share the machine's disk, log and syncs. Absent: a single Raft group. */
  readonly groups?: readonly GroupConfig[];
  /** Regions have epochs, which lets replicas be added and removed and stale requests be refused. */
  readonly epochs?: boolean;
  /** An idle region hibernates: its replicas stop ticking. */
  readonly hibernate?: boolean;
}

/** The initial state of one region. */
export interface GroupConfig {
  /** The region's ID, counted from 1. */
  readonly region: number;
  readonly initial: ConfState;
  /** The key range [from, to); an empty `to` means no upper bound. The first region also holds all keys below its `from`. */
  readonly keys: readonly [from: string, to: string];
}

/** Orders the descriptions of a region. */
export interface Epoch {
  /** Counts membership changes (TiKV's conf_ver). */
  readonly members: number;
  /** Counts changes of the key range (TiKV's version). */
  readonly keys: number;
}

/** A region as one of its replicas describes it. The key range is [from, to); an empty string means unbounded. */
export interface RegionInfo {
  /** The region's ID, counted from 1. */
  readonly region: number;
  readonly from: string;
  readonly to: string;
  readonly epoch: Epoch;
  /** Each replica's node and replica ID (`MemberView.life`), in ascending order of node. */
  readonly members: readonly (readonly [node: NodeId, life: number])[];
}

/** The state of one replica of a region that has epochs. */
export interface MemberView {
  /** Undefined while the replica is uninitialized: it has received no snapshot, so it knows neither the key range nor the members. */
  readonly info: RegionInfo | undefined;
  /**
   * The replica ID (TiKV's peer ID): the region's count of membership changes when the replica was added, or 0 for an initial replica.
   * A replica that is added to the same node again gets a new ID, because the earlier one's votes and acknowledgements are gone.
   */
  readonly life: number;
  /** The replica was removed. Only its ID remains, as a tombstone. */
  readonly isGone: boolean;
  /** The replica hibernates: it does not tick. */
  readonly isAsleep?: true;
}

/** The header of a message between replicas of a region that has epochs. */
interface Envelope {
  /** The sender's epoch; undefined if the sender is uninitialized. */
  readonly epoch: Epoch | undefined;
  /** The sender's replica ID. */
  readonly from: number;
  /** The receiver's replica ID. */
  readonly to: number;
  /** Tells the receiver that it was removed and must delete itself. */
  readonly isFarewell?: true;
  /** Marks the leader's last heartbeat before it hibernates. */
  readonly isLast?: true;
}

/** A Raft message with its region header. */
export interface RegionMessage extends Message {
  readonly envelope?: Envelope;
}

/** A region error (TiKV's errorpb): the request had no effect, and the reply tells the client how to route it again. */
export type Refusal = { readonly ok: false; readonly refused: true } & (
  | { readonly reason: 'not-leader' /** 0 if the replica knows no leader. */; readonly leader: NodeId }
  | { readonly reason: 'epoch-not-match'; readonly regions: readonly RegionInfo[] }
  | { readonly reason: 'region-not-found' }
);

/** Splits a region: the keys from `key` on become the new region with the ID `region`. */
export interface SplitOp {
  readonly type: 'split';
  readonly key: string;
  readonly region: number;
}

/** What a replica reports about its region. */
export type RegionFact =
  /** The region holds more than `most` keys, so its leader splits it at `key`. Reported by the simulation, which measures regions. */
  | { readonly type: 'RegionTooLarge'; readonly keys: number; readonly most: number; readonly key: string }
  /** The entry was proposed in an earlier epoch, so applying it changes nothing. */
  | { readonly type: 'EpochPassed'; readonly index: Index; readonly asked: number; readonly now: number }
  /** After a long time without a leader, the replica asked the placement driver and learned that it was removed. Reported by the simulation. */
  | { readonly type: 'PlacementAsked' }
  /** The replica was removed from its region and has deleted its data. */
  | { readonly type: 'MemberLeft'; readonly life: number }
  /**
   * The replica ignored a message. `receiver`: it was addressed to another replica ID. `sender`: it came from a removed replica.
   * `keys`: it was a snapshot that overlaps another region on this node.
   */
  | { readonly type: 'LetterIgnored'; readonly from: NodeId; readonly reason: 'receiver' | 'sender' | 'keys' }
  /** The region is idle, so the replica stops ticking until it is woken. */
  | { readonly type: 'FellAsleep' }
  | { readonly type: 'WokeUp' }
  /** The keys from `key` on now belong to `region`. `isNew`: this node had no replica of that region before. */
  | { readonly type: 'SplitOff'; readonly key: string; readonly region: number; readonly isNew: boolean };
