/** Runs the real Playwright on tests that need no browser. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readPlaywright } from './reports.mjs';
import { MOST_RERUNS, rerunFailures } from './rerun.mjs';

const SPEC = `
import { existsSync, writeFileSync } from 'node:fs';
import { expect, test } from 'playwright/test';
test('passes', () => writeFileSync('passes', 'x', { flag: 'a' }));
test('has a fault', () => expect(1).toBe(2));
test('has a race', () => {
  const isRerun = existsSync('raced');
  writeFileSync('raced', '');
  expect(isRerun).toBe(true);
});`;

/** The folder is inside the project, so that its tests can import Playwright. */
function newFolder(): string {
  mkdirSync('test-results', { recursive: true });
  const folder = resolve(mkdtempSync('test-results/rerun-test-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

test('only the failed tests are rerun, and one that then passes still counts as failed', () => {
  const cwd = newFolder();
  writeFileSync(join(cwd, 'a.spec.mjs'), SPEC);
  writeFileSync(join(cwd, 'config.mjs'), `export default { outputDir: 'first', reporter: [['json', { outputFile: 'first.json' }]] };`);
  const command = [process.execPath, resolve('node_modules/playwright/cli.js'), 'test', '--config=config.mjs'];
  spawnSync(command[0], command.slice(1), { cwd });

  expect(rerunFailures(command, join(cwd, 'first.json'), join(cwd, 'second'), { cwd })).toEqual([
    'e2e/a.spec.mjs:5 has a fault: failed, and failed again alone',
    'e2e/a.spec.mjs:6 has a race: failed, then passed alone',
  ]);
  expect(readFileSync(join(cwd, 'passes'), 'utf8')).toBe('x');
  expect(readPlaywright(JSON.parse(readFileSync(join(cwd, 'first.json'), 'utf8')))).toMatchObject({ passed: 1, failed: 2 });
});

test('many failures are not rerun, and neither is a run without a report', () => {
  const report = join(newFolder(), 'first.json');
  expect(rerunFailures(['no-such-program'], report, '', {})).toEqual([]);
  writeFileSync(report, JSON.stringify({ suites: [{ specs: Array(MOST_RERUNS + 1).fill({ ok: false }) }] }));
  expect(rerunFailures(['no-such-program'], report, '', {})).toEqual(['4 tests failed, so none was rerun.']);
});
