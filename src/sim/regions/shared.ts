/** The resources that the regions of a run share: the nodes' disks, and the connections between the nodes. */
import type { Message, Term } from '#raft';
import type { HeartbeatWay, VirtualTime } from '../command.ts';
import { Cost } from '../cost.ts';
import type { LinkView } from '../frame.ts';
import type { DiskClock } from '../loop/machine.ts';
import { pairKey } from '../pair-key.ts';
import type { ClusterSetup } from '../setup.ts';
import type { Bundle, LinkCache, Pipes } from '../variants/region-network.ts';

type Fate = Pick<Bundle, 'lost' | 'due'>;

/** A disk with group commit: all the writes that arrive during one fsync share the next one. */
export class SharedDisk implements DiskClock {
  /** The end of the fsync in progress. */
  private end: VirtualTime = 0;
  /** The end of the following fsync. It equals `end` while no write is waiting for one. */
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
  /** The time at which the packet's first message was sent. */
  readonly sentAt: VirtualTime;
}

/**
 * Groups messages into packets. Those sent on one link at the same moment share a packet, and none waits for others. `way` can change this:
 * `alone` gives each message its own packet, while `collected` and `shared` delay heartbeats to send them together.
 */
export class SharedPipes implements Pipes {
  readonly cost = new Cost();
  readonly linkWork: LinkCache = {};
  way: HeartbeatWay;
  private readonly newest = new Map<number, Sent>();
  /** The latest packet of collected heartbeats on each link, and likewise of replies to heartbeats. */
  private readonly heartbeatPackets = { MsgHeartbeat: new Map<number, Sent>(), MsgHeartbeatResp: new Map<number, Sent>() };
  /** A quarter of the heartbeat interval, as in CockroachDB, which collects for half a tick and sends a heartbeat every second tick. */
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
    const link = pairKey(from, to);
    const isHeartbeat = type === 'MsgHeartbeat' || type === 'MsgHeartbeatResp';
    if (isHeartbeat && (this.way === 'collected' || this.way === 'shared'))
      return this.collect(this.heartbeatPackets[type], link, now, { lost, due }, term);
    const before = this.newest.get(link);
    if (before?.sentAt === now && this.way !== 'alone') return before;
    const bundle = { id: this.nextId(), lost, due: reorder || lost ? due : Math.max(due, before?.due ?? 0), sentAt: now };
    this.newest.set(link, bundle);
    return bundle;
  }

  /**
   * Returns the link's next packet of collected heartbeats or replies. In the faulty way `shared`, all replies in it get the first one's
   * term.
   */
  private collect(all: Map<number, Sent>, link: number, now: VirtualTime, { lost, due }: Fate, term: Term): Bundle {
    const before = all.get(link);
    if (before?.leaves !== undefined && before.leaves > now) return before;
    const leaves = now - (now % this.collectInterval) + this.collectInterval;
    const later = leaves - now;
    const bundle = { id: this.nextId(), lost, due: Math.max(due + later, before?.due ?? 0), leaves, sentAt: now };
    const packet = this.way === 'shared' && all === this.heartbeatPackets.MsgHeartbeatResp ? { ...bundle, term } : bundle;
    all.set(link, packet);
    return packet;
  }

  private nextId(): number {
    this.lastId += 1;
    return this.lastId;
  }
}
