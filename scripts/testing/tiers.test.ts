import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { filesUnder } from '../checks/literals.ts';
import { DEFAULT_ARGUMENTS, DEFAULT_TESTS } from './default-tests.mjs';
import { SLOW_TESTS } from './slow-tests.ts';

const TESTS = ['src', 'scripts'].flatMap((folder) => filesUnder(folder, /\.test\.ts$/)).map((path) => path.replaceAll('\\', '/'));
const matching = (pattern) => TESTS.filter((path) => !path.endsWith('tiers.test.ts') && pattern.test(readFileSync(path, 'utf8')));

test('the quick tier leaves out only files that exist, and every test of a real etcd', () => {
  expect(SLOW_TESTS.filter((path) => !existsSync(path))).toEqual([]);
  expect(matching(/skipsRealEtcd/).filter((path) => !SLOW_TESTS.some((slow) => path.endsWith(slow)))).toEqual([]);
});

test('the default selection names only files that exist, and no quick unit test', () => {
  expect(DEFAULT_TESTS.filter((path) => !existsSync(path))).toEqual([]);
  expect(SLOW_TESTS).toEqual(expect.arrayContaining(DEFAULT_ARGUMENTS.slow));
});

test('in the quick tier, Vitest selects every unit test file except the slow ones', () => {
  const command = ['node_modules/vitest/vitest.mjs', 'list', '--filesOnly', '--project=node'];
  const listed = execFileSync(process.execPath, command, {
    env: { ...process.env, FLOTILLA_QUICK: 'yes', FLOTILLA_SLOW: '' },
    encoding: 'utf8',
  });
  const selected = listed.replaceAll('\\', '/').match(/(?:src|scripts)\/\S+\.test\.ts/g) ?? [];
  const quick = TESTS.filter((path) => !path.endsWith('.browser.test.ts') && !SLOW_TESTS.includes(path));
  expect(selected.toSorted()).toEqual(quick.toSorted());
});

test('property tests take their seed from one place', () => {
  expect(fc.readConfigureGlobal().seed).toBe(Number(process.env.FLOTILLA_SEED ?? 1));
  expect(matching(/\{ seed: \d+, numRuns|numRuns: [\w_]+, seed: \d/)).toEqual([]);
});
