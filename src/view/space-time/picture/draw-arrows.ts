/** Draws the messages. One that has not arrived never ends on a lane. */
import { type Box, roundedRectangle } from '../../drawing/drawing.ts';
import { filled, type Shape } from '../../drawing/shapes.ts';
import { messageLabel } from '../../frame/message-label.ts';
import type { Point } from '../../stage/index.ts';
import { type Arrow, type DiagramEvent, type Loss, laneOf } from '../model/diagram.ts';
import { type Canvas, isNear, positionOf, type Sprite } from './canvas.ts';
import { BAND, boxAround, centreOf, LINE, label, laneCentre, pointAt, widthOf } from './grid.ts';
import { IN_FLIGHT, type Ticket } from './layout.ts';
import { arrowLook, arrowShapes, lossShapes } from './looks.ts';
import { cachedShapes } from './shape-cache.ts';
import { lossLane, lossWords } from './sizes.ts';

export interface ArrowSprite extends Sprite<Arrow> {
  readonly line: readonly [Point, Point];
  /** The ticket of a waiting message, which lies over all arrows. `box` is then the ticket's. */
  readonly ticket: readonly Shape[];
}

export function drawArrows(canvas: Canvas): readonly ArrowSprite[] {
  const flying = canvas.diagram.arrows.filter(({ to }) => to === 'flying');
  // A queue is drawn last, so that an arrow which crosses it does not cover its heads.
  const queued = flying.filter((arrow) => queueShift(arrow, flying) > 0);
  const others = canvas.diagram.arrows.filter((arrow) => !queued.includes(arrow));
  return [...others, ...queued].flatMap((arrow) => {
    const start = positionOf(canvas, arrow.from);
    const end = typeof arrow.to === 'string' ? canvas.length : positionOf(canvas, arrow.to);
    return isNear(canvas, start, end) ? drawArrow(canvas, arrow, flying) : [];
  });
}

/** In lanes: how far before its receiver an arrow in flight ends, and the usual distance between two arrowheads. */
const OPEN_END = { least: 0.3, most: 0.6, step: 0.15 };

/** Returns the position among the lanes at which an arrow in flight ends. A farther sender's ends sooner, so that the heads stay apart. */
function openEnd({ diagram: { lanes } }: Canvas, arrow: Arrow, flying: readonly Arrow[]): number {
  const targetOf = ({ flights }: Arrow): number => laneOf(lanes, flights[0].message.to);
  const spanOf = (each: Arrow): number => targetOf(each) - laneOf(lanes, each.flights[0].message.from);
  const target = targetOf(arrow);
  const span = spanOf(arrow);
  const spans = new Set(flying.filter((each) => targetOf(each) === target && spanOf(each) * span > 0).map(spanOf));
  const nearer = [...spans].filter((each) => Math.abs(each) < Math.abs(span)).length;
  const step = Math.min(OPEN_END.step, (OPEN_END.most - OPEN_END.least) / Math.max(1, spans.size - 1));
  return target - Math.sign(span) * (OPEN_END.least + nearer * step);
}

/** The length, in lanes, over which the heads of a snapshot's queue may spread. */
const QUEUE_SPREAD = 0.45;

/** Returns how many lanes sooner an arrow ends because it follows a snapshot on its link. */
function queueShift(arrow: Arrow, flying: readonly Arrow[]): number {
  const { id, message } = arrow.flights[0];
  const queue = flying.map(({ flights }) => flights[0]).filter(({ message: { from, to } }) => from === message.from && to === message.to);
  const ahead = queue.filter((flight) => flight.id < id);
  if (!ahead.some((flight) => flight.message.type === 'MsgSnap')) return 0;
  return ahead.length * Math.min(OPEN_END.step, QUEUE_SPREAD / (queue.length - 1));
}

function drawArrow(canvas: Canvas, arrow: Arrow, flying: readonly Arrow[]): ArrowSprite {
  const { grid, diagram, space } = canvas;
  const { message } = arrow.flights[0];
  const target = laneOf(diagram.lanes, message.to);
  const direction = Math.sign(target - laneOf(diagram.lanes, message.from));
  const edgeOf = (event: DiagramEvent, side: number): Point => {
    const radius = (canvas.radii.get(event)?.[side < 0 ? 0 : 1] ?? BAND / 2) + 0.5;
    return pointAt(grid, positionOf(canvas, event), laneCentre(grid, laneOf(diagram.lanes, event.node)) + side * radius);
  };
  const from = edgeOf(arrow.from, direction);
  const look = arrowLook(arrow);
  const sprite = (to: Point, isLost: boolean, ticket: readonly Shape[] = [], box: Box = boxAround(to, BAND, BAND)): ArrowSprite => {
    space.addLine(from, to);
    const inputs = [from.x, from.y, to.x, to.y, isLost, arrow.isRoutine];
    const shapes = cachedShapes(arrow.flights[0], inputs, () => arrowShapes(from, to, look, isLost));
    return { subject: arrow, line: [from, to], shapes, ticket, box };
  };
  const ticket = canvas.tickets.get(arrow);
  if (ticket !== undefined) {
    const box = boxAround(pointAt(grid, ticket.along, laneCentre(grid, target)), ticket.width, BAND + 2);
    const radius = (grid.isDown ? box.width : box.height) / 2 + 1;
    space.take(box);
    return sprite(
      pointAt(grid, ticket.along, laneCentre(grid, target) - direction * radius),
      false,
      ticketShapes(ticket, box, look.ink),
      box,
    );
  }
  if (typeof arrow.to === 'string') {
    const shift = queueShift(arrow, flying);
    const lane = openEnd(canvas, arrow, flying) - direction * shift;
    // A queue's heads stand in a column of their own, clear of other senders' arrows.
    const along = canvas.end + (shift > 0 ? IN_FLIGHT / 3 : IN_FLIGHT);
    return sprite(pointAt(grid, along, laneCentre(grid, lane)), false);
  }
  return arrow.to.type === 'event' ? sprite(edgeOf(arrow.to, -direction), false) : sprite(placeLoss(canvas, arrow, arrow.to), true);
}

function ticketShapes({ text }: Ticket, box: Box, ink: string): readonly Shape[] {
  const centre = centreOf(box);
  return [filled(roundedRectangle(box, 9), 'surface', { stroke: ink, width: 1.4, dash: '3 2' }), label(centre, text, ink, { bold: true })];
}

/** Returns the place of the cross, and names the receivers beside it unless they are obvious. In true time that needs free room. */
function placeLoss(canvas: Canvas, arrow: Arrow, loss: Loss): Point {
  const { grid, diagram, space, text, spacing } = canvas;
  const along = Math.max(positionOf(canvas, loss), positionOf(canvas, arrow.from) + 6);
  const lane = lossLane(diagram.lanes, arrow, loss);
  const point = pointAt(grid, along, laneCentre(grid, lane));
  const words = lossWords(diagram.lanes, arrow, loss, text);
  const width = widthOf(words);
  const centre = grid.isDown ? { x: point.x, y: point.y + LINE - 1 } : { x: point.x + 6 + width / 2, y: point.y };
  const box = boxAround(centre, width, LINE - 3);
  const isCut = (grid.isDown ? box.y : box.x) < canvas.window[0];
  if (words !== '' && !isCut && (spacing.axis === 'order' || space.claim([box], Number.POSITIVE_INFINITY) !== undefined)) {
    space.take(box);
    canvas.labels.push(filled(roundedRectangle(boxAround(centre, width + 3, LINE - 2), 3), 'surface'), label(centre, words, 'violation'));
  }
  canvas.labels.push(...lossShapes(point));
  space.take(boxAround(point, 9, 9));
  if (grid.isDown)
    for (const spans of canvas.covered.slice(lane - 0.5, lane + 1.5)) spans.push([along, words === '' ? along + 5 : box.y + box.height]);
  return point;
}

/** The least distance between two arrows that get the same name. */
const NAME_DISTANCE = 160;

/** Names requests beside their arrows, where the name crosses nothing. A snapshot is rare, so its name may cross other arrows. */
export function nameArrows({ space, labels, text, grid }: Canvas, sprites: readonly ArrowSprite[]): void {
  const named = new Map<string, number>();
  for (const { subject, line } of sprites) {
    const { message } = subject.flights[0];
    const { ink, isReply } = arrowLook(subject);
    const words = messageLabel(message, text);
    const along = grid.isDown ? line[0].y : line[0].x;
    const isRepeated = Math.abs(along - (named.get(words) ?? Number.NEGATIVE_INFINITY)) < NAME_DISTANCE;
    if (isReply || isRepeated || subject.to === 'waiting' || (subject.isRoutine && typeof subject.to !== 'string')) continue;
    const beside = space.claim(placesBeside(line, widthOf(words), grid.pitch, grid.isDown));
    const place =
      beside ?? (message.type === 'MsgSnap' ? space.claim(placesAlong(line, widthOf(words)), Number.POSITIVE_INFINITY) : undefined);
    if (place === undefined) continue;
    named.set(words, along);
    labels.push(label(centreOf(place), words, ink, { rim: 'surface' }));
  }
}

/** Returns places that touch a line of any slope with one corner, and then places on the line. */
function placesAlong([from, to]: readonly [Point, Point], width: number): readonly Box[] {
  const slope = Math.sign((to.x - from.x) * (to.y - from.y));
  return [-1, 1, 0].flatMap((side) =>
    [0.5, 0.7, 0.3, 0.9].map((part) => {
      const x = from.x + (to.x - from.x) * part + side * (width / 2 + 2);
      const y = from.y + (to.y - from.y) * part - side * slope * (LINE / 2 + 1);
      return boxAround({ x, y }, width, LINE - 1);
    }),
  );
}

/** There is a place on either side of the line in each gap between two lanes that it passes. */
function placesBeside([from, to]: readonly [Point, Point], width: number, pitch: number, isDown: boolean): readonly Box[] {
  const gaps = Math.max(1, Math.round(Math.abs(isDown ? to.x - from.x : to.y - from.y) / pitch));
  const slant = Math.abs(isDown ? ((to.y - from.y) / (to.x - from.x)) * width : ((to.x - from.x) / (to.y - from.y)) * LINE) / 2;
  const distance = (isDown ? LINE : width) / 2 + slant + 3;
  if (slant > 30) return [];
  return [-1, 1].flatMap((side) =>
    Array.from({ length: gaps }, (_, gap) => {
      const part = (gap + 0.5) / gaps;
      const [x, y] = [from.x + (to.x - from.x) * part, from.y + (to.y - from.y) * part];
      return boxAround(isDown ? { x, y: y + side * distance } : { x: x + side * distance, y }, width, LINE - 1);
    }),
  );
}
