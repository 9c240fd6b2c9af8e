/** Draws the events: their marks on the lanes, the client's requests and results, and the notes beside them. */
import type { Box } from '../../drawing/drawing.ts';
import { type Shape, stroke } from '../../drawing/shapes.ts';
import { type Call, type DiagramEvent, hasContent, laneOf, type Mark } from '../model/diagram.ts';
import { arrange, reachOf, stacksOverwritten } from './arrangement.ts';
import { type Canvas, isNear, positionOf, type Sprite } from './canvas.ts';
import {
  BAND,
  boxAround,
  boxBetween,
  centreOf,
  clamp,
  fitted,
  type Grid,
  LINE,
  label,
  laneCentre,
  linePath,
  pointAt,
  widthOf,
} from './grid.ts';
import { arrowShapes, markShapes, smallMarkShapes, TONE_INKS } from './looks.ts';
import { cachedShapes } from './shape-cache.ts';
import { acrossOf, alongOf, callLines, callShift, callSize, marksOf } from './sizes.ts';

/** The extent of a mark that has shrunk, and about the largest of any. */
const SMALL_MARK = 10;
const MAX_MARK = 110;
const CLIENT_ARROW = { ink: 'ink-muted', width: 1.2, opacity: 1, isVote: false } as const;

export function drawEvents(canvas: Canvas): readonly Sprite<DiagramEvent>[] {
  const isInView = (event: DiagramEvent): boolean => {
    const reach = Math.max(0, event.marks.length - 1) * MAX_MARK;
    return isNear(canvas, positionOf(canvas, event) - reach, positionOf(canvas, event) + reach);
  };
  const events = canvas.diagram.items.filter((item): item is DiagramEvent => item.type === 'event' && hasContent(item) && isInView(item));
  return events.map((event, position) => {
    const next = canvas.spacing.axis === 'time' ? nextMarkAfter(canvas, events, position) : Number.POSITIVE_INFINITY;
    return drawMarks(canvas, event, next);
  });
}

function nextMarkAfter(canvas: Canvas, events: readonly DiagramEvent[], position: number): number {
  const { lanes } = canvas.diagram;
  const lane = laneOf(lanes, events[position]?.node ?? 0);
  const next = events.find(({ node, marks }, other) => other > position && marks.length > 0 && laneOf(lanes, node) === lane);
  return next === undefined ? canvas.length : positionOf(canvas, next) - SMALL_MARK / 2;
}

/** In true time, the marks shrink if they would reach `limit`, or an earlier mark. */
function drawMarks(canvas: Canvas, event: DiagramEvent, limit: number): Sprite<DiagramEvent> {
  const { grid, diagram } = canvas;
  const lane = laneOf(diagram.lanes, event.node);
  const across = laneCentre(grid, lane);
  const along = positionOf(canvas, event);
  const marks = marksOf(event, grid, canvas.spacing.axis === 'order' ? canvas.spacing.density : 'tightest').map((mark) =>
    withinLane(canvas, mark),
  );
  const [first] = marks;
  const centre = pointAt(grid, along, across);
  if (first === undefined)
    return { subject: event, shapes: [], box: boxBetween(grid, [along - 1, along + BAND], [across - BAND / 2, across + BAND / 2]) };
  const arranged = arrange(marks, grid);
  const [start, end] = [along + arranged.start, along + arranged.end];
  const covered = canvas.covered[lane] ?? [];
  if (canvas.spacing.axis === 'time' && (end > limit || start < (covered.at(-1)?.[1] ?? 0))) {
    covered.push([along - SMALL_MARK / 2, along + SMALL_MARK / 2]);
    return { subject: event, shapes: smallMarkShapes(first, centre), box: boxAround(centre, SMALL_MARK, BAND) };
  }
  const shapes = arranged.marks.flatMap((placed) => {
    const { mark, width, height } = placed;
    if (isAnsweredEntry(event, mark)) canvas.answered.set(event, along + placed.along);
    const place = boxAround(pointAt(grid, along + placed.along, across + placed.across), width, height);
    return cachedShapes(mark, [place.x, place.y, width, height], () => markShapes(mark, place));
  });
  const [near, far] = reachOf(arranged.marks, grid);
  const box = boxBetween(grid, [start, end], [across - near, across + far]);
  const centred = arranged.marks.filter((placed) => Math.abs(placed.along) < 1);
  const [nearRadius, farRadius] = reachOf(centred, grid);
  covered.push([start, end]);
  canvas.space.take(box);
  canvas.radii.set(event, [Math.max(BAND / 2, nearRadius), Math.max(BAND / 2, farRadius)]);
  return { subject: event, shapes, box };
}

/** One event can commit several entries. Its response begins at the one that the client asked for. */
function isAnsweredEntry({ call }: DiagramEvent, mark: Mark): boolean {
  return call?.type === 'response' && mark.type === 'cell' && mark.cell.state === 'committed' && mark.cell.label === call.lines[0];
}

/** Where time runs downwards, a long word would reach into the next lanes. */
function withinLane({ grid }: Canvas, mark: Mark): Mark {
  if (!grid.isDown || (mark.type !== 'word' && mark.type !== 'snapshot')) return mark;
  const short = mark.type === 'snapshot' ? [mark.text.slice(mark.text.indexOf('…'))] : [];
  return { ...mark, text: fitted([mark.text, ...short], grid.pitch) };
}

/** Returns the arrows between the client lane and the nodes, and adds the client's words to the labels. */
export function drawCalls(canvas: Canvas, events: readonly Sprite<DiagramEvent>[]): readonly Shape[] {
  const { client } = canvas.grid;
  if (client === undefined) return [];
  const calls = events.flatMap(({ subject }) => (subject.call === undefined ? [] : { event: subject, call: subject.call }));
  // Words that must move into the window take the room that the others leave.
  const ordered = calls.toSorted((a, b) => hiddenLength(canvas, a.event, a.call) - hiddenLength(canvas, b.event, b.call));
  return ordered.flatMap(({ event, call }) => drawCall(canvas, event, call, client));
}

/** Returns how far a call's words reach back beyond the start of a scrolled window. */
function hiddenLength(canvas: Canvas, event: DiagramEvent, call: Call): number {
  const { grid, window } = canvas;
  const start = positionOf(canvas, event) + callShift(call, grid) - alongOf(callSize(call, grid), grid) / 2;
  return window[0] > 0 ? Math.max(0, Math.ceil(window[0] - start)) : 0;
}

/** Words that the window's start would cut move into it if their arrow is in sight, and are left out otherwise. */
function placeOfCall(canvas: Canvas, event: DiagramEvent, call: Call, client: number): Box | undefined {
  const { grid, space, spacing, window } = canvas;
  const along = positionOf(canvas, event);
  const size = callSize(call, grid);
  const shifted = (shift: number): Box => boxAround(pointAt(grid, along + shift, client), size.width, size.height);
  if (spacing.axis !== 'order') {
    const places = [0, 0.45, -0.45].map((part) => shifted(part * alongOf(size, grid)));
    return space.claim(places, Number.POSITIVE_INFINITY);
  }
  const hidden = hiddenLength(canvas, event, call);
  const place = shifted(callShift(call, grid) + hidden);
  if (hidden === 0) return place;
  return along < window[0] ? undefined : space.claim([place], Number.POSITIVE_INFINITY);
}

function drawCall(canvas: Canvas, event: DiagramEvent, call: Call, client: number): readonly Shape[] {
  const { grid, space, labels, diagram } = canvas;
  const along = positionOf(canvas, event);
  const size = callSize(call, grid);
  const box = placeOfCall(canvas, event, call, client);
  if (box !== undefined) {
    space.take(box);
    const ink = call.type === 'request' ? 'ink' : TONE_INKS[call.tone];
    const lineAt = (line: number) => ({ x: box.x + box.width / 2, y: box.y + (line + 0.5) * LINE });
    labels.push(
      ...callLines(call, grid).map((words, line) =>
        label(lineAt(line), words, ink, { bold: call.tone !== 'plain' || call.type === 'request', rim: 'surface' }),
      ),
    );
  }
  if (call.type === 'silence') return [];
  const atClient = pointAt(grid, along, client + acrossOf(size, grid) / 2 + 1);
  const edge = laneCentre(grid, laneOf(diagram.lanes, event.node)) - (canvas.radii.get(event)?.[0] ?? BAND / 2) - 1;
  const atNode = pointAt(grid, canvas.answered.get(event) ?? along, edge);
  space.take({ x: atClient.x - 1, y: atClient.y - 1, width: atNode.x - atClient.x + 2, height: atNode.y - atClient.y + 2 });
  const isReply = call.type === 'response';
  return arrowShapes(isReply ? atNode : atClient, isReply ? atClient : atNode, { ...CLIENT_ARROW, isReply });
}

/** The client has no state, so its lane is a plain line. */
export function clientLane({ grid, window, end }: Canvas): readonly Shape[] {
  const { client } = grid;
  if (client === undefined || window[0] >= end) return [];
  return [stroke(linePath(pointAt(grid, window[0], client), pointAt(grid, Math.min(end, window[1]), client)), 'line', 1)];
}

/** A note stands above or below the marks that it names, or is omitted. It may cross arrows only if it reports a commit or a loss. */
export function drawNotes(canvas: Canvas, events: readonly Sprite<DiagramEvent>[], isUrgent: boolean): void {
  const { space, labels, grid } = canvas;
  for (const { subject, box } of events) {
    const { note } = subject;
    if (note === undefined || (note.tone !== 'plain') !== isUrgent) continue;
    const words = note.text;
    const named = namedMarks(subject, grid);
    const rivals = events.filter((other) => other.subject !== subject && isRival(other.subject, named));
    const places = placesAround(box, widthOf(words), named, grid.isDown).filter((each) => belongsTo(each, box, rivals));
    const place = space.claim(places, isUrgent ? Number.POSITIVE_INFINITY : 0);
    const centre = place && centreOf(place);
    if (centre !== undefined) labels.push(label(centre, words, TONE_INKS[note.tone], { bold: note.tone !== 'plain', rim: 'surface' }));
  }
}

/** Whether a note could be mistaken for one about this other event. */
function isRival({ marks }: DiagramEvent, named: NamedMarks): boolean {
  // The layout reserves the row beside an overwritten entry for its note.
  if (named === 'upper') return false;
  // A note such as "restarted" begins at its event, and may extend over the replies that follow.
  return marks.some(({ type }) => named !== 'none' || type !== 'word');
}

/** A reader takes a note to be about the marks that are nearest to its centre. */
function belongsTo(note: Box, own: Box, rivals: readonly Sprite<DiagramEvent>[]): boolean {
  const centre = centreOf(note);
  const distanceTo = ({ x, y, width, height }: Box): number =>
    Math.hypot(centre.x - clamp(centre.x, x, x + width), centre.y - clamp(centre.y, y, y + height));
  const ownDistance = distanceTo(own);
  return rivals.every(({ box }) => distanceTo(box) > ownDistance);
}

/** The marks of an event that its note is about. */
type NamedMarks = 'none' | 'all' | 'first' | 'last' | 'upper';

function namedMarks({ marks, note }: DiagramEvent, grid: Grid): NamedMarks {
  if (marks.length === 0) return 'none';
  if (note?.tone === 'good' && marks.some((mark) => mark.type === 'cell' && mark.cell.state !== 'committed')) return 'first';
  if (note?.tone !== 'bad') return 'all';
  if (!marks.some(({ isOverwritten }) => isOverwritten)) return 'last';
  return stacksOverwritten(grid) ? 'upper' : 'first';
}

function placesAround(box: Box, width: number, named: NamedMarks, isDown: boolean): readonly Box[] {
  const height = LINE - 1;
  const centre = box.x + box.width / 2;
  const right = box.x + box.width;
  const bottom = box.y + box.height;
  const at = (lefts: readonly number[], y: number): readonly Box[] => lefts.map((x) => ({ x, y, width, height }));
  const beside = at([right + 2, box.x - width - 2], named === 'first' || named === 'upper' ? box.y + 2 : bottom - height - 2);
  if (isDown) return beside;
  if (named === 'upper') return [...beside.slice(0, 1), ...at([centre - width / 2], box.y - height - 1), ...beside.slice(1)];
  // A note that ends before its marks' centre would seem to name the earlier marks.
  const lefts = {
    none: [centre - width / 2, box.x],
    all: [centre - width / 2, centre + 4],
    first: [box.x + 30 - width, box.x],
    last: [right - 30, right - width],
  }[named];
  return [...at(lefts, box.y - height - 1), ...at(lefts, bottom + 1)];
}
