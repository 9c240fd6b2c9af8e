/**
 * Some lines have a meaning only after the lines before them: a lab's line may omit its term, and in a trace only the first append shows a
 * new leader. The files' order cannot be relied on, so these lines are collected, and turned into facts when all of them are in order.
 */
import { factOf } from '../fact-line.ts';
import { type Fact, type MemberId, type Place, type Statement, UNTIMED } from '../facts.ts';
import { SECOND } from '../time.ts';
import { mergeLines, numbered, type Timed } from './merge.ts';

export interface Cue {
  readonly by: MemberId;
  /** The writer and the content. Cues with the same key are interchangeable. */
  readonly key: string;
  /** The line usually repeats what is known, as a heartbeat does. */
  readonly isRoutine: boolean;
  /** Returns what the line states. It must be called in the order of the lines. */
  statements(): readonly Statement[];
}

interface CueLine extends Timed, Place {
  readonly cue: Cue;
}

/** A line happens once, unless the log has no times. */
const keysOf = (run: readonly CueLine[]): readonly string[] =>
  numbered(
    run.map(({ at, cue }) => `${at} ${cue.key}`),
    (i) => run[i]?.at === 0,
  );

/** Reverses the lines. A line without a time then takes that of its other neighbour. */
function oldestFirst(lines: readonly CueLine[]): readonly CueLine[] {
  let at = lines.at(-1)?.at ?? 0;
  return lines.toReversed().map((line) => {
    if (line.precision === UNTIMED) return { ...line, at };
    at = line.at;
    return line;
  });
}

export class Cues {
  readonly #known = new Map<string, Cue>();
  /** For each writer, the routine cues of the current second since its last other cue. */
  readonly #recent = new Map<MemberId, Set<Cue>>();
  #second = Number.NaN;
  readonly #files: (readonly CueLine[])[] = [];
  #lines: CueLine[] = [];

  add(read: Cue, { at, precision, file, line }: Timed & Place): void {
    const cue = this.#known.get(read.key) ?? read;
    this.#known.set(cue.key, cue);
    if (Math.floor(at / SECOND) !== this.#second || at < (this.#lines.at(-1)?.at ?? at)) this.#recent.clear();
    this.#second = Math.floor(at / SECOND);
    const recent = this.#recent.get(cue.by) ?? new Set();
    if (recent.has(cue)) return;
    if (cue.isRoutine) this.#recent.set(cue.by, recent.add(cue));
    else this.#recent.delete(cue.by);
    this.#lines.push({ at, precision, file, line, cue });
  }

  endFile(isNewestFirst: boolean): void {
    this.#files.push(isNewestFirst ? oldestFirst(this.#lines) : this.#lines);
    this.#lines = [];
    this.#recent.clear();
  }

  /** Returns the facts of all files in order. A member whose lines in one file are all copies gets a fact that identifies it there. */
  facts(): readonly Fact[] {
    const factFor = (says: Statement, line: CueLine): Fact => {
      // Without a time of its own, only a change of the network may be much later than the line before it.
      const precision = line.precision === UNTIMED && says.type !== 'network' ? SECOND : line.precision;
      return factOf(says, { ...line, precision, by: line.cue.by });
    };
    const facts = mergeLines(this.#files, { keysOf }).flatMap((line) => line.cue.statements().map((says) => factFor(says, line)));
    const speakers = new Set(facts.map(({ file, by }) => `${file} ${by}`));
    const members = new Set(facts.map(({ by }) => by));
    const silent = this.#files.flatMap((lines) => {
      const ofEachWriter = new Map(lines.map((line) => [line.cue.by, line]));
      return [...ofEachWriter.values()].filter(({ file, cue }) => members.has(cue.by) && !speakers.has(`${file} ${cue.by}`));
    });
    return facts.concat(silent.map((line) => factFor({ type: 'identity' }, line)));
  }
}
