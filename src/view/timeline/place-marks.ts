/** Decides which marks of the timeline get a tick and a label, and where the labels stand. */
import { textWidth } from '../drawing/text-width.ts';
import { LABEL_SIZE, MARK_TYPES, type MarkType, type TimelineMark } from './marks.ts';
import type { TimelineScale } from './scale.ts';

/** A stretch of the line, in pixels. */
export interface Span {
  readonly left: number;
  readonly right: number;
}

export interface PlacedMark<M extends TimelineMark> {
  readonly mark: M;
  /** The tick's position in pixels. */
  readonly x: number;
  /** Absent if no label fits. The text may also name other commands that share the tick. */
  readonly label?: Span & { readonly text: string };
}

interface Tick<M extends TimelineMark> extends PlacedMark<M> {
  /** `mark`, and the commands that are too close to it to have their own ticks. */
  readonly marks: M[];
  label?: Span & { readonly text: string };
}

interface LabelRoom {
  readonly fontSize: number;
  /** The stretches that hold other text. Each begins with its own margin. */
  readonly reserved: readonly Span[];
}

/** The least distances in pixels. A win keeps away from the commands, because a label beside it would be read as its cause. */
const GAP = { ticks: 16, labels: 8, win: 20 };
/** How far a label that is not centred reaches beyond its tick. */
const OVERHANG = 4;
/** The most commands that one label lists. */
const MAX_LISTED = 3;
const URGENT: readonly MarkType[] = ['violation', 'bookmark', 'breakpoint'];

/** Returns the marks that fit on a line of `width` pixels, ascending by frame. The important ones get their ticks and labels first. */
export function placeMarks<M extends TimelineMark>(
  marks: readonly M[],
  { positionOf }: TimelineScale,
  width: number,
  { fontSize, reserved }: LabelRoom = { fontSize: LABEL_SIZE, reserved: [] },
): readonly PlacedMark<M>[] {
  const ticks: Tick<M>[] = [];
  const addLabel = (tick: Tick<M>, text: string, gap: number): void => {
    const others = ticks.filter((other) => other !== tick);
    const free = labelSpans(tick.x, textWidth(text, fontSize), width).filter(
      (span) =>
        reserved.every(({ left, right }) => span.right <= left || right + gap <= span.left) &&
        others.every((other) => keepsOrder(span, tick.x, other, gap)),
    );
    const clear = free.find((span) => others.every(({ x }) => areApart(span, { left: x, right: x }, gap + OVERHANG)));
    const span = tick.mark.type === 'leader' ? clear : (clear ?? free[0]);
    if (span !== undefined) tick.label = { ...span, text };
  };
  const all = marks.toSorted(byImportance).map((mark): Tick<M> => ({ mark, x: positionOf(mark.frame) * width, marks: [mark] }));
  const tickNear = ({ x }: Tick<M>): Tick<M> | undefined => ticks.find((other) => Math.abs(other.x - x) < GAP.ticks);

  for (const tick of all.filter(({ mark }) => mark.type !== 'leader')) {
    const near = tickNear(tick);
    if (near === undefined) ticks.push(tick);
    else if (isCommand(near.mark) && isCommand(tick.mark)) near.marks.push(tick.mark);
  }
  for (const tick of ticks) addLabel(tick, tick.mark.label, GAP.labels);
  // A list takes only the room that the single labels have left.
  for (const tick of ticks) {
    if (tick.marks.length > 1 && tick.marks.length <= MAX_LISTED) addLabel(tick, listOf(tick.marks), GAP.labels);
  }
  // A win gets only spare room, because its band shows it anyway. Without a label, its tick would look like a command.
  const isCrowded = ticks.some(({ mark, label }) => label === undefined && isCommand(mark) && !mark.isPrepared);
  for (const win of isCrowded ? [] : all.filter(({ mark }) => mark.type === 'leader')) {
    if (tickNear(win) === undefined) addLabel(win, win.mark.label, GAP.win);
    if (win.label !== undefined) ticks.push(win);
  }
  return ticks.sort((a, b) => a.mark.frame - b.mark.frame);
}

function isCommand({ type }: TimelineMark): boolean {
  return !URGENT.includes(type) && type !== 'stop' && type !== 'message';
}

/** The commands of a prepared scenario come after all of the user's. */
function rankOf(mark: TimelineMark): number {
  return MARK_TYPES.indexOf(mark.type) + (mark.isPrepared && !URGENT.includes(mark.type) ? MARK_TYPES.length : 0);
}

function byImportance(a: TimelineMark, b: TimelineMark): number {
  return rankOf(a) - rankOf(b) || a.frame - b.frame;
}

function listOf(marks: readonly TimelineMark[]): string {
  const labels = marks.toSorted((a, b) => a.frame - b.frame).map(({ label }) => label);
  return labels.filter((label, position) => label !== labels[position - 1]).join(', ');
}

/** Returns the places for a label above the tick at `x`, best first: centred, beginning at the tick, and ending at it. */
function labelSpans(x: number, length: number, width: number): readonly Span[] {
  if (length > width) return [];
  return [x - length / 2, x - OVERHANG, x + OVERHANG - length]
    .map((wanted) => Math.max(0, Math.min(width - length, wanted)))
    .map((left) => ({ left, right: left + length }));
}

/** Labels stand in the order of their ticks. `x` is the position of the tick that `span` would label. */
function keepsOrder(span: Span, x: number, other: PlacedMark<TimelineMark>, gap: number): boolean {
  if (other.label === undefined) return true;
  return x < other.x ? span.right + gap <= other.label.left : other.label.right + gap <= span.left;
}

function areApart(a: Span, b: Span, gap: number): boolean {
  return a.right + gap <= b.left || b.right + gap <= a.left;
}
