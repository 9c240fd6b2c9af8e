/**
 * Merges lists of log lines into the order in which they were written. A list may have been cut, joined and repeated in any way, so its
 * order is trusted only where the times cannot decide: among the neighbouring lines of one instant.
 *
 * An instant is a millisecond, or a whole second if a line in it has no fraction. A run is a sequence of neighbours within one instant.
 */
import { UNTIMED } from '../facts.ts';
import { MILLISECOND, type Micros, SECOND } from '../time.ts';

export interface Timed {
  /** The line was written in [at, at + precision). */
  readonly at: Micros;
  readonly precision: Micros;
}

export interface LineRules<Line> {
  /**
   * Returns a key for each line of a run, or of a piece of it, which is not `isWhole`. Of all lines of an instant that have the same key,
   * only one is kept.
   */
  keysOf(run: readonly Line[], isWhole: boolean): readonly string[];
  /** Returns true if the lines certainly differ. This saves making keys for most runs. */
  areDistinct?(run: readonly Line[]): boolean;
  /** Corrects the order of the merged lines of one instant. `isJoined` says that they come from several pieces. */
  arrange?(lines: readonly Line[], isJoined: boolean): readonly Line[];
}

interface Run<Line> {
  readonly instant: Micros;
  readonly lines: readonly Line[];
  /** -1 if the list only arrives here from an earlier time, 1 if it only goes on to a later time, and otherwise 0. */
  readonly lateness: number;
  readonly isPiece?: true;
}

/** A part of a list in which the instants ascend, from the line at `next` to the line before `end`. */
interface Stretch<Line> {
  readonly list: readonly Line[];
  /** Ascends in the order of the lists and their lines. */
  readonly order: number;
  readonly start: number;
  next: number;
  end: number;
}

const secondOf = (at: Micros): Micros => Math.floor(at / SECOND) * SECOND;

/** Whether the line states only its second. Its `at` may have been moved up to the time of the line before it. */
export const lacksFraction = ({ at, precision }: Timed): boolean => precision > MILLISECOND && at + precision === secondOf(at) + SECOND;

const isExact = ({ precision }: Timed): boolean => precision <= MILLISECOND;

/** Returns each line once. The times of inexact lines may still be out of order; see `withSettledTimes`. */
export function mergeLines<Line extends Timed>(lists: readonly (readonly Line[])[], rules: LineRules<Line>): readonly Line[] {
  const wholeSeconds = new Set<Micros>();
  for (const list of lists) for (const line of list) if (lacksFraction(line)) wholeSeconds.add(secondOf(line.at));
  const instantOf = ({ at }: Timed): Micros => (wholeSeconds.has(secondOf(at)) ? secondOf(at) : Math.floor(at / MILLISECOND) * MILLISECOND);
  // Each stretch waits for the instant of its next line.
  const waiting = new Map<Micros, Stretch<Line>[]>();
  const instants: Micros[] = [];
  const wait = (stretch: Stretch<Line>): void => {
    const instant = instantOf(stretch.list[stretch.next] as Line);
    if (waiting.get(instant)?.push(stretch) === undefined) waiting.set(instant, [stretch]);
  };
  for (const list of lists) {
    let stretch: Stretch<Line> | undefined;
    let before = Number.POSITIVE_INFINITY;
    for (const [i, line] of list.entries()) {
      const instant = instantOf(line);
      if (stretch === undefined || instant < before) {
        stretch = { list, start: i, next: i, end: i, order: instants.length };
        wait(stretch);
      }
      stretch.end += 1;
      if (instant !== before) instants.push(instant);
      before = instant;
    }
  }
  const merged: Line[] = [];
  for (const instant of Float64Array.from(instants).sort()) {
    const stretches = waiting.get(instant);
    if (stretches === undefined) continue;
    waiting.delete(instant);
    const runs = stretches.sort((a, b) => a.order - b.order).map((stretch) => takeRun(stretch, instantOf));
    for (const stretch of stretches) if (stretch.next < stretch.end) wait(stretch);
    for (const line of mergeInstant(runs, rules)) merged.push(line);
  }
  return merged;
}

/** Takes the lines of the stretch's next instant. */
function takeRun<Line extends Timed>(stretch: Stretch<Line>, instantOf: (line: Timed) => Micros): Run<Line> {
  const { list, start, next: from, end } = stretch;
  const instant = instantOf(list[from] as Line);
  while (stretch.next < end && instantOf(list[stretch.next] as Line) === instant) stretch.next += 1;
  return { instant, lines: list.slice(from, stretch.next), lateness: Number(stretch.next < end) - Number(from > start) };
}

/** Cuts a run where its time goes back, because two pieces of the log were joined there. */
function piecesOf<Line extends Timed>(run: Run<Line>): readonly Run<Line>[] {
  const { instant, lines, lateness } = run;
  let piece: Line[] = [];
  const pieces = [piece];
  let latest = instant;
  for (const line of lines) {
    if (line.at > instant && line.at + MILLISECOND <= latest) {
      // The inexact lines at the joint may belong to either piece, so the time that they took from their neighbour is void.
      const atJoint = piece.splice(piece.findLastIndex((each) => !lacksFraction(each)) + 1);
      piece = [];
      pieces.push(
        atJoint.map((each) => ({ ...each, at: instant, precision: SECOND })),
        piece,
      );
      latest = instant;
    }
    piece.push(line);
    latest = Math.max(latest, line.at);
  }
  if (pieces.length === 1) return [run];
  return pieces.map((own, i) => ({
    instant,
    lines: own,
    isPiece: true,
    lateness: i === (lateness < 0 ? 0 : pieces.length - 1) ? lateness : 0,
  }));
}

type Keyed<Line> = readonly (readonly [key: string, line: Line])[];

function mergeInstant<Line extends Timed>(runs: readonly Run<Line>[], rules: LineRules<Line>): readonly Line[] {
  if (runs.length === 1 && runs[0]?.lines.length === 1) return runs[0].lines;
  const startOf = ({ instant, lines }: Run<Line>): Micros => lines.find(isExact)?.at ?? instant + SECOND;
  const pieces = runs.flatMap(piecesOf).sort((a, b) => startOf(a) - startOf(b) || a.lateness - b.lateness);
  const lines = pieces.length === 1 && rules.areDistinct?.(pieces[0]?.lines ?? []) ? (pieces[0]?.lines ?? []) : mergePieces(pieces, rules);
  return rules.arrange?.(lines, pieces.length > 1) ?? lines;
}

function mergePieces<Line extends Timed>(pieces: readonly Run<Line>[], rules: LineRules<Line>): readonly Line[] {
  let merged: Keyed<Line> = [];
  let positions = new Map<string, number>();
  for (const { lines, isPiece } of pieces) {
    const keys = rules.keysOf(lines, !isPiece);
    if (keys.every((key) => positions.has(key))) continue;
    const distinct = new Map<string, Line>();
    for (const [i, key] of keys.entries()) if (!distinct.has(key)) distinct.set(key, lines[i] as Line);
    merged = merged.length === 0 ? [...distinct] : inserted([...distinct], merged, positions);
    if (pieces.length > 1) positions = new Map(merged.map(([key], i) => [key, i]));
  }
  return merged.map(([, line]) => line);
}

/** A line must precede the merged line at `position`, and every merged line from the time `at` on. */
interface Deadline {
  readonly position: number;
  readonly at: Micros;
}

/** Inserts each new line of a piece as late as its deadline allows. `positions` says where each key is in `merged`. */
function inserted<Line extends Timed>(piece: Keyed<Line>, merged: Keyed<Line>, positions: ReadonlyMap<string, number>): Keyed<Line> {
  // A line also inherits the deadlines of the lines after it.
  let later: Deadline = { position: merged.length, at: Number.POSITIVE_INFINITY };
  const deadlines = piece.toReversed().map(([key, { at, precision }]) => {
    // A line without a time directly follows the line whose time it took.
    const end = at + (precision === UNTIMED ? 1 : precision);
    later = { position: Math.min(later.position, positions.get(key) ?? later.position), at: Math.min(later.at, end) };
    return later;
  });
  const result: Keyed<Line>[number][] = [];
  let next = 0;
  for (const entry of piece) {
    const { position, at } = deadlines.pop() as Deadline;
    const known = positions.get(entry[0]);
    for (let other = merged[next]; other !== undefined; other = merged[++next]) {
      if (known === undefined ? next >= position || other[1].at >= at : next > known) break;
      result.push(other);
    }
    if (known === undefined) result.push(entry);
  }
  return [...result, ...merged.slice(next)];
}

/** Moves a line forward to the time of the line before it, where both are in one instant, so that the times ascend. */
export function withSettledTimes<Line extends Timed>(lines: readonly Line[]): readonly Line[] {
  let latest = Number.NEGATIVE_INFINITY;
  const settled = lines.map((line) => {
    const delay = latest - line.at;
    latest = Math.max(latest, line.at);
    if (delay <= 0 || delay >= Math.max(line.precision, MILLISECOND)) return line;
    return { ...line, at: latest, precision: line.precision === UNTIMED ? UNTIMED : Math.max(1, line.precision - delay) };
  });
  return settled.sort((a, b) => a.at - b.at);
}

/** Numbers equal keys, for lines that count again when they are repeated. */
export function numbered(keys: readonly string[], countsAgain: (index: number) => boolean): readonly string[] {
  const counts = new Map<string, number>();
  return keys.map((key, i) => {
    const before = counts.get(key);
    const count = before === undefined ? 0 : before + Number(countsAgain(i));
    counts.set(key, count);
    return count === 0 ? key : `${key} #${count}`;
  });
}
