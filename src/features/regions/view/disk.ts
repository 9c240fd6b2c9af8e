/** The one disk of a node: which regions each of its syncs was for, and which wait for one. */
import type { NodeId } from '#raft';
import type { Frame, VirtualTime } from '#sim';
import { together } from './together.ts';
import { inLastSecond, type Traffic } from './traffic.ts';

export interface Sync {
  /** When it ended, or will end. */
  readonly end: VirtualTime;
  /** Ascending, from 1. */
  readonly regions: readonly number[];
}

export interface Disk {
  /** Of the last second, newest last. */
  readonly done: readonly Sync[];
  /** The one that runs, and the one after it. */
  readonly waiting: readonly Sync[];
  /** Regions that the syncs of the last second were for, each time counted: as many syncs as they would need alone. */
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

/** All that became durable at the same moment was one sync. */
function syncs(writes: readonly (readonly [end: VirtualTime, region: number])[]): readonly Sync[] {
  const byEnd = together(writes, ([end]) => end);
  const regionsOf = (end: VirtualTime) => [...new Set(byEnd.get(end)?.map(([, region]) => region))].sort((a, b) => a - b);
  return [...byEnd.keys()].sort((a, b) => a - b).map((end) => ({ end, regions: regionsOf(end) }));
}
