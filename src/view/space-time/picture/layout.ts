/**
 * Places a diagram's items along the lanes: in causal order, each as early as its cause and its neighbours allow, or in true time.
 *
 * Invariants in causal order:
 * - Positions never fall from one event to the next, so a line across the lanes is a state that the run has had.
 * - A position depends only on earlier items, so stepping moves nothing that is already drawn.
 */
import { mapPair, type Pair, paceOf, SIDES, type Side } from '#sim';
import { messageLabel } from '../../frame/message-label.ts';
import type { Catalogue } from '../../text/catalogue.ts';
import {
  type Arrow,
  type Diagram,
  type DiagramEvent,
  type Divider,
  type Item,
  type Loss,
  laneCount,
  laneOf,
  type Pairing,
} from '../model/diagram.ts';
import { arrange } from './arrangement.ts';
import { BAND, clamp, fitted, type Grid, LINE, widthOf } from './grid.ts';
import {
  alongOf,
  callShift,
  callSize,
  commandLines,
  DENSITIES,
  type Density,
  lossLane,
  lossWords,
  MARK_GAP,
  marksOf,
  reservedFor,
  widest,
  wrapped,
} from './sizes.ts';

export type Spacing =
  /** `stretch` is at least 1. */
  | { readonly axis: 'order'; readonly density: Density; readonly stretch: number }
  | { readonly axis: 'time'; readonly pixelsPerMicro: number };

/** A waiting message, which stands on its receiver's lane beyond the current step. */
export interface Ticket {
  readonly along: number;
  readonly text: string;
  readonly width: number;
}

export interface Layout {
  readonly diagram: Diagram;
  readonly grid: Grid;
  readonly text: Catalogue;
  readonly spacing: Spacing;
  readonly positions: ReadonlyMap<Item, number>;
  readonly tickets: ReadonlyMap<Arrow, Ticket>;
  /** Where the lanes end, and where everything ends. */
  readonly end: number;
  readonly length: number;
}

/** The thickness of a band, and how far a message in flight reaches beyond the lanes. */
export const FOLD = 20;
export const IN_FLIGHT = 18;

const START = 4;
/** The least distance from an arrow's source to its end, and between two ends on one lane. */
const SLOPE = { natural: 19, tight: 15, tightest: 12 } as const;
const STEP = { natural: 7, tight: 5, tightest: 3 } as const;
/** The most room that the tightest diagram keeps for the name of a command or a scene. */
const MAX_NAME = { divider: 112, scene: 120 } as const;
const MAX_TICKETS_WIDTH = 250;

export function layOut(diagram: Diagram, grid: Grid, text: Catalogue, spacing: Spacing): Layout {
  const { positions, end } = spacing.axis === 'order' ? inOrder(diagram, grid, text, spacing) : inTime(diagram, spacing.pixelsPerMicro);
  const tickets = ticketsOf(diagram, grid, text, end);
  // Paired diagrams are equally long, so that they rest at the same place.
  const all = diagram.pairing?.diagrams ?? [diagram];
  const allTickets = diagram.pairing === undefined ? [tickets] : all.map((each) => ticketsOf(each, grid, text, end));
  const ticketEnds = allTickets.flatMap((each) => [...each.values()]).map(({ along, width }) => along + (grid.isDown ? BAND : width) / 2);
  const isFlying = all.some(({ arrows }) => arrows.some(({ to }) => to === 'flying'));
  return {
    diagram,
    grid,
    text,
    spacing,
    positions,
    tickets,
    end,
    length: Math.ceil(Math.max(end + (isFlying ? IN_FLIGHT : 0), ...ticketEnds) + START),
  };
}

type Placed = Pick<Layout, 'positions' | 'end'>;

/** The room before the first moment and after the last, for their marks. */
export const TIME_MARGIN = 36;

function inTime({ items, from, to }: Diagram, pixelsPerMicro: number): Placed {
  const at = (time: number): number => Math.max(0, TIME_MARGIN + (time - from.time) * pixelsPerMicro);
  return { positions: new Map(items.map((item) => [item, at(item.time)])), end: at(to.time) + TIME_MARGIN };
}

function inOrder(diagram: Diagram, grid: Grid, text: Catalogue, { density, stretch }: Extract<Spacing, { axis: 'order' }>): Placed {
  if (diagram.pairing !== undefined) return inSharedOrder(diagram.pairing, grid, text, density, stretch);
  const columns = new Columns(diagram, grid, text, density);
  const positions = new Map(diagram.items.map((item) => [item, columns.place(item) * stretch]));
  return { positions, end: Math.ceil(columns.end() * stretch) };
}

/** Places the items of both diagrams in the order of their steps. Items that both have at the same moment get the same column. */
function inSharedOrder({ diagrams, order }: Pairing, grid: Grid, text: Catalogue, density: Density, stretch: number): Placed {
  const columns = mapPair(diagrams, (diagram) => new Columns(diagram, { ...grid, lanes: laneCount(diagram.lanes) }, text, density));
  const positions = new Map<Item, number>();
  const next: [number, number] = [0, 0];
  for (;;) {
    const heads = mapPair(diagrams, ({ items }, side) => items[next[side]]);
    const sides = sidesToPlace(heads, order);
    if (sides.length === 0) break;
    const minPosition = Math.max(...sides.map((side) => columns[side].earliest(heads[side] as Item)));
    for (const side of sides) {
      positions.set(heads[side] as Item, columns[side].place(heads[side] as Item, minPosition) * stretch);
      next[side] += 1;
    }
    columns[0].keepPaceWith(columns[1]);
    columns[1].keepPaceWith(columns[0]);
  }
  return { positions, end: Math.ceil(Math.max(columns[0].end(), columns[1].end()) * stretch) };
}

function sidesToPlace([first, second]: Pair<Item | undefined>, order: Pairing['order']): readonly Side[] {
  if (first === undefined) return second === undefined ? [] : [1];
  if (second === undefined) return [0];
  if (first.type === 'band' && second.type === 'band') return SIDES;
  const sign = order([first.step, second.step]);
  if (sign !== 0) return [sign < 0 ? 0 : 1];
  // Of the items of one step, a command comes first and a loss last.
  return first.type === second.type ? SIDES : [first.type === 'divider' || second.type === 'loss' ? 0 : 1];
}

/** The ends of a lane's last event, its last mark, and the name of its state. Arrows can end on that name. */
interface LaneEdges {
  event: number;
  mark: number;
  name: number;
}

/** The earliest position of an event, and how far its marks and its call reach beyond that. */
interface EventPlace {
  readonly position: number;
  readonly row: number;
  readonly passed: readonly LaneEdges[];
  readonly marksEnd: number | undefined;
  readonly isStacked: boolean;
  readonly callEnd: number;
}

class Columns {
  readonly #diagram: Diagram;
  readonly #grid: Grid;
  readonly #text: Catalogue;
  readonly #density: Density;
  readonly #incoming = new Map<Item | string, Arrow[]>();
  readonly #positions = new Map<Item, number>();
  readonly #lanes: LaneEdges[];
  /** The edges of the rows outside the lanes: the client's, the commands', and those between two lanes. */
  readonly #rows = new Map<'client' | 'footer' | number, number>();
  #cursor = START;
  /** No mark reaches back across the last scene or band. */
  #barrier = START;
  #sceneStart = 0;

  constructor(diagram: Diagram, grid: Grid, text: Catalogue, density: Density) {
    this.#diagram = diagram;
    this.#grid = grid;
    this.#text = text;
    this.#density = density;
    for (const arrow of diagram.arrows) {
      if (this.#incoming.get(arrow.to)?.push(arrow) === undefined) this.#incoming.set(arrow.to, [arrow]);
    }
    this.#lanes = Array.from({ length: grid.lanes }, (_, lane) => {
      const state = diagram.states[(diagram.lanes.own[lane] ?? 0) - 1];
      return { event: 0, mark: 0, name: state === undefined ? 0 : reservedFor(state, text, grid, density) };
    });
  }

  /** Returns the position that the item would get now; 0 for a loss or a scene, which share no column. */
  earliest(item: Item): number {
    if (item.type === 'event') return this.#earliestEvent(item).position;
    if (item.type === 'band') return this.#edge() + 2 + FOLD / 2;
    if (item.type !== 'divider') return 0;
    return this.#grid.isDown ? this.#edge() + 2 + (LINE + 4) / 2 : this.#earliestDivider();
  }

  /** No later item stands before those that the other diagram has placed. */
  keepPaceWith(other: Columns): void {
    this.#cursor = Math.max(this.#cursor, other.#cursor);
  }

  place(item: Item, minPosition: number = 0): number {
    const position = this.#positionOf(item, minPosition);
    this.#positions.set(item, position);
    return position;
  }

  end(): number {
    const edge = Math.max(this.#edge(), this.#rows.get('footer') ?? 0);
    return this.#diagram.items.at(-1)?.type === 'scene' ? edge : Math.max(edge + 6, 60);
  }

  #positionOf(item: Item, minPosition: number): number {
    const { isDown, headingLines } = this.#grid;
    switch (item.type) {
      case 'event':
        return this.#placeEvent(item, minPosition);
      case 'loss':
        return this.#placeLoss(item);
      case 'divider':
        return isDown ? this.#placeRow(LINE + 4, this.#edge(), minPosition) : this.#placeDivider(item, minPosition);
      case 'band':
        return this.#placeRow(FOLD, this.#edge(), minPosition);
      default: {
        if (isDown) return this.#placeRow(LINE + 8, this.#edge());
        const name = headingLines < 2 ? 0 : this.#roomFor(wrapped(item.name, 0), MAX_NAME.scene) + 5;
        this.#cursor = Math.max(this.#cursor, this.#sceneStart + name);
        this.#sceneStart = this.#placeRow(0, this.#density === 'natural' ? this.#edge() : this.#laneEdge());
        return this.#sceneStart;
      }
    }
  }

  #earliestEvent(event: DiagramEvent): EventPlace {
    const grid = this.#grid;
    const row = laneOf(this.#diagram.lanes, event.node);
    const lane = this.#lanes[row] as LaneEdges;
    const { marks, start, end } = arrange(marksOf(event, grid, this.#density), grid);
    const lead = marks.length === 0 ? 0 : MARK_GAP / 2 - start;
    // Marks above the lane share their row with their note, and with lost messages.
    const isStacked = marks.some(({ across }) => across < 0);
    const callHalf = event.call === undefined ? 0 : alongOf(callSize(event.call, grid), grid) / 2 + 2;
    const shift = event.call === undefined ? 0 : callShift(event.call, grid);
    // The client's arrow passes the lanes before this one, and must not seem to end at their marks.
    const passed = event.call === undefined || event.call.type === 'silence' ? [] : this.#lanes.slice(0, row);
    const takesLane = marks.length > 0 || event.state !== undefined || grid.isDown;
    const step = STEP[this.#density];
    const position = Math.max(
      this.#cursor,
      this.#barrier + Math.max(lead, grid.isDown ? callHalf : 0, 3),
      this.#afterCauses(event),
      passed.reduce((edge, { mark }) => Math.max(edge, mark + 2), 0),
      lane.event + Math.max(step, lead),
      (takesLane ? Math.max(lane.mark, lane.name) : lane.mark) + Math.max(lead, event.state === undefined ? 2 : 5),
      isStacked ? (this.#rows.get(row - 0.5) ?? 0) + lead : 0,
      event.call === undefined ? 0 : (this.#rows.get('client') ?? 0) + callHalf - shift,
    );
    return { position, row, passed, marksEnd: marks.length > 0 ? end : undefined, isStacked, callEnd: shift + callHalf };
  }

  #placeEvent(event: DiagramEvent, minPosition: number): number {
    const grid = this.#grid;
    const { position: earliest, row, passed, marksEnd, isStacked, callEnd } = this.#earliestEvent(event);
    const lane = this.#lanes[row] as LaneEdges;
    const position = Math.max(earliest, minPosition);
    lane.event = position;
    for (const other of passed) other.mark = position + 2;
    if (marksEnd !== undefined) lane.mark = position + marksEnd + MARK_GAP / 2;
    if (isStacked) this.#rows.set(row - 0.5, lane.mark + (this.#density === 'tightest' ? 0 : widthOf(event.note?.text ?? '') + 2));
    if (event.state !== undefined) lane.name = Math.max(position, lane.mark) + reservedFor(event.state, this.#text, grid, this.#density);
    if (event.call !== undefined) this.#rows.set('client', position + callEnd);
    this.#cursor = position;
    return position;
  }

  /** A loss has no effect, so it holds up later events only where several queue up between the same two lanes. */
  #placeLoss(loss: Loss): number {
    const [arrow] = this.#incoming.get(loss) ?? [];
    if (arrow === undefined) return this.#cursor;
    const row = lossLane(this.#diagram.lanes, arrow, loss);
    const slope = SLOPE[this.#density];
    const words = lossWords(this.#diagram.lanes, arrow, loss, this.#text);
    if (this.#grid.isDown) return this.#placeLossBetween(loss, row, words === '' ? 0 : LINE);
    const position = Math.max(
      this.#cursor + (loss.isImmediate ? 0 : 4),
      this.#afterCauses(loss) + slope / 3,
      (this.#rows.get(row) ?? 0) + 8,
    );
    this.#rows.set(row, position + widthOf(words) + 6);
    this.#cursor = Math.max(this.#cursor, position - 2 * slope);
    return position;
  }

  /** Where time runs downwards, the words of a loss are wider than the gap, so they take a row of both lanes. */
  #placeLossBetween(loss: Loss, row: number, labelHeight: number): number {
    const beside = this.#lanes.slice(row - 0.5, row + 1.5);
    const position = Math.max(this.#cursor, this.#afterCauses(loss), ...beside.map(({ mark, name }) => Math.max(mark, name) + 4));
    for (const lane of beside) lane.mark = position + labelHeight + 6;
    return position;
  }

  #earliestDivider(): number {
    return Math.max(this.#cursor + STEP[this.#density], this.#rows.get('footer') ?? 0);
  }

  #placeDivider({ wordings }: Divider, minPosition: number): number {
    const position = Math.max(this.#earliestDivider(), minPosition);
    const lines = commandLines(wordings.at(-1) ?? '', MAX_NAME.divider, this.#grid);
    this.#rows.set('footer', position + this.#roomFor(lines, MAX_NAME.divider) + 8);
    this.#cursor = position + STEP[this.#density];
    return position;
  }

  /** A name is cut only where the diagram would not fit otherwise. */
  #roomFor(lines: readonly string[], max: number): number {
    return this.#density === 'tightest' ? Math.min(max, widest(lines)) : widest(lines);
  }

  /** Places something that lies across all lanes, and returns its centre. */
  #placeRow(thickness: number, edge: number, minPosition: number = 0): number {
    const position = Math.max(edge + 2 + thickness / 2, minPosition);
    this.#cursor = position + thickness / 2 + 1;
    this.#barrier = this.#cursor;
    return position;
  }

  #afterCauses(item: Item): number {
    let latest = Number.NEGATIVE_INFINITY;
    for (const { from } of this.#incoming.get(item) ?? []) latest = Math.max(latest, this.#positions.get(from) ?? 0);
    return latest + SLOPE[this.#density];
  }

  #edge(): number {
    const rows = [...this.#rows].flatMap(([row, edge]) => (row === 'footer' ? [] : edge));
    return Math.max(this.#laneEdge(), ...rows);
  }

  #laneEdge(): number {
    return Math.max(this.#cursor, ...this.#lanes.flatMap(({ mark, name }) => [mark, name]));
  }
}

/** Tickets have their messages' names where a lane has room for them all, and otherwise only their senders. */
function ticketsOf({ arrows, lanes }: Diagram, grid: Grid, text: Catalogue, end: number): ReadonlyMap<Arrow, Ticket> {
  const tickets = new Map<Arrow, Ticket>();
  const waiting = arrows.filter(({ to }) => to === 'waiting');
  const nameOf = ({ flights }: Arrow): string => messageLabel(flights[0].message, text) + (flights.length > 1 ? ` ×${flights.length}` : '');
  for (let lane = 0; lane < grid.lanes && waiting.length > 0; lane += 1) {
    const queue = waiting.filter(({ flights }) => laneOf(lanes, flights[0].message.to) === lane);
    const hasNames = grid.isDown || queue.reduce((sum, arrow) => sum + widthOf(nameOf(arrow)) + 14, 0) <= MAX_TICKETS_WIDTH;
    let edge = end + 6;
    for (const arrow of queue) {
      const sender = text.spaceTime.sentBy(arrow.flights[0].message.from);
      const words = hasNames ? fitted([nameOf(arrow), sender], grid.isDown ? grid.pitch - 8 : MAX_TICKETS_WIDTH) : sender;
      const width = widthOf(words) + 10;
      const size = grid.isDown ? BAND + 6 : width;
      tickets.set(arrow, { along: edge + size / 2, text: words, width });
      edge += size + 4;
    }
  }
  return tickets;
}

/** Pixels: an election timeout is at least this long, a flight at most, and a whole diagram in true time at most. */
const TRUE_TIME = { election: 130, flight: 70, length: 30_000 } as const;
const MAX_STRETCH = 3;
/** The length that a diagram leaves free for its next steps, if it can: about one round of messages. */
export const NEXT_STEPS = 90;

/**
 * Returns the spacing with which a diagram fills `room`, or a tight one if it cannot fit. `expected` is a length that the diagram is
 * expected to reach as the user steps on.
 */
export function fitSpacing(
  diagram: Diagram,
  grid: Grid,
  text: Catalogue,
  axis: Spacing['axis'],
  room: number,
  expected: number = 0,
): Spacing {
  if (axis === 'time') {
    const { election, flight } = paceOf(diagram.setup);
    const duration = Math.max(diagram.to.time - diagram.from.time, expected > 0 ? 2 * election : 1);
    const filling = (room - 2 * TIME_MARGIN - IN_FLIGHT - 2 * START) / duration;
    const least = diagram.setup.logs === undefined ? Math.min(TRUE_TIME.election / election, TRUE_TIME.length / duration) : 0;
    return { axis, pixelsPerMicro: Math.max(least, Math.min(filling, TRUE_TIME.flight / flight)) };
  }
  for (const density of DENSITIES) {
    const { end, length } = layOut(diagram, grid, text, { axis, density, stretch: 1 });
    const wanted = expected > 0 ? Math.max(end + NEXT_STEPS, expected) : end;
    if (length <= room) return { axis, density, stretch: clamp((room - 1 - length + end) / wanted, 1, MAX_STRETCH) };
  }
  return { axis, density: 'tight', stretch: 1 };
}
