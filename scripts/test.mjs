/**
 * `npm test`: runs every stage, then prints one line with the total counts. See HELP for the options.
 *
 * A failed stage counts as at least one failure, even if it has no tests or all of them passed (a file may fail to load).
 */
import { spawn, spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import { parseArgs } from 'node:util';
import { DEFAULT_ARGUMENTS, missingFromReport } from './testing/default-tests.mjs';
import { ensureBrowser, tryBrowser } from './testing/find-browser.mjs';
import { describeMachine } from './testing/machine.mjs';
import { readPlaywright, readVitest } from './testing/reports.mjs';

const root = resolve(import.meta.dirname, '..');
const results = resolve(root, 'test-results');
const node = (script, ...args) => [process.execPath, [resolve(root, script), ...args]];
const vitest = (project, report = project) =>
  node(
    'node_modules/vitest/vitest.mjs',
    'run',
    `--project=${project}`,
    '--reporter=default',
    '--reporter=json',
    `--outputFile.json=test-results/${report}.json`,
  );

const NO_TESTS = { passed: 0, failed: 0, skipped: 0, files: [] };

/** A listed file or a guide without a test counts as a failure. */
function readEndToEnd(report) {
  const counts = readPlaywright(report);
  const missing = missingFromReport(report);
  for (const name of missing) console.error(`No end-to-end test ran for ${name}.`);
  return { ...counts, failed: counts.failed + missing.length };
}

const STAGES = [
  { name: 'check', command: node('scripts/check.mjs') },
  { name: 'unit', command: vitest('node'), env: { FLOTILLA_QUICK: 'yes' }, report: 'node.json', read: readVitest },
  {
    name: 'slow',
    command: vitest('node', 'slow').with(0, process.env.FLOTILLA_SLOW_TESTS_NODE || process.execPath),
    env: { FLOTILLA_SLOW: 'yes' },
    for: ['unit'],
    report: 'slow.json',
    read: readVitest,
  },
  { name: 'build', command: node('node_modules/vite/bin/vite.js', 'build', '--logLevel=warn'), for: ['e2e'] },
  { name: 'browser', command: vitest('browser'), report: 'browser.json', read: readVitest, needsBrowser: true },
  {
    name: 'e2e',
    command: node('node_modules/playwright/cli.js', 'test', '--config=e2e/playwright.config.ts'),
    report: 'e2e.json',
    read: readEndToEnd,
    needsBrowser: true,
    needsEngines: true,
  },
];

const QUICK_STAGES = STAGES.slice(0, 2);

const STAGE_NAMES = STAGES.map(({ name }) => name);

const HELP = `Usage: npm test -- [options]

Runs these stages in order: ${STAGE_NAMES.join(', ')}. The last line is "N passed, N failed".
Without options, the stages slow, browser and e2e run a selection (scripts/testing/default-tests.txt).
If no browser is found, runs the other stages and then installs Chromium; on a terminal it asks first.

Options:
  --all              run every test, with the chaos campaigns at ten times their size, as before a release
  --only STAGE       run every test of one stage (unit includes slow; e2e builds first)
  --quick            run check, and the unit tests that need no browser, real server or long campaign
  --no-install       never install a browser; fail if a stage needs one and there is none
  --install-engines  try to install Firefox and WebKit with apt-get, and run every test, as CI does
  --whole-campaigns  another name for --all
  -h, --help         print this text

Environment:
  FLOTILLA_CHROMIUM         the browser's executable
  FLOTILLA_SLOW_TESTS_NODE  another Node executable, for the slow unit tests only
  FLOTILLA_EXTERNAL_DATA    a folder of optional test data; without it those tests are skipped (recordings/README.md)

Exit code: 0 if everything passed, otherwise 1.`;

function readOptions() {
  const flag = { type: 'boolean', default: false };
  const { values } = parseArgs({
    options: {
      only: { type: 'string' },
      all: flag,
      quick: flag,
      'no-install': flag,
      'install-engines': flag,
      'whole-campaigns': flag,
      help: { ...flag, short: 'h' },
    },
  });
  if (values.only !== undefined && !STAGE_NAMES.includes(values.only)) throw new Error(`--only is one of ${STAGE_NAMES.join(', ')}.`);
  const all = values.all || values['whole-campaigns'];
  const isUnfiltered = all || values.only !== undefined || values['install-engines'];
  if (values.quick && isUnfiltered)
    throw new Error('--quick cannot be combined with --all, --only, --whole-campaigns or --install-engines.');
  if (values['no-install'] && values['install-engines']) throw new Error('--no-install and --install-engines contradict each other.');
  return { ...values, all, isUnfiltered };
}

/** Installs Firefox and WebKit in the background. Returns a function that waits for the installer and prints its output. */
function installEngines() {
  const [program, args] = node('scripts/testing/find-engines.mjs');
  const child = spawn(program, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  const said = text(child.stdout);
  return async () => process.stdout.write(await said);
}

function counted(stage) {
  try {
    return stage.read(JSON.parse(readFileSync(resolve(results, stage.report), 'utf8')));
  } catch {
    // No report: the stage ended before its first test.
    return NO_TESTS;
  }
}

/** Of all stages. */
const BEGAN = performance.now();
const minutes = (from) => `${((performance.now() - from) / 60_000).toFixed(1)} min`;

function run(stage, selection = []) {
  // The report of an earlier run must never be counted for this one.
  if (stage.report !== undefined) rmSync(resolve(results, stage.report), { force: true });
  const began = performance.now();
  const [program, args] = stage.command;
  const { status } = spawnSync(program, [...args, ...selection], { cwd: root, stdio: 'inherit', env: { ...process.env, ...stage.env } });
  const counts = stage.read === undefined ? NO_TESTS : counted(stage);
  const failed = status !== 0 && counts.failed === 0 ? 1 : counts.failed;
  return { name: stage.name, ...counts, failed, seconds: (performance.now() - began) / 1000 };
}

/** Finds or installs a browser and starts it once. Returns the error message if that fails. */
async function prepareBrowser(options) {
  try {
    ensureBrowser({ mayInstall: !options['no-install'] });
    await tryBrowser();
    return undefined;
  } catch (error) {
    return error.message;
  }
}

/** Stores the time of every file, and prints the ten slowest. */
function reportTimes(outcomes, machine) {
  const files = outcomes.flatMap((outcome) => outcome.files).sort((a, b) => b.millis - a.millis);
  if (files.length === 0) return;
  const lines = files.map(({ path, millis }) => `${(millis / 1000).toFixed(1).padStart(7)} s  ${relative(root, resolve(root, path))}`);
  mkdirSync(results, { recursive: true });
  writeFileSync(resolve(results, 'timings.txt'), [machine, ...lines, ''].join('\n'));
  console.log('\nThe slowest files (test-results/timings.txt has all):');
  console.log([...lines.slice(0, 10), machine].join('\n'));
}

function summary(outcomes) {
  const total = (key) => outcomes.reduce((sum, outcome) => sum + outcome[key], 0);
  console.log('');
  for (const { name, passed, failed, skipped, seconds, problem } of outcomes) {
    const tests = passed + failed + skipped > 0 ? `${passed} passed, ${failed} failed, ${skipped} skipped` : 'passed';
    const result = problem === undefined ? `${tests} (${seconds.toFixed(1)} s)` : `not run. ${problem}`;
    console.log(`${failed > 0 ? '✗' : '✓'} ${name.padEnd(8)} ${result}`);
  }
  const skipped = total('skipped');
  console.log(`\n${total('passed')} passed, ${total('failed')} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`);
  return total('failed');
}

async function runStages(options) {
  const stages = (options.quick ? QUICK_STAGES : STAGES).filter(({ name, for: others }) =>
    [undefined, name, ...(others ?? [])].includes(options.only),
  );
  const machine = describeMachine();
  console.log(machine);
  if (options.all) process.env.FLOTILLA_WHOLE_CAMPAIGNS = 'yes';
  const installed = options['install-engines'] && stages.some((stage) => stage.needsEngines) ? installEngines() : undefined;
  const outcomes = [];
  let problem;
  for (const [place, stage] of stages.entries()) {
    console.log(`\n── ${stage.name}: stage ${place + 1} of ${stages.length}, after ${minutes(BEGAN)}`);
    if (stage === stages.find(({ needsBrowser }) => needsBrowser)) {
      // Only one apt-get can run at a time.
      await installed?.();
      problem = await prepareBrowser(options);
    }
    if (stage.needsBrowser && problem !== undefined) outcomes.push({ name: stage.name, ...NO_TESTS, failed: 1, problem });
    else outcomes.push(run(stage, options.isUnfiltered ? [] : DEFAULT_ARGUMENTS[stage.name]));
  }
  reportTimes(outcomes, machine);
  console.log(`\nall stages: ${minutes(BEGAN)}`);
  if (!process.env.FLOTILLA_EXTERNAL_DATA && stages.some(({ name }) => name === 'unit')) {
    console.log('Tests of optional external data were skipped: FLOTILLA_EXTERNAL_DATA is unset (see recordings/README.md).');
  }
  process.exitCode = summary(outcomes) > 0 ? 1 : 0;
}

try {
  const options = readOptions();
  if (options.help) console.log(HELP);
  else await runStages(options);
} catch (error) {
  console.error(error.message);
  console.log('0 passed, 1 failed');
  process.exitCode = 1;
}
