import { execFileSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { DEFAULT_ARGUMENTS, DEFAULT_TESTS } from './default-tests.mjs';
import { specsOf } from './reports.mjs';

function list(...args) {
  const command = ['node_modules/playwright/cli.js', 'test', '--config=e2e', '--list', '--reporter=json', ...args];
  const env = { ...process.env, E2E_SCENES: undefined };
  return specsOf(JSON.parse(execFileSync(process.execPath, command, { env, encoding: 'utf8', maxBuffer: 2 ** 26 })));
}

test('npm test selects every listed end-to-end file and a test of every guide', () => {
  const selected = list(...DEFAULT_ARGUMENTS.e2e);
  expect(selected.map(({ file }) => `e2e/${file}`)).toEqual(
    expect.arrayContaining(DEFAULT_TESTS.filter((path) => path.startsWith('e2e/'))),
  );
  const guides = readdirSync('docs').flatMap((name) => /^guide-\w+(?=\.md$)/.exec(name) ?? []);
  expect(selected.flatMap(({ tags }) => tags)).toEqual(expect.arrayContaining(['guide-tour', ...guides]));
});
