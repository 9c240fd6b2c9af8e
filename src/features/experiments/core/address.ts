/**
 * The parameters of `#experiment?…`.
 *
 *   id=figure-16-top&runs=500   a built-in experiment, optionally with another number of runs
 *   file=v1/<payload>           any other experiment
 *   measure=2&axis=log          the plot: the position of its measure, from 1, and its axis
 *   point=3-223                 the selected run: the position of its variant, from 1, and its seed
 *   draft=v1/<payload>          edited text that has not been run yet
 *   saved=<id>                  the copy in this browser that edits are stored in
 *   mode=edit, mode=present     the editor or the slide
 */
import { EXPERIMENT_LIMITS, type ExperimentFile, packExperiment, type RunId, unpackExperiment } from '#scenario';
import { builtInNamed } from './built-in.ts';
import { type InvalidExperiment, type OpenExperiment, openExperiment } from './open.ts';

export type Parameters = Readonly<Record<string, string | undefined>>;
export type LinkProblem = 'later' | 'damaged' | 'runs';

export function experimentAt({ id, file = '', runs }: Parameters): OpenExperiment | InvalidExperiment | LinkProblem {
  if (runs !== undefined && !(/^[1-9]\d*$/.test(runs) && Number(runs) <= EXPERIMENT_LIMITS.runs)) return 'runs';
  const count = runs === undefined ? undefined : Number(runs);
  if (id !== undefined) return builtInNamed(id) === undefined ? 'later' : openExperiment(id, count);
  const source = unpackExperiment(file);
  if (source.ok) return openExperiment(source.value, count);
  return source.problem.code === 'unknown-version' ? 'later' : 'damaged';
}

/** Returns the text of the parameter `draft`, or `source` if there is no edit that waits to be run. */
export function editedText(draft: string | undefined, source: string): string {
  const unpacked = unpackExperiment(draft ?? '');
  return unpacked.ok ? unpacked.value : source;
}

/** `experiment` is an id or a text. */
export async function parametersOf(experiment: string): Promise<Readonly<Record<string, string>>> {
  const open = openExperiment(experiment);
  if (!('file' in open) || open.builtIn === undefined) return { file: await packExperiment(open.source) };
  return { id: open.builtIn.id, ...(open.source !== open.builtIn.source && { runs: `${open.file.experiment.runs}` }) };
}

export function formatPoint({ variant, seed }: RunId): string {
  return `${variant + 1}-${seed}`;
}

/** Returns undefined unless the experiment has that run. */
export function parsePoint({ experiment, seed: first }: ExperimentFile, point = ''): RunId | undefined {
  const [, position = 0, seed = 0] = /^(\d+)-(\d{1,10})$/.exec(point)?.map(Number) ?? [];
  const exists = position >= 1 && position <= experiment.variants.length && seed === seed >>> 0 && (seed - first) >>> 0 < experiment.runs;
  return exists ? { variant: position - 1, seed } : undefined;
}
