/** Describes a node's shared disk: the regions that each recent fsync has served, and those that are waiting for one. */
import type { NodeId } from '#raft';
import type { Frame, VirtualTime } from '#sim';
import { together } from './together.ts';
import { inLastSecond, type Traffic } from './traffic.ts';

export interface Sync {
  /** The time at which the fsync has finished, or will finish. */
  readonly end: VirtualTime;
  /** The IDs of the regions whose writes it covers, in ascending order. */
  readonly regions: readonly number[];
}

export interface Disk {
  /** The fsyncs of the last second, oldest first. */
  readonly done: readonly Sync[];
  /** The fsync in progress, and the next one if any region is waiting for it. */
  readonly waiting: readonly Sync[];
  /** The number of writes that became durable in the last second. Without a shared log, each would have needed its own fsync. */
  readonly writes: number;
}

export function diskOf({ saved }: Traffic, frame: Frame, node: NodeId): Disk {
  const done = inLastSecond(saved, frame, node).map(({ time, region }) => [time, region] as const);
  const waiting = (frame.regions ?? []).flatMap(({ nodes }, at) => {
    const { flushDue = 0, health } = nodes[node - 1] ?? {};
    return flushDue > 0 && health === 'up' ? [[flushDue, at + 1] as const] : [];
  });
  return { done: syncs(done), waiting: syncs(waiting), writes: done.length };
}

/** Returns the regions whose writes were waiting for an fsync when the node crashed in this frame. */
export function interruptedRegions(traffic: Traffic, previous: Frame, frame: Frame, node: NodeId): readonly number[] {
  if (frame.nodes[node - 1]?.health === 'up') return [];
  return diskOf(traffic, previous, node).waiting.flatMap(({ regions }) => regions);
}

/** Groups writes into fsyncs. The writes that become durable at the same time share one. */
function syncs(writes: readonly (readonly [end: VirtualTime, region: number])[]): readonly Sync[] {
  const byEnd = together(writes, ([end]) => end);
  const regionsOf = (end: VirtualTime) => [...new Set(byEnd.get(end)?.map(([, region]) => region))].sort((a, b) => a - b);
  return [...byEnd.keys()].sort((a, b) => a - b).map((end) => ({ end, regions: regionsOf(end) }));
}
