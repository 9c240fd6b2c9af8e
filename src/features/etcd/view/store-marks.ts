/** The watches and the ended leases that are drawn on the revisions. */
import type { NodeId } from '#raft';
import { type Frame, type FrameNumber, type NodeView, nodeIn, nodeOf, stillTrue, storeChanges } from '#sim';

export interface WatchMark {
  readonly node: NodeId;
  readonly key: string;
  readonly start: number;
  /** Its next revision has been compacted, so the member cancels it. */
  readonly isCanceled: boolean;
}

/** A member drops a canceled watch before its client prints the error, so the picture keeps it for this many frames. */
const CANCELED_FRAMES = 8;

/** Returns the watches of these members at a frame, without duplicates. */
export function watchMarks(
  members: readonly NodeView[],
  frameAt: (number: FrameNumber) => Frame,
  number: FrameNumber,
): readonly WatchMark[] {
  const marks = members.flatMap(({ id: node }) =>
    Array.from({ length: Math.min(CANCELED_FRAMES, number) }, (_, age) => {
      const { watches = [], compacted = 0 } = nodeOf(frameAt(number - age).nodes, node)?.server ?? {};
      return watches
        .map(({ key, start, next }) => ({ node, key, start, isCanceled: next < compacted }))
        .filter(({ isCanceled }) => age === 0 || isCanceled);
    }).flat(),
  );
  return [...new Map(marks.map((mark) => [JSON.stringify(mark), mark])).values()];
}

interface Expiries {
  readonly last: Frame;
  /** The keys that an expired lease deleted, each with its cluster and the revision of its deletion. */
  readonly keys: readonly { readonly cluster: number | undefined; readonly key: string; readonly revision: number }[];
}

export function extendExpiries(expiries: Expiries | undefined, frameAt: (number: FrameNumber) => Frame, head: FrameNumber): Expiries {
  const last = frameAt(head);
  const known = stillTrue(expiries, frameAt, last);
  if (known?.last === last) return known;
  let keys = known?.keys ?? [];
  for (let number = (known?.last.number ?? 0) + 1; number <= last.number; number += 1) {
    const [before, after] = [number - 1, number].map((each) => nodeOf(frameAt(each).nodes, nodeIn(frameAt(number))));
    for (const change of storeChanges(before?.server, after?.server)) {
      if (change.kind !== 'revoke' || !change.lease.isExpired) continue;
      keys = [...keys, ...change.lease.keys.map((key) => ({ cluster: after?.cluster, key, revision: after?.server?.revision ?? 0 }))];
    }
  }
  return { last, keys };
}
