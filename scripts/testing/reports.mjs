/** Reads Playwright's JSON report into counts of tests and the time of each file, as vitest-reporter.mjs writes them. */

/** Returns the tests of a report or suite, including those of nested suites. */
function specsOf({ specs = [], suites = [] }) {
  return [...specs, ...suites.flatMap(specsOf)];
}

export function readPlaywright({ stats, suites }) {
  const files = suites.map((suite) => {
    const results = specsOf(suite).flatMap(({ tests }) => tests.flatMap((test) => test.results));
    return { path: `e2e/${suite.file}`, millis: results.reduce((sum, { duration }) => sum + duration, 0) };
  });
  return { passed: stats.expected, failed: stats.unexpected + stats.flaky, skipped: stats.skipped, files };
}
