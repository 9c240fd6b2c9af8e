/** A binary heap of scheduled items, ordered by time, lane and rank. The order is total, so runs are deterministic. */

import type { StorageThread } from '#node';
import type { NodeId } from '#raft';
import type { FrameNumber, MessageId, VirtualTime } from '../command.ts';

/**
 * The lanes, which order the items of the same instant: starts, timers, storage work, messages, transport feedback, call timeouts, and the
 * writes of the client that writes at a steady rate.
 */
export const LANE = { boot: 0, timer: 1, stored: 2, deliver: 3, feedback: 4, callTimeout: 5, write: 6 } as const;

/** The work that a queued item stands for. */
export type Due =
  /** `isRequested` marks a start that a command in the node's terminal asked for. */
  | { readonly type: 'boot'; readonly isRequested?: true }
  /** `isChosen` marks a timer that the user has made fire with a `timeout` command. The node's stopped clock is set forward to it. */
  | { readonly type: 'timer'; readonly isChosen?: true }
  | { readonly type: 'stored'; readonly thread: StorageThread; readonly id: number; readonly incarnation: number }
  | { readonly type: 'deliver'; readonly message: MessageId }
  /** The transport reports whether it has reached `peer`. `lost` is the frame that sent a message that was lost. */
  | { readonly type: 'feedback'; readonly peer: NodeId; readonly ok: boolean; readonly lost?: FrameNumber }
  | { readonly type: 'write' }
  | { readonly type: 'callTimeout'; readonly call: number };

export interface QueueItem {
  readonly time: VirtualTime;
  readonly lane: number;
  /** The order within a lane. It is the node's ID for a timer, and otherwise a counter that keeps the order of scheduling. */
  readonly rank: number;
  readonly node: NodeId;
  readonly due: Due;
}

function before(a: QueueItem, b: QueueItem): boolean {
  if (a.time !== b.time) return a.time < b.time;
  return a.lane === b.lane ? a.rank < b.rank : a.lane < b.lane;
}

export class EventQueue {
  private readonly heap: QueueItem[] = [];
  private counter = 0;
  private overdueCounter = -Number.MAX_SAFE_INTEGER;

  peek(): QueueItem | undefined {
    return this.heap[0];
  }

  push(time: VirtualTime, node: NodeId, due: Due): void {
    const rank = due.type === 'timer' ? node : ++this.counter;
    this.restore({ time, lane: LANE[due.type], rank, node, due });
  }

  /** Schedules a delayed item at `time`, ahead of the items of its lane that are regularly due then. */
  pushOverdue(time: VirtualTime, node: NodeId, due: Due): void {
    this.restore({ time, lane: LANE[due.type], rank: ++this.overdueCounter, node, due });
  }

  /** Inserts an item with its existing rank, so that a popped item returns to its place. */
  restore(item: QueueItem): void {
    let at = this.heap.length;
    this.heap.push(item);
    while (at > 0) {
      const up = (at - 1) >> 1;
      const parent = this.heap[up] as QueueItem;
      if (!before(item, parent)) break;
      this.heap[at] = parent;
      at = up;
    }
    this.heap[at] = item;
  }

  pop(): QueueItem | undefined {
    const top = this.heap[0];
    const last = this.heap.pop();
    if (top !== last && last !== undefined) this.sink(last);
    return top;
  }

  /** Removes the items that match, and returns them in the order in which they were due. */
  extract(matches: (item: QueueItem) => boolean): readonly QueueItem[] {
    const extracted: QueueItem[] = [];
    for (const item of this.heap.splice(0)) {
      if (matches(item)) extracted.push(item);
      else this.restore(item);
    }
    return extracted.sort((a, b) => (before(a, b) ? -1 : 1));
  }

  /** Puts `item` at the empty root, and sifts it down. */
  private sink(item: QueueItem): void {
    const size = this.heap.length;
    let at = 0;
    for (;;) {
      let child = 2 * at + 1;
      if (child >= size) break;
      if (child + 1 < size && before(this.heap[child + 1] as QueueItem, this.heap[child] as QueueItem)) child++;
      const least = this.heap[child] as QueueItem;
      if (!before(least, item)) break;
      this.heap[at] = least;
      at = child;
    }
    this.heap[at] = item;
  }
}
