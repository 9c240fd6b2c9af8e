/** What the groups of one run share: the disks of their machines, and the connections between them. */
import type { Message, Term } from '#raft';
import type { HeartbeatWay, VirtualTime } from '../command.ts';
import { Cost } from '../cost.ts';
import type { LinkView } from '../frame.ts';
import type { DiskClock } from '../loop/machine.ts';
import { pairKey } from '../pair-key.ts';
import type { ClusterSetup } from '../setup.ts';
import type { Bundle, LinkCache, Pipes } from '../variants/region-network.ts';

type Fate = Pick<Bundle, 'lost' | 'due'>;

/** One sync for all: what groups want saved while a sync runs goes into the next one. */
export class SharedDisk implements DiskClock {
  /** When the sync that runs is done, and the one after it; the same as long as nobody waits for another. */
  private end: VirtualTime = 0;
  private nextEnd: VirtualTime = 0;

  flush(now: VirtualTime, length: VirtualTime): VirtualTime {
    if (now >= this.end) this.end = this.nextEnd;
    if (now >= this.end) this.end = this.nextEnd = now + length;
    else if (this.nextEnd === this.end) this.nextEnd = this.end + length;
    return this.nextEnd;
  }

  stop(now: VirtualTime): void {
    this.end = this.nextEnd = now;
  }
}

interface Sent extends Bundle {
  /** When the first of it was. */
  readonly sentAt: VirtualTime;
}

/** What is ready for a machine at the same moment leaves as one, and nobody waits for company; but for what HeartbeatWay says of heartbeats. */
export class SharedPipes implements Pipes {
  readonly cost = new Cost();
  readonly linkWork: LinkCache = {};
  way: HeartbeatWay;
  private readonly newest = new Map<number, Sent>();
  /** Heartbeats that were put aside, and answers to them: each by the way they go. */
  private readonly heartbeatPackets = { MsgHeartbeat: new Map<number, Sent>(), MsgHeartbeatResp: new Map<number, Sent>() };
  /** Half a tick in CockroachDB, where a heartbeat is due every other tick. */
  private readonly collectInterval: VirtualTime;
  private readonly apart: boolean;
  private lastId = 0;

  constructor({ heartbeats, tick, heartbeatTick }: Pick<ClusterSetup, 'heartbeats' | 'tick' | 'heartbeatTick'>, apart: boolean) {
    this.way = heartbeats;
    this.collectInterval = Math.max(1, (tick * heartbeatTick) >> 2);
    this.apart = apart;
  }

  bundle({ from, to, reorder }: LinkView, { type, term }: Message, now: VirtualTime, { lost, due }: Fate): Bundle | undefined {
    if (this.apart) return undefined;
    const way = pairKey(from, to);
    const isBeat = type === 'MsgHeartbeat' || type === 'MsgHeartbeatResp';
    if (isBeat && (this.way === 'collected' || this.way === 'shared'))
      return this.collect(this.heartbeatPackets[type], way, now, { lost, due }, term);
    const before = this.newest.get(way);
    if (before?.sentAt === now && this.way !== 'alone') return before;
    const bundle = { id: this.nextId(), lost, due: reorder || lost ? due : Math.max(due, before?.due ?? 0), sentAt: now };
    this.newest.set(way, bundle);
    return bundle;
  }

  /** Into the next packet that has only those. */
  private collect(all: Map<number, Sent>, way: number, now: VirtualTime, { lost, due }: Fate, term: Term): Bundle {
    const before = all.get(way);
    if (before?.leaves !== undefined && before.leaves > now) return before;
    const leaves = now - (now % this.collectInterval) + this.collectInterval;
    const later = leaves - now;
    const bundle = { id: this.nextId(), lost, due: Math.max(due + later, before?.due ?? 0), leaves, sentAt: now };
    const told = this.way === 'shared' && all === this.heartbeatPackets.MsgHeartbeatResp ? { ...bundle, term } : bundle;
    all.set(way, told);
    return told;
  }

  private nextId(): number {
    this.lastId += 1;
    return this.lastId;
  }
}
