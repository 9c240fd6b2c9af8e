/** Runs the project's own test programs natively. */
import { transform } from 'sucrase';
import type { Program } from '#node';
import type { Env, RaftClass, Saved } from './core/adapter/host.ts';
import { nativeProgram } from './core/adapter/program-node.ts';
import { edited } from './core/edit-source.ts';
import { SNAPSHOT_SOURCE } from './core/paper/source.ts';
import REFERENCE from './programs/reference.txt?raw';
import { SHORT_REQUESTS, SHORT_REQUESTS_WITH_SNAPSHOTS } from './short-requests.testkit.ts';
import { SNAPSHOT_STYLES, STYLES } from './styles.testkit.ts';

export { edited, REFERENCE };

const INDEPENDENT = import.meta.glob<string>('./programs/independent/*.txt', { query: '?raw', import: 'default', eager: true });

/** Programs that were written from the manual and the paper alone, and variations of the reference program, as `[name, source]`. */
export const CORRECT_PROGRAMS: readonly (readonly [string, string])[] = [
  ...Object.entries(INDEPENDENT).map(([path, source]) => [path.replace(/^.*programs\/|\.txt$/g, ''), source] as const),
  ...STYLES.map(([name, ...edits]) => [name, edited(REFERENCE, ...edits)] as const),
  ['sends short requests', SHORT_REQUESTS],
  ['shows no nextIndex or matchIndex', REFERENCE.replaceAll(/\.(next|match)Index\b/g, '.$1')],
];

const WRITTEN_BLIND = import.meta.glob<string>('./programs/styles/*.txt', { query: '?raw', import: 'default', eager: true });

/** Safe programs that a model wrote from the manual alone, as `[name, source]`. Some depart from Figure 2 in harmless ways. */
export const SAFE_PROGRAMS: readonly (readonly [string, string])[] = Object.entries(WRITTEN_BLIND).map(
  ([path, source]) => [path.replace(/^.*\/|\.txt$/g, ''), source] as const,
);

const WITH_SNAPSHOTS = import.meta.glob<string>('./programs/snapshots/*-{js,ts}.txt', { query: '?raw', import: 'default', eager: true });

/** Correct programs with snapshots: those that a model wrote from the manual alone, and the built-in one with its variations. */
export const SNAPSHOT_PROGRAMS: readonly (readonly [string, string])[] = [
  ...Object.entries(WITH_SNAPSHOTS).map(([path, source]) => [path.replace(/^.*programs\/|\.txt$/g, ''), source] as const),
  ['the built-in program', SNAPSHOT_SOURCE],
  ['sends short requests', SHORT_REQUESTS_WITH_SNAPSHOTS],
  ...SNAPSHOT_STYLES.map(([name, ...edits]) => [name, edited(SNAPSHOT_SOURCE, ...edits)] as const),
];

/** The same program with other timer names: `rename` is applied on the way out, and undone on the way in. */
export function withRenamedTimers(source: string, rename: (name: string) => string): Program {
  const names = new Map<string, string>();
  const outer = (name: string): string => {
    names.set(rename(name), name);
    return rename(name);
  };
  class Renamed extends classOf(source) {
    constructor(env: Env, saved: Saved) {
      super(
        { ...env, setTimer: (name, min, max) => env.setTimer(outer(name), min, max), clearTimer: (name) => env.clearTimer(outer(name)) },
        saved,
      );
    }

    override onTimer(name: string): void {
      super.onTimer(names.get(name) ?? name);
    }
  }
  return nativeProgram(() => Renamed);
}

/** Evaluates `source` in this process, without a sandbox. */
export function classOf(source: string): RaftClass {
  const exports: { default?: RaftClass } = {};
  new Function('exports', transform(source, { transforms: ['typescript', 'imports'], disableESTransforms: true }).code)(exports);
  return exports.default as RaftClass;
}

export function native(source: string): Program {
  const raftClass = classOf(source);
  return nativeProgram(() => raftClass);
}
