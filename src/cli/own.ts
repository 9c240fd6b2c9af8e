/** `flotilla own`: checks a user's implementation of Raft, or writes a skeleton for one. */
import { writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import type { CheckOptions, StageResult } from '#features/own-raft/core/check/check.ts';
import { ALL_STAGES, SNAPSHOT_STAGE } from '#features/own-raft/core/check/stages.ts';
import { SKELETONS } from '#features/own-raft/skeletons.ts';
import { OWN_EN } from '#features/own-raft/text/en.ts';
import { INPUT_WORDS, InputError, openInput } from '#input';
import { sourcesOfPaths } from '#input/node';
import {
  type Arguments,
  atMost,
  type CommandSpec,
  JSON_OPTION,
  messageOf,
  programName,
  rejectWith,
  runCommand,
  UsageError,
  wholeNumber,
} from './command.ts';
import type { Installation, Subcommand } from './main.ts';
import { type GradescopeResults, scoredResults, unscoredResults } from './own-gradescope.ts';
import { describeReport, foundText, jsonOf, progressLine, reportText, stageLine } from './own-report.ts';
import { checkOnThread, type ProgramSource, runCheck } from './own-runner.ts';
import { printable, type Terminal } from './terminal.ts';

const SPEC = {
  name: 'own',
  summary: 'Checks your own implementation of Raft against Figure 2 of the paper.',
  forms: ['FILE [options]', '--exec COMMAND [options]', '--init typescript|python|go [FILE]'],
  options: {
    exec: {
      type: 'string',
      value: 'COMMAND',
      about: 'checks a program in any language that speaks the JSON-lines protocol; it runs without a sandbox',
    },
    init: { type: 'boolean', about: 'writes a skeleton, by default to raft.ts, raft.py or raft.go' },
    stage: {
      type: 'string',
      value: 'N',
      about: 'runs only this stage: 1 election, 2 replication, 3 bad network, 4 crashes, 5 everything, 6 snapshots',
    },
    snapshots: { type: 'boolean', about: 'adds stage 6, for a program that has the snapshots of section 7' },
    runs: { type: 'string', value: 'N', about: 'the number of runs of each stage (default: 10, 10, 40, 40, 200 and 60)' },
    seed: { type: 'string', value: 'N', default: '1', about: 'selects the runs' },
    'allow-departures': { type: 'boolean', about: 'makes a departure from Figure 2 a warning, if no harm follows' },
    'all-stages': { type: 'boolean', about: 'runs and reports the later stages after one has failed' },
    gradescope: {
      type: 'string',
      value: 'FILE',
      about: 'also writes Gradescope’s results.json, with 20 points for each stage; implies --all-stages',
    },
    trace: { type: 'boolean', about: 'lists the reported run step by step, with its prints' },
    threads: {
      type: 'string',
      value: 'T',
      about: 'the number of threads (default: one per core, at most 16); the report does not depend on it',
    },
    json: JSON_OPTION,
  },
  details: () => 'FILE is JavaScript or TypeScript, and runs in a sandbox. docs/own-raft.md describes the interface and the protocol.',
  exitCodes: { 0: 'no violation was found', 1: 'a stage failed' },
} as const satisfies CommandSpec;

/** Each thread has its own sandbox or process, and a check has only a few hundred runs. */
const MOST_THREADS = 16;
/** The largest program, in bytes. */
const SOURCE_BYTES = 16 * 1_048_576;

/** The program cannot be checked at all. Reported in one sentence with exit code 2. */
class CannotRun extends Error {
  /** What the program wrote to standard error. The terminal has already shown it. */
  readonly output: string;

  constructor(message: string, output = '') {
    super(printable(message));
    this.output = output.trim();
  }
}

function run(args: readonly string[], terminal: Terminal, installation: Installation): Promise<number> {
  const split = args.flatMap((arg) => (arg.startsWith('--init=') ? ['--init', arg.slice('--init='.length)] : arg));
  return runCommand(SPEC, split, terminal, async (parsed) => {
    try {
      return parsed.values.init ? init(parsed, terminal) : await checkProgram(parsed, terminal, installation);
    } catch (error) {
      if (!(error instanceof CannotRun)) throw error;
      const { message, output } = error;
      if (!parsed.values.init) writeResults(parsed.values.gradescope, unscoredResults(optionsOf(parsed), `${message}\n${output}`.trim()));
      if (parsed.values.json) terminal.say(JSON.stringify({ passed: false, error: message, output: output || undefined }));
      else terminal.complain(error.message);
      return 2;
    }
  });
}

function init({ positionals, given, values }: Arguments<typeof SPEC.options>, terminal: Terminal): number {
  rejectWith(
    'init',
    ['exec', 'stage', 'snapshots', 'runs', 'seed', 'allow-departures', 'all-stages', 'gradescope', 'trace', 'threads'],
    given,
  );
  const [first = 'typescript', second] = positionals;
  const named = SKELETONS.find(({ language, extension }) => [language, extension].includes(first.toLowerCase()));
  const skeleton = named ?? SKELETONS.find(({ extension }) => first.endsWith(`.${extension}`));
  if (skeleton === undefined)
    throw new UsageError(`--init ${first}: typescript, python or go is needed, or a file name that ends in .ts, .py or .go.`);
  atMost(named === undefined ? 1 : 2, positionals);
  const file = named === undefined ? first : (second ?? `raft.${skeleton.extension}`);
  try {
    writeFileSync(file, skeleton.text, { flag: 'wx' });
  } catch (error) {
    throw new CannotRun(
      (error as NodeJS.ErrnoException).code === 'EEXIST' ? `${file} already exists, and is left as it is.` : messageOf(error),
    );
  }
  const command = skeleton.command(programName('own', terminal), file);
  terminal.say(values.json ? JSON.stringify({ file, command }) : `Wrote ${file}. Fill in its handlers, and check it with:\n  ${command}`);
  return 0;
}

async function checkProgram(parsed: Arguments<typeof SPEC.options>, terminal: Terminal, installation: Installation): Promise<number> {
  const { json, exec, gradescope, trace = false } = parsed.values;
  const options = optionsOf(parsed);
  const threads = wholeNumber(parsed.values.threads ?? `${Math.min(availableParallelism(), MOST_THREADS)}`, '--threads', 1);
  // A grader whose time runs out still finds a file, and a path that cannot be written shows at once.
  writeResults(gradescope, unscoredResults(options, 'The check did not finish.'));
  let said = 0;
  const announced = new Set<string>();
  const sayStages = (stages: readonly StageResult[]): void => {
    for (; !json && said < stages.length; said++) terminal.say(stageLine(stages[said] as StageResult));
  };
  const outcome = await runCheck(await sourceOf(parsed), options, threads, installation, (progress) => {
    sayStages(progress.stages);
    const found = json ? undefined : foundText(progress);
    if (found !== undefined && !announced.has(found)) {
      announced.add(found);
      terminal.say(printable(found));
    }
    terminal.progress?.(progressLine(progress));
  });
  if ('exited' in outcome) throw new CannotRun(`The command '${exec}' ended before its first answer (${outcome.exited}).`, outcome.errors);
  if ('problem' in outcome)
    throw new CannotRun(`${parsed.positionals[0]}: ${OWN_EN.sourceProblem(outcome.problem.line, outcome.problem.text)}`);
  const report = await describeReport(outcome.report, trace);
  sayStages(report.stages);
  if (json) terminal.say(JSON.stringify(jsonOf(report, options)));
  else terminal.say(printable(reportText(report, options, terminal.programName === undefined ? 'npm start' : 'flotilla')));
  if (!json && options.stages === undefined && report.failure === undefined)
    terminal.say('Snapshots were not checked. If the program has them, add --snapshots.');
  writeResults(gradescope, scoredResults(options, report));
  return report.failure === undefined ? 0 : 1;
}

function writeResults(path: string | undefined, results: GradescopeResults): void {
  try {
    if (path !== undefined) writeFileSync(path, `${JSON.stringify(results, undefined, 2)}\n`);
  } catch (error) {
    throw new UsageError(`--gradescope ${path}: ${messageOf(error)}`);
  }
}

function optionsOf({ values }: Arguments<typeof SPEC.options>): CheckOptions {
  const { stage, runs, seed, snapshots } = values;
  const only = ALL_STAGES.find((each) => `${each}` === stage);
  if (stage !== undefined && only === undefined) throw new UsageError(`--stage ${stage}: a number from 1 to 6 is needed.`);
  if (snapshots && only !== undefined && only !== SNAPSHOT_STAGE)
    throw new UsageError(`--snapshots adds stage 6, but --stage ${stage} runs only stage ${stage}.`);
  if (wholeNumber(seed, '--seed', 0) > 0xffff_ffff) throw new UsageError(`--seed ${seed}: at most ${0xffff_ffff} is allowed.`);
  return {
    stages: only === undefined ? (snapshots ? ALL_STAGES : undefined) : [only],
    runs: runs === undefined ? undefined : wholeNumber(runs, '--runs', 1),
    seed: Number(seed),
    departures: values['allow-departures'] ? 'warn' : 'fail',
    allStages: values['all-stages'] === true || values.gradescope !== undefined,
  };
}

async function sourceOf({ values: { exec }, positionals }: Arguments<typeof SPEC.options>): Promise<ProgramSource> {
  atMost(exec === undefined ? 1 : 0, positionals);
  if (exec?.trim() === '') throw new UsageError('--exec needs a command.');
  if (exec !== undefined) return { exec };
  const [file] = positionals;
  if (file === undefined) throw new UsageError('Give a JavaScript or TypeScript file, or --exec, or --init.');
  if (/\.(py|go)$/.test(file)) throw new UsageError(`${file} is not JavaScript or TypeScript. Give the command that runs it with --exec.`);
  try {
    const { files, skipped } = await openInput(await sourcesOfPaths([file]));
    const [[only], [problem]] = [files, skipped];
    if (only !== undefined && files.length === 1) return { source: await only.readText(SOURCE_BYTES) };
    throw new CannotRun(problem === undefined ? `${file} cannot be read: one file is needed.` : INPUT_WORDS.en.problem(problem));
  } catch (error) {
    throw error instanceof InputError ? new CannotRun(INPUT_WORDS.en.problem(error.problem)) : error;
  }
}

export const COMMAND: Subcommand = { spec: SPEC, run, runThread: checkOnThread };
