/** The keys `runs` and `compare` of a scenario file, which with its `measure` steps make an experiment. */
import { type ClusterSetup, DEFAULT_SETUP } from '#sim';
import { isPlain } from '../plain-text.ts';
import { type BareTime, bareTimesIn, type Header, type Written } from './cluster.ts';
import { STEP_VERBS } from './command.ts';
import { DEFAULT_RUNS, EXPERIMENT_LIMITS } from './experiment-limits.ts';
import { LineReader, unquoted } from './line.ts';
import { decidesDefaults, type Omission, omissionIn, type TextKind } from './omitted-options.ts';
import { type FileProblem, FileTrouble } from './problem.ts';
import type { FileStep } from './read.ts';
import { keyOf, type Line } from './source-line.ts';
import { tidyLine } from './tidy.ts';

/** What the text of a cluster leaves open, and its author should state. */
export interface OptionGaps {
  /** The options whose time has no unit. */
  readonly bareTimes?: readonly BareTime[] | undefined;
  /** The omitted options whose default depends on the kind of text. */
  readonly unstated?: Omission | undefined;
}

export interface Variant extends OptionGaps {
  /** Empty in a file without `compare`. */
  readonly label: string;
  readonly cluster: ClusterSetup;
  /** The names of the options and parameters that the variant sets. */
  readonly options: readonly string[];
  /** The values for its steps, by names such as `$sync`. */
  readonly parameters: Options;
  /** Absent if all variants take the file's steps. */
  readonly steps?: readonly FileStep[];
}

export interface Measure {
  readonly name: string;
  /** The values are milliseconds. */
  readonly isTime: boolean;
}

export interface Experiment {
  /** The number of runs of each variant. */
  readonly runs: number;
  readonly variants: readonly Variant[];
  readonly measures: readonly Measure[];
}

type Options = ReadonlyMap<string, Written>;

const EXAMPLE = '"3 nodes": voters 3';

export class ExperimentBlock {
  #runs = DEFAULT_RUNS;
  /** The line of each key. */
  readonly #headings = new Map<string, number>();
  readonly #rows = new Map<string, { readonly line: Line; readonly options: Options }>();

  /** Reads `runs: N` or `compare:`, and returns the section that the line opens. */
  readHeading(line: Line): 'compare' | undefined {
    const { key, value, at } = keyOf(line);
    this.#headings.set(key, line.number);
    const reader = new LineReader(value, at, new Set());
    if (key === 'runs') this.#runs = reader.whole(1, EXPERIMENT_LIMITS.runs);
    reader.end();
    return key === 'compare' ? key : undefined;
  }

  /** Reads `"LABEL": OPTION VALUE; …`. A label without quotes keeps its case, so it is taken from `raw`. */
  addVariant(line: Line, raw: string): void {
    const [head, dash = '', written = ''] = /^(- +)?("(?:[^"\\]|\\.)*"|[^":]+)\s*:/.exec(line.text) ?? [];
    const at = line.at + dash.length;
    const label = (written.startsWith('"') ? unquoted(written, at) : raw.slice(at - 1, at - 1 + written.length)).trim();
    if (head === undefined || label === '') throw new FileTrouble('expected', at, EXAMPLE);
    if (label.length > EXPERIMENT_LIMITS.label || !isPlain(label)) throw new FileTrouble('bad-text', at, `${EXPERIMENT_LIMITS.label}`);
    if (this.#rows.has(label)) throw new FileTrouble('twice', at, label);
    if (this.#rows.size >= EXPERIMENT_LIMITS.variants) throw new FileTrouble('too-many-variants', at, `${EXPERIMENT_LIMITS.variants}`);
    this.#rows.set(label, { line, options: optionsIn({ ...line, text: line.text.slice(head.length), at: line.at + head.length }) });
  }

  /**
   * Returns the valid variants. `clusterOf` adds to `problems` if options are invalid. A problem that the `cluster` section does not
   * have by itself is reported at the line of the variant that causes it.
   */
  variants(
    base: Options,
    kind: TextKind,
    problems: FileProblem[],
    clusterOf: (options: Options) => ClusterSetup | undefined,
  ): readonly Variant[] {
    const known = problems.length;
    const common = clusterOf(base);
    if (this.#rows.size === 0)
      return common === undefined
        ? []
        : [{ label: '', cluster: common, options: [], parameters: new Map(), ...gapsIn(base, common, kind) }];
    const ofBase = problems.splice(known);
    const found = new Set<FileProblem>();
    const differInDefaults = [...this.#rows.values()].some(({ options }) => decidesDefaults(options.keys()));
    const variants = [...this.#rows].flatMap(([label, { line, options }]) => {
      const parameters = new Map([...options].filter(([key]) => key.startsWith('$')));
      const inherited = Array.from(base, ([key, written]) => [key, { ...written, isInherited: true }] as const);
      const merged = new Map<string, Written>([...inherited, ...options].filter(([key]) => !parameters.has(key)));
      const cluster = clusterOf(merged);
      for (const problem of problems.splice(known)) {
        const ofCluster = ofBase.find((each) => each.line === problem.line && each.code === problem.code);
        found.add(ofCluster ?? (problem.line === line.number ? problem : { ...problem, line: line.number, column: line.at }));
      }
      if (cluster === undefined) return [];
      const gaps = gapsIn(merged, cluster, kind, differInDefaults ? line.number : undefined);
      return [{ label, cluster, options: [...options.keys()], parameters, ...gaps }];
    });
    problems.push(...found);
    return variants;
  }

  /** Returns undefined for a file that is not an experiment. */
  finish(variants: readonly Variant[], steps: readonly FileStep[], { recording }: Header): Experiment | undefined {
    const measures = steps.flatMap(({ action }) =>
      action.type === 'measure' ? [{ name: action.name, isTime: action.quantity.isTime }] : [],
    );
    if (measures.length === 0) {
      for (const [key, onLine] of this.#headings) throw new FileTrouble('no-measure', 1, key, { onLine });
      return undefined;
    }
    const compare = this.#headings.get('compare');
    if (compare !== undefined && this.#rows.size === 0) throw new FileTrouble('expected', 1, EXAMPLE, { onLine: compare });
    if (recording !== undefined) throw new FileTrouble('not-in-experiment', 1, 'recording', { onLine: recording.line });
    for (const { action, line } of steps) {
      const word = 'inside' in action ? 'inside' : action.type;
      if (['ask', 'you', 'start', 'inside'].includes(word)) throw new FileTrouble('not-in-experiment', 1, word, { onLine: line });
    }
    return { runs: this.#runs, variants, measures };
  }
}

/** Reads options that are separated by semicolons. A space, a colon or an equals sign separates a name from its value. */
export function optionsIn(line: Line): Options {
  const options = new Map<string, Written>();
  for (const { 0: part, index } of line.text.matchAll(/[^\s;；](?:"[^"]*"|[^;；])*/g)) {
    const text = tidyLine(part.replace(/\s*[:：=]|\s|$/, (separator) => ':'.padEnd(separator.length)));
    const { key, value, at } = keyOf({ ...line, text, at: line.at + index });
    if (options.has(key)) throw new FileTrouble('twice', line.at + index, key);
    if (key === 'let' || (key.startsWith('$') && !(/^\$\w+$/.test(key) && /^\d+(?:\.\d+)?(?:us|ms|s)?$/.test(value))))
      throw new FileTrouble('expected', line.at + index, '$name = 50ms');
    if (STEP_VERBS.some((verb) => verb === key) && !Object.hasOwn(DEFAULT_SETUP, key))
      throw new FileTrouble('command-in-variant', line.at + index, key);
    options.set(key, { number: line.number, value, at });
  }
  return options;
}

function gapsIn(options: Options, cluster: ClusterSetup, kind: TextKind, variantLine?: number): OptionGaps {
  const bareTimes = bareTimesIn(options);
  const unstated = omissionIn(options, cluster, kind, variantLine);
  return { ...(bareTimes.length > 0 && { bareTimes }), ...(unstated && { unstated }) };
}
