/** `flotilla own`: checks a user's implementation of Raft, or writes a skeleton for one. */
import { writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import type { CheckFailure, CheckOptions, CheckProgress, StageResult } from '#features/own-raft/core/check/check.ts';
import { STAGES, type Stage } from '#features/own-raft/core/check/stages.ts';
import { SKELETONS } from '#features/own-raft/skeletons.ts';
import { OWN_EN } from '#features/own-raft/text/en.ts';
import { type CallSummary, summarizeCall } from '#features/own-raft/view/call-summary.ts';
import { isStall, verdictText } from '#features/own-raft/view/verdict-text.ts';
import { fetchProgram } from '#programs';
import { encodeLink, loadRunOptions, runScenario } from '#scenario';
import { EN } from '#view/text';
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
import { checkOnThread, type ProgramSource, runCheck } from './own-runner.ts';
import type { Terminal } from './terminal.ts';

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
    stage: { type: 'string', value: 'N', about: 'runs only this stage: 1 election, 2 replication, 3 bad network, 4 crashes, 5 everything' },
    runs: { type: 'string', value: 'N', about: 'the number of runs of each stage (default: 10, 10, 40, 40 and 200)' },
    seed: { type: 'string', value: 'N', default: '1', about: 'selects the runs' },
    json: JSON_OPTION,
  },
  details: () => 'FILE is JavaScript or TypeScript, and runs in a sandbox. docs/own-raft.md describes the interface and the protocol.',
  exitCodes: { 0: 'no violation was found', 1: 'a stage failed' },
} as const satisfies CommandSpec;

/** Where `flotilla serve` shows the page by default. */
const LOCAL_PAGE = 'http://127.0.0.1:8090/';

/** The program cannot be checked at all. Reported in one sentence with exit code 2. */
class CannotRun extends Error {}

function run(args: readonly string[], terminal: Terminal, installation: Installation): Promise<number> {
  const split = args.flatMap((arg) => (arg.startsWith('--init=') ? ['--init', arg.slice('--init='.length)] : arg));
  return runCommand(SPEC, split, terminal, async (parsed) => {
    try {
      return parsed.values.init ? init(parsed, terminal) : await checkProgram(parsed, terminal, installation);
    } catch (error) {
      if (!(error instanceof CannotRun)) throw error;
      if (parsed.values.json) terminal.say(JSON.stringify({ passed: false, error: error.message }));
      else terminal.complain(error.message);
      return 2;
    }
  });
}

function init({ positionals, given, values }: Arguments<typeof SPEC.options>, terminal: Terminal): number {
  rejectWith('init', ['exec', 'stage', 'runs', 'seed'], given);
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
  const { json, exec } = parsed.values;
  const options = optionsOf(parsed);
  let said = 0;
  const sayStages = (stages: readonly StageResult[]): void => {
    for (; !json && said < stages.length; said++) terminal.say(stageLine(stages[said] as StageResult));
  };
  const outcome = await runCheck(await sourceOf(parsed), options, installation, (progress) => {
    sayStages(progress.stages);
    terminal.progress?.(progressLine(progress));
  });
  if ('exited' in outcome) throw new CannotRun(`The command '${exec}' ended before its first answer (${outcome.exited}).`);
  if ('problem' in outcome)
    throw new CannotRun(`${parsed.positionals[0]}: ${OWN_EN.sourceProblem(outcome.problem.line, outcome.problem.text)}`);
  const { stages } = outcome.report;
  const failure = outcome.report.failure && (await describe(outcome.report.failure));
  sayStages(stages);
  if (json) {
    const named = stages.map((result) => ({ ...result, name: OWN_EN.stages[result.stage] }));
    terminal.say(JSON.stringify({ passed: failure === undefined, seed: options.seed, stages: named, failure: failure ?? null }));
  } else if (failure !== undefined) {
    terminal.say(failureLines(failure, terminal.programName === undefined ? 'npm start' : 'flotilla'));
  }
  return failure === undefined ? 0 : 1;
}

function optionsOf({ values: { stage, runs, seed } }: Arguments<typeof SPEC.options>): CheckOptions {
  const only = STAGES.find((each) => `${each}` === stage);
  if (stage !== undefined && only === undefined) throw new UsageError(`--stage ${stage}: a number from 1 to 5 is needed.`);
  if (wholeNumber(seed, '--seed', 0) > 0xffff_ffff) throw new UsageError(`--seed ${seed}: at most ${0xffff_ffff} is allowed.`);
  return { stages: only && [only], runs: runs === undefined ? undefined : wholeNumber(runs, '--runs', 1), seed: Number(seed) };
}

async function sourceOf({ values: { exec }, positionals }: Arguments<typeof SPEC.options>): Promise<ProgramSource> {
  atMost(exec === undefined ? 1 : 0, positionals);
  if (exec?.trim() === '') throw new UsageError('--exec needs a command.');
  if (exec !== undefined) return { exec };
  const [file] = positionals;
  if (file === undefined) throw new UsageError('Give a JavaScript or TypeScript file, or --exec, or --init.');
  if (/\.(py|go)$/.test(file)) throw new UsageError(`${file} is not JavaScript or TypeScript. Give the command that runs it with --exec.`);
  try {
    return { source: await readFile(file, 'utf8') };
  } catch (error) {
    throw new CannotRun(`${file} cannot be read: ${messageOf(error)}`);
  }
}

function stageName(stage: Stage): string {
  return OWN_EN.stage(stage, OWN_EN.stages[stage]);
}

function stageLine({ stage, passed, runs }: StageResult): string {
  return passed ? `✓ ${stageName(stage)}: ${OWN_EN.passed(runs)}` : `✗ ${stageName(stage)}: ${OWN_EN.failed(runs)}`;
}

function progressLine({ stage, runs, of, steps }: CheckProgress): string {
  return `${stageName(stage)}: ${steps === undefined ? OWN_EN.running(runs, of) : OWN_EN.shrinking(steps)}`;
}

/** The field `failure` of the JSON output. */
interface FailureReport {
  readonly stage: number;
  readonly rule: string;
  readonly title: string;
  readonly message: string;
  readonly source: string | undefined;
  readonly values: string | undefined;
  readonly node: number;
  readonly step: number;
  readonly steps: number;
  readonly call: CallSummary | undefined;
  readonly link: string;
}

async function describe({ verdict, scenario, retry: { steps } }: CheckFailure): Promise<FailureReport> {
  const { stage, rule, node, frame: step } = verdict;
  const frame = runScenario(scenario, step, await loadRunOptions(scenario, fetchProgram)).last;
  const { title, rule: message, source, values } = verdictText({ ...EN, own: OWN_EN }, verdict, frame);
  const call = isStall(verdict) ? undefined : frame.handled?.at(-1);
  const link = await encodeLink({ scenario, step: Math.max(0, step - 1) }, () => undefined);
  return { stage, rule, title, message, source, values, node, step, steps, call: call && summarizeCall(call), link };
}

function failureLines({ title, rule, message, source, values, call, steps, link }: FailureReport, serve: string): string {
  const changes = call?.state.map(({ field, before, after = before }) => `${field}: ${before}${after === before ? '' : ` → ${after}`}`);
  const details = call && [
    '',
    `${call.handler}(${call.arguments.join(', ')})`,
    ...(call.result === undefined ? [] : [`  returned  ${call.result}`]),
    ...call.effects.slice(0, 20).map((effect) => `  called    ${effect}`),
    ...call.printed.slice(0, 20).map((text) => `  printed   ${text}`),
    `  state     ${changes?.join(', ')}`,
  ];
  return [
    '',
    `${title} [${rule}]`,
    source === undefined ? message : `${message} (${source})`,
    ...(values === undefined ? [] : [values]),
    ...(details ?? []),
    '',
    `To see this run of ${steps} ${steps === 1 ? 'step' : 'steps'}, start \`${serve}\` and open this link. It contains none of your code.`,
    LOCAL_PAGE + link,
  ].join('\n');
}

export const COMMAND: Subcommand = { spec: SPEC, run, runThread: checkOnThread };
