/**
 * Clients of regions with epochs. Each remembers who has which keys, and since when; whoever refuses it says what is true now, and it asks again. Only where
 * it knows nothing of a key does it ask placement, which here knows what the newest member knows.
 */
import type { ClientOp, RegionInfo } from '#node';
import type { NodeId } from '#raft';
import type { VirtualTime } from '../command.ts';
import type { Frame, Refused } from '../frame.ts';
import type { ClusterSetup } from '../setup.ts';

/** What one client wants, however often it asks. Clients are called by the node at which they ask first. */
export interface RoutedRequest {
  readonly client: NodeId;
  readonly op: ClientOp;
  /** When it was asked first. */
  readonly since: VirtualTime;
  /** The leader that it was last told to ask. */
  readonly leaderHint?: NodeId;
}

interface PendingCall extends RoutedRequest {
  readonly region: number;
  readonly call: number;
}

/** A wish that was refused and is asked again. */
export interface PendingRetry extends RoutedRequest {
  readonly due: VirtualTime;
  /** Asked next if it is a member there, else the one after it. */
  readonly near: NodeId;
  readonly because: Refused;
}

export class RegionClients {
  private readonly setup: ClusterSetup;
  private readonly regionCaches = new Map<NodeId, readonly RegionInfo[]>();
  private pending: readonly PendingCall[] = [];
  /** Ascending by time. */
  private retries: readonly PendingRetry[] = [];

  constructor(setup: ClusterSetup) {
    this.setup = setup;
  }

  /** The region that the client takes for that of the key. `placement`: all that are; it has every key, unless a disk from outside says otherwise. */
  regionOf({ client, op: { key } }: Pick<RoutedRequest, 'client' | 'op'>, placement: readonly RegionInfo[]): RegionInfo {
    const found = [...(this.regionCaches.get(client) ?? []), ...placement].find((info) => hasKey(info, key));
    return found ?? (placement[0] as RegionInfo);
  }

  /** It asks that region now, and will remember it. */
  recordCall({ client, op, since, leaderHint = 0 }: RoutedRequest, info: RegionInfo, call: number): void {
    this.learn(client, [info]);
    this.pending = [...this.pending, { client, op, since, leaderHint, region: info.region, call }];
  }

  /** Who was refused in this frame of that region learns, and will ask again. */
  collectReplies(region: number, { calls, time, number: frame }: Frame): void {
    for (const asked of this.pending) {
      const call = asked.region === region ? calls.find((each) => each.call === asked.call) : undefined;
      if (call === undefined || call.status === 'pending') continue;
      this.pending = this.pending.filter((each) => each !== asked);
      const { node, result } = call;
      if (result !== undefined && 'refused' in result) this.scheduleRetry(asked, { region, node, refusal: result, frame }, time);
    }
  }

  /** Where it learns nothing (there is no leader, or the member knows less than the client) it waits for half an election timeout. */
  scheduleRetry({ client, op, since, leaderHint = 0 }: RoutedRequest, because: Refused, time: VirtualTime): void {
    const { latency, tick, electionTick } = this.setup;
    const { node, refusal, region } = because;
    const before = this.regionCaches.get(client);
    if (refusal.reason === 'epoch-not-match') this.learn(client, refusal.regions);
    if (refusal.reason === 'region-not-found') this.forget(client, region);
    const named = refusal.reason === 'not-leader' ? refusal.leader : 0;
    // Whom it was told to ask did not answer. Runs from before ask again and again.
    const isNew = this.setup.hibernate || this.setup.leaderMissing > 0;
    const leader = isNew && named === leaderHint ? 0 : named;
    const known = before?.find((info) => info.region === region);
    if (isNew && leader !== 0 && known?.members.every(([id]) => id !== leader)) this.forget(client, region);
    const isWiser = leader !== 0 || this.regionCaches.get(client) !== before;
    const due = time + (isWiser ? latency : Math.max(latency, (tick * electionTick) >> 1));
    const near = leader || (refusal.reason === 'epoch-not-match' ? node : node + 1);
    this.retries = [...this.retries, { client, op, since, leaderHint: leader, because, near, due }].sort((a, b) => a.due - b.due);
  }

  /** The next that can be asked, if it is due before `end`; a client gives up in the end. */
  next(now: VirtualTime, end: VirtualTime | undefined, canAsk: (again: PendingRetry) => boolean): PendingRetry | undefined {
    for (const again of this.retries) {
      if (end !== undefined && end <= again.due) return undefined;
      if (this.isWaiting(again, now) && canAsk(again)) return again;
    }
    return undefined;
  }

  take(taken: PendingRetry, now: VirtualTime): void {
    this.retries = this.retries.filter((again) => again !== taken && this.isWaiting(again, now));
  }

  private isWaiting({ since, due }: PendingRetry, now: VirtualTime): boolean {
    return Math.max(now, due) < since + this.setup.callTimeout;
  }

  private forget(client: NodeId, region: number): void {
    const before = this.regionCaches.get(client) ?? [];
    this.regionCaches.set(
      client,
      before.filter((info) => info.region !== region),
    );
  }

  private learn(client: NodeId, infos: readonly RegionInfo[]): void {
    const before = this.regionCaches.get(client) ?? [];
    const newer = infos.filter((info) => before.every((old) => old.region !== info.region || isOlder(old, info)));
    if (newer.length === 0) return;
    const kept = before.filter((old) => newer.every((info) => old.region !== info.region));
    this.regionCaches.set(client, [...newer, ...kept]);
  }
}

function hasKey({ from, to }: RegionInfo, key: string): boolean {
  return from <= key && (to === '' || key < to);
}

export function isOlder({ epoch }: RegionInfo, other: RegionInfo): boolean {
  return epoch.keys < other.epoch.keys || (epoch.keys === other.epoch.keys && epoch.members < other.epoch.members);
}
