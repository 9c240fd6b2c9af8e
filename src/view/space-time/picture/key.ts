/** The key of a diagram: a sample of each kind of mark that it contains. Exported pictures and the legend show the same. */
import { type Box, rectangle, roundedRectangle } from '../../drawing/drawing.ts';
import { filled, type Shape } from '../../drawing/shapes.ts';
import { messageKind, namedType } from '../../frame/looks.ts';
import { CELL, type EntryCell } from '../../log/entry-cell.ts';
import type { Catalogue } from '../../text/catalogue.ts';
import type { Arrow, Diagram, LaneState, Mark } from '../model/diagram.ts';
import { haloShape } from './draw-deciding.ts';
import { BAND, boxAround } from './grid.ts';
import { arrowLook, arrowShapes, laneShapes, lossShapes, markShapes, wallShape } from './looks.ts';
import { countMark, markSize } from './sizes.ts';

export interface KeyRow {
  readonly name: string;
  /** Centred on the origin. */
  readonly shapes: readonly Shape[];
  readonly width: number;
}

const ORIGIN = { x: 0, y: 0 };
const SAMPLE = 26;
const SAMPLE_BOX: Box = boxAround(ORIGIN, SAMPLE, BAND - 2);
const [LEFT, RIGHT] = [
  { x: -SAMPLE / 2, y: 0 },
  { x: SAMPLE / 2, y: 0 },
];

export function keyOf(diagram: Diagram, text: Catalogue): readonly KeyRow[] {
  const rows = [...stateRows(diagram, text), ...markRows(diagram, text), ...diagram.arrows.flatMap((arrow) => arrowRows(arrow, text))];
  const isPartitioned = diagram.groups.length > 0 || diagram.items.some((item) => item.type === 'divider' && item.groups.length > 0);
  const shade = filled(rectangle({ ...SAMPLE_BOX, y: 0, height: 9 }), 'wall', { opacity: 0.18 });
  const partition = { name: text.spaceTime.key.partition, shapes: [shade, wallShape(LEFT, RIGHT)], width: SAMPLE };
  const halo = { name: text.compare.differenceMark, shapes: [haloShape(SAMPLE_BOX)], width: SAMPLE };
  const deciding = diagram.pairing?.deciding === undefined ? [] : [halo];
  const byName = new Map<string, KeyRow>();
  for (const row of [...deciding, ...rows, ...(isPartitioned ? [partition] : [])]) if (!byName.has(row.name)) byName.set(row.name, row);
  return [...byName.values()];
}

function stateRows({ states, items }: Diagram, { spaceTime: { key } }: Catalogue): readonly KeyRow[] {
  const all = [...states, ...items.flatMap((item) => (item.type === 'event' && item.state) || [])];
  const row = (name: string, has: (state: LaneState) => boolean): readonly KeyRow[] => {
    const state = all.find(has);
    return state === undefined ? [] : [{ name, shapes: laneShapes(state, SAMPLE_BOX, false), width: SAMPLE }];
  };
  return [
    ...row(key.leader, ({ role, isPaused }) => role === 'leader' && !isPaused),
    ...row(key.candidate, ({ role, isPaused }) => role === 'candidate' && !isPaused),
    ...row(key.follower, ({ role, term, isPaused }) => role === 'follower' && term > 0 && !isPaused),
  ];
}

function markRows({ items }: Diagram, { spaceTime: { key } }: Catalogue): readonly KeyRow[] {
  const marks = items.flatMap((item) => (item.type === 'event' ? item.marks : []));
  const row = (name: string, mark: Mark | undefined): readonly KeyRow[] => {
    if (mark === undefined) return [];
    const { width, height } = markSize(mark, { cellHeight: CELL.twoLines });
    return [{ name, shapes: markShapes(mark, boxAround(ORIGIN, width, height)), width }];
  };
  const count = items.map((item) => (item.type === 'event' && item.marks.length > 0 ? (item.count ?? 1) : 1)).find((each) => each > 1);
  const cellIn = (state: EntryCell['state']): Mark | undefined =>
    marks.findLast((mark) => mark.type === 'cell' && mark.cell.state === state);
  return [
    ...(['stored', 'in-memory', 'committed', 'lost'] as const).flatMap((state) => row(key.entry[state], cellIn(state))),
    ...(['commit', 'disk', 'crash'] as const).flatMap((type) =>
      row(
        key[type],
        marks.find((mark) => mark.type === type),
      ),
    ),
    ...row(key.several, count === undefined ? undefined : countMark(count)),
  ];
}

function arrowRows(arrow: Arrow, text: Catalogue): readonly KeyRow[] {
  const { key } = text.spaceTime;
  const { message } = arrow.flights[0];
  // A colour stands for a term, so the samples are grey.
  const look = { ...arrowLook(arrow), ink: 'ink-muted' };
  const row = (name: string, shapes: readonly Shape[]): KeyRow => ({ name, shapes, width: SAMPLE });
  if (arrow.to === 'waiting')
    return [row(key.waiting, [filled(roundedRectangle(SAMPLE_BOX, 7), 'surface', { stroke: look.ink, width: 1.4, dash: '3 2' })])];
  if (arrow.to !== 'flying' && arrow.to.type === 'loss')
    return [row(key.lost, [...arrowShapes(LEFT, RIGHT, look, true), ...lossShapes({ x: RIGHT.x - 3, y: 0 })])];
  if (look.isReply) return arrow.isRoutine || message.reject ? [] : [row(key.reply, arrowShapes(LEFT, RIGHT, { ...look, isVote: false }))];
  const name = text.messageName(namedType(message));
  const isEmpty = arrow.isRoutine && messageKind(namedType(message)) === 'append';
  return [row(isEmpty ? key.empty(name) : name, arrowShapes(LEFT, RIGHT, look))];
}
