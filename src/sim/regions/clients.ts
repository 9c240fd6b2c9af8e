/**
 * The clients of regions with epochs. Each client caches the key ranges and epochs that it has seen. A replica that refuses a request tells
 * the client what it knows, and the client retries. A client consults the placement driver only for a key that its cache does not cover.
 * The simulated driver always has the newest key range and epoch that any replica knows.
 */
import type { ClientOp, RegionInfo } from '#node';
import type { NodeId } from '#raft';
import type { VirtualTime } from '../command.ts';
import type { Frame, Refused } from '../frame.ts';
import type { ClusterSetup } from '../setup.ts';

/** A client's request, across all its retries. A client is identified by the node to which it sends its requests first. */
export interface RoutedRequest {
  readonly client: NodeId;
  readonly op: ClientOp;
  /** The time of the first attempt. */
  readonly since: VirtualTime;
  /** The leader that the last refusal has named, or 0 if there is none to try. */
  readonly leaderHint?: NodeId;
}

/** An attempt that is waiting for its reply. */
interface PendingCall extends RoutedRequest {
  readonly region: number;
  readonly call: number;
}

/** A request that was refused, and will be retried at `due`. */
export interface PendingRetry extends RoutedRequest {
  readonly due: VirtualTime;
  /** The node to try. If it has no replica of the region, or cannot reply, the client tries the next node that can. */
  readonly near: NodeId;
  readonly because: Refused;
}

export class RegionClients {
  private readonly setup: ClusterSetup;
  private readonly regionCaches = new Map<NodeId, readonly RegionInfo[]>();
  private pending: readonly PendingCall[] = [];
  /** The retries in the order of their due times. */
  private retries: readonly PendingRetry[] = [];

  constructor(setup: ClusterSetup) {
    this.setup = setup;
  }

  /**
   * Returns the region that the client believes to hold the key. `placement` lists all regions, which cover every key unless a user has
   * loaded a disk that says otherwise.
   */
  regionOf({ client, op: { key } }: Pick<RoutedRequest, 'client' | 'op'>, placement: readonly RegionInfo[]): RegionInfo {
    const found = [...(this.regionCaches.get(client) ?? []), ...placement].find((info) => hasKey(info, key));
    return found ?? (placement[0] as RegionInfo);
  }

  /** Records that the client has sent the request to a region as call number `call`, and caches that region. */
  recordCall({ client, op, since, leaderHint = 0 }: RoutedRequest, info: RegionInfo, call: number): void {
    this.learn(client, [info]);
    this.pending = [...this.pending, { client, op, since, leaderHint, region: info.region, call }];
  }

  /** Collects the calls that have ended in a region's frame, and schedules a retry for each one that was refused. */
  collectReplies(region: number, { calls, time, number: frame }: Frame): void {
    for (const asked of this.pending) {
      const call = asked.region === region ? calls.find((each) => each.call === asked.call) : undefined;
      if (call === undefined || call.status === 'pending') continue;
      this.pending = this.pending.filter((each) => each !== asked);
      const { node, result } = call;
      if (result !== undefined && 'refused' in result) this.scheduleRetry(asked, { region, node, refusal: result, frame }, time);
    }
  }

  /**
   * Updates the client's cache from a refusal, and schedules the retry. If the client has learned nothing, because there is no leader or
   * the replica knows less than the client, it waits for half an election timeout.
   */
  scheduleRetry({ client, op, since, leaderHint = 0 }: RoutedRequest, because: Refused, time: VirtualTime): void {
    const { latency, tick, electionTick } = this.setup;
    const { node, refusal, region } = because;
    const before = this.regionCaches.get(client);
    if (refusal.reason === 'epoch-not-match') this.learn(client, refusal.regions);
    if (refusal.reason === 'region-not-found') this.forget(client, region);
    const named = refusal.reason === 'not-leader' ? refusal.leader : 0;
    // A hint that names the same leader again is ignored, because that leader has not replied. Runs without either of these options keep
    // following the hint, so that their links replay unchanged.
    const checksHints = this.setup.hibernate || this.setup.leaderMissing > 0;
    const leader = checksHints && named === leaderHint ? 0 : named;
    const known = before?.find((info) => info.region === region);
    if (checksHints && leader !== 0 && known?.members.every(([id]) => id !== leader)) this.forget(client, region);
    const hasLearned = leader !== 0 || this.regionCaches.get(client) !== before;
    const due = time + (hasLearned ? latency : Math.max(latency, (tick * electionTick) >> 1));
    const near = leader || (refusal.reason === 'epoch-not-match' ? node : node + 1);
    this.retries = [...this.retries, { client, op, since, leaderHint: leader, because, near, due }].sort((a, b) => a.due - b.due);
  }

  /** Returns the first retry that is due before `end`, has not timed out, and can be sent. */
  next(now: VirtualTime, end: VirtualTime | undefined, canAsk: (retry: PendingRetry) => boolean): PendingRetry | undefined {
    for (const retry of this.retries) {
      if (end !== undefined && end <= retry.due) return undefined;
      if (this.isWaiting(retry, now) && canAsk(retry)) return retry;
    }
    return undefined;
  }

  /** Removes a retry that is being sent, and those that have timed out. */
  take(taken: PendingRetry, now: VirtualTime): void {
    this.retries = this.retries.filter((retry) => retry !== taken && this.isWaiting(retry, now));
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
