/**
 * Records the writes and the messages of all regions of a run. Each frame is examined once, and the record is extended as the run grows.
 */
import type { NodeId } from '#raft';
import { type Frame, type FrameNumber, type HeartbeatWay, lastAtMost, stillTrue, type VirtualTime } from '#sim';

/** A write that became durable, or a message that was sent. */
interface TrafficEvent {
  readonly frame: FrameNumber;
  readonly time: VirtualTime;
  readonly node: NodeId;
  /** The region's ID, or 0 for a liveness message, which belongs to no region. */
  readonly region: number;
  /** The ID of the packet that carries a message, or 0 for a write. Each liveness message gets a negative ID of its own. */
  readonly bundle: number;
}

/** The traffic of a run. All results for the same run share these lists, which only ever grow. */
export interface Traffic {
  /** The last frame that is included. */
  readonly last: Frame;
  readonly saved: readonly TrafficEvent[];
  readonly sent: readonly TrafficEvent[];
  /** The commands that have changed how heartbeats are grouped into packets. Before the first of them, the cluster's setup applies. */
  readonly ways: readonly { readonly frame: FrameNumber; readonly way: HeartbeatWay }[];
}

/** Extends `traffic` up to frame `head`. If the run has since been rewound and changed, it starts again. */
export function extendTraffic(traffic: Traffic | undefined, frameAt: (number: FrameNumber) => Frame, head: FrameNumber): Traffic {
  const end = frameAt(head);
  const known = stillTrue(traffic, frameAt, end);
  if (known?.last === end) return known;
  const saved = (known?.saved ?? []) as TrafficEvent[];
  const sent = (known?.sent ?? []) as TrafficEvent[];
  const ways = (known?.ways ?? []) as Traffic['ways'][number][];
  for (let frame = (known?.last.number ?? 0) + 1; frame <= end.number; frame += 1) {
    const { regions = [], time, event: runEvent, support } = frameAt(frame);
    if (runEvent.type === 'command' && runEvent.command.type === 'heartbeats') ways.push({ frame, way: runEvent.command.way });
    // In a liveness round, the nodes check on each other, which replaces the frame's `support`. These messages belong to no region, and
    // each is a packet of its own.
    if (runEvent.type === 'elsewhere' && support !== frameAt(frame - 1).support)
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

/** One second, in microseconds. */
const WINDOW = 1_000_000;

/** Returns the events of the second that ends with the given frame. If `node` is given, it returns only that node's events. */
export function inLastSecond(events: readonly TrafficEvent[], { number, time }: Frame, node?: NodeId): readonly TrafficEvent[] {
  const end = lastAtMost(events.length, (index) => (events[index] as TrafficEvent).frame, number);
  const before = lastAtMost(end + 1, (index) => (events[index] as TrafficEvent).time, time - WINDOW);
  const all = events.slice(before + 1, end + 1);
  return node === undefined ? all : all.filter((event) => event.node === node);
}
