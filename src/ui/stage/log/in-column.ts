/** Places an element of the log grid in a column. */
import { columnLeft, isFolded, type LogGeometry } from '#view/log';

/** Returns the element's props. `data-folded` narrows its CSS variable `--column`. */
export function inColumn(geometry: LogGeometry, column: number): { style: { left: number }; 'data-folded': boolean } {
  return { style: { left: columnLeft(geometry, column) }, 'data-folded': isFolded(geometry, column) };
}
