/** The ticks above the timeline, and their labels: commands, wins, violations, bookmarks and breakpoints. */

import type { Frame, FrameNumber, Happening, Moment } from '#sim';
import { textWidth } from '../drawing/text-width.ts';
import { sidesOf } from '../network/partition.ts';
import type { Catalogue } from '../text/catalogue.ts';
import { frameScale } from './timeline.ts';

/** The types of mark, in the order in which they get room. */
const MARK_TYPES = ['violation', 'bookmark', 'breakpoint', 'partition', 'crash', 'heal', 'restart', 'act', 'leader'] as const;
export type MarkType = (typeof MARK_TYPES)[number];

export interface TimelineMark {
  readonly type: MarkType;
  readonly frame: FrameNumber;
  /** A word or two. It is also shown ahead of the current step, so it names no winner. */
  readonly label: string;
}

export interface PlacedMark<M extends TimelineMark> {
  readonly mark: M;
  /** The tick's place on the line, from 0 to 1. */
  readonly at: number;
  /** Pixels from the tick to the middle of its label. Undefined if the label does not fit. */
  readonly labelShift: number | undefined;
  readonly labelSpan: Span | undefined;
}

/** A stretch of the line, in pixels. */
export interface Span {
  readonly left: number;
  readonly right: number;
}

interface LabelRoom {
  readonly fontSize: number;
  /** The stretches that hold other text. */
  readonly reserved: readonly Span[];
}

const LABEL_SIZE = 12;
/** Pixels between two labels. */
const LABEL_GAP = 6;
/** A longer write is labelled without its key and value. */
const MAX_WRITE_WIDTH = 80;

/** Returns undefined for a moment that has no mark. `network` is the moment's frame. */
export function markOf({ type, frame, parts }: Moment, network: Pick<Frame, 'nodes' | 'links'>, text: Catalogue): TimelineMark | undefined {
  const words = text.timeline.marks;
  const first = parts[0] as Happening;
  const isOneNode = parts.every(({ node }) => node === first.node);
  switch (type) {
    case 'win':
      return { type: 'leader', frame, label: words.win };
    case 'crash':
    case 'stop':
      return { type: 'crash', frame, label: words[type](isOneNode ? first.node : undefined) };
    case 'violation':
    case 'restart':
    case 'heal':
      return { type, frame, label: words[type] };
    case 'partition':
      return { type, frame, label: sidesOf(network.nodes.length, network.links).length > 1 ? words.partition : words.cut };
    case 'write':
      return { type: 'act', frame, label: writeLabel(first, text) };
    case 'network':
      return { type: 'act', frame, label: networkLabel(first, text) };
    case 'refused':
    case 'writes':
    case 'fault':
    case 'split':
    case 'pause':
    case 'resume':
    case 'machine':
    case 'change-proposed':
    case 'transfer':
      return { type: 'act', frame, label: words[type] };
    default:
      return undefined;
  }
}

function writeLabel({ op }: Happening, { timeline }: Catalogue): string {
  const assignment = op?.type === 'put' ? `${op.key}=${op.value}` : undefined;
  return assignment !== undefined && textWidth(assignment, LABEL_SIZE) <= MAX_WRITE_WIDTH ? assignment : timeline.marks.write;
}

/** The moments of the network include changes of the mode, the steady client, and commands on single messages. */
function networkLabel({ command }: Happening, { timeline: { marks }, views: { mode } }: Catalogue): string {
  switch (command?.type) {
    case 'manual':
      return command.on ? mode.manual : mode.timed;
    case 'write-every':
      return marks.writes;
    case 'deliver':
      return marks.deliver;
    case 'drop':
    case 'drop-all':
      return marks.drop;
    default:
      return marks.network;
  }
}

function byImportance(a: TimelineMark, b: TimelineMark): number {
  return MARK_TYPES.indexOf(a.type) - MARK_TYPES.indexOf(b.type) || a.frame - b.frame;
}

/**
 * Returns the marks that fit on a line of `width` pixels, at least `gap` pixels apart, ascending by frame.
 * The important ones get their ticks and labels first. `end` is the frame at the right end of the line.
 */
export function placeMarks<M extends TimelineMark>(
  marks: readonly M[],
  end: FrameNumber,
  width: number,
  gap: number,
  { fontSize, reserved }: LabelRoom = { fontSize: LABEL_SIZE, reserved: [] },
): readonly PlacedMark<M>[] {
  const scale = frameScale(end);
  const placed: PlacedMark<M>[] = [];
  for (const mark of marks.toSorted(byImportance)) {
    const at = scale(mark.frame);
    if (placed.some((other) => Math.abs(other.at - at) * width < gap)) continue;
    const isFree = (span: Span): boolean =>
      reserved.every((other) => precedes(span, other) || precedes(other, span)) && placed.every((other) => keepsOrder(span, at, other));
    const labelSpan = labelSpans(at * width, textWidth(mark.label, fontSize), width).find(isFree);
    placed.push({ mark, at, labelSpan, labelShift: labelSpan && (labelSpan.left + labelSpan.right) / 2 - at * width });
  }
  return placed.sort((a, b) => a.mark.frame - b.mark.frame);
}

/** Returns the places for a label above the tick at `x`, best first: centred, beginning at the tick, and ending at it. */
function labelSpans(x: number, length: number, width: number): readonly Span[] {
  if (length > width) return [];
  return [x - length / 2, x - LABEL_GAP, x + LABEL_GAP - length]
    .map((wanted) => Math.max(0, Math.min(width - length, wanted)))
    .map((left) => ({ left, right: left + length }));
}

/** Labels stand in the order of their ticks. `at` is the place of the tick that `span` would label. */
function keepsOrder(span: Span, at: number, other: PlacedMark<TimelineMark>): boolean {
  if (other.labelSpan === undefined) return true;
  return at < other.at ? precedes(span, other.labelSpan) : precedes(other.labelSpan, span);
}

function precedes(first: Span, second: Span): boolean {
  return first.right + LABEL_GAP <= second.left;
}
