/**
 * The options that a text omits although their default is not the same for every text. A text does not say which release wrote it, so
 * an omitted option may mean the real program's value, or the value that it had before that became the default.
 */
import { type ClusterSetup, DEFAULT_SETUP, NEW_CLUSTER, NEW_REGIONS, programDefaults, programOptions } from '#sim';
import { type Header, type Written, writeOption } from './cluster.ts';
import { isLesson } from './lesson-checks.ts';
import type { FileStep, ScenarioFile } from './read.ts';

/** `real`: the values of the real program. `earlier`: the values that the text had in release 1.10.0. */
export type Defaults = 'real' | 'earlier';

export interface Omission {
  /** The line that makes the options matter. */
  readonly line: number;
  /** The options belong at the end of that line, which is a variant or a comparison, and not under `cluster`. */
  readonly isInline: boolean;
  readonly options: readonly (keyof ClusterSetup)[];
}

/** The facts about a text that decide its defaults. */
export interface TextKind {
  /** The text has the defaults of links; see `standardOf`. */
  readonly recorded: boolean;
  /** Step numbers, stored answers and published measurements refer to one exact run, so the program's options stay off if omitted. */
  readonly namesExactRun: boolean;
  /** The text is a preset or has the form that Export writes, so its run is certainly the intended one. */
  readonly isExported: boolean;
  /** The line of the first command that has a step number. */
  readonly numberedLine: number | undefined;
}

/** The steps without a moment that belong to the numbered scene beside them. */
const SCENE_DETAILS: readonly string[] = ['view', 'point', 'region', 'ask'];

export function kindOf({ chapter, show, course = {} }: Header, steps: readonly FileStep[], isExperiment: boolean): TextKind {
  const isNumbered = ({ moment }: FileStep): boolean => moment.type === 'step';
  const commands = steps.filter(({ action }) => action.type === 'command');
  const numberedLine = commands.find(isNumbered)?.line;
  const namesStep = show !== undefined || steps.some(isNumbered);
  const hasOnlyNumbers =
    commands.length > 0
      ? commands.every(isNumbered)
      : namesStep && !isExperiment && steps.every((step) => isNumbered(step) || SCENE_DETAILS.includes(step.action.type));
  return {
    recorded: numberedLine !== undefined || chapter !== undefined,
    namesExactRun: chapter !== undefined || namesStep || isExperiment || isLesson({ steps, course }),
    isExported: chapter !== undefined || hasOnlyNumbers,
    numberedLine,
  };
}

/** The options that decide which other options have a default of the real program. */
const DECIDING: readonly string[] = ['etcd', 'raftexample', 'asyncStorageWrites', 'algorithm', 'regions'];

/** Whether variants that set these options can differ in what they omit. */
export function decidesDefaults(options: Iterable<string>): boolean {
  return [...options].some((option) => DECIDING.includes(option));
}

/** `variantLine` is given if the options cannot be stated for all variants at once. */
export function omissionIn(
  written: ReadonlyMap<string, Written>,
  cluster: ClusterSetup,
  { isExported, numberedLine }: TextKind,
  variantLine?: number,
): Omission | undefined {
  const ofProgram = programOptions(cluster).filter((option) => !written.has(option));
  const ofLinks = numberedLine === undefined || isExported ? [] : optionsOffInLinks(cluster).filter((option) => !written.has(option));
  const options = [...ofProgram, ...ofLinks];
  if (options.length === 0) return undefined;
  const cause = ofProgram.length > 0 ? written.get(cluster.etcd ? 'etcd' : 'raftexample')?.number : numberedLine;
  return { line: variantLine ?? cause ?? 1, isInline: variantLine !== undefined, options };
}

/** Returns the options that one numbered command turns off, as far as they affect this cluster. */
function optionsOffInLinks({ algorithm, asyncStorageWrites, regions }: ClusterSetup): readonly (keyof ClusterSetup)[] {
  const waitsForDisk = algorithm === undefined && !asyncStorageWrites;
  const ofRegions = regions.length > 0 ? (Object.keys(NEW_REGIONS) as (keyof typeof NEW_REGIONS)[]) : [];
  return [...(waitsForDisk ? (['ticksWaitForDisk'] as const) : []), ...ofRegions];
}

/** Returns what a text omits in its cluster, its variants and its comparison. */
export function omissionsOf({ experiment, unstated, versusUnstated }: ScenarioFile): readonly Omission[] {
  return [...(experiment?.variants.map((variant) => variant.unstated) ?? [unstated]), versusUnstated].flatMap((each) => each ?? []);
}

/** Returns the defaults that the omitted options of a file have got. */
export function defaultsOf({ unstated, cluster }: ScenarioFile): Defaults {
  return unstated?.options.every((option) => cluster[option]) ? 'real' : 'earlier';
}

const VALUES: Readonly<Record<Defaults, ClusterSetup>> = {
  real: { ...NEW_CLUSTER, ...NEW_REGIONS, ...programDefaults({ etcd: true }) },
  earlier: DEFAULT_SETUP,
};

/** Returns the options as they are written under `cluster`, or at the end of the omission's line. */
export function omittedLines({ options, isInline }: Omission, defaults: Defaults): readonly string[] {
  return options.map((option) => `${option}${isInline ? '' : ':'} ${writeOption(option, VALUES[defaults][option] ?? false)}`);
}
