/** An experiment that has been read, with what is known about it beyond its text. */
import { type ExperimentFile, type FileProblem, readExperiment, withRuns } from '#scenario';
import { NEW_CLUSTER } from '#sim';
import { EXPERIMENTS_EN } from '../text/en.ts';
import { BUILT_IN, type BuiltIn, builtInNamed } from './built-in.ts';
import { QUESTIONS, type Question, questionSource, withRunsLine } from './questions.ts';

export type { Distribution, ExperimentResult, IncidentSummary, MeasureSummary, Sample } from '#scenario';

export interface OpenExperiment {
  readonly source: string;
  readonly file: ExperimentFile;
  /** The built-in experiment that this one equals, apart from its number of runs. */
  readonly builtIn: BuiltIn | undefined;
  /** The steps are those of a built-in experiment or question, so the meaning of each measure is known. */
  readonly hasKnownSteps: boolean;
  readonly question: Question | undefined;
}

export interface InvalidExperiment {
  readonly source: string;
  readonly problems: readonly FileProblem[];
}

/** Returns the steps of a text that Flotilla wrote, without their steady client, keys, quoted texts and times, except for a time over which it counts. */
function stepsIn(source: string): string | undefined {
  return /^steps:\n(.*?)(?:^zh:|(?!.))/ms
    .exec(source)?.[1]
    ?.replace(/ *write-every \S+\n|[\d.]+m?s\b(?!: measure elections|: fail .*\n *measure elections)|(?<=put )\S+|"[^"]*"/g, '')
    .trim();
}

const KNOWN_STEPS = [
  ...BUILT_IN.map(({ source }) => source),
  ...QUESTIONS.map((each) => questionSource(each, NEW_CLUSTER, EXPERIMENTS_EN)),
  ...BUILT_IN.map(({ source }) => source.replace(/only [^:]*: (link)/, '$1')),
  // Links of 1.1.0 and earlier count needless elections in this way.
  'steps:\n  when established leader: let before = establishedTerm\n  after 10s: measure elections = term - before',
].map(stepsIn);

/** `experiment` is the id of a built-in experiment, or a text. Throws a RangeError if `runs` is invalid. */
export function openExperiment(experiment: string, runs?: number): OpenExperiment | InvalidExperiment {
  const written = builtInNamed(experiment)?.source ?? experiment;
  const read = readExperiment(written);
  if (!read.ok) return { source: written, problems: read.problems };
  const file = withRuns(read.file, runs);
  const source = runs === undefined ? written : withRunsLine(written, runs);
  const builtIn = BUILT_IN.find((each) => each.source.replace(/^runs: \d+/m, `runs: ${file.experiment.runs}`) === source);
  const known = KNOWN_STEPS.indexOf(stepsIn(source));
  return { source, file, builtIn, hasKnownSteps: known >= 0, question: QUESTIONS[known - BUILT_IN.length] };
}

/** The work above which a link asks before it starts, in short runs of five nodes. */
const LARGE = 10_000;
/** So many heartbeat intervals or steps take about as long as one short run. */
const SHORT_RUN = 50;

/** Estimates the work from the number of runs, the size of the clusters, and the steps with their fixed waits. */
export function isLarge({ experiment, steps: common }: ExperimentFile): boolean {
  const work = experiment.variants.reduce((total, { cluster, steps = common }) => {
    const waited = steps.reduce((sum, { moment }) => {
      if (moment.type === 'at') return Math.max(sum, moment.time);
      return sum + ('upTo' in moment ? (moment.upTo ?? 0) : 'micros' in moment ? moment.micros : 0);
    }, 0);
    const size = Math.max(1, (cluster.voters + cluster.learners) / 5);
    const length = Math.max(1, (waited / (cluster.tick * cluster.heartbeatTick) + steps.length) / SHORT_RUN);
    return total + size * size * length * Math.max(1, cluster.regions.length) * (cluster.etcd ? 4 : 1);
  }, 0);
  return work * experiment.runs > LARGE;
}
