/** The stages of `npm test`, and which of them a set of options selects. */
import { readdirSync } from 'node:fs';
import { resolve } from 'node:path';
import { readPlaywright } from './reports.mjs';

const node = (script, ...args) => [process.execPath, resolve(import.meta.dirname, '../..', script), ...args];
const vitest = (project) =>
  node(
    'node_modules/vitest/vitest.mjs',
    'run',
    `--project=${project}`,
    '--reporter=default',
    '--reporter=./scripts/testing/vitest-reporter.mjs',
  );

/**
 * - `byDefault`: the stage's further arguments in the default tier. A stage without them is not part of that tier.
 * - `servesOnly`: `--only` with that name runs this stage too.
 * - `report`: its file in test-results. `read` converts it, unless vitest-reporter.mjs wrote it.
 */
export const STAGES = [
  { name: 'check', command: node('scripts/check.mjs'), byDefault: [] },
  { name: 'unit', command: vitest('node'), env: { FLOTILLA_QUICK: 'yes' }, report: 'node.json', byDefault: [] },
  {
    name: 'slow',
    command: vitest('node'),
    env: { FLOTILLA_SLOW: 'yes' },
    servesOnly: 'unit',
    report: 'slow.json',
  },
  { name: 'build', command: node('node_modules/vite/bin/vite.js', 'build', '--logLevel=warn'), servesOnly: 'e2e', byDefault: [] },
  { name: 'browser', command: vitest('browser'), report: 'browser.json', needsBrowser: true },
  {
    name: 'e2e',
    command: node('node_modules/playwright/cli.js', 'test', '--config=e2e/playwright.config.ts'),
    report: 'e2e.json',
    read: readPlaywright,
    needsBrowser: true,
    needsEngines: true,
    byDefault: ['e2e/smoke/'],
  },
];

const withArguments = (stage, args) => ({ ...stage, command: [...stage.command, ...args] });

/** Returns the stages that have a test in a folder, each limited to it. `folder` is a path from the project's root. */
function stagesOfFolder(folder) {
  const files = readdirSync(resolve(import.meta.dirname, '../..', folder), { recursive: true });
  const fileNames = { unit: /(?<!\.browser)\.test\.ts$/, browser: /\.browser\.test\.ts$/, build: /\.spec\.ts$/, e2e: /\.spec\.ts$/ };
  const stages = STAGES.filter(({ name }) => files.some((file) => fileNames[name]?.test(file)));
  if (stages.length === 0) throw new Error(`${folder} has no tests.`);
  // Without its variable, the unit stage includes the slow files.
  return stages.map((stage) => (stage.report === undefined ? stage : withArguments({ ...stage, env: {} }, [`${folder}/`])));
}

/** Returns the stages to run, each with its whole command. */
export function selectStages({ quick, only, shard, ci, folder, isUnfiltered }) {
  if (ci) return STAGES.map((stage) => ({ ...stage, env: { ...stage.env, FLOTILLA_OMIT_LONG_TESTS: 'yes' } }));
  if (folder !== undefined) return stagesOfFolder(folder);
  if (quick) return STAGES.filter(({ name }) => name === 'check' || name === 'unit');
  if (!isUnfiltered) return STAGES.filter(({ byDefault }) => byDefault).map((stage) => withArguments(stage, stage.byDefault));
  const stages = STAGES.filter(({ name, servesOnly }) => only === undefined || only === name || only === servesOnly);
  if (shard === undefined) return stages;
  return stages
    .filter(({ name }) => name !== 'check' || shard.startsWith('1/'))
    .map((stage) => (stage.report === undefined ? stage : withArguments(stage, [`--shard=${shard}`])));
}

/** Returns the command that runs one stage again with the same tests and inputs. `seed` is the value of FLOTILLA_SEED. */
export function repeatCommand(stage, { all, shard }, seed) {
  const options = [all && '--all', shard !== undefined && `--shard=${shard}`, `--only=${stage}`].filter(Boolean);
  return `FLOTILLA_SEED=${seed} npm test -- ${options.join(' ')}`;
}
