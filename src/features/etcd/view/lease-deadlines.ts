/** The deadlines that grants and renewals have set. A new leader extends a lease beyond them. */
import { type Frame, type FrameNumber, nodeIn, nodeOf, stillTrue, type VirtualTime } from '#sim';

interface LeaseDeadline {
  readonly frame: FrameNumber;
  readonly cluster: number | undefined;
  readonly id: string;
  /** In milliseconds, by the clock of the leader that set it. */
  readonly end: number;
  readonly time: VirtualTime;
}

interface LeaseDeadlines {
  readonly last: Frame;
  /** Ascending by frame. */
  readonly deadlines: readonly LeaseDeadline[];
}

function deadlinesSetIn(frame: Frame, previous: Frame): readonly LeaseDeadline[] {
  const node = nodeOf(frame.nodes, nodeIn(frame));
  if (node?.server === undefined) return [];
  const { leases, clock, toldAt } = node.server;
  const before = nodeOf(previous.nodes, node.id)?.server?.leases ?? [];
  const ends = new Map(before.map(({ id, end }) => [id, end]));
  return leases.flatMap(({ id, ttl, end }) => {
    // Only a new leader gives a lease more than its TTL.
    if (end === undefined || end === ends.get(id) || Math.round(end - clock) > ttl * 1_000) return [];
    return { frame: frame.number, cluster: node.cluster, id, end, time: toldAt + (end - clock) * 1_000 };
  });
}

export function extendDeadlines(
  earlier: LeaseDeadlines | undefined,
  frameAt: (number: FrameNumber) => Frame,
  head: FrameNumber,
): LeaseDeadlines {
  const last = frameAt(head);
  const known = stillTrue(earlier, frameAt, last);
  if (known?.last === last) return known;
  let deadlines = known?.deadlines ?? [];
  for (let number = (known?.last.number ?? 0) + 1; number <= last.number; number += 1) {
    const added = deadlinesSetIn(frameAt(number), frameAt(number - 1));
    if (added.length > 0) deadlines = [...deadlines, ...added];
  }
  return { last, deadlines };
}
