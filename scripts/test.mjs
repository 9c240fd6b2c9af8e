/**
 * `npm test`: runs every stage, then prints one line with the total counts. See HELP for the options.
 *
 * A failed stage counts as at least one failure, even if it has no tests or all of them passed (a file may fail to load).
 */
import { spawn, spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import { parseArgs } from 'node:util';
import { ensureBrowser } from './testing/find-browser.mjs';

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

const countVitest = (report) => ({
  passed: report.numPassedTests,
  failed: report.numFailedTests,
  skipped: report.numPendingTests + report.numTodoTests,
});
const countPlaywright = ({ stats }) => ({ passed: stats.expected, failed: stats.unexpected + stats.flaky, skipped: stats.skipped });

const STAGES = [
  { name: 'check', command: node('scripts/check.mjs') },
  { name: 'unit', command: vitest('node'), env: { FLOTILLA_QUICK: 'yes' }, report: 'node.json', count: countVitest },
  {
    name: 'slow',
    command: vitest('node', 'slow').with(0, process.env.FLOTILLA_SLOW_TESTS_NODE || process.execPath),
    env: { FLOTILLA_SLOW: 'yes' },
    for: ['unit'],
    report: 'slow.json',
    count: countVitest,
  },
  { name: 'browser', command: vitest('browser'), report: 'browser.json', count: countVitest, needsBrowser: true },
  { name: 'build', command: node('node_modules/vite/bin/vite.js', 'build', '--logLevel=warn'), for: ['e2e'] },
  {
    name: 'e2e',
    command: node('node_modules/playwright/cli.js', 'test', '--config=e2e/playwright.config.ts'),
    report: 'e2e.json',
    count: countPlaywright,
    needsBrowser: true,
    needsEngines: true,
  },
];

const QUICK_STAGES = STAGES.slice(0, 2);

const STAGE_NAMES = STAGES.map(({ name }) => name);

const HELP = `Usage: npm test -- [options]

Runs these stages in order: ${STAGE_NAMES.join(', ')}. The last line is "N passed, N failed".
If no browser is found, says so and installs Chromium; on a terminal it asks first.

Options:
  --only STAGE       run one stage (unit includes slow; e2e builds first)
  --quick            run check, and the unit tests that need no browser, real server or long campaign
  --no-install       never install a browser; fail if a stage needs one and there is none
  --install-engines  try to install Firefox and WebKit with apt-get, for the cross-browser tests
  --whole-campaigns  run the chaos campaigns at ten times their size, as CI does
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
      quick: flag,
      'no-install': flag,
      'install-engines': flag,
      'whole-campaigns': flag,
      help: { ...flag, short: 'h' },
    },
  });
  if (values.only !== undefined && !STAGE_NAMES.includes(values.only)) throw new Error(`--only is one of ${STAGE_NAMES.join(', ')}.`);
  if (values.quick && (values.only !== undefined || values['whole-campaigns'] || values['install-engines']))
    throw new Error('--quick cannot be combined with --only, --whole-campaigns or --install-engines.');
  if (values['no-install'] && values['install-engines']) throw new Error('--no-install and --install-engines contradict each other.');
  return values;
}

/** Goes on beside the stages that need no engine. Gives what waits for its end, and prints what it said. */
function installEngines() {
  const [program, args] = node('scripts/testing/find-engines.mjs');
  const child = spawn(program, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  const said = text(child.stdout);
  return async () => process.stdout.write(await said);
}

function counted(stage) {
  try {
    return stage.count(JSON.parse(readFileSync(resolve(results, stage.report), 'utf8')));
  } catch {
    // No report: the stage ended before its first test.
    return { passed: 0, failed: 0, skipped: 0 };
  }
}

/** Of all stages. */
const BEGAN = performance.now();
const minutes = (from) => `${((performance.now() - from) / 60_000).toFixed(1)} min`;

function run(stage, place, { length }) {
  console.log(`\n── ${stage.name}: stage ${place + 1} of ${length}, after ${minutes(BEGAN)}`);
  const began = performance.now();
  const [program, args] = stage.command;
  const { status } = spawnSync(program, args, { cwd: root, stdio: 'inherit', env: { ...process.env, ...stage.env } });
  const counts = stage.count === undefined ? { passed: 0, failed: 0, skipped: 0 } : counted(stage);
  const failed = status !== 0 && counts.failed === 0 ? 1 : counts.failed;
  return { name: stage.name, ...counts, failed, seconds: (performance.now() - began) / 1000 };
}

function summary(outcomes) {
  const total = (key) => outcomes.reduce((sum, outcome) => sum + outcome[key], 0);
  console.log('');
  for (const { name, passed, failed, skipped, seconds } of outcomes) {
    const tests = passed + failed + skipped > 0 ? `${passed} passed, ${failed} failed, ${skipped} skipped` : 'passed';
    console.log(`${failed > 0 ? '✗' : '✓'} ${name.padEnd(8)} ${tests} (${seconds.toFixed(1)} s)`);
  }
  const skipped = total('skipped');
  console.log(`\n${total('passed')} passed, ${total('failed')} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`);
  return total('failed');
}

async function runStages(options) {
  const stages = (options.quick ? QUICK_STAGES : STAGES).filter(({ name, for: others }) =>
    [undefined, name, ...(others ?? [])].includes(options.only),
  );
  if (options['whole-campaigns']) process.env.FLOTILLA_WHOLE_CAMPAIGNS = 'yes';
  if (stages.some((stage) => stage.needsBrowser)) ensureBrowser({ mayInstall: !options['no-install'] });
  // Reports of an earlier run must never be counted for this one.
  rmSync(results, { recursive: true, force: true });
  mkdirSync(results, { recursive: true });
  const installed = options['install-engines'] && stages.some((stage) => stage.needsEngines) ? installEngines() : undefined;
  const outcomes = [];
  for (const [place, stage] of stages.entries()) {
    if (stage.needsEngines) await installed?.();
    outcomes.push(run(stage, place, stages));
  }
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
