/** Reads Playwright's JSON report into counts of tests and the time of each file, as vitest-reporter.mjs writes them. */

const sum = (numbers) => numbers.reduce((total, each) => total + each, 0);

function millisOf({ specs = [], suites = [] }) {
  const results = specs.flatMap(({ tests }) => tests).flatMap((test) => test.results);
  return sum([...results.map(({ duration }) => duration), ...suites.map(millisOf)]);
}

export function readPlaywright({ stats, suites }) {
  const files = suites.map((suite) => ({ path: `e2e/${suite.file}`, millis: millisOf(suite) }));
  return { passed: stats.expected, failed: stats.unexpected + stats.flaky, skipped: stats.skipped, files };
}
