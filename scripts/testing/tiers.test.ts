import { existsSync, readFileSync } from 'node:fs';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { filesUnder } from '../checks/literals.ts';

const SLOW = readFileSync('scripts/testing/slow-tests.txt', 'utf8').match(/^[^#\s]\S*/gm);
const TESTS = ['src', 'scripts'].flatMap((folder) => filesUnder(folder, /\.test\.ts$/)).map((path) => path.replaceAll('\\', '/'));
const matching = (pattern) => TESTS.filter((path) => !path.endsWith('tiers.test.ts') && pattern.test(readFileSync(path, 'utf8')));

test('the quick tier leaves out only files that exist, and every test of a real etcd', () => {
  expect(SLOW.filter((path) => !existsSync(path))).toEqual([]);
  expect(matching(/skipsRealEtcd/).filter((path) => !SLOW.some((slow) => path.endsWith(slow)))).toEqual([]);
});

test('property tests take their seed from one place', () => {
  expect(fc.readConfigureGlobal().seed).toBe(Number(process.env.FLOTILLA_SEED ?? 1));
  expect(matching(/\{ seed: \d+, numRuns|numRuns: [\w_]+, seed: \d/)).toEqual([]);
});
