/** The user's programs in the work store. They share one key, and are merged program by program. */
import { json } from '#page/storage.ts';
import type { WorkKind, WorkStore } from '#page/work/store.ts';
import { finish, mixText } from '#sim';
import type { StageResult } from '../core/check/check.ts';

const PROGRAMS_KEY = 'flotilla/own-raft';

/** The part of a stage's result that is stored. */
export type StoredStage = Pick<StageResult, 'stage' | 'passed' | 'isSafeAndLive' | 'runs'>;

export interface Programs {
  readonly version: 1;
  /**
   * The edited programs by id: `own`, an exercise, `link-DIGEST` for code that came with a link, or `copy-NUMBER-ID` for a version
   * of the program `ID` that conflicted with another, or that its original has replaced.
   */
  readonly sources: Readonly<Record<string, string>>;
  /** The exercises that have passed a check. */
  readonly solved: readonly string[];
  /** The program that an editor showed last. */
  readonly selected: string;
  /** The stages' results in the last check of each source, by the source's digest. */
  readonly checks?: Readonly<Record<string, readonly StoredStage[]>>;
}

const NO_PROGRAMS: Programs = { version: 1, sources: {}, solved: [], selected: 'own' };

export function digestOf(source: string): number {
  return finish(mixText(0, source)) >>> 0;
}

/** Returns undefined for a program that is not a copy. */
export function copyOf(id: string): { readonly number: number; readonly original: string } | undefined {
  const [, number, original] = /^copy-(\d+)-(.+)$/.exec(id) ?? [];
  return original === undefined ? undefined : { number: Number(number), original };
}

function areChecks(checks: unknown): checks is NonNullable<Programs['checks']> {
  const isStage = (found: unknown): boolean => {
    const { stage, passed, isSafeAndLive, runs } = Object(found);
    return [stage, runs].every(Number.isInteger) && [passed, isSafeAndLive].every((flag) => typeof flag === 'boolean');
  };
  return checks instanceof Object && Object.values(checks).every((stages) => Array.isArray(stages) && stages.every(isStage));
}

export const PROGRAMS: WorkKind<Programs> = {
  codec: json<Programs>((found) => {
    const { version, sources, solved, selected, checks } = Object(found);
    const isValid = version === 1 && [selected, ...solved, ...Object.values(sources)].every((each) => typeof each === 'string');
    return isValid ? { version, sources, solved: [...solved], selected, ...(areChecks(checks) && { checks }) } : undefined;
  }),
  owns: (key) => key === PROGRAMS_KEY,
  merge(existing, incoming, base) {
    const sources = { ...existing.sources };
    const conflicting: (readonly [id: string, source: string])[] = [];
    for (const [id, source] of Object.entries(incoming.sources)) {
      const [theirs, before] = [existing.sources[id], base?.sources[id]];
      if (theirs === undefined || theirs === before) sources[id] = source;
      else if (source !== theirs && source !== before) conflicting.push([id, source]);
    }
    for (const [id, source] of conflicting) sources[copyId(sources, id, source)] = source;
    const solved = [...new Set([...existing.solved, ...incoming.solved])];
    const { selected } = base === undefined ? existing : incoming;
    const checks = (existing.checks ?? incoming.checks) && { checks: { ...existing.checks, ...incoming.checks } };
    return { value: { version: 1, sources, solved, selected, ...checks }, conflict: conflicting.length > 0 ? 'copied' : undefined };
  },
};

/** Returns the id of a copy that is free, or that already holds `source`. */
function copyId(sources: Programs['sources'], id: string, source: string): string {
  const original = copyOf(id)?.original ?? id;
  let number = 1;
  while ((sources[`copy-${number}-${original}`] ?? source) !== source) number++;
  return `copy-${number}-${original}`;
}

export class StoredPrograms {
  readonly #store: WorkStore;

  constructor(store: WorkStore) {
    this.#store = store;
  }

  read(): Programs {
    return this.#store.read(PROGRAMS, PROGRAMS_KEY) ?? NO_PROGRAMS;
  }

  hasUnsaved(): boolean {
    return this.#store.unsavedKeys().includes(PROGRAMS_KEY);
  }

  edit(id: string, source: string): void {
    this.#change({ selected: id, sources: { ...this.read().sources, [id]: source } });
  }

  /** Replaces a program's edited source with its original. Returns the number of the copy that keeps the edits. */
  startOver(id: string, edited: string, original: string): number | undefined {
    const { sources } = this.read();
    const copy = copyId(sources, id, edited);
    this.#change({ selected: id, sources: { ...sources, [copy]: edited, [id]: original } });
    return copyOf(copy)?.number;
  }

  /** Returns the stages' results in the last check of exactly this source. */
  checkOf(source: string): readonly StoredStage[] | undefined {
    return this.read().checks?.[digestOf(source)];
  }

  /** Stores the results of a check, and forgets those of sources that no program has any more. */
  recordCheck(source: string, stages: readonly StoredStage[]): void {
    const { sources, checks = {} } = this.read();
    const current = new Set(Object.values(sources).map((each) => `${digestOf(each)}`));
    const kept = Object.fromEntries(Object.entries(checks).filter(([digest]) => current.has(digest)));
    const results = stages.map(({ stage, passed, isSafeAndLive, runs }) => ({ stage, passed, isSafeAndLive, runs }));
    this.#change({ checks: { ...kept, [digestOf(source)]: results } });
  }

  /** Stores nothing until there is a program to return to, so that looking at an exercise does not count as work. */
  select(id: string): void {
    if (this.read() !== NO_PROGRAMS) this.#change({ selected: id });
  }

  markSolved(id: string): void {
    this.#change({ solved: [...new Set([...this.read().solved, id])] });
  }

  #change(changes: Partial<Programs>): void {
    this.#store.write(PROGRAMS, PROGRAMS_KEY, { ...this.read(), ...changes });
  }
}
