/**
 * The logs that a node can have had on the way to given logs, for the history search. Positions are numbered from the least to the most
 * up-to-date, and a set of them is a bit mask.
 */
import type { EntryId, Index, Term } from '#raft';
import type { GivenLogs } from '#sim';
import { type Leadership, leadershipsOf } from './flaws.ts';
import { compareEntries, entryIdAt, highestTermOf, type TermLog, termLogsOf } from './model.ts';

export type PositionSet = bigint;

/** A term that the rows mention, or all terms between two of those. */
export interface Period {
  readonly from: Term;
  readonly to: Term;
  /** Present if entries of the term survive. */
  readonly leadership: Leadership | undefined;
}

export interface Position {
  readonly bit: PositionSet;
  /** The last entry of this log that is also in a given log. */
  readonly entry: EntryId;
  /** Present if entries follow that were overwritten everywhere: the period of the last of them. Their number is left open. */
  readonly erased: Period | undefined;
  /** The position without the last entry, or without the erased entries. */
  readonly parent: Position | undefined;
  /** The positions of which this one is a prefix. Not kept for positions with erased entries. */
  extensions: PositionSet;
  /** The positions that are not more up-to-date. Erased entries of one period count as equally up-to-date. */
  notAhead: PositionSet;
}

/** In descending order. */
export function periodsOf(logs: GivenLogs): readonly Period[] {
  const leaderships = leadershipsOf(termLogsOf(logs));
  const named = new Set([...leaderships.map(({ term }) => term), ...logs.map(({ term }) => term), highestTermOf(logs)]);
  const terms = [...named].filter((term) => term > 0).sort((a, b) => b - a);
  return terms.flatMap((term, at) => {
    const from = (terms[at + 1] ?? 0) + 1;
    const own = { from: term, to: term, leadership: leaderships.find((each) => each.term === term) };
    return from < term ? [own, { from, to: term - 1, leadership: undefined }] : [own];
  });
}

export class Positions {
  readonly all: Position[] = [];
  readonly #surviving = new Map<string, Position>();
  readonly #erased = new Map<Position, Position[]>();

  /**
   * With `erasedIn`, every entry is a position and can be followed by erased entries of those periods. Without it, only the entries at
   * which a term starts or a log ends or branches are positions, and those in `extra`: the others behave like the position before them.
   */
  constructor(logs: readonly TermLog[], extra: readonly EntryId[], erasedIn: readonly Period[] | undefined) {
    const wanted = new Set([...extra, ...logs.flatMap((log) => landmarksOf(log, logs))].map(keyOf));
    const parents = new Map<string, readonly [entry: EntryId, parent: EntryId]>();
    for (const log of logs) {
      const entries = log.map((_, at) => entryIdAt(log, at + 1)).filter((entry) => erasedIn !== undefined || wanted.has(keyOf(entry)));
      for (const [at, entry] of entries.entries()) parents.set(keyOf(entry), [entry, entries[at - 1] ?? ORIGIN]);
    }
    const pending = [...parents.values()].sort(([a], [b]) => compareEntries(a, b));
    const addUpTo = (term: Term): void => {
      for (let next = pending[0]; next !== undefined && next[0].term <= term; next = pending[0]) {
        this.#add(next[0], this.at(next[1]), undefined);
        pending.shift();
      }
    };
    this.#add(ORIGIN, undefined, undefined);
    for (const period of erasedIn?.toReversed() ?? []) {
      addUpTo(period.to);
      this.#addErased(period);
    }
    addUpTo(Number.POSITIVE_INFINITY);
  }

  /** The position of an entry that survives. */
  at(entry: EntryId): Position {
    return this.#surviving.get(keyOf(entry)) as Position;
  }

  /** The positions that consist of this one and erased entries. */
  erasedAfter(position: Position): readonly Position[] {
    return this.#erased.get(position) ?? [];
  }

  /** The logs that can exist before the election of that term. */
  before(term: Term): PositionSet {
    return this.all.findLast((position) => lastTermOf(position) < term)?.notAhead ?? 0n;
  }

  #addErased(period: Period): void {
    const { leadership: led } = period;
    const parents = led === undefined ? [...this.#surviving.values()] : [this.at(entryIdAt(led.log, led.log.length))];
    const added = parents.map((parent) => this.#add(parent.entry, parent, period));
    for (const position of added) position.notAhead = (1n << BigInt(this.all.length)) - 1n;
  }

  #add(entry: EntryId, parent: Position | undefined, erased: Period | undefined): Position {
    const bit = 1n << BigInt(this.all.length);
    const position = { bit, entry, erased, parent, extensions: bit, notAhead: 2n * bit - 1n };
    for (let prefix = parent; prefix !== undefined; prefix = prefix.parent) prefix.extensions |= bit;
    if (erased === undefined || parent === undefined) this.#surviving.set(keyOf(entry), position);
    else this.#erased.set(parent, [...this.erasedAfter(parent), position]);
    this.all.push(position);
    return position;
  }
}

const ORIGIN: EntryId = { term: 0, index: 0 };

const keyOf = ({ term, index }: EntryId): string => `${term}/${index}`;

/** For erased entries, the first term of their period. */
export const lastTermOf = ({ entry, erased }: Position): Term => erased?.from ?? entry.term;

/** The last entry, and the entries on both sides of each change of term, in this log and wherever another log branches off it. */
function landmarksOf(log: TermLog, logs: readonly TermLog[]): readonly EntryId[] {
  const changesAfter = (other: TermLog, index: Index): boolean =>
    other[index - 1] === log[index - 1] && other[index] !== undefined && other[index] !== other[index - 1];
  const changes = log.flatMap((_, at) => (logs.some((other) => changesAfter(other, at)) ? [at, at + 1] : []));
  return [...changes, log.length].map((index) => entryIdAt(log, index));
}
