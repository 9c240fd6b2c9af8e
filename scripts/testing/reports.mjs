/** Reads the JSON reports of Vitest and Playwright into counts of tests and the time of each file. */

export function readVitest(report) {
  return {
    passed: report.numPassedTests,
    failed: report.numFailedTests,
    skipped: report.numPendingTests + report.numTodoTests,
    files: report.testResults.map(({ name, startTime, endTime }) => ({ path: name, millis: endTime - startTime })),
  };
}

/** Returns the tests of a Playwright report or suite, including those of nested suites. */
export function specsOf({ specs = [], suites = [] }) {
  return [...specs, ...suites.flatMap(specsOf)];
}

export function readPlaywright({ stats, suites }) {
  const files = suites.map((suite) => {
    const results = specsOf(suite).flatMap(({ tests }) => tests.flatMap((test) => test.results));
    return { path: `e2e/${suite.file}`, millis: results.reduce((sum, { duration }) => sum + duration, 0) };
  });
  return { passed: stats.expected, failed: stats.unexpected + stats.flaky, skipped: stats.skipped, files };
}
