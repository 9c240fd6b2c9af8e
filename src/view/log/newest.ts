/**
 * The end of the logs that matters. The last column can belong to the other run of a comparison, to a stopped node or to a lost entry,
 * so a grid follows the newest entry of its own running nodes instead.
 */
import { type Frame, lastIndexOf, type NodeView } from '#sim';
import { columnOf, type LogAxis } from './columns.ts';

export interface LogEnds {
  /** The column of the newest entry of the running nodes, or of the longest log if no node runs. */
  readonly newest: number;
  /** The last column of the longest log. */
  readonly longest: number;
  /** The last column that has ever held an entry of this run. */
  readonly highest: number;
}

export function logEnds(axis: LogAxis, { nodes }: Pick<Frame, 'nodes'>, highestIndex: number): LogEnds {
  const endOf = (some: readonly NodeView[]): number => Math.max(0, ...some.map(({ log }) => columnOf(axis, lastIndexOf(log))));
  const running = nodes.filter(({ health }) => health === 'up');
  const longest = endOf(nodes);
  return { newest: running.length > 0 ? endOf(running) : longest, longest, highest: Math.max(longest, columnOf(axis, highestIndex)) };
}

/** More columns than a grid that scrolls can show. */
const MOST_IN_SIGHT = 150;

/** Returns the columns to scroll to, the most important first: the newest entry, a stopped node's longer tail, and the entries before. */
export function followedColumns({ newest, longest }: LogEnds, columns: number): readonly number[] {
  if (newest >= columns - 1) return [newest];
  const earlier = Array.from({ length: Math.min(newest, MOST_IN_SIGHT) }, (_, distance) => newest - 1 - distance);
  return [newest, longest, newest + 1, ...earlier];
}
