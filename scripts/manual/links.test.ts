/** Links, anchors and repository paths in the documentation lead somewhere, and the contents list every page. */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { filesUnder } from '../checks/literals.ts';
import { headingsOf, INDEX, listedPages, type Page, parsePage, readManual, readPage, resolveLink, tokensOfType } from './markdown.ts';

const MANUAL = readManual();
const PAGES = [...MANUAL, readPage('README.md')];

const foldersIn = (path: string): readonly string[] =>
  readdirSync(path, { withFileTypes: true }).flatMap((entry) => (entry.isDirectory() ? entry.name : []));

/** These folders are generated, so a fresh clone does not have their files. */
const GENERATED = ['.git', 'dist', 'lib', 'node_modules', 'reports', 'test-results'];
const TOP_FOLDERS = foldersIn('.').filter((name) => !GENERATED.includes(name));
const SOURCE_FOLDERS = foldersIn('src');

function brokenLinks(page: Page): readonly string[] {
  const links = [...tokensOfType(page.blocks, 'link'), ...tokensOfType(page.blocks, 'image')].map(({ href }) => href);
  return links.filter((href) => {
    const target = resolveLink(page, href);
    if (target === undefined) return false;
    if (target.path.startsWith('..') || (target.path !== page.path && !existsSync(target.path))) return true;
    if (target.anchor === '') return false;
    return !headingsOf(target.path === page.path ? page : readPage(target.path)).some(({ id }) => id === target.anchor);
  });
}

/**
 * Returns the paths in code spans and code blocks that do not exist. A path starts with a folder of the repository, or it is a source file relative to src/.
 * A pattern such as `src/*.ts` is checked up to its first placeholder. A tutorial declares the files that the reader creates with `<!-- creates: PREFIX… -->`.
 */
function missingPaths({ blocks }: Page): readonly string[] {
  const created = tokensOfType(blocks, 'html').flatMap(({ text }) => /<!-- creates: (.*) -->/.exec(text)?.[1]?.split(' ') ?? []);
  const code = [...tokensOfType(blocks, 'codespan'), ...tokensOfType(blocks, 'code')].map(({ text }) => text);
  const paths = code.flatMap((text) => text.match(/(?<![\w./#@<>*-])[\w.-]+\/[\w./<>{}*…-]*/g) ?? []);
  return paths.filter((path) => {
    const [first = ''] = path.split('/');
    const isInSource = SOURCE_FOLDERS.includes(first) && /\.(tsx?|css|raft|md)$/.test(path);
    if ((!TOP_FOLDERS.includes(first) && !isInSource) || created.some((prefix) => path.startsWith(prefix))) return false;
    const fixedPart = path.replace(/\/([^/]*[<{*…]|[A-Z]+(?!\.md)\b).*/, '').replace(/\.$/, '');
    return !existsSync(fixedPart) && !(isInSource && existsSync(`src/${fixedPart}`));
  });
}

test.each(PAGES.map((page) => [page.path, page] as const))('%s has no broken link, anchor or path', (_path, page) => {
  expect({ links: brokenLinks(page), paths: missingPaths(page) }).toEqual({ links: [], paths: [] });
});

test('every page has a row in the contents, once', () => {
  const listed = listedPages(readPage(INDEX)).map(({ path }) => path);
  expect(listed.sort()).toEqual(MANUAL.map(({ path }) => path).filter((path) => path !== INDEX));
});

test('broken links and anchors are found', () => {
  const good = '[a](#whats-new) [b](#whats-new-1) [c](limits.md#runs) [d](../LICENSE) [e](https://example.org/)';
  const bad = '[f](#old) [g](limits.md#none) [h](none.md) [i](../..) ![j](none.png)';
  const page = parsePage('docs/sample.md', `# What's \`new\`\n\n## What's new\n\n${good} ${bad}`);
  expect(brokenLinks(page)).toEqual(['#old', 'limits.md#none', 'none.md', '../..', 'none.png']);
});

test('missing paths are found', () => {
  const good = '`src/main.tsx` `sim/setup.ts` `src/features/*/about.ts` `src/features/NAME/ui` `src/new/a.ts` `and/or` `dist/none`';
  const bad = '`src/none.ts` `sim/none.ts` `src/none/*.ts` `src/NONE.md`\n\n```sh\nnode scripts/none.mjs\n```';
  const page = parsePage('docs/sample.md', `<!-- creates: src/new/ -->\n\n${good} ${bad}`);
  expect(missingPaths(page)).toEqual(['src/none.ts', 'sim/none.ts', 'src/none/*.ts', 'src/NONE.md', 'scripts/none.mjs']);
});

const SOURCES = filesUnder('src', /\.tsx?$/).map((path) => readFileSync(path, 'utf8'));

test('every page that a screen or a link of the product names exists', () => {
  const named = SOURCES.flatMap((source) =>
    [...source.matchAll(/ manual: '([a-z-]+)'|<ManualLink page="([a-z-]+)"/g)].map(([, a, b]) => a ?? b),
  );
  expect(named).toContain('guide-homework');
  expect(named.filter((page) => !existsSync(`docs/${page}.md`))).toEqual([]);
});

test('every section that a link of the product names exists', () => {
  const links = SOURCES.flatMap((source) => [...source.matchAll(/<ManualLink page="([a-z-]+)" section="([a-z-]+)"/g)]);
  const markdown = links.map(([, page, section]) => `[link](${page}.md#${section})`);
  expect(markdown).toContain('[link](etcd.md#opening-the-files-of-a-real-etcd)');
  expect(brokenLinks(parsePage('docs/sample.md', `# Links\n\n${markdown.join(' ')}`))).toEqual([]);
});
