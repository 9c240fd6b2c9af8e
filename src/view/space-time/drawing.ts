/** A space-time diagram as a self-contained drawing, for files, handouts and chapters. */

import type { FrameNumber, Pair } from '#sim';
import { type Drawing, type Layer, layer, MARGIN } from '../drawing/drawing.ts';
import type { Shape } from '../drawing/shapes.ts';
import type { NarratedRun } from '../step/run.ts';
import type { Catalogue } from '../text/catalogue.ts';
import { EXPORT_WORDS } from '../text/index.ts';
import { laneName } from './describe.ts';
import { diagramOf } from './model/build.ts';
import { type Diagram, type DiagramOptions, laneCount } from './model/diagram.ts';
import { comfortableRoom, type Grid, type GridOptions, gridOf, label, laneCentre, widthOf } from './picture/grid.ts';
import { type KeyRow, keyOf } from './picture/key.ts';
import { fitSpacing, type Layout, layOut, type Spacing } from './picture/layout.ts';
import { pictureOf, shapesOf } from './picture/picture.ts';

interface DrawingOptions extends DiagramOptions {
  /** Pixels. A diagram that is too long for this continues in further rows. */
  readonly width?: number | undefined;
  /** The height of a row in pixels. By default, nothing is cramped. */
  readonly rowHeight?: number;
  readonly axis?: Spacing['axis'];
  readonly hasKey?: boolean;
}

/** The key events in an exported diagram. */
export const EXPORT_LIMIT = 1_500;

const DEFAULT_WIDTH = 1_200;
const ROW_GAP = 16;
/** The part of several rows that a diagram fills. The rest lets each row end at a good place. */
const ROW_FILL = 0.88;
const TITLE_ROW = 20;
const KEY = { row: 34, gap: 18, indent: 6 } as const;

/** Draws the steps `from` to `to` of a run, with the names of the lanes and a key. It reads no later frame. */
export function spaceTimeDrawing(
  run: NarratedRun,
  from: FrameNumber,
  to: FrameNumber,
  text: Catalogue,
  options: DrawingOptions = {},
): Drawing {
  const { width = DEFAULT_WIDTH, axis = 'order', hasKey = true, limit = EXPORT_LIMIT } = options;
  const detail = options.detail ?? (axis === 'time' ? 'messages' : 'story');
  const diagram = diagramOf(run, from, to, text, { ...options, detail, limit });
  const shape = gridShape(diagram, axis, false);
  const grid = gridOf({ ...shape, room: options.rowHeight ?? comfortableRoom(shape) + 8 * shape.lanes });
  const names = laneNames(diagram, grid, text);
  const left = MARGIN + names.width + 8;
  const room = width - left - MARGIN;
  const layout = fitRows(diagram, grid, text, axis, room);
  const rows = rowsOf(layout, room);
  const layers = rows.flatMap(([start, end], row) => {
    const y = MARGIN + row * (grid.size + ROW_GAP);
    const window = { x: left, y, width: end - start, height: grid.size };
    return [layer(names.shapes, MARGIN, y), layer(shapesOf(pictureOf(layout, [start, end])), left - start, y, window)];
  });
  const bottom = MARGIN + rows.length * (grid.size + ROW_GAP) - ROW_GAP;
  const key = hasKey ? keyLayers(keyOf(diagram, text), bottom + 6, width) : { layers: [], end: bottom };
  const title = EXPORT_WORDS[text.language].exports.picture.over(text.spaceTime.label, from, to);
  return { title, width, height: Math.ceil(key.end + MARGIN / 2), layers: [...layers, ...key.layers] };
}

/** Draws two paired diagrams, one above the other, with their titles and one key. The drawing is as wide as they need. */
export function pairedDrawing(diagrams: Pair<Diagram>, titles: Pair<string>, text: Catalogue, minWidth: number = DEFAULT_WIDTH): Drawing {
  const grids = diagrams.map((diagram) => {
    const shape = gridShape(diagram, 'order', false);
    return gridOf({ ...shape, room: comfortableRoom(shape) });
  });
  const names = diagrams.map((diagram, side) => laneNames(diagram, grids[side] as Grid, text));
  const left = MARGIN + Math.max(...names.map(({ width }) => width)) + 8;
  const spacing = fitSpacing(diagrams[0], grids[0] as Grid, text, 'order', minWidth - left - MARGIN);
  const layers: Layer[] = [];
  let [y, width] = [MARGIN, minWidth];
  for (const [side, diagram] of diagrams.entries()) {
    const layout = layOut(diagram, grids[side] as Grid, text, spacing);
    const title = label({ x: 0, y: TITLE_ROW / 2 }, titles[side] ?? '', 'ink', { anchor: 'start', bold: true });
    layers.push(layer([title], MARGIN, y), layer(names[side]?.shapes ?? [], MARGIN, y + TITLE_ROW));
    layers.push(layer(shapesOf(pictureOf(layout)), left, y + TITLE_ROW));
    y += TITLE_ROW + layout.grid.size + ROW_GAP;
    width = Math.max(width, left + layout.length + MARGIN);
  }
  const rows = new Map(diagrams.flatMap((diagram) => keyOf(diagram, text)).map((row) => [row.name, row]));
  const key = keyLayers([...rows.values()], y - ROW_GAP + 6, width);
  return { title: text.compare.slideName(...titles), width, height: Math.ceil(key.end + MARGIN / 2), layers: [...layers, ...key.layers] };
}

/** Returns the rows and lanes that a diagram needs. Paired diagrams get the same rows. */
export function gridShape({ lanes, items, pairing }: Diagram, axis: Spacing['axis'], isDown: boolean): Omit<GridOptions, 'room'> {
  const named = items.some(({ type }) => type === 'scene') ? 'scenes' : 'none';
  const hasClient = (pairing?.diagrams.flatMap((each) => each.items) ?? items).some(
    (item) => item.type === 'event' && item.call !== undefined,
  );
  return { isDown, lanes: laneCount(lanes), hasClient, heading: axis === 'time' ? 'axis' : named };
}

function laneNames(diagram: Diagram, grid: Grid, text: Catalogue): { readonly shapes: readonly Shape[]; readonly width: number } {
  const rows = Array.from({ length: grid.lanes }, (_, lane) => ({ name: laneName(diagram, lane, text), y: laneCentre(grid, lane) }));
  const all = grid.client === undefined ? rows : [{ name: text.screen.client.title, y: grid.client }, ...rows];
  return {
    shapes: all.map(({ name, y }) => label({ x: 0, y }, name, 'ink', { anchor: 'start', bold: true })),
    width: Math.max(...all.map(({ name }) => widthOf(name))),
  };
}

/** A diagram that needs several rows is spaced to fill the fewest that can hold it. */
function fitRows(diagram: Diagram, grid: Grid, text: Catalogue, axis: Spacing['axis'], room: number): Layout {
  const layoutIn = (length: number): Layout => layOut(diagram, grid, text, fitSpacing(diagram, grid, text, axis, length));
  const layout = layoutIn(room);
  return layout.length <= room || axis === 'time' ? layout : layoutIn(Math.floor(rowCount(layout, room) * room * ROW_FILL));
}

function rowCount({ length }: Layout, room: number): number {
  return length <= room ? 1 : Math.ceil(length / (room * ROW_FILL));
}

/** The rows are about equally long. Each ends where it cuts the fewest marks, names and arrows. */
function rowsOf(layout: Layout, room: number): readonly (readonly [number, number])[] {
  const rows: (readonly [number, number])[] = [];
  let start = 0;
  for (let left = rowCount(layout, room); left > 1; left -= 1) {
    const share = (layout.length - start) / left;
    const slack = Math.min(room - share, room * (1 - ROW_FILL));
    const end = bestCut(layout, start + share - slack, start + share + slack);
    rows.push([start, end]);
    start = end;
  }
  return [...rows, [start, layout.length]];
}

function bestCut(layout: Layout, from: number, to: number): number {
  const { events, bands, arrows, labels } = pictureOf(layout, [from - 200, to + 200]);
  const words = labels.flatMap((shape) => (shape.type === 'word' && shape.anchor !== 'end' ? shape : []));
  const obstacles = [
    ...[...events, ...bands, ...arrows.filter(({ ticket }) => ticket.length > 0)].map(({ box }) => ({
      left: box.x,
      right: box.x + box.width,
      cost: 100,
    })),
    ...words.map(({ x, word, anchor }) => {
      const left = anchor === 'start' ? x : x - widthOf(word) / 2;
      return { left, right: left + widthOf(word) + (anchor === 'start' ? 3 : 0), cost: 20 };
    }),
    ...arrows.map(({ line }) => ({ left: line[0].x, right: line[1].x, cost: 1 })),
  ];
  let best = { cut: to, cost: Number.POSITIVE_INFINITY };
  for (let cut = Math.floor(to); cut >= from; cut -= 2) {
    const cost = obstacles.reduce((sum, each) => sum + (each.left - 1 < cut && cut < each.right + 1 ? each.cost : 0), 0);
    if (cost < best.cost) best = { cut, cost };
  }
  return best.cut;
}

function keyLayers(rows: readonly KeyRow[], top: number, width: number): { readonly layers: readonly Layer[]; readonly end: number } {
  let x = MARGIN;
  let y = top + KEY.row / 2;
  const layers = rows.map((row) => {
    const needed = row.width + KEY.indent + widthOf(row.name);
    if (x + needed > width - MARGIN) {
      x = MARGIN;
      y += KEY.row;
    }
    const name = label({ x: row.width / 2 + KEY.indent, y: 0 }, row.name, 'ink-muted', { anchor: 'start' });
    const placed = layer([...row.shapes, name], x + row.width / 2, y);
    x += needed + KEY.gap;
    return placed;
  });
  return { layers, end: y + KEY.row / 2 };
}
