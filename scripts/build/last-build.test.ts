import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { buildIfChanged } from './last-build.ts';

const INPUTS = ['src/main.ts', 'src/panel.ts', 'node_modules/library/index.js'];

/** A built project. Its build empties dist/, and then joins the inputs into a page. */
async function builtProject() {
  const root = mkdtempSync(join(tmpdir(), 'flotilla-build-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const at = (path) => join(root, path);
  const read = (path) => (existsSync(at(path)) ? readFileSync(at(path), 'utf8') : '-');
  const remove = (path) => rmSync(at(path), { recursive: true, force: true });
  const write = (path, text) => {
    mkdirSync(dirname(at(path)), { recursive: true });
    writeFileSync(at(path), text);
  };
  const start = ({ env = {}, midway = () => {} } = {}) =>
    buildIfChanged(root, env, async () => {
      remove('dist');
      write('dist/index.html', INPUTS.map(read).join(' '));
      midway();
      write('dist/service-worker.js', 'worker');
    });
  write('package.json', '{ "version": "1.0.0" }');
  for (const path of INPUTS) write(path, 'old');
  await start();
  return { at, read, remove, write, start };
}

const interrupt = () => {
  throw new Error('interrupted');
};

test.each([
  ['nothing', () => {}],
  ['saving a file unchanged', ({ write }) => write('src/main.ts', 'old')],
  ['adding the previews', ({ write }) => write('dist/s/figure-8.html', 'preview')],
  ['a tool’s cache', ({ write }) => write('node_modules/.vite/deps.json', '{}')],
  ['a file of the user', ({ write }) => write('results/ada.json', '{}')],
])('the build is skipped after %s', async (_change, change) => {
  const project = await builtProject();
  change(project);
  expect(await project.start()).toBe(false);
});

function replaceDependency({ write, at }) {
  write('node_modules/library/index.js', 'new');
  utimesSync(at('node_modules/library/index.js'), 1, 1);
}

test.each([
  ['an edit', ({ write }) => write('src/main.ts', 'new'), 'new old old'],
  ['deleting a file', ({ remove }) => remove('src/panel.ts'), 'old - old'],
  ['renaming a file', ({ at }) => renameSync(at('src/panel.ts'), at('src/view.ts')), 'old - old'],
  ['replacing a dependency by an older file of the same size', replaceDependency, 'old old new'],
  ['a new page of the manual', ({ write }) => write('docs/new.md', '# New'), 'old old old'],
  ['deleting a file of dist/', ({ remove }) => remove('dist/index.html'), 'old old old'],
  ['another build has written dist/', ({ write }) => write('dist/index.html', 'other'), 'old old old'],
])('the page is built once more after %s', async (_change, change, page) => {
  const project = await builtProject();
  change(project);
  expect([await project.start(), await project.start()]).toEqual([true, false]);
  expect(project.read('dist/index.html')).toBe(page);
});

test('the page is built again for another SITE', async () => {
  const { start } = await builtProject();
  expect(await start({ env: { SITE: 'https://example.org/' } })).toBe(true);
});

test.each(['new', 'old'])('an interrupted build is repeated, when the source is then the %s one', async (text) => {
  const { write, read, start } = await builtProject();
  write('src/main.ts', 'new');
  await expect(start({ midway: interrupt })).rejects.toThrow('interrupted');
  write('src/main.ts', text);
  await start();
  expect([read('dist/index.html'), read('dist/service-worker.js')]).toEqual([`${text} old old`, 'worker']);
});

test.each(['newer', 'new'])('a build during which a file changed is repeated, when the source is then "%s"', async (text) => {
  const { write, start } = await builtProject();
  write('src/main.ts', 'new');
  await start({ midway: () => write('src/main.ts', 'newer') });
  write('src/main.ts', text);
  expect(await start()).toBe(true);
});
