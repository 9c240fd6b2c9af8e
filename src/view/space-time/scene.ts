/**
 * The space-time diagram between two positions of its axis, as pieces to draw: bands of terms, lanes that show roles, partitions, pauses,
 * messages, and dots. Nothing outside the window is looked at, so a long run costs no more than a short one.
 */
import type { Message, NodeId, Term } from '#raft';
import type { Frame, FrameNumber, MessageId, VirtualTime } from '#sim';
import { type Box, rectangle, widthOf } from '../drawing/drawing.ts';
import type { Shape, WordShape } from '../drawing/shapes.ts';
import { filled, stroke, word } from '../drawing/shapes.ts';
import { messageKind, messageShape, termLook } from '../frame/looks.ts';
import type { FaultSpan, Lanes, RolePiece } from '../timeline/lanes.ts';
import { placeAtMost } from '../timeline/run-index.ts';
import type { Axis, AxisGap } from './axis.ts';
import { framePosition, gapsBetween, placeAt, placePosition, timePosition } from './axis.ts';
import { type Label, type LabelCandidate, placeLabels, preferLabels } from './labels.ts';
import type { LaneChoice } from './lanes.ts';
import { laneCount, laneIndex } from './lanes.ts';
import type { Pen } from './marks.ts';
import { arrowShapes, box, dotRadius, dotShapes, makePen } from './marks.ts';
import type { DotKind, MessageStory, SpaceTimeIndex } from './stories.ts';
import { laneOf, storiesBetween } from './stories.ts';

/** What a drawing depends on beside the window. */
export interface SpaceTimePlan {
  readonly index: SpaceTimeIndex;
  readonly lanes: Lanes;
  readonly axis: Axis;
  readonly choice: LaneChoice;
  readonly frameAt: (number: FrameNumber) => Frame;
  /** True: time goes downwards. */
  readonly down: boolean;
  /** Pixels across: the margin for times, then the lanes. */
  readonly across: number;
  readonly heartbeats: boolean;
  /** Words for a pause: its length, and the heartbeats in it. */
  readonly gapText: (micros: VirtualTime, heartbeats: number) => string;
  readonly messageLabel: (message: Message) => string;
  readonly millis: (time: VirtualTime) => string;
  /** What was drawn before on this plan, to be the same objects again; anew when anything but the run has changed. */
  readonly drawn: Drawn;
  /** Draws nothing after the index's last frame: no lanes, and no outcome of a message that is still in flight. */
  readonly hidesFuture?: boolean;
}

/** Items that cannot change any more: they stand between places that are known. */
export interface Drawn {
  readonly arrows: WeakMap<MessageStory, ArrowItem>;
  readonly dots: WeakMap<Frame, DotItem>;
}

export function nothingDrawn(): Drawn {
  return { arrows: new WeakMap(), dots: new WeakMap() };
}

/** A message, or several of one event to the folded lane. */
export interface ArrowItem {
  readonly key: string;
  readonly messages: readonly MessageId[];
  readonly from: FrameNumber;
  /** Frames of arrival; none while it flies or when it is lost. */
  readonly to: readonly FrameNumber[];
  readonly entries: readonly { readonly term: Term; readonly index: number }[];
  readonly term: Term;
  readonly story: MessageStory;
  readonly shapes: readonly Shape[];
  /** The possible positions of its label. Empty for heartbeats, and for single messages of the folded lane. */
  readonly labelPositions: readonly WordShape[];
}

export interface DotItem {
  readonly frame: FrameNumber;
  readonly node: NodeId;
  readonly kind: DotKind;
  readonly x: number;
  readonly y: number;
  readonly box: Box;
  readonly shapes: readonly Shape[];
}

export interface DiagramText extends LabelCandidate {
  /** The message that the text names, if any. */
  readonly arrow?: ArrowItem;
  /** The text lies on lines, so a plate in the background colour goes under it. */
  readonly hasPlate?: boolean;
}

export type DiagramLabel = Label<DiagramText>;

/** Shapes, and the texts that compete for room on top of them. */
interface Part {
  readonly shapes: readonly Shape[];
  readonly texts: readonly DiagramText[];
}

function joined(parts: readonly Part[]): Part {
  return { shapes: parts.flatMap(({ shapes }) => shapes), texts: parts.flatMap(({ texts }) => texts) };
}

export interface SpaceTimeScene {
  /** Terms, lanes and faults: what lies under the rest. */
  readonly ground: readonly Shape[];
  readonly arrows: readonly ArrowItem[];
  readonly dots: readonly DotItem[];
  /** The strips that stand for skipped idle time. */
  readonly notes: readonly Shape[];
  /** All text that finds room: times, partitions, terms and messages. */
  readonly labels: readonly DiagramLabel[];
}

/** Room for times, in pixels. */
export function gutterOf(down: boolean): number {
  return down ? 70 : 24;
}

/** Pixels across that the lanes need at least. */
export function leastAcross(down: boolean, choice: LaneChoice): number {
  return gutterOf(down) + laneCount(choice) * (down ? 40 : 24);
}

export function laneCentre(plan: SpaceTimePlan, lane: number): number {
  const gutter = gutterOf(plan.down);
  return gutter + ((plan.across - gutter) / Math.max(1, laneCount(plan.choice))) * (lane + 0.5);
}

function pitchOf(plan: SpaceTimePlan): number {
  return (plan.across - gutterOf(plan.down)) / Math.max(1, laneCount(plan.choice));
}

export function spaceTimeScene(plan: SpaceTimePlan, from: number, to: number): SpaceTimeScene {
  const pen = makePen(plan.down);
  const { frames } = plan.axis.index;
  const first = Math.max(0, placeAt(plan.axis, from) - 1);
  const last = Math.min(frames.length - 1, placeAt(plan.axis, to) + 1);
  const gaps = gapsBetween(plan.axis, first, last + 1);
  const arrows = arrowsOf(plan, pen, frames[first] ?? 0, frames[last] ?? 0);
  const dots = dotsOf(plan, pen, first, last);
  const end = plan.hidesFuture ? Math.min(to, framePosition(plan.axis, plan.index.last)) : to;
  const ground = joined([...faultParts(plan, pen, from, end), ...laneParts(plan, pen, from, end)]);
  const notes = joined(gaps.map((gap) => gapPart(plan, pen, gap)));
  const texts = [...notes.texts, ...tickTexts(plan, pen, first, last), ...ground.texts, ...labelled(plan, arrows).map(messageText)];
  const labels = placeLabels(texts, boxesOf(dots), { down: plan.down, from, to, across: plan.across });
  return { ground: ground.shapes, arrows, dots, notes: notes.shapes, labels };
}

/**
 * Returns the labels to draw while `current` is the current frame and the axis is visible between `from` and `to`. The message that the
 * frame delivers comes first, then one of those that it sends. `pointed`: the sending and the arrivals of what the user points at.
 */
export function visibleLabels(
  plan: SpaceTimePlan,
  { arrows, dots, labels }: SpaceTimeScene,
  current: FrameNumber,
  [from, to]: readonly [number, number],
  pointed?: Pick<ArrowItem, 'from' | 'to'>,
): readonly DiagramLabel[] {
  const { down, across } = plan;
  const isPointed = (arrow: ArrowItem): boolean =>
    pointed !== undefined &&
    (arrow.to.some((frame) => pointed.to.includes(frame)) || (arrow.from === pointed.from && pointed.to.join() === arrow.to.join()));
  const sent = labelled(plan, arrows).filter((arrow) => arrow.from === current);
  const preferred = [...new Set([...arrows.filter(isPointed), ...arrows.filter((arrow) => arrow.to.includes(current)), ...sent])];
  return preferLabels(labels, preferred.map(messageText), boxesOf(dots), { down, from, to, across });
}

export function labelShapes({ candidate, shape, box: { x, y, width, height } }: DiagramLabel): readonly Shape[] {
  if (!candidate.hasPlate) return [shape];
  return [filled(rectangle({ x: x + 2, y: y + 1, width: width - 4, height: height - 1 }), 'surface', { opacity: 0.88 }), shape];
}

function boxesOf(dots: readonly DotItem[]): readonly Box[] {
  return dots.map((dot) => dot.box);
}

/** From this zoom on, every message may have a label. */
const ALL_LABELS_FROM = 1.9;

/** Replies share a label only within this many steps, so that the choice does not depend on where the drawn window begins. */
const REPLY_SPAN = 16;

/** Returns the arrows that get a label: one for each broadcast, and one for each kind of reply that a node gets about one entry. */
function labelled(plan: SpaceTimePlan, arrows: readonly ArrowItem[]): readonly ArrowItem[] {
  if (plan.axis.zoom >= ALL_LABELS_FROM) return arrows;
  const seen = new Set<string>();
  return arrows.filter(({ from, story, labelPositions }) => {
    const { type, to, term, index, reject } = story.flight.message;
    const group =
      messageShape(type) === 'reply' ? `${type} ${to} ${term} ${index} ${reject} ${Math.floor(from / REPLY_SPAN)}` : `${type} ${from}`;
    return labelPositions.length > 0 && !seen.has(group) && seen.add(group);
  });
}

function messageText(arrow: ArrowItem): DiagramText {
  return { key: `message ${arrow.key}`, positions: arrow.labelPositions, arrow, hasPlate: true };
}

// Lanes.

function laneParts(plan: SpaceTimePlan, pen: Pen, from: number, to: number): readonly Part[] {
  const parts = plan.choice.nodes.map((node, lane) => oneLane(plan, pen, plan.lanes.roles[node - 1] ?? [], lane, from, to));
  if (plan.choice.folded.length === 0 || to <= from) return parts;
  const across = laneCentre(plan, plan.choice.nodes.length);
  const half = bandOf(plan);
  const lines = [-4, 0, 4].map((off) => stroke(`M${pen.at(from, across + off)}L${pen.at(to, across + off)}`, 'role-follower', 1));
  return [...parts, { shapes: [filled(box(pen, [from, to], [across - half, across + half]), 'surface-sunk'), ...lines], texts: [] }];
}

function oneLane(plan: SpaceTimePlan, pen: Pen, pieces: readonly RolePiece[], lane: number, from: number, to: number): Part {
  const across = laneCentre(plan, lane);
  const begin = plan.axis.index.frames[placeAt(plan.axis, from)] ?? 0;
  const starts = pieces.map((piece) => piece.from);
  const bands: Shape[] = [];
  const lines: Shape[] = [];
  const texts: DiagramText[] = [];
  for (let at = Math.max(0, placeAtMost(starts, begin) - 1); at < pieces.length; at++) {
    const piece = pieces[at] as RolePiece;
    const start = framePosition(plan.axis, plan.frameAt(piece.from));
    if (start > to) break;
    const next = pieces[at + 1];
    const end = next === undefined ? to : framePosition(plan.axis, plan.frameAt(next.from));
    const span = [Math.max(from, start), Math.min(to, end)] as const;
    if (span[1] <= span[0]) continue;
    lines.push(...roleLine(pen, piece, across, span));
    if (piece.term === 0 || piece.role === 'off') continue;
    const begins = start >= from && pieces[at - 1]?.term !== piece.term;
    bands.push(...termBand(pen, piece.term, [across - bandOf(plan), across + bandOf(plan)], span, begins));
    if (begins && end - start >= 48) texts.push(termText(pen, piece.term, across, start));
  }
  return { shapes: [...bands, ...lines], texts };
}

/** Half the width of a term's band. Bands of neighbouring lanes never touch. */
function bandOf(plan: SpaceTimePlan): number {
  return Math.min(15, pitchOf(plan) / 2 - 2);
}

function termBand(pen: Pen, term: Term, edges: readonly [number, number], [a, b]: readonly [number, number], begins: boolean): Shape[] {
  const { slot, striped } = termLook(term);
  const shapes: Shape[] = [filled(box(pen, [a, b], edges), `term-${slot}`, { opacity: 0.2 })];
  if (striped) {
    for (const side of [edges[0] + 3, edges[1] - 3]) {
      shapes.push(stroke(`M${pen.at(a, side)}L${pen.at(b, side)}`, `term-${slot}`, 3, { dash: '4 4', opacity: 0.5 }));
    }
  }
  if (begins) shapes.push(stroke(`M${pen.at(a, edges[0])}L${pen.at(a, edges[1])}`, `term-${slot}`, 2.5));
  return shapes;
}

/** The term's number goes beside the lane, after the event that begins the term and the disk write that follows it. */
function termText(pen: Pen, term: Term, across: number, start: number): DiagramText {
  const [x, y] = pen.down ? [across + 6, start + 36] : [start + 26, across - 5];
  return { key: `term ${term} ${across} ${start}`, positions: [word(x, y, `t${term}`, 'ink-muted', { anchor: 'start', bold: true })] };
}

/** Thin follower, double leader, dashed candidate, dotted while down. */
function roleLine(pen: Pen, piece: RolePiece, across: number, [a, b]: readonly [number, number]): readonly Shape[] {
  const line = `M${pen.at(a, across)}L${pen.at(b, across)}`;
  const dash = piece.paused ? '1 5' : undefined;
  switch (piece.role) {
    case 'leader':
      return [stroke(line, 'role-leader', 8, { dash }), stroke(line, 'surface', 3)];
    case 'candidate':
      return [stroke(line, 'role-candidate', 4, { dash: '8 4' })];
    case 'pre-candidate':
      return [stroke(line, 'role-candidate', 3, { dash: '3 4' })];
    case 'learner':
      return [stroke(line, 'role-learner', 2, { dash })];
    case 'follower':
      return [stroke(line, 'role-follower', 2.5, { dash })];
    default:
      return [stroke(line, 'role-down', 1.5, { dash: '2 7' })];
  }
}

// Faults.

function faultParts(plan: SpaceTimePlan, pen: Pen, from: number, to: number): readonly Part[] {
  const parts: Part[] = [];
  for (const span of plan.lanes.faults) {
    if (span.type !== 'parted') continue;
    const start = framePosition(plan.axis, plan.frameAt(span.from));
    const end = span.to === undefined ? to : framePosition(plan.axis, plan.frameAt(span.to));
    if (start > to || end < from) continue;
    parts.push(partition(plan, pen, span, [Math.max(from - 20, start), Math.min(to + 20, end)]));
  }
  return parts;
}

/** A shaded band over all lanes, a wall between lanes that are parted, and who is with whom. */
function partition(plan: SpaceTimePlan, pen: Pen, { groups, from }: FaultSpan, along: readonly [number, number]): Part {
  const [a, b] = along;
  const half = pitchOf(plan) / 2;
  const edges: readonly [number, number] = [gutterOf(plan.down), plan.across];
  const shapes: Shape[] = [filled(box(pen, along, edges), 'wall', { opacity: 0.11 })];
  for (const each of along) shapes.push(stroke(`M${pen.at(each, edges[0])}L${pen.at(each, edges[1])}`, 'wall', 1.5, { dash: '6 4' }));
  const groupOf = (node: NodeId | undefined) => groups.findIndex((group) => node !== undefined && group.includes(node));
  const walls: number[] = [];
  for (let lane = 1; lane < plan.choice.nodes.length; lane++) {
    if (groupOf(plan.choice.nodes[lane - 1]) === groupOf(plan.choice.nodes[lane])) continue;
    const across = laneCentre(plan, lane) - half;
    walls.push(across);
    shapes.push(stroke(`M${pen.at(a, across)}L${pen.at(b, across)}`, 'wall', 3.5, { dash: '2 5' }));
  }
  const label = groups.map((group) => (group.length > 6 ? `${group.slice(0, 5).join(' ')} …` : group.join(' '))).join(' | ');
  const wall = walls[0] ?? laneCentre(plan, 0) + half;
  const labelAt = (at: number) =>
    pen.down
      ? word(plan.across - 6, at + 14, label, 'ink', { anchor: 'end', bold: true })
      : word(at + 6, wall + 4, label, 'ink', { anchor: 'start', bold: true });
  const length = pen.down ? 20 : widthOf(label) + 6;
  const texts: DiagramText[] = [];
  // The label repeats at fixed positions, since the start of a long partition is out of sight.
  for (let at = a; at + length <= b; at = Math.floor(at / LABEL_APART + 1) * LABEL_APART) {
    const starts = Array.from({ length: 8 }, (_, i) => at + 25 * i).filter((start) => start + length <= b);
    texts.push({ key: `partition ${from} ${at}`, positions: starts.map(labelAt), hasPlate: true });
  }
  return { shapes, texts };
}

const LABEL_APART = 400;

// Messages.

function isQuietStory(plan: SpaceTimePlan, { flight, arrivedIn }: MessageStory): boolean {
  if (plan.heartbeats || messageKind(flight.message.type) !== 'heartbeat') return false;
  const { frames } = plan.axis.index;
  return arrivedIn === 0 || frames[placeAtMost(frames, arrivedIn)] !== arrivedIn;
}

function arrowsOf(plan: SpaceTimePlan, pen: Pen, first: FrameNumber, last: FrameNumber): readonly ArrowItem[] {
  const groups = new Map<string, MessageStory[]>();
  const fold = plan.choice.nodes.length;
  for (const story of storiesBetween(plan.index, first, last)) {
    const { flight, end, arrivedIn } = story;
    if (end === 'arrived' && arrivedIn < first) continue;
    if (end === 'lost' && story.endAt < plan.frameAt(first).time) continue;
    const [from, to] = [laneIndex(plan.choice, flight.message.from), laneIndex(plan.choice, flight.message.to)];
    if (from === to || isQuietStory(plan, story)) continue;
    const key = to === fold ? `${flight.sentIn} ${flight.message.type} ${end}` : `${flight.id}`;
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [story]);
    else group.push(story);
  }
  return [...groups].map(([key, stories]) => keptArrow(plan, pen, key, stories));
}

/** The same object as before where the message has ended between known places. */
function keptArrow(plan: SpaceTimePlan, pen: Pen, key: string, stories: readonly MessageStory[]): ArrowItem {
  const story = stories[0] as MessageStory;
  const kept = stories.length === 1 ? plan.drawn.arrows.get(story) : undefined;
  if (kept !== undefined) return kept;
  const item = arrow(plan, pen, key, stories);
  const { frames, times } = plan.axis.index;
  const isFinal =
    stories.length === 1 && story.end !== 'open' && (frames.at(-1) ?? 0) >= story.arrivedIn && (times.at(-1) ?? 0) >= story.endAt;
  if (isFinal) plan.drawn.arrows.set(story, item);
  return item;
}

function arrow(plan: SpaceTimePlan, pen: Pen, key: string, stories: readonly MessageStory[]): ArrowItem {
  const story = knownStory(plan, stories[stories.length >> 1] as MessageStory);
  const { flight, end, arrivedIn } = story;
  const { message } = flight;
  const start = framePosition(plan.axis, plan.frameAt(flight.sentIn));
  const stop = arrivedIn > 0 ? framePosition(plan.axis, plan.frameAt(arrivedIn)) : timePosition(plan.axis, story.endAt);
  const a = laneCentre(plan, laneIndex(plan.choice, message.from));
  const b = laneCentre(plan, laneIndex(plan.choice, message.to));
  const reach = end === 'open' && flight.status !== 'flying' ? HELD_REACH : story.reach;
  const kind = messageKind(message.type);
  const folded = plan.choice.folded.includes(message.from) || plan.choice.folded.includes(message.to);
  const look = { ink: `message-${kind}`, shape: messageShape(message.type), lost: end === 'lost', thin: kind === 'heartbeat' || folded };
  const tip = [Math.max(start, stop), a + (b - a) * reach] as const;
  const hasLabel = kind !== 'heartbeat' && !(folded && stories.length === 1);
  return {
    key,
    messages: stories.map((each) => each.flight.id),
    from: flight.sentIn,
    to: stories.flatMap((each) => (each.arrivedIn > 0 ? [each.arrivedIn] : [])),
    entries: message.entries,
    term: message.term,
    story,
    shapes: arrowShapes(pen, [start, a], tip, look),
    labelPositions: hasLabel ? labelPositions(plan, pen, story, stories.length, [start, a], tip) : [],
  };
}

/** A held message rests near its sender. */
const HELD_REACH = 0.3;

/** While the future is hidden, a message ends where it is now: its line must not tell whether or when it arrives. */
function knownStory({ hidesFuture, index }: SpaceTimePlan, story: MessageStory): MessageStory {
  const now = index.last.time;
  if (!hidesFuture || (story.end !== 'open' && story.endAt <= now)) return story;
  const { sentAt } = story.flight;
  const covered = (story.reach * (now - sentAt)) / Math.max(1, story.endAt - sentAt);
  return { ...story, end: 'open', lostBy: undefined, endAt: now, reach: Math.min(0.9, Math.max(HELD_REACH, covered)) };
}

/**
 * A message's label goes on its line, between two lanes. The best position is at the end where lines fan out least: near the receiver of a
 * request, and near the sender of a reply.
 */
function labelPositions(
  plan: SpaceTimePlan,
  pen: Pen,
  { flight: { message } }: MessageStory,
  count: number,
  [start, a]: readonly [number, number],
  [stop, b]: readonly [number, number],
): readonly WordShape[] {
  const crossed = Math.max(1, Math.round(Math.abs(b - a) / pitchOf(plan)));
  const fromSender = [0.5, 0.3, 0.7].flatMap((offset) => Array.from({ length: crossed }, (_, lane) => (lane + offset) / crossed));
  const text = count > 1 ? `${plan.messageLabel(message)} ×${count}` : plan.messageLabel(message);
  const ink = `message-${messageKind(message.type)}`;
  return fromSender.map((fraction) => {
    const part = messageShape(message.type) === 'reply' ? fraction : 1 - fraction;
    const [along, across] = [start + (stop - start) * part, a + (b - a) * part];
    return word(pen.x(along, across), pen.y(along, across) + 4, text, ink, { bold: true });
  });
}

// Dots.

function dotsOf(plan: SpaceTimePlan, pen: Pen, first: number, last: number): readonly DotItem[] {
  const dots: DotItem[] = [];
  for (let place = first; place <= last; place++) {
    const number = plan.axis.index.frames[place] as FrameNumber;
    const frame = plan.frameAt(number);
    const kept = plan.drawn.dots.get(frame);
    if (kept !== undefined) dots.push(kept);
    if (kept !== undefined) continue;
    const node = laneOf(frame);
    const kind = plan.index.dots[number];
    if (kind === undefined || kind === 'origin') continue;
    const along = placePosition(plan.axis, place);
    // What a person does to the network stands in the margin.
    const across = node === 0 ? gutterOf(plan.down) - 4 : laneCentre(plan, laneIndex(plan.choice, node));
    const shapes = [...flushBar(plan, pen, number, kind, along, across), ...dotShapes(kind, pen, along, across)];
    const [x, y, radius] = [pen.x(along, across), pen.y(along, across), dotRadius(kind)];
    const dot = { frame: number, node, kind, x, y, box: { x: x - radius, y: y - radius, width: 2 * radius, height: 2 * radius }, shapes };
    plan.drawn.dots.set(frame, dot);
    dots.push(dot);
  }
  return dots;
}

/** How long the disk took, beside the lane. */
function flushBar(plan: SpaceTimePlan, pen: Pen, number: FrameNumber, kind: DotKind, along: number, across: number): readonly Shape[] {
  if (kind !== 'flush' && kind !== 'commit') return [];
  const begun = plan.index.causality.causes[number]?.find((cause) => cause.kind === 'flush')?.frame;
  if (begun === undefined) return [];
  const start = framePosition(plan.axis, plan.frameAt(begun));
  return [filled(box(pen, [start, along], [across + 8, across + 11]), 'ink-muted', { opacity: 0.75 })];
}

// Times.

/** Half the width of the strip that stands for a pause. */
const CUT = 9;

function gapPart(plan: SpaceTimePlan, pen: Pen, { at, from, to, micros }: AxisGap): Part {
  const beats = (plan.index.heartbeats[to - 1] ?? 0) - (plan.index.heartbeats[from] ?? 0);
  const [start, end] = [gutterOf(plan.down), plan.across];
  const middle = (start + end) / 2;
  const cut = filled(box(pen, [at - CUT, at + CUT], [start, end]), 'surface');
  const edges = [-CUT, CUT].map((off) => stroke(zigzag(pen, at + off, start, end), 'line-strong', 1));
  const [x, y] = pen.down ? [middle, at + 4] : [at + 4, middle];
  // A short strip has room for the duration alone.
  const positions = [beats, 0].map((count) => word(x, y, plan.gapText(micros, count), 'ink-muted', { turned: !pen.down }));
  return { shapes: [cut, ...edges], texts: [{ key: `gap ${from}`, positions }] };
}

function zigzag(pen: Pen, along: number, from: number, to: number): string {
  let d = `M${pen.at(along, from)}`;
  for (let across = from + 6, side = 1; across <= to; across += 6, side = -side) d += `L${pen.at(along + side * 2, across)}`;
  return d;
}

/** Pixels between two times at least. */
const TICK_APART = { down: 46, right: 84 };

function tickTexts(plan: SpaceTimePlan, pen: Pen, first: number, last: number): readonly DiagramText[] {
  const texts: DiagramText[] = [];
  const apart = plan.down ? TICK_APART.down : TICK_APART.right;
  let free = Number.NEGATIVE_INFINITY;
  for (let place = first; place <= last; place++) {
    const along = placePosition(plan.axis, place);
    // By position alone, so that scrolling does not choose other ones.
    const slot = Math.floor(along / apart);
    if (slot <= free) continue;
    free = slot;
    const text = plan.millis(plan.axis.index.times[place] ?? 0);
    const shape = pen.down ? word(3, along + 4, text, 'ink-muted', { anchor: 'start' }) : word(along, 13, text, 'ink-muted');
    texts.push({ key: `time ${place}`, positions: [shape] });
  }
  return texts;
}
