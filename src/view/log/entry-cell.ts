/**
 * The description of an entry's cell, and its shapes in SVG. `EntryCellView` draws the same description in HTML.
 * A cell has the term above the command, or in a low cell before it. `entryLabel` gives the command.
 */
import type { Term } from '#raft';
import { type Box, roundedRectangle } from '../drawing/drawing.ts';
import { filled, round, type Shape, stroke, word } from '../drawing/shapes.ts';
import { codeWidth } from '../drawing/text-width.ts';
import { termLook } from '../frame/looks.ts';
import { termText } from './cell-text.ts';

export interface EntryCell {
  /** Undefined while a lesson hides terms. */
  readonly term: Term | undefined;
  readonly label: string;
  readonly state: 'in-memory' | 'stored' | 'committed' | 'lost';
  /** The entry is committed, but not yet on this node's disk. */
  readonly isUnsaved?: boolean;
}

export function cellState(isOnDisk: boolean, isCommitted: boolean): Pick<EntryCell, 'state' | 'isUnsaved'> {
  if (isCommitted) return { state: 'committed', isUnsaved: !isOnDisk };
  return { state: isOnDisk ? 'stored' : 'in-memory' };
}

/** Pixels. A cell of the height `twoLines` has room for the term above the command. */
export const CELL = { twoLines: 28, font: 12, padding: 3, rule: 2, tick: 9, minWidth: 20 } as const;

const TINT = { 'in-memory': 0.08, stored: 0.3, committed: 1, lost: 0.12 } as const;
const BORDERS = {
  'in-memory': { stroke: 'ink-muted', width: 1.6, dash: '1.6 2' },
  stored: { stroke: 'ink-muted', width: 1.2 },
  committed: { stroke: 'ink', width: 1 },
  lost: { stroke: 'violation', width: 1.4 },
} as const;

/** Returns the least width of a cell with that height. */
export function cellWidth({ term, label }: Pick<EntryCell, 'term' | 'label'>, height: number): number {
  const name = term === undefined ? '' : termText(term, label);
  const words =
    height >= CELL.twoLines
      ? Math.max(...[name, label].map((line) => codeWidth(line, CELL.font)))
      : codeWidth(name + label, CELL.font) + 2 * CELL.rule;
  return Math.max(CELL.minWidth, words + 2 * CELL.padding);
}

/** With `omitsTerm`, only the colour shows the term. */
export function cellShapes(cell: EntryCell, box: Box, { omitsTerm = false }: { readonly omitsTerm?: boolean } = {}): readonly Shape[] {
  const { state } = cell;
  const { x, y, width, height } = box;
  const colour = `term-${termLook(cell.term ?? 0).slot}`;
  const outline = roundedRectangle(box, 3);
  const border = BORDERS[cell.isUnsaved ? 'in-memory' : state];
  const tint = filled(outline, colour, { opacity: TINT[state] });
  const ground = state === 'committed' ? [{ ...tint, ...border }] : [filled(outline, 'surface', border), tint];
  const strike = `M${round(x + 1)} ${round(y + height - 2)}L${round(x + width - 1)} ${round(y + 2)}`;
  const tick = state === 'committed' ? tickShapes(x + width - 2, y + 1, colour) : [];
  const loss = state === 'lost' ? [stroke(strike, 'violation', 1.2)] : [];
  const ink = state === 'committed' ? `${colour}-ink` : 'ink';
  return [...ground, ...tick, ...loss, ...cellWords(omitsTerm ? { ...cell, term: undefined } : cell, box, ink)];
}

/** The badge on the corner of a committed entry, around the given centre. */
function tickShapes(x: number, y: number, colour: string): readonly Shape[] {
  const radius = CELL.tick / 2;
  const disc = roundedRectangle({ x: x - radius, y: y - radius, width: CELL.tick, height: CELL.tick }, radius);
  return [filled(disc, 'surface', { stroke: colour, width: 1 }), stroke(`M${round(x - 2.2)} ${round(y)}l1.6 1.8 2.8-3.4`, 'ink', 1.3)];
}

function cellWords({ term, label }: EntryCell, { x, y, width, height }: Box, ink: string): readonly Shape[] {
  const centre = x + width / 2;
  const middle = y + height / 2;
  if (term === undefined) return [word(centre, middle + 4.5, label, ink)];
  if (label === '') return [word(centre, middle + 5, `${term}`, ink, { bold: true })];
  const name = termText(term, label);
  if (height >= CELL.twoLines) return [word(centre, middle - 1, name, ink, { bold: true }), word(centre, middle + 10.5, label, ink)];
  const rule = centre + (codeWidth(name, CELL.font) - codeWidth(label, CELL.font)) / 2;
  return [
    word(rule - CELL.rule, middle + 4.5, name, ink, { bold: true, anchor: 'end' }),
    stroke(`M${round(rule)} ${round(middle - 6)}v12`, ink, 1, { opacity: 0.45 }),
    word(rule + CELL.rule, middle + 4.5, label, ink, { anchor: 'start' }),
  ];
}
