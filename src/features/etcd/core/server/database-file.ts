/**
 * How large a member's database file is, and how much of it is in use: a model of bbolt, etcd's storage.
 *
 * Records stand in leaves, in the order in which they came. A leaf that changes is written anew, to free pages if enough of them lie side by side, else
 * at the end of the file; its old pages are free for the next commit. So the file grows by more than what is put in, and never shrinks by itself.
 */
import type { Change } from '../store/change.ts';

const PAGE = 4_096;
/** An empty database, after a defragmentation too. */
const FIRST_PAGES = 5;
/** A full leaf leaves a tenth of its page free, but has at least two records. */
const FULL = PAGE * 0.9;
const LEAST_RECORDS = 2;
/** Beside key and value: the revision, the numbers, and what the leaf needs to find them. */
const RECORD_OVERHEAD = 48;

/** Pages side by side. */
interface Run {
  readonly start: number;
  readonly pages: number;
}

interface Leaf {
  readonly run: Run;
  readonly records: readonly Change[];
}

export class DatabaseFile {
  private end = FIRST_PAGES;
  private free: readonly Run[] = [];
  /** Given up in the last commit. */
  private pending: readonly Run[] = [];
  private leaves: readonly Leaf[] = [];
  private dirty: Change[] = [];

  /** Bytes, as of the last commit. */
  get size(): number {
    return this.end * PAGE;
  }

  get inUse(): number {
    return (this.end - total(this.free) - total(this.pending)) * PAGE;
  }

  write(changes: readonly Change[]): void {
    this.dirty.push(...changes);
  }

  /** Every 100 ms, as etcd does. */
  commit(): void {
    if (this.dirty.length === 0) return;
    const last = this.leaves.at(-1);
    this.replace(last === undefined ? [] : [last], [...(last?.records ?? []), ...this.dirty]);
    this.dirty = [];
  }

  /** A compaction has left only some records. */
  compact(kept: ReadonlySet<Change>): void {
    this.commit();
    const changed = this.leaves.filter(({ records }) => !records.every((record) => kept.has(record)));
    if (changed.length === 0) return;
    const records = changed.flatMap((leaf) => leaf.records.filter((record) => kept.has(record)));
    this.replace(changed, records);
  }

  /** A new file, with what is there and nothing else. */
  defragment(): void {
    this.commit();
    this.load(this.leaves.flatMap(({ records }) => records));
  }

  /** The file as it is when these records are written to an empty one. */
  load(records: readonly Change[]): void {
    this.end = FIRST_PAGES;
    [this.free, this.pending, this.leaves, this.dirty] = [[], [], [], []];
    this.replace([], records);
  }

  /** Leaves give way to others, which hold these records. */
  private replace(old: readonly Leaf[], records: readonly Change[]): void {
    this.free = joined([...this.free, ...this.pending]);
    this.pending = old.map(({ run }) => run);
    const [first] = old;
    const place = first === undefined ? this.leaves.length : this.leaves.indexOf(first);
    const rest = this.leaves.filter((leaf) => !old.includes(leaf));
    const written = divided(records).map((part) => ({ records: part, run: this.allocate(Math.ceil(sizeOf(part) / PAGE)) }));
    this.leaves = rest.toSpliced(place, 0, ...written);
  }

  private allocate(pages: number): Run {
    const [found] = this.free.filter((run) => run.pages >= pages).sort((a, b) => a.pages - b.pages);
    if (found === undefined) {
      this.end += pages;
      return { start: this.end - pages, pages };
    }
    const left = { start: found.start + pages, pages: found.pages - pages };
    this.free = this.free.flatMap((run) => (run !== found ? run : left.pages > 0 ? left : []));
    return { start: found.start, pages };
  }
}

/** Records in leaves: each is filled, the last has what is left. */
function divided(records: readonly Change[]): readonly (readonly Change[])[] {
  const leaves: (readonly Change[])[] = [];
  let from = 0;
  while (records.length - from > 2 * LEAST_RECORDS) {
    let to = from + LEAST_RECORDS;
    let size = sizeOf(records.slice(from, to));
    for (; to < records.length - LEAST_RECORDS; to++) {
      size += sizeOf([records[to] as Change]);
      if (size > FULL) break;
    }
    if (size <= FULL) break;
    leaves.push(records.slice(from, to));
    from = to;
  }
  return from === records.length ? leaves : [...leaves, records.slice(from)];
}

/** Neighbours become one. */
function joined(runs: readonly Run[]): readonly Run[] {
  const sorted = [...runs].sort((a, b) => a.start - b.start);
  const result: Run[] = [];
  for (const run of sorted) {
    const last = result.at(-1);
    if (last !== undefined && last.start + last.pages === run.start)
      result[result.length - 1] = { start: last.start, pages: last.pages + run.pages };
    else result.push(run);
  }
  return result;
}

function sizeOf(records: readonly Change[]): number {
  return records.reduce((sum, { kv: { key, value } }) => sum + key.length + value.length + RECORD_OVERHEAD, 0);
}

function total(runs: readonly Run[]): number {
  return runs.reduce((sum, { pages }) => sum + pages, 0);
}
