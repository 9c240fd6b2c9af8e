import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { filesUnder } from '../checks/literals.ts';
import { REASONS_TO_OMIT } from './omitted-in-ci.ts';
import { SLOW_TESTS, slowFilesAfter, unlistedSlowFiles } from './slow-tests.mjs';
import { repeatCommand } from './stages.mjs';

const TESTS = ['src', 'scripts', 'tests'].flatMap((folder) => filesUnder(folder, /\.test\.ts$/)).map((path) => path.replaceAll('\\', '/'));
const matching = (pattern) => TESTS.filter((path) => !path.endsWith('tiers.test.ts') && pattern.test(readFileSync(path, 'utf8')));

test('the default tier leaves out only files that exist, and every test of a real etcd', () => {
  expect(SLOW_TESTS.filter((path) => !existsSync(path))).toEqual([]);
  expect(matching(/skipsRealEtcd/).filter((path) => !SLOW_TESTS.some((slow) => path.endsWith(slow)))).toEqual([]);
});

test('CI omits only files that exist, and none about stored work, released formats or the WAL', () => {
  const isEssential = (path) => /\/(storage|work|released|wal)\//.test(path);
  expect(Object.keys(REASONS_TO_OMIT).filter((path) => !existsSync(path) || isEssential(path))).toEqual([]);
  const withLongTests = filesUnder('e2e', /\.ts$/).filter((path) => readFileSync(path, 'utf8').includes("'@long'"));
  expect(withLongTests.map((path) => path.replaceAll('\\', '/')).filter(isEssential)).toEqual([]);
});

test('only the launcher runs a real etcd or etcdctl', () => {
  const runsEtcd = /\b(?:spawn|exec|execFile)(?:Sync)?\((?:join\([^)]*)?['`]etcd(?:ctl)?[ '`]/;
  const files = ['src', 'scripts', 'tests', 'bench', 'e2e'].flatMap((folder) => filesUnder(folder, /\.(ts|mjs)$/));
  const launchers = files.filter((path) => runsEtcd.test(readFileSync(path, 'utf8')));
  expect(launchers.map((path) => basename(path))).toEqual(['etcd-process.testkit.ts']);
});

test.each(['src/raft/', 'src/wal/', 'src/sim/', 'src/scenario/link/', 'src/view/step/'])(
  'most test files of %s are in the default tier',
  (folder) => {
    const files = TESTS.filter((path) => path.startsWith(folder) && !path.endsWith('.browser.test.ts'));
    expect(files.filter((path) => !SLOW_TESTS.includes(path)).length).toBeGreaterThan(files.length / 2);
  },
);

test('the released formats are opened in the default tier', () => {
  const files = TESTS.filter((path) => path.startsWith('tests/released/'));
  expect(files.filter((path) => SLOW_TESTS.includes(path))).toEqual([]);
  expect(files).not.toEqual([]);
});

test('a slow test of a released format is never moved out of the default tier', () => {
  const files = ['tests/released/a.test.ts', 'src/b.test.ts'].map((path) => ({ path, millis: 60_000, isWhole: true }));
  expect(slowFilesAfter([], files, 100)).toEqual(['src/b.test.ts']);
  expect(unlistedSlowFiles([], files, 100)).toEqual([files[1]]);
});

test('the tour and each guide have an end-to-end test', () => {
  const guides = readdirSync('docs').flatMap((name) => /^guide-\w+(?=\.md$)/.exec(name) ?? []);
  const specs = filesUnder('e2e', /\.spec\.ts$/).map((path) => readFileSync(path, 'utf8'));
  expect(['guide-tour', ...guides].filter((guide) => !specs.some((spec) => spec.includes(`tag: '@${guide}'`)))).toEqual([]);
});

test('property tests take their seed from one place', () => {
  expect(fc.readConfigureGlobal().seed).toBe(Number(process.env.FLOTILLA_SEED ?? 1));
  expect(matching(/\{ seed: \d+, numRuns|numRuns: [\w_]+, seed: \d/)).toEqual([]);
});

test('the command that repeats a failed stage keeps the seed, the inputs and the shard', () => {
  expect(repeatCommand('slow', { all: true, shard: '3/8' }, '4711')).toBe('FLOTILLA_SEED=4711 npm test -- --all --shard=3/8 --only=slow');
  expect(repeatCommand('e2e', { all: false }, 1)).toBe('FLOTILLA_SEED=1 npm test -- --only=e2e');
});

test('the nightly workflow runs by itself only in a repository that asks for it', () => {
  const [first, ...others] = readFileSync('.github/workflows/nightly.yml', 'utf8')
    .split('\njobs:')[1]
    .split(/^ {2}[\w-]+:$/m)
    .slice(1);
  expect(first).toContain("if: github.event_name != 'schedule' || vars.NIGHTLY_TESTS == 'true'");
  expect(others.map((job) => job.includes('needs: seed'))).toEqual([true]);
});

test('the nightly workflow runs each of its shards with all inputs', () => {
  const workflow = readFileSync('.github/workflows/nightly.yml', 'utf8');
  const count = Number(/SHARD: .*\/(\d+)$/m.exec(workflow)[1]);
  expect(JSON.parse(/shard: (\[.*\])/.exec(workflow)[1])).toEqual(Array.from({ length: count }, (_, index) => index + 1));
  expect(workflow).toContain('- run: npm test -- --all --shard="$SHARD"');
});
