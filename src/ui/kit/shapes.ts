/** Shapes from `#view/drawing` and the cells of entries, drawn on the page. */

export { DrawingView, Shapes } from '../pictures/shapes.tsx';
export { EntryCellView } from '../stage/log/entry-cell.tsx';
