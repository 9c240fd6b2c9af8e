/** Arrow keys inside the log grid move the selected entry: along a row, and from row to row. */

import type { KeyboardEvent } from 'react';
import { useEffect } from 'react';
import type { LogAxis, LogGeometry, LogRow } from '#view/log';
import { columnLeft, columnOf, columnOffset } from '#view/log';
import { useSession, useSessionState } from '../../session-context.tsx';

/** The id of a cell's element, for `aria-activedescendant`. */
export function cellId(gridId: string, node: number, index: number): string {
  return `${gridId}-${node}-${index}`;
}

/** Scrolls the grid just far enough to show a column. */
function revealColumn(box: HTMLElement | null, column: number, geometry: LogGeometry): void {
  if (box === null) return;
  const start = columnOffset(geometry, column);
  const end = columnLeft(geometry, column + 1) + geometry.stats;
  if (start < box.scrollLeft) box.scrollLeft = Math.max(0, start);
  else if (end > box.scrollLeft + box.clientWidth) box.scrollLeft = end - box.clientWidth;
}

export function useWalk(
  gridId: string,
  rows: readonly LogRow[],
  axis: LogAxis,
  geometry: LogGeometry,
  box: React.RefObject<HTMLDivElement | null>,
) {
  const session = useSession();
  const selection = useSessionState((state) => state.selection);
  const chosen = selection?.type === 'entry' ? selection : undefined;
  const row = chosen === undefined ? -1 : rows.findIndex((each) => each.members.includes(chosen.node));
  // biome-ignore lint/correctness/useExhaustiveDependencies: what is newly selected is brought into view, and only then.
  useEffect(() => {
    if (chosen !== undefined) revealColumn(box.current, columnOf(axis, chosen.index), geometry);
  }, [selection]);
  const press = (event: KeyboardEvent) => {
    const step = { ArrowLeft: [0, -1], ArrowRight: [0, 1], ArrowUp: [-1, 0], ArrowDown: [1, 0] }[event.key];
    if (step === undefined || event.shiftKey || event.ctrlKey) return;
    event.preventDefault();
    event.stopPropagation();
    const next = rows[Math.max(0, row + (row < 0 ? 0 : (step[0] ?? 0)))];
    if (next === undefined) return;
    const { log, id } = next.node;
    const wanted = chosen === undefined ? next.last : chosen.index + (step[1] ?? 0);
    const index = Math.max(log.snapshot.index + 1, Math.min(next.last, wanted));
    const term = log.buffer[index - log.snapshot.index - 1]?.term;
    if (term !== undefined && index <= next.last) session.select({ type: 'entry', node: id, term, index });
  };
  const active = chosen === undefined ? undefined : cellId(gridId, rows[row]?.node.id ?? chosen.node, chosen.index);
  return { press, active };
}
