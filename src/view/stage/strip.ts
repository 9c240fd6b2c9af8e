/** The strip of entries beside a node: the end of its own log, in the state that this node knows. */
import type { Index, Term } from '#raft';
import type { NodeView } from '#sim';
import { entryAt, lastIndexOf } from '#sim';
import { lastOnDisk } from '../log/rows.ts';

/** The most entries shown, and the pixels from one to the next. */
export const STRIP = { entries: 6, pitch: 12 } as const;

interface StripCell {
  readonly index: Index;
  readonly term: Term;
  readonly isOnDisk: boolean;
  readonly isCommitted: boolean;
}

export function stripLength({ log }: NodeView): number {
  return Math.min(STRIP.entries, lastIndexOf(log) - log.snapshot.index);
}

export function stripCells(node: NodeView): readonly StripCell[] {
  const length = stripLength(node);
  const saved = lastOnDisk(node);
  return Array.from({ length }, (_, i) => {
    const index = lastIndexOf(node.log) - length + 1 + i;
    return { index, term: entryAt(node.log, index)?.term ?? 0, isOnDisk: index <= saved, isCommitted: index <= node.commit };
  });
}
