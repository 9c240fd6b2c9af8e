/**
 * Label placement for the space-time diagram. Labels are placed greedily in order of priority: each takes the first of its positions that
 * overlaps no label and no event, or is left out. A grid along the time axis keeps the cost linear in the number of labels.
 */
import { type Box, widthOf } from '../drawing/drawing.ts';
import type { WordShape } from '../drawing/shapes.ts';

export interface LabelCandidate {
  readonly key: string;
  /** The positions to try, best first. */
  readonly positions: readonly WordShape[];
}

export interface Label<Candidate extends LabelCandidate = LabelCandidate> {
  readonly candidate: Candidate;
  readonly shape: WordShape;
  readonly box: Box;
}

/** The part of the diagram that labels must stay inside: `from` and `to` along the time axis, and 0 to `across`. */
export interface LabelArea {
  readonly down: boolean;
  readonly from: number;
  readonly to: number;
  readonly across: number;
}

/** Pixels of 12-pixel text above and below its baseline, and of free space before and after it. */
const TEXT = { ascent: 11, descent: 3, padding: 3 };
/** Pixels of the time axis in one grid cell. */
const CELL = 64;

export function labelBox({ x, y, word, anchor, turned }: WordShape): Box {
  const length = widthOf(word);
  const before = (anchor === 'start' ? 0 : anchor === 'middle' ? length / 2 : length) + TEXT.padding;
  const [width, height] = [length + 2 * TEXT.padding, TEXT.ascent + TEXT.descent];
  return turned
    ? { x: x - TEXT.ascent, y: y + before - width, width: height, height: width }
    : { x: x - before, y: y - TEXT.ascent, width, height };
}

export function overlaps(a: Box, b: Box): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}

function isInside({ x, y, width, height }: Box, { down, from, to, across }: LabelArea): boolean {
  return down
    ? y >= from && y + height <= to && x >= 0 && x + width <= across
    : x >= from && x + width <= to && y >= 0 && y + height <= across;
}

class Grid {
  readonly #cells = new Map<number, Box[]>();
  readonly #down: boolean;

  constructor(down: boolean, boxes: readonly Box[]) {
    this.#down = down;
    for (const box of boxes) this.add(box);
  }

  add(box: Box): void {
    const [first, last] = this.#span(box);
    for (let cell = first; cell <= last; cell++) {
      const boxes = this.#cells.get(cell);
      if (boxes === undefined) this.#cells.set(cell, [box]);
      else boxes.push(box);
    }
  }

  isFree(box: Box): boolean {
    const [first, last] = this.#span(box);
    for (let cell = first; cell <= last; cell++) if (this.#cells.get(cell)?.some((other) => overlaps(box, other))) return false;
    return true;
  }

  #span({ x, y, width, height }: Box): readonly [number, number] {
    const [start, length] = this.#down ? [y, height] : [x, width];
    return [Math.floor(start / CELL), Math.floor((start + length) / CELL)];
  }
}

function firstFit<Candidate extends LabelCandidate>(
  candidate: Candidate,
  positions: readonly WordShape[],
  fits: (box: Box) => boolean,
): Label<Candidate> | undefined {
  for (const shape of positions) {
    const box = labelBox(shape);
    if (fits(box)) return { candidate, shape, box };
  }
  return undefined;
}

/** Places the candidates, which are in order of priority, clear of each other and of the obstacles. */
export function placeLabels<Candidate extends LabelCandidate>(
  candidates: readonly Candidate[],
  obstacles: readonly Box[],
  area: LabelArea,
): readonly Label<Candidate>[] {
  const grid = new Grid(area.down, obstacles);
  return candidates.flatMap((candidate) => {
    const label = firstFit(candidate, candidate.positions, (box) => isInside(box, area) && grid.isFree(box));
    if (label === undefined) return [];
    grid.add(label.box);
    return [label];
  });
}

/**
 * Returns the placed labels that lie wholly inside the area, plus the preferred candidates. A preferred label hides the labels under it and
 * moves no other, so that stepping through a run changes the picture only near the current event. Placed labels keep their order,
 * so that React moves no element.
 */
export function preferLabels<Candidate extends LabelCandidate>(
  placed: readonly Label<Candidate>[],
  preferred: readonly Candidate[],
  obstacles: readonly Box[],
  area: LabelArea,
): readonly Label<Candidate>[] {
  const winners: Label<Candidate>[] = [];
  const isClear = (box: Box) => isInside(box, area) && !winners.some((winner) => overlaps(box, winner.box));
  for (const candidate of preferred) {
    const present = placed.find((label) => label.candidate.key === candidate.key);
    const label =
      (present !== undefined && isClear(present.box) ? present : undefined) ??
      firstFit(candidate, candidate.positions, (box) => isClear(box) && !obstacles.some((obstacle) => overlaps(box, obstacle))) ??
      firstFit(candidate, candidate.positions, isClear);
    if (label !== undefined) winners.push(label);
  }
  const winnerOf = (label: Label<Candidate>) => winners.find(({ candidate }) => candidate.key === label.candidate.key);
  const kept = placed.flatMap((label) => winnerOf(label) ?? (isClear(label.box) ? label : []));
  return [...kept, ...winners.filter((winner) => !kept.includes(winner))];
}
