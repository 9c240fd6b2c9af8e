/** The number of end-to-end tests is limited, because they take most of the time of a test run. */
import { execFileSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { DEFAULT_ARGUMENTS, DEFAULT_TESTS } from './default-tests.mjs';
import { specsOf } from './reports.mjs';

const ADVICE = 'Extend or replace an end-to-end test, or write a unit test';

function list(...args) {
  const command = ['node_modules/playwright/cli.js', 'test', '--config=e2e', '--list', '--reporter=json', ...args];
  const env = { ...process.env, E2E_SCENES: undefined };
  return specsOf(JSON.parse(execFileSync(process.execPath, command, { env, encoding: 'utf8', maxBuffer: 2 ** 26 })));
}

test('there are at most 450 end-to-end tests', () => {
  expect(list().length, ADVICE).toBeLessThanOrEqual(450);
});

test('npm test selects at most 130 of them, with every listed file and a test of every guide', () => {
  const selected = list(...DEFAULT_ARGUMENTS.e2e);
  expect(selected.length, ADVICE).toBeLessThanOrEqual(130);
  expect(selected.map(({ file }) => `e2e/${file}`)).toEqual(
    expect.arrayContaining(DEFAULT_TESTS.filter((path) => path.startsWith('e2e/'))),
  );
  const guides = readdirSync('docs').flatMap((name) => /^guide-\w+(?=\.md$)/.exec(name) ?? []);
  expect(selected.flatMap(({ tags }) => tags)).toEqual(expect.arrayContaining(['guide-tour', ...guides]));
});
