/**
 * Mutation testing: the source is changed in thousands of small ways, one at a time, and the tests that reach the place run.
 *
 * `npm run mutants [-- --concurrency N] [--sample N [--seed S]] [PLACE…]`: PLACEs are names in src/raft (`config.ts`), or files and folders with their
 * layer (`node/process.ts`, `sim/network`, `session`); default: all of src/raft. With --sample only N lines by chance are changed: five to fifteen
 * minutes for 30 of them on a machine that does nothing else, where a whole layer takes hours. Says of each mutant that survives where it is as soon
 * as it is known; at the end those that are not listed in equivalent-mutants.json, and the share killed; fails if there is such a
 * survivor. No part of `npm run check`.
 */
import { execSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { placesOf, SCOPES } from './mutant-scopes.mjs';

const root = resolve(import.meta.dirname, '../..');
const source = resolve(root, 'src');
const LAYERS = ['raft', 'node', 'wal', 'sim', 'scenario', 'proof', 'session'];
/** Tested by runs of many clusters, or checks themselves, or tables: they are changed only if they are named. */
const APART = /\/(?:groups|regions|conformance|check|presets|course)\//;
const USAGE = `npm run mutants -- [--concurrency N] [--sample N [--seed S]] [--scope faults | PLACE…]

Runs mutation tests, after installing Stryker if it is missing.
PLACE is a file of src/raft, or a file or folder with its layer (sim/network); the default is all of src/raft.
--scope faults mutates all code for crashes, pauses, links and snapshots in node and sim.
--sample mutates only N random lines. Exit codes: 0 every mutant is killed or listed as equivalent, 1 otherwise.`;
if (process.argv.includes('--help') || process.argv.includes('-h')) {
  console.log(USAGE);
  process.exit(0);
}
const {
  values: { scope, ...values },
  positionals,
} = parseArgs({
  options: {
    scope: { type: 'string' },
    concurrency: { type: 'string', default: '1' },
    sample: { type: 'string', default: '0' },
    seed: { type: 'string', default: '1' },
  },
  allowPositionals: true,
});
for (const [name, text] of Object.entries(values)) {
  if (/^\d+$/.test(text)) continue;
  console.error(`--${name} ${text}: a whole number is needed.\n\n${USAGE}`);
  process.exit(1);
}
if (scope !== undefined && (!Object.hasOwn(SCOPES, scope) || positionals.length > 0 || Number(values.sample) > 0)) {
  console.error(`--scope takes one of: ${Object.keys(SCOPES).join(', ')}. It cannot be combined with places or --sample.\n\n${USAGE}`);
  process.exit(1);
}
/** Paths under src. A scope covers only parts of its files, so it lists none. */
const files = scope !== undefined ? [] : positionals.length > 0 ? positionals.flatMap(named) : sourcesOf('raft');
const wholeOrSampled = Number(values.sample) > 0 ? linesByChance(Number(values.sample)) : files;
const places = scope === undefined ? wholeOrSampled : placesOf(SCOPES[scope], source);
if (scope !== undefined) process.env.MUTANTS_OWN_TESTS = '1';

function named(file) {
  const inSource = file.replace(/^src\//, '').replace(/\/$/, '');
  const found = LAYERS.includes(inSource) || inSource.includes('/') ? inSource : `raft/${inSource}`;
  if (!LAYERS.includes(found.split('/')[0]) || !existsSync(resolve(source, found)))
    throw new Error(`${file} is no file or folder of ${LAYERS.join(', ')}`);
  return found.endsWith('.ts') ? found : sourcesOf(found);
}

/** With those in its rooms. Broken rules (breaks.ts) are mutants themselves. */
function sourcesOf(folder) {
  return readdirSync(resolve(source, folder), { recursive: true })
    .filter((file) => file.endsWith('.ts') && !/\.(test|testkit)\.ts$/.test(file) && file !== 'breaks.ts')
    .sort()
    .map((file) => `${folder}/${file}`)
    .filter((file) => APART.test(`${folder}/`) || !APART.test(file));
}

/** `FILE:LINE-LINE`: the same ones for the same seed, as long as the lines stay where they are. */
function linesByChance(count) {
  const rank = (place) => createHash('sha256').update(`${values.seed} ${place}`).digest('hex');
  const all = files.flatMap((file) =>
    readFileSync(resolve(source, file), 'utf8')
      .split('\n')
      .flatMap((line, i) => (canChange(line) ? [`${file}:${i + 1}-${i + 1}`] : [])),
  );
  return all.sort((a, b) => rank(a).localeCompare(rank(b))).slice(0, count);
}

/** No comment, import, type, nor a line without an operator, a condition or a word in quotes. */
function canChange(line) {
  if (/^\s*(\/?\*|\/\/|import |export \{|export type |type |interface |\||(readonly )?\w+\??: [^=]*;$)/.test(line)) return false;
  return /[-+*%!?]|[^=]=== | [<>]=? |&&|\|\||'|`|\b(if|true|false)\b/.test(line);
}

/** One line, short, without the quotes that would end it in a list. */
function inline(code) {
  return code.replace(/\s+/g, ' ').replaceAll('`', "'").trim().slice(0, 90);
}

/** Returns the keys of the mutants that cannot change behaviour. The list gives the reason for each, by file under src. */
function equivalents() {
  const byFile = JSON.parse(readFileSync(resolve(import.meta.dirname, 'equivalent-mutants.json'), 'utf8'));
  return new Set(
    Object.entries(byFile).flatMap(([file, mutants]) => mutants.map(({ code, replacement }) => keyOf(file, code, replacement))),
  );
}

function keyOf(file, code, replacement) {
  return `${file}: \`${code}\` → \`${replacement}\``;
}

/** The code that a mutant replaces. */
function codeAt(source, { start, end }) {
  const lines = source.split('\n').slice(start.line, end.line + 1);
  lines[lines.length - 1] = lines[lines.length - 1].slice(0, end.column);
  lines[0] = lines[0].slice(start.column);
  return lines.join('\n');
}

function describe(mutant) {
  const file = relative(source, resolve(root, mutant.fileName)).replace(/^.*src\//, '');
  const zeroBased = ({ line, column }) => ({ line: line - 1, column: column - 1 });
  const code = codeAt(readFileSync(resolve(source, file), 'utf8'), {
    start: zeroBased(mutant.location.start),
    end: zeroBased(mutant.location.end),
  });
  return { file, line: mutant.location.start.line, key: keyOf(file, inline(code), inline(mutant.replacement)), code };
}

/** The end of a switch over a union: the compiler has proved that nothing comes there. */
function isUnreachable(code) {
  return /^default:\s*return assertNever\([^)]*\);$/.test(code.trim());
}

// Tests run in a sandbox, where a relative path would name another folder.
const external = process.env.FLOTILLA_EXTERNAL_DATA;
if (external) process.env.FLOTILLA_EXTERNAL_DATA = resolve(root, external);
else console.warn("FLOTILLA_EXTERNAL_DATA is unset: mutants that only etcd's own transcripts kill will survive. See recordings/README.md.");

/** Stryker is not a dependency, because it would add half as many packages again to every `npm ci`. */
async function loadStryker() {
  const packages = ['@stryker-mutator/core', '@stryker-mutator/vitest-runner'];
  if (!packages.every((name) => existsSync(resolve(root, 'node_modules', name)))) {
    const command = `npm install --no-save --ignore-scripts --no-audit --no-fund ${packages.map((name) => `${name}@9.6.1`).join(' ')}`;
    console.error(`Installing Stryker: ${command}`);
    execSync(command, { cwd: root, stdio: 'inherit' });
  }
  return import(packages[0]);
}

const { Stryker } = await loadStryker();

/** Tests the mutants of one layer's files, and returns their results. */
async function mutantsOf(layer) {
  const own = places.filter((place) => place.startsWith(`${layer}/`));
  if (own.length === 0) return [];
  // Read by mutants.vitest.ts, in processes of their own.
  process.env.MUTANTS_LAYER = layer;
  return new Stryker({
    testRunner: 'vitest',
    plugins: ['@stryker-mutator/vitest-runner', resolve(import.meta.dirname, 'mutants-told.mjs')],
    vitest: { configFile: 'scripts/testing/mutants.vitest.ts' },
    coverageAnalysis: 'perTest',
    // Their modules are loaded once for all tests: what is worked out then cannot be changed later.
    ignoreStatic: layer !== 'raft',
    mutate: own.map((file) => `src/${file}`),
    ignorePatterns: ['**', '!package.json', '!scripts/testing/mutants.vitest.ts', '!scripts/build/**', '!src/**', '!recordings/**'],
    concurrency: Number(values.concurrency),
    dryRunTimeoutMinutes: 60,
    // Beside the time that the tests take: on a busy machine a mutant must not count as killed for being slow. One that never ends is known by
    // how often it comes by.
    timeoutMS: 300_000,
    // A mutant that allocates without end must run out of heap, which is known as a kill, before it runs into a limit that is not.
    testRunnerNodeArgs: ['--max-old-space-size=1024'],
    reporters: ['told', process.stdout.isTTY ? 'progress' : 'progress-append-only'],
    tempDirName: '.stryker-tmp',
    allowConsoleColors: false,
  }).runMutationTest();
}

const results = [];
for (const layer of LAYERS) results.push(...(await mutantsOf(layer)));

const listed = equivalents();
const seen = new Set();
const open = [];
let [killed, timeouts, equivalent] = [0, 0, 0];
for (const result of results) {
  if (result.status === 'Killed' || result.status === 'Timeout') {
    killed++;
    if (result.status === 'Timeout') timeouts++;
    continue;
  }
  if (result.status !== 'Survived' && result.status !== 'NoCoverage') continue;
  const mutant = describe(result);
  if (listed.has(mutant.key) || isUnreachable(mutant.code)) {
    equivalent++;
    seen.add(mutant.key);
  } else open.push(mutant);
}
for (const { line, key } of open) console.log(`survives at line ${line}: ${key}`);
for (const key of Number(values.sample) > 0 ? [] : listed) {
  if (files.some((file) => key.startsWith(`${file}: `)) && !seen.has(key))
    console.log(`listed as equivalent, but does not survive: ${key}`);
}
const share = ((100 * killed) / Math.max(1, killed + open.length)).toFixed(1);
console.log(
  `${killed} killed (${timeouts} of them by the clock), ${open.length} survive, ${equivalent} equivalent: ${share} % of what can be killed is killed`,
);
process.exitCode = open.length === 0 ? 0 : 1;
