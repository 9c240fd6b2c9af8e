/** Draws what the Logs view shows at one frame, with every row and column, however few of them fit on the screen. */
import { type Frame, leaderOf, type NodeView } from '#sim';
import type { Box, Drawing } from '../drawing/drawing.ts';
import { hatching, headed, layer, MARGIN, rectangle, widthOf } from '../drawing/drawing.ts';
import type { Shape } from '../drawing/shapes.ts';
import { filled, stroke, word } from '../drawing/shapes.ts';
import type { Role } from '../frame/looks.ts';
import { roleOf, termLook } from '../frame/looks.ts';
import { configurationOf } from '../network/reach.ts';
import { type AppendCheck, appendChecks } from '../step/replication/append-check.ts';
import type { Catalogue } from '../text/catalogue.ts';
import { brokenAt } from './broken.ts';
import { cellText } from './cell-text.ts';
import type { LogAxis } from './columns.ts';
import { axisColumns, columnOf, logAxis } from './columns.ts';
import type { LogCell, LogRow } from './rows.ts';
import { logRows, majorityStable } from './rows.ts';

/** Pixels: a column and its cell, a row and its cell, the indexes above, the legend below. */
const COLUMN = 52;
const CELL = { width: 48, height: 32 };
const ROW = 58;
const INDEXES = 22;
const LEGEND = 68;
/** The columns with names and with snapshots. */
const NAMES = 150;
const SNAPSHOTS = 92;
/** The right edges of the columns commit, next, match and state, in pixels after the log. */
const STATS = [56, 116, 176, 260] as const;

/** `folded`: nodes whose logs are alike share a row. `withStates`: shows etcd's progress states, which the paper's algorithm lacks. */
export function logDrawing(
  frame: Frame,
  previous: Frame | undefined,
  text: Catalogue,
  title: string,
  folded: boolean,
  withStates = true,
): Drawing {
  const axis = logAxis(frame);
  const left = NAMES + (axis.snapshots ? SNAPSHOTS : 0);
  const columns = axisColumns(axis, 0, axis.columns);
  const rows = logRows(frame, previous, columns, folded);
  const { legend, legendWidth } = legendOf(text, INDEXES + rows.length * ROW + 36);
  const grid = { axis, left, right: left + (axis.columns + 1) * COLUMN };
  const leader = leaderOf(frame);
  const checks = appendChecks(frame, previous);
  const isBroken = brokenAt(frame);
  const { commit, next, match, state } = text.views.logs.columns;
  const shapes = [
    ...columns.map((each) => indexWord(each, left)),
    ...statsWords([commit, next, match, ...(withStates ? [state] : [])], grid, 13),
    ...rows.flatMap((row, i) => {
      const top = INDEXES + i * ROW;
      const check = checks.find(({ node }) => row.members.includes(node));
      return [
        ...rowShapes(row, axis, left, top, text),
        ...row.cells.flatMap(({ index }) => (isBroken(row.node.id, index) ? cellOutline(grid, index, top, 'violation') : [])),
        ...progressShapes(row.node, leader, grid, top, withStates ? text.views.logs.states : undefined),
        ...(check === undefined ? [] : checkShapes(check, grid, top)),
      ];
    }),
    ...majority(frame, axis, left, rows.length, text),
    ...legend,
  ];
  const width = Math.max(grid.right + STATS[3] + MARGIN, legendWidth);
  return headed(title, width, INDEXES + rows.length * ROW + LEGEND, [layer(shapes)]);
}

/** The horizontal extent of the cells. It includes one column after the last entry, at which nextIndex can point. */
interface Grid {
  readonly axis: LogAxis;
  readonly left: number;
  readonly right: number;
}

/** Returns the left edge of an index's cell, or undefined if the index has no column of its own. */
function cellLeft({ axis, left }: Grid, index: number): number | undefined {
  if (index === axis.last + 1) return left + axis.columns * COLUMN;
  return axis.spans.some(({ from, to }) => from <= index && index <= to) ? left + columnOf(axis, index) * COLUMN : undefined;
}

function statsWords(values: readonly string[], { right }: Grid, y: number): readonly Shape[] {
  return values.map((value, i) => word(right + (STATS[i] ?? 0), y, value, i === 0 ? 'ink' : 'ink-muted', { anchor: 'end', bold: i === 0 }));
}

/** The node's commit index, and the leader's nextIndex, matchIndex and state for it. */
function progressShapes(
  node: NodeView,
  leader: NodeView | undefined,
  grid: Grid,
  top: number,
  states: Catalogue['views']['logs']['states'] | undefined,
): readonly Shape[] {
  const progress = leader?.id === node.id ? undefined : leader?.progress.find(({ id }) => id === node.id);
  const values = progress === undefined ? [] : [`${progress.next}`, `${progress.match}`, ...(states ? [states[progress.state]] : [])];
  const words = statsWords([`${node.commit}`, ...values], grid, top + 21);
  if (progress === undefined) return words;
  const matched = (columnOf(grid.axis, progress.match) + 1) * COLUMN;
  const next = cellLeft(grid, progress.next);
  return [
    ...words,
    ...(matched > 0 ? [matchBar(grid.left, top + 36, matched - (COLUMN - CELL.width))] : []),
    ...(next === undefined ? [] : [nextSign(next + CELL.width / 2, top + 35)]),
  ];
}

function matchBar(x: number, y: number, width: number): Shape {
  return filled(rectangle({ x, y, width, height: 3 }), 'message-append');
}

function nextSign(x: number, y: number): Shape {
  return filled(`M${x} ${y}l5 7h-10Z`, 'ink');
}

function cellOutline(grid: Grid, index: number, top: number, ink: string, dash?: string): readonly Shape[] {
  const x = cellLeft(grid, index);
  return x === undefined
    ? []
    : [stroke(rectangle({ x: x - 2, y: top - 1, width: CELL.width + 4, height: CELL.height + 4 }), ink, 2, { dash })];
}

const CHECKS = {
  pending: { ink: 'focus', sign: '?', dash: '6 4' },
  passed: { ink: 'good', sign: '✓', dash: undefined },
  failed: { ink: 'violation', sign: '×', dash: undefined },
} as const;

/** Outlines the cell that AppendEntries compares, with the result in its corner. */
function checkShapes({ prevLogIndex, result }: AppendCheck, grid: Grid, top: number): readonly Shape[] {
  const x = cellLeft(grid, prevLogIndex);
  if (x === undefined) return [];
  const { ink, sign, dash } = CHECKS[result];
  const corner = { x: x + CELL.width - 10, y: top - 2, width: 13, height: 13 };
  return [
    ...cellOutline(grid, prevLogIndex, top, ink, dash),
    filled(rectangle(corner), ink),
    word(corner.x + 6.5, corner.y + 11, sign, 'surface', { bold: true }),
  ];
}

function indexWord(column: ReturnType<typeof axisColumns>[number], left: number): Shape {
  const x = left + column.column * COLUMN + CELL.width / 2;
  return word(x, 13, 'index' in column ? `${column.index}` : '…', 'ink-muted');
}

function rowShapes(row: LogRow, axis: LogAxis, left: number, top: number, text: Catalogue): readonly Shape[] {
  const { node } = row;
  const cells = row.cells.flatMap((cell) => cellShapes(cell, { x: left + cell.column * COLUMN, y: top + 1, ...CELL }, text));
  return [
    ...nameShapes(row, top, text),
    ...(axis.snapshots ? snapshotShapes(node, top, text) : []),
    ...cells,
    ...flagShapes(row, axis, left, top, text),
  ];
}

function nameShapes({ node, members }: LogRow, top: number, text: Catalogue): readonly Shape[] {
  const role = roleOf(node);
  const name = members.length === 1 ? `${node.id}` : `${node.id} ${text.stage.log.times(members.length)}`;
  const state = node.paused ? `${text.screen.role[role]}, ${text.screen.frozen}` : text.screen.role[role];
  return [
    ...roleSign(role, MARGIN + 10, top + 15),
    word(MARGIN + 28, top + 14, name, 'ink', { anchor: 'start', bold: true }),
    word(MARGIN + 28, top + 29, state, 'ink-muted', { anchor: 'start' }),
  ];
}

/** As on the stage: a square leads, a diamond wants to, a triangle learns, a cross is down. */
function roleSign(role: Role, x: number, y: number): readonly Shape[] {
  const circle = `M${x - 8} ${y}a8 8 0 1 0 16 0a8 8 0 1 0 -16 0Z`;
  const look = { stroke: 'role-down', width: 2 };
  switch (role) {
    case 'leader':
      return [filled(rectangle({ x: x - 8, y: y - 8, width: 16, height: 16 }), 'role-leader')];
    case 'candidate':
    case 'pre-candidate': {
      const dash = role === 'candidate' ? undefined : '4 3';
      return [filled(`M${x} ${y - 9}L${x + 9} ${y}L${x} ${y + 9}L${x - 9} ${y}Z`, 'surface', { stroke: 'role-candidate', width: 2, dash })];
    }
    case 'learner':
      return [filled(`M${x} ${y - 9}L${x + 9} ${y + 7}H${x - 9}Z`, 'surface', { stroke: 'role-learner', width: 2 })];
    case 'follower':
      return [filled(circle, 'surface', { stroke: 'role-follower', width: 2 })];
    case 'off':
      return [filled(circle, 'surface', { ...look, dash: '2 3' })];
    default:
      return [
        filled(circle, 'surface', { ...look, dash: '4 3' }),
        stroke(`M${x - 5} ${y - 5}l10 10m0 -10l-10 10`, role === 'down' ? 'role-down' : 'surface', 2),
      ];
  }
}

function snapshotShapes({ log }: NodeView, top: number, text: Catalogue): readonly Shape[] {
  const { index, term } = log.snapshot;
  if (index === 0) return [];
  const box = { x: NAMES, y: top + 3, width: SNAPSHOTS - 8, height: 24 };
  return [
    ...compacted(box),
    word(box.x + box.width / 2, top + 19, text.stage.log.snapshot(index, term), 'ink', { bold: true, rim: 'surface' }),
  ];
}

function compacted(box: Box): readonly Shape[] {
  return [filled(rectangle(box), 'surface-sunk', { stroke: 'line-strong', width: 1 }), stroke(hatching(box, 7), 'line', 2)];
}

function cellShapes(cell: LogCell, box: Box, text: Catalogue): readonly Shape[] {
  const { x, y, width, height } = box;
  const middle = x + width / 2;
  if (cell.type === 'compacted') return compacted(box);
  if (cell.type === 'missing') {
    const frame = filled(rectangle(box), 'surface', { stroke: 'line', width: 1, dash: '3 3' });
    return cell.lost === undefined ? [frame] : [frame, ...struckTerm(middle, y + height / 2 + 4.5, cell.lost)];
  }
  const { slot, striped } = termLook(cell.term);
  const done = cell.state === 'committed' || cell.state === 'applied';
  const ink = done ? `term-${slot}-ink` : 'ink';
  return [
    filled(rectangle(box), 'surface'),
    filled(rectangle(box), `term-${slot}`, { opacity: done ? 1 : cell.stable ? 0.38 : 0.12 }),
    ...(striped ? [stroke(hatching(box, 8), 'surface', 2.5, { opacity: 0.35 })] : []),
    cell.stable ? stroke(rectangle(box), done ? 'ink' : 'ink-muted', 1) : stroke(rectangle(box), 'ink-muted', 2, { dash: '2 2' }),
    ...(done ? [filled(rectangle({ x, y: y - 1, width, height: 5 }), 'ink')] : []),
    word(x + 4, y + 14, `${cell.term}`, ink, { anchor: 'start' }),
    word(middle, y + height - 5, cellText(text, cell.entry), ink, { bold: true }),
    ...(cell.struck === undefined ? [] : struckTerm(x + width - 4, y + 3, cell.struck)),
  ];
}

/** The term of what stood here until this event. */
function struckTerm(x: number, y: number, term: number): readonly Shape[] {
  const half = widthOf(`${term}`) / 2 + 2;
  return [word(x, y, `${term}`, 'ink-muted', { bold: true, rim: 'surface' }), stroke(`M${x - half} ${y - 4}h${2 * half}`, 'ink-muted', 2)];
}

/** S, C and A under the index they stand at; those that fall together stand side by side. */
function flagShapes({ node, last }: LogRow, axis: LogAxis, left: number, top: number, text: Catalogue): readonly Shape[] {
  const { markers } = text.screen.log;
  const at = new Map<number, (readonly [letter: string, ink: string])[]>();
  const flags = [
    [node.stable, markers.stable, 'ink-muted'],
    [node.commit, markers.commit, 'ink'],
    [node.applied, markers.applied, 'good'],
  ] as const;
  for (const [index, letter, ink] of flags) {
    const column = columnOf(axis, Math.min(index, last));
    if (column >= 0) at.set(column, [...(at.get(column) ?? []), [letter, ink]]);
  }
  return [...at].flatMap(([column, letters]) => {
    const middle = left + column * COLUMN + CELL.width / 2;
    return letters.map(([letter, ink], i) => word(middle + (i - (letters.length - 1) / 2) * 10, top + 53, letter, ink, { bold: true }));
  });
}

/** The line after the last index that is stored on a majority. The entries before it that no node has committed are shaded. */
function majority(frame: Frame, axis: LogAxis, left: number, rows: number, text: Catalogue): readonly Shape[] {
  const column = columnOf(axis, majorityStable(frame.nodes, configurationOf(frame)));
  if (column < 0) return [];
  const x = left + (column + 1) * COLUMN - 2;
  const bottom = INDEXES + rows * ROW + 14;
  const words = text.views.logs.majority;
  const near = x - widthOf(words) > left;
  const commit = Math.max(...frame.nodes.map((node) => node.commit));
  const committed = left + (columnOf(axis, commit) + 1) * COLUMN - 2;
  const uncommitted = { x: committed, y: INDEXES - 4, width: x - committed, height: rows * ROW };
  return [
    ...(committed < x ? [filled(rectangle(uncommitted), 'good', { opacity: 0.1 })] : []),
    stroke(`M${x} ${INDEXES - 4}V${bottom}`, 'good', 2, { dash: '5 4' }),
    word(near ? x - 5 : x + 5, bottom, words, 'good', { anchor: near ? 'end' : 'start', rim: 'surface' }),
  ];
}

const STATES = [
  ['unstable', 0.12],
  ['stable', 0.38],
  ['committed', 1],
] as const;

function legendOf(text: Catalogue, top: number): { readonly legend: readonly Shape[]; readonly legendWidth: number } {
  const { legend: names, markersMean } = text.screen.log;
  const shapes: Shape[] = [];
  let x = MARGIN;
  for (const [state, opacity] of STATES) {
    const box = { x, y: top - 11, width: 14, height: 14 };
    const dotted = state === 'unstable';
    shapes.push(filled(rectangle(box), 'accent', { opacity }));
    shapes.push(stroke(rectangle(box), 'ink-muted', dotted ? 2 : 1, { dash: dotted ? '2 2' : undefined }));
    if (state === 'committed') shapes.push(filled(rectangle({ ...box, height: 4 }), 'ink'));
    shapes.push(word(x + 22, top, names[state], 'ink-muted', { anchor: 'start' }));
    x += 22 + widthOf(names[state]) + 14;
  }
  const { matchIndex, nextIndex } = text.views.logs;
  shapes.push(matchBar(x, top - 5, 14), word(x + 22, top, matchIndex, 'ink-muted', { anchor: 'start' }));
  x += 22 + widthOf(matchIndex) + 14;
  shapes.push(nextSign(x + 7, top - 8), word(x + 22, top, nextIndex, 'ink-muted', { anchor: 'start' }));
  shapes.push(word(MARGIN, top + 20, markersMean, 'ink-muted', { anchor: 'start' }));
  return { legend: shapes, legendWidth: Math.max(x + 22 + widthOf(nextIndex), MARGIN + widthOf(markersMean)) + MARGIN };
}
