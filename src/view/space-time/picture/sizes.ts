/** The sizes and wordings on which both the layout and the shapes depend. */
import { cellWidth } from '../../log/entry-cell.ts';
import type { Size } from '../../stage/space.ts';
import type { Catalogue } from '../../text/catalogue.ts';
import { idRanges } from '../../text/id-ranges.ts';
import { type Arrow, type Call, type DiagramEvent, type LaneState, type Lanes, type Loss, laneOf, type Mark } from '../model/diagram.ts';
import { BAND, fitted, type Grid, LINE, widthOf } from './grid.ts';

/** A denser diagram has steeper arrows and shorter words. `tight` shortens a candidate's name, and `tightest` also a leader's and the answers. */
export const DENSITIES = ['natural', 'tight', 'tightest'] as const;
export type Density = (typeof DENSITIES)[number];

/** Where time runs downwards, whole answers on narrower lanes would hide the arrows between them. */
const MIN_PITCH_FOR_ANSWERS = 90;

/** Between two marks. */
export const MARK_GAP = 2;

/** Every step measures the same marks again. */
const SIZES = new WeakMap<Mark, Size & { readonly cellHeight: number }>();

export function markSize(mark: Mark, { cellHeight }: Pick<Grid, 'cellHeight'>): Size {
  const known = SIZES.get(mark);
  if (known?.cellHeight === cellHeight) return known;
  const { width, height } = measureMark(mark, cellHeight);
  SIZES.set(mark, { width, height, cellHeight });
  return { width, height };
}

function measureMark(mark: Mark, cellHeight: number): Size {
  switch (mark.type) {
    case 'cell':
      return { width: cellWidth(mark.cell, cellHeight), height: cellHeight };
    case 'word':
      return { width: widthOf(mark.text) + (mark.tone === 'alarm' ? 10 : 2), height: BAND };
    case 'snapshot':
      return { width: widthOf(mark.text) + 6, height: BAND + 4 };
    case 'disk':
      return { width: 10, height: BAND - 2 };
    default:
      return { width: 14, height: BAND - 2 };
  }
}

export function alongOf({ width, height }: Size, { isDown }: Grid): number {
  return isDown ? height : width;
}

export function acrossOf({ width, height }: Size, { isDown }: Grid): number {
  return isDown ? width : height;
}

/** On the shared lane, the number of nodes follows the marks. */
export function marksOf({ marks, count = 1 }: DiagramEvent, grid: Grid, density: Density): readonly Mark[] {
  const worded =
    density === 'tightest' || (grid.isDown && grid.pitch < MIN_PITCH_FOR_ANSWERS)
      ? marks.map((mark) => (mark.type === 'word' ? { ...mark, text: mark.answer ?? mark.text } : mark))
      : marks;
  return count === 1 || marks.length === 0 ? worded : [...worded, countMark(count)];
}

export function countMark(count: number): Mark {
  return { type: 'word', text: `×${count}`, tone: 'plain', says: '' };
}

/** Words with an arrow are centred on it. The others begin at their event. */
export function callShift(call: Call, grid: Grid): number {
  return call.type === 'silence' ? alongOf(callSize(call, grid), grid) / 2 - 4 : 0;
}

export function callLines({ lines }: Call, grid: Grid): readonly string[] {
  if (grid.isDown) return lines.map((line) => fitted([line], grid.pitch + 4));
  return grid.isRoomy ? lines : [lines.join(' ')];
}

export function callSize(call: Call, grid: Grid): Size {
  const lines = callLines(call, grid);
  return { width: widest(lines) + 2, height: lines.length * LINE };
}

/** Returns the words on a lane in that state, from the longest to the shortest. `before` is the state that it follows. */
export function stateWordings({ role, term, isPaused }: LaneState, before: LaneState | undefined, text: Catalogue): readonly string[] {
  const name = text.screen.role[role];
  if (isPaused) return [text.screen.frozen];
  if (role === 'down' || role === 'stopped' || role === 'off') return [name];
  const short = term === 0 ? [] : [text.spaceTime.term(term)];
  if (role === 'follower' && before?.role === 'follower') return short;
  return [[name, ...short].join(' '), ...short];
}

/** Returns the room along a lane that is kept for the name of its state. Other names take the room that is left. */
export function reservedFor(state: LaneState, text: Catalogue, grid: Grid, density: Density): number {
  const { role, isPaused } = state;
  const isCampaign = role === 'candidate' || role === 'pre-candidate';
  if (!isCampaign && role !== 'leader' && !isPaused) return 0;
  const wordings = stateWordings(state, undefined, text);
  const isShort = density === 'tightest' || (density === 'tight' && isCampaign);
  return grid.isDown ? BAND + 4 : widthOf((isShort ? wordings.at(-1) : wordings[0]) ?? '') + STATE_PADDING;
}

export const STATE_PADDING = 8;

/** A message that is lost as it is sent ends beside its sender, and any other beside its receiver. Returns a place between two lanes. */
export function lossLane(lanes: Lanes, { flights: [{ message }] }: Arrow, { isImmediate }: Loss): number {
  const source = laneOf(lanes, message.from);
  const target = laneOf(lanes, message.to);
  const half = Math.sign(target - source) / 2;
  return isImmediate ? source + half : target - half;
}

/** Names the receivers of a lost message. Is empty if the cross stands directly before the lane of the only receiver. */
export function lossWords(lanes: Lanes, arrow: Arrow, loss: Loss, text: Catalogue): string {
  const receivers = [...new Set(arrow.flights.map(({ message }) => message.to))].sort((a, b) => a - b);
  const [first = 0] = receivers;
  const isBeforeLane = lanes.own.includes(first) && Math.abs(laneOf(lanes, first) - lossLane(lanes, arrow, loss)) < 1;
  return receivers.length === 1 && isBeforeLane ? '' : text.spaceTime.lostTo(idRanges(receivers, 4).join(' '));
}

export function widest(lines: readonly string[]): number {
  return Math.max(...lines.map(widthOf));
}

/** Returns the name of a command in the lines of the footer. The groups of a partition stay on one line. */
export function commandLines(name: string, room: number, { footerLines }: Grid): readonly string[] {
  return footerLines < 2 || name.includes('|') ? [name] : wrapped(name, room);
}

/** Returns a name in one line if that fits, or else in two that are about equally long. */
export function wrapped(name: string, room: number): readonly string[] {
  if (widthOf(name) <= room) return [name];
  const parts = name.split(/(?<=[ \p{Script=Han}])(?![，。：）])/u);
  const splits = parts.map((_, count) => [parts.slice(0, count).join('').trim(), parts.slice(count).join('')]);
  return splits.reduce((best, lines) => (widest(lines) < widest(best) ? lines : best)).filter((line) => line !== '');
}
