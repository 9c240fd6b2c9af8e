/** The tests that `npm test` selects without `--all`, as arguments for each stage. */
import { readdirSync, readFileSync } from 'node:fs';
import { specsOf } from './reports.mjs';

export const DEFAULT_TESTS = readFileSync(new URL('default-tests.txt', import.meta.url), 'utf8').match(/^[^#\s]\S*/gm);

/** Playwright matches the project's name, the path under e2e, the title and the tags, joined by spaces. */
const specPattern = (path) => ` ${path.slice('e2e/'.length).replaceAll('.', '\\.').replaceAll('/', '[\\\\/]')} `;

export const DEFAULT_ARGUMENTS = {
  slow: DEFAULT_TESTS.filter((path) => /(?<!\.browser)\.test\.ts$/.test(path)),
  browser: DEFAULT_TESTS.filter((path) => path.endsWith('.browser.test.ts')),
  e2e: ['--grep', ['@guide', '@default', ...DEFAULT_TESTS.filter((path) => path.startsWith('e2e/')).map(specPattern)].join('|')],
};

/** Returns the listed end-to-end files and the guides that have no test in a Playwright report. */
export function missingFromReport(report) {
  const pages = readdirSync(new URL('../../docs', import.meta.url));
  const guides = pages.flatMap((name) => /^guide-\w+(?=\.md$)/.exec(name) ?? []);
  const files = DEFAULT_TESTS.filter((path) => path.startsWith('e2e/'));
  const found = new Set(specsOf(report).flatMap(({ file, tags }) => [`e2e/${file}`, ...tags]));
  return [...new Set([...files, 'guide-tour', ...guides])].filter((name) => !found.has(name));
}
