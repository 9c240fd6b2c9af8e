/** Runs failed end-to-end tests once more without other tests beside them, so that a race can be told from a plain fault. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';

/** More failures have a common cause, and repeating them could exceed the time limit of CI. */
export const MOST_RERUNS = 3;

/** Lists the tests of a Playwright report, each with its id, its name and whether it passed. */
function testsIn({ specs = [], suites = [] }) {
  const own = specs.map(({ id, file, line, title, ok }) => ({ id, name: `e2e/${file}:${line} ${title}`, ok }));
  return [...own, ...suites.flatMap(testsIn)];
}

function readTests(path) {
  try {
    return testsIn(JSON.parse(readFileSync(path, 'utf8')));
  } catch {
    // There is no report if Playwright ended before its first test.
    return [];
  }
}

/**
 * Reruns the failed tests of the report at `reportPath`, and returns a line with both results for each. The first result still counts.
 * The rerun has its own `folder`, so the first run keeps its report and its screenshots.
 */
export function rerunFailures([program, ...args], reportPath, folder, spawnOptions) {
  const failed = readTests(reportPath).filter(({ ok }) => !ok);
  if (failed.length === 0) return [];
  if (failed.length > MOST_RERUNS) return [`${failed.length} tests failed, so none was rerun.`];

  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  // Playwright's --last-failed reads this file from its output folder.
  writeFileSync(resolve(folder, '.last-run.json'), JSON.stringify({ status: 'failed', failedTests: failed.map(({ id }) => id) }));
  const secondReport = resolve(folder, 'report.json');
  const env = { ...(spawnOptions.env ?? process.env), PLAYWRIGHT_JSON_OUTPUT_FILE: secondReport };
  spawnSync(program, [...args, '--last-failed', '--workers=1', '--reporter=list,json', `--output=${folder}`], { ...spawnOptions, env });

  const second = readTests(secondReport);
  return failed.map(({ id, name }) => {
    const ok = second.find((test) => test.id === id)?.ok;
    const result = ok === undefined ? 'could not be rerun' : ok ? 'then passed alone' : 'and failed again alone';
    return `${name}: failed, ${result}`;
  });
}
