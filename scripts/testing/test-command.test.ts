/** The options of `npm test`, and when it installs a browser. No test here installs anything. */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { ensureBrowser, usualPaths } from './find-browser.mjs';

const emptyFolder = mkdtempSync(join(tmpdir(), 'no-browser-'));
afterAll(() => rmSync(emptyFolder, { recursive: true }));

/** Runs the test command where no browser can be found. */
function runTestCommand(...args: readonly string[]) {
  const env = { ...process.env, PATH: emptyFolder, PLAYWRIGHT_BROWSERS_PATH: emptyFolder, FLOTILLA_CHROMIUM: '' };
  return spawnSync(process.execPath, ['scripts/test.mjs', ...args], { encoding: 'utf8', env });
}

test('--help lists the options and runs nothing', () => {
  const { stdout, status } = runTestCommand('--help', '--no-install');
  expect(status).toBe(0);
  expect(stdout.match(/--[a-z-]+(?= .* )/g)).toEqual([
    '--all',
    '--ci',
    '--folder',
    '--only',
    '--shard',
    '--quick',
    '--update-slow',
    '--no-install',
    '--install-engines',
    '--whole-campaigns',
    '--help',
  ]);
});

test.each([
  [['--quick', '--all'], '--quick cannot be combined'],
  [['--install-engines'], 'contradict'],
  [['--only=everything'], '--only is one of check, unit, slow, build, browser, e2e.'],
  [['--quick', '--only=unit'], '--quick cannot be combined'],
  [['--shard=3/2'], '--shard is I/N'],
  [['--update-slow', '--only=e2e'], '--update-slow needs a run of unit tests.'],
  [['--ci', '--all'], '--ci cannot be combined'],
  [['--folder=src/raft', '--only=unit'], '--folder cannot be combined'],
  [['--folder=src/rafts'], 'src/rafts is not a folder'],
  [['--folder=src/scenario/course/lessons'], 'has no tests'],
  [['--fast'], "'--fast'"],
])('--no-install with %j fails before the first stage', (args, message) => {
  expect(runTestCommand('--no-install', ...args)).toMatchObject({
    status: 1,
    stdout: '0 passed, 1 failed\n',
    stderr: expect.stringContaining(message),
  });
});

// A browser in its usual folder cannot be hidden from the command.
test.skipIf(usualPaths().some(existsSync))('a stage without its browser fails, and the summary says what to install', () => {
  const { status, stdout } = runTestCommand('--no-install', '--only=browser');
  expect(status).toBe(1);
  expect(stdout).toMatch(/^.+, \d+ cores, Node v[\d.]+; fixed workload: \d+ ms\n/);
  expect(stdout).toMatch(/✗ browser +not run\. .*--no-install forbids installing one\. Install Chromium.*\n\n0 passed, 1 failed\n$/);
});

test('Chrome is looked for where macOS and Windows install it', () => {
  expect(usualPaths('darwin', { HOME: '/Users/ada' })[0]).toBe('/Applications/Google Chrome.app/Contents/MacOS/Google Chrome');
  expect(usualPaths('win32', { ProgramFiles: 'C:\\Program Files' })[0]).toBe(
    String.raw`C:\Program Files\Google\Chrome\Application\chrome.exe`,
  );
});

/** Returns the steps that `ensureBrowser` takes, and then its result or error message. */
function stepsWith({ answer, isPresent = false, installWorks = true }: { answer?: string; isPresent?: boolean; installWorks?: boolean }) {
  const steps: string[] = [];
  const find = () => (isPresent || (installWorks && steps.includes('install')) ? 'chromium' : undefined);
  const ask = () => {
    if (answer !== undefined) steps.push('ask');
    return answer;
  };
  try {
    steps.push(ensureBrowser({ find, ask, say: () => steps.push('announce'), install: () => steps.push('install') }));
  } catch (error) {
    steps.push((error as Error).message.split('.')[0] ?? '');
  }
  return steps;
}

test('a browser that is present is used without a word', () => {
  expect(stepsWith({ isPresent: true, answer: 'n\n' })).toEqual(['chromium']);
});

test('without a terminal, the installation is announced first', () => {
  expect(stepsWith({})).toEqual(['announce', 'install', 'chromium']);
  expect(stepsWith({ installWorks: false })).toEqual(['announce', 'install', 'Chromium could not be installed']);
});

test('on a terminal, only yes installs', () => {
  for (const answer of ['y\n', 'Yes\r\n']) expect(stepsWith({ answer })).toEqual(['announce', 'ask', 'install', 'chromium']);
  for (const answer of ['n\n', '\n', '', 'why\n']) expect(stepsWith({ answer })).toEqual(['announce', 'ask', 'No browser was installed']);
});
