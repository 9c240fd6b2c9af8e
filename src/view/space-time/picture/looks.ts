/** The shapes of the marks, the arrows and the lanes. The key draws the same. None depends on colour alone. */
import { type Box, hatching, rectangle, roundedRectangle } from '../../drawing/drawing.ts';
import { filled, type Ink, round, type Shape, stroke } from '../../drawing/shapes.ts';
import { messageKind, messageShape, termColour, termLook } from '../../frame/looks.ts';
import { cellShapes } from '../../log/entry-cell.ts';
import type { Point } from '../../stage/index.ts';
import type { Arrow, LaneState, Mark, Tone } from '../model/diagram.ts';
import { boxAround, centreOf, label, linePath } from './grid.ts';

export const TONE_INKS: Readonly<Record<Tone, Ink>> = { good: 'good', bad: 'violation', plain: 'ink-muted', alarm: 'violation' };

export function markShapes(mark: Mark, box: Box): readonly Shape[] {
  const centre = centreOf(box);
  const { x, y } = centre;
  switch (mark.type) {
    case 'cell':
      return cellShapes(mark.cell, box);
    case 'word':
      if (mark.tone === 'alarm')
        return [filled(roundedRectangle(box, 3), 'violation'), label(centre, mark.text, 'surface', { bold: true })];
      return [filled(roundedRectangle(box, 3), 'surface'), label(centre, mark.text, TONE_INKS[mark.tone], { bold: true })];
    case 'snapshot':
      return [filled(roundedRectangle(box, 3), 'surface-sunk', { stroke: 'ink-muted', width: 1.5 }), label(centre, mark.text, 'ink')];
    case 'commit': {
      const colour = `term-${termLook(mark.term).slot}`;
      return [
        filled(roundedRectangle(box, 3), colour, { stroke: 'surface', width: 1 }),
        stroke(`M${round(x - 3.6)} ${y}l2.6 3 4.6-6`, `${colour}-ink`, 1.8),
      ];
    }
    case 'crash':
      return [stroke(cross(centre, 6), 'surface', 6.5), stroke(cross(centre, 5.5), 'ink', 3)];
    default: {
      const drum = `M${round(x - 4.5)} ${round(y - 4)}a4.5 2 0 0 1 9 0v8a4.5 2 0 0 1-9 0Zm0 0a4.5 2 0 0 0 9 0`;
      return [filled(drum, 'surface', { stroke: 'ink', width: 1.2 })];
    }
  }
}

/** In true time, marks that have no room shrink to one small sign. */
export function smallMarkShapes(mark: Mark, centre: Point): readonly Shape[] {
  if (mark.type === 'cell') {
    const { term = 0, state } = mark.cell;
    const outline = roundedRectangle(boxAround(centre, 9, 16), 2);
    const tint = { opacity: state === 'committed' ? 1 : 0.35 };
    return [
      filled(outline, 'surface'),
      filled(outline, `term-${termLook(term).slot}`, tint),
      stroke(outline, state === 'lost' ? 'violation' : 'ink', 1),
    ];
  }
  if (mark.type !== 'word' && mark.type !== 'snapshot') return markShapes(mark, boxAround(centre, 12, 12));
  const ink = mark.type === 'word' ? TONE_INKS[mark.tone] : 'ink-muted';
  const dot = roundedRectangle(boxAround(centre, 8, 8), 4);
  return [mark.type === 'word' && mark.tone === 'bad' ? filled(dot, 'surface', { stroke: ink, width: 2 }) : filled(dot, ink)];
}

function cross({ x, y }: Point, radius: number): string {
  return `M${round(x - radius)} ${round(y - radius)}l${2 * radius} ${2 * radius}m0 ${-2 * radius}l${-2 * radius} ${2 * radius}`;
}

interface ArrowLook {
  readonly ink: Ink;
  readonly width: number;
  readonly isReply: boolean;
  readonly isVote: boolean;
  readonly opacity: number;
}

/** A message has the colour of its term, as on the ring. A rejection is red. */
export function arrowLook({ flights: [{ message }], isRoutine }: Arrow): ArrowLook {
  const { type, term, entries, reject } = message;
  const isReply = messageShape(type) === 'reply';
  const isVote = messageKind(type) === 'vote';
  const carries = type === 'MsgSnap' || (type === 'MsgApp' && entries.length > 0);
  const ink = reject && isReply ? 'violation' : termColour(term);
  if (isRoutine) return { ink, width: 1, isReply, isVote, opacity: 0.6 };
  return { ink, width: carries ? 2.4 : 1.4, isReply, isVote, opacity: 1 };
}

/** A request has a solid line and a reply a dashed one. The head is hollow in an election, and a lost message has none. */
export function arrowShapes(
  from: Point,
  to: Point,
  { ink, width, isReply, isVote, opacity }: ArrowLook,
  isLost: boolean = false,
): readonly Shape[] {
  const length = Math.max(1, Math.hypot(to.x - from.x, to.y - from.y));
  const unit = { x: (to.x - from.x) / length, y: (to.y - from.y) / length };
  const head = isLost ? 0 : Math.min(length, (isVote ? 7 : 5) + 1.6 * width);
  const base = { x: to.x - unit.x * head, y: to.y - unit.y * head };
  const line = stroke(linePath(from, base), ink, width, { dash: isReply ? '4 2.5' : undefined, opacity });
  if (isLost) return [line];
  const wing = (side: number): string => `${round(base.x - side * unit.y * head * 0.42)} ${round(base.y + side * unit.x * head * 0.42)}`;
  const outline = `M${wing(1)}L${round(to.x)} ${round(to.y)}L${wing(-1)}Z`;
  return [line, isVote ? filled(outline, 'surface', { stroke: ink, width: 1.2 }) : filled(outline, ink, { opacity })];
}

export function lossShapes(point: Point): readonly Shape[] {
  return [stroke(cross(point, 4.2), 'surface', 4.5), stroke(cross(point, 3.6), 'violation', 2.2)];
}

/** A lane has its term's colour: solid for a leader, outlined for a candidate, tinted for a follower. A node that is not running has a dotted line. */
export function laneShapes({ role, term, isPaused }: LaneState, box: Box, isDown: boolean): readonly Shape[] {
  if (role === 'down' || role === 'stopped' || role === 'off') {
    const { x, y, width, height } = box;
    const line = isDown ? `M${round(x + width / 2)} ${y}v${height}` : `M${x} ${round(y + height / 2)}h${width}`;
    return [stroke(line, 'role-down', 1.4, { dash: '1.5 4' })];
  }
  const pause = isPaused ? [filled(rectangle(box), 'surface', { opacity: 0.6 }), stroke(hatching(box, 7), 'ink-muted', 1)] : [];
  const termInk = `term-${termLook(term).slot}` as const;
  if (role === 'leader') return [filled(roundedRectangle(box, 3), termInk), ...pause];
  if (role === 'follower') return [filled(rectangle(box), termInk, { opacity: term === 0 ? 0.45 : 0.17 }), ...pause];
  const ink = term === 0 ? 'ink-muted' : termInk;
  const outline = roundedRectangle(box, role === 'learner' ? 1 : 8);
  const dash = role === 'candidate' ? undefined : '3 2';
  return [filled(outline, 'surface'), filled(outline, ink, { opacity: 0.22 }), stroke(outline, ink, 1.6, { dash }), ...pause];
}

export function wallShape(from: Point, to: Point): Shape {
  return stroke(linePath(from, to), 'wall', 2.2, { dash: '7 4' });
}
