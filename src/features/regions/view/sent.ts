/** Describes the packets that nodes send. Two nodes share one connection, on which the messages of different regions travel together. */
import type { NodeId } from '#raft';
import { type Flight, type Frame, type HeartbeatWay, lastAtMost } from '#sim';
import { together } from './together.ts';
import { inLastSecond, type Traffic } from './traffic.ts';

/** One packet. */
export interface Bundle {
  readonly to: NodeId;
  /** The packet's messages, by region and then in the order in which they were sent. */
  readonly messages: readonly { readonly region: number; readonly flight: Flight }[];
}

/** The numbers of packets and messages that were sent in the last second. */
interface Count {
  readonly packets: number;
  readonly messages: number;
}

interface NodeTraffic extends Count {
  /** The node's packets in flight, by receiver and then by the time at which they were sent. */
  readonly onWay: readonly Bundle[];
}

/**
 * Counts the traffic of all nodes, and returns how heartbeats are grouped into packets in this frame. `asSetUp` is the setting with which
 * the run began.
 */
export function sentByAll({ sent, ways }: Traffic, frame: Frame, asSetUp: HeartbeatWay): Count & { readonly way: HeartbeatWay } {
  const last = lastAtMost(ways.length, (place) => ways[place]?.frame ?? 0, frame.number);
  return { ...count(inLastSecond(sent, frame)), way: ways[last]?.way ?? asSetUp };
}

function count(sent: readonly { readonly bundle: number }[]): Count {
  return { packets: new Set(sent.map(({ bundle }) => bundle)).size, messages: sent.length };
}

export function sentBy({ sent }: Traffic, frame: Frame, node: NodeId): NodeTraffic {
  const flying = (frame.regions ?? []).flatMap(({ flights }, at) =>
    flights.filter(({ message }) => message.from === node).map((flight) => ({ region: at + 1, flight })),
  );
  const bundles = [...together(flying, ({ flight }) => flight.bundle ?? 0).values()];
  const onWay = bundles.map((messages) => ({ to: messages[0]?.flight.message.to ?? 0, messages }));
  const sentAt = ({ messages: [first] }: Bundle) => first?.flight.sentAt ?? 0;
  return {
    onWay: onWay.sort((a, b) => a.to - b.to || sentAt(a) - sentAt(b)),
    ...count(inLastSecond(sent, frame, node)),
  };
}
