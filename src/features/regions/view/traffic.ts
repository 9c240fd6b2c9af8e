/** What the nodes of a run have saved and sent, for whichever region: found once a frame and added to as the run grows. */
import type { NodeId } from '#raft';
import { type Frame, type FrameNumber, type HeartbeatWay, lastAtMost, stillTrue, type VirtualTime } from '#sim';

/** A write that became durable, or a message that left. */
interface TrafficEvent {
  readonly frame: FrameNumber;
  readonly time: VirtualTime;
  readonly node: NodeId;
  /** 0: of a message between nodes, for none. */
  readonly region: number;
  /** Of a message: what it travels with. */
  readonly bundle: number;
}

/** The lists are shared by all that is known of one run, and only ever added to. */
export interface Traffic {
  /** The last frame that is in it. */
  readonly last: Frame;
  readonly saved: readonly TrafficEvent[];
  readonly sent: readonly TrafficEvent[];
  /** How heartbeats travel from that frame on; none: as the cluster was set up. */
  readonly ways: readonly { readonly frame: FrameNumber; readonly way: HeartbeatWay }[];
}

/** Up to frame `head`. A run that was cut and went another way is told by its frames: then all is gathered anew. */
export function extendTraffic(traffic: Traffic | undefined, frameAt: (number: FrameNumber) => Frame, head: FrameNumber): Traffic {
  const end = frameAt(head);
  const known = stillTrue(traffic, frameAt, end);
  if (known?.last === end) return known;
  const saved = (known?.saved ?? []) as TrafficEvent[];
  const sent = (known?.sent ?? []) as TrafficEvent[];
  const ways = (known?.ways ?? []) as Traffic['ways'][number][];
  for (let frame = (known?.last.number ?? 0) + 1; frame <= end.number; frame += 1) {
    const { regions = [], time, event: first, support } = frameAt(frame);
    if (first.type === 'command' && first.command.type === 'heartbeats') ways.push({ frame, way: first.command.way });
    // A liveness round replaces `support`. Its messages belong to no region, and each is a packet of its own.
    if (first.type === 'elsewhere' && support !== frameAt(frame - 1).support)
      for (const node of support?.sent ?? []) sent.push({ frame, time, node, region: 0, bundle: -1 - sent.length });
    for (const [at, { number, event, flights }] of regions.entries()) {
      if (number !== frame) continue;
      const region = at + 1;
      if (event.type === 'stored' && event.thread === 'append') saved.push({ frame, time, node: event.node, region, bundle: 0 });
      for (let last = flights.length - 1; flights[last]?.sentIn === frame; last -= 1) {
        const { message, bundle = 0 } = flights[last] as (typeof flights)[number];
        sent.push({ frame, time, node: message.from, region, bundle });
      }
    }
  }
  return { last: end, saved, sent, ways };
}

/** Microseconds. */
const LOOKED_BACK = 1_000_000;

/** What that node did in the last second before a frame; without one: all nodes. */
export function inLastSecond(acts: readonly TrafficEvent[], { number, time }: Frame, node?: NodeId): readonly TrafficEvent[] {
  const end = lastAtMost(acts.length, (place) => (acts[place] as TrafficEvent).frame, number);
  const before = lastAtMost(end + 1, (place) => (acts[place] as TrafficEvent).time, time - LOOKED_BACK);
  const all = acts.slice(before + 1, end + 1);
  return node === undefined ? all : all.filter((act) => act.node === node);
}
