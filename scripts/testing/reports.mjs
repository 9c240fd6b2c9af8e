/** Reads Playwright's JSON report into counts of tests and the time of each file, as vitest-reporter.mjs writes them. */

const sum = (numbers) => numbers.reduce((total, each) => total + each, 0);

/** Returns the tests of a suite that were not skipped, including those of nested suites. `groups` are the titles of the suites around them. */
function testsOf({ specs = [], suites = [] }, groups = []) {
  const own = specs
    .filter(({ tests }) => tests.some(({ status }) => status !== 'skipped'))
    .map(({ file, title, tags, tests }) => {
      const millis = sum(tests.flatMap(({ results }) => results.map(({ duration }) => duration)));
      const hasFailed = tests.some(({ status }) => status !== 'expected');
      return { file, titles: [...groups, title], tags, millis, hasFailed };
    });
  return [...own, ...suites.flatMap((suite) => testsOf(suite, [...groups, suite.title].filter(Boolean)))];
}

/** Returns every test of a report as its file and titles, whether it ran or not. */
export function listedTests({ specs = [], suites = [] }, titles = []) {
  return [
    ...specs.map(({ title }) => [...titles, title]),
    ...suites.flatMap((suite) => listedTests(suite, [...titles, suite.title].filter(Boolean))),
  ];
}

export function readPlaywright({ stats, suites }) {
  const files = suites.map((suite) => ({ path: `e2e/${suite.file}`, millis: sum(testsOf(suite).map(({ millis }) => millis)) }));
  const tests = suites.flatMap((suite) => testsOf(suite));
  return { passed: stats.expected, failed: stats.unexpected + stats.flaky, skipped: stats.skipped, files, tests };
}
