/** A feature can be taken away: without its folder and its line, all the rest still fits together. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, posix, resolve } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { complaintsAbout, edgesOf } from './fence.ts';

const FEATURES = 'src/features';
const names = readdirSync(FEATURES, { withFileTypes: true }).flatMap((each) => (each.isDirectory() ? each.name : []));
const isTest = (path: string) => /\.(test|testkit)\.tsx?$/.test(path);

/** The command line is an entry point: `logs` and `transcripts` are commands of features, and are deleted with them. */
const CLI = 'src/cli';

const root = mkdtempSync(join(tmpdir(), 'flotilla-features-'));
afterAll(() => rmSync(root, { recursive: true, force: true }));

test('of all that stands outside a feature, one line of the list names it', () => {
  const files = readdirSync('src', { recursive: true, encoding: 'utf8' }).map((file) => posix.join('src', file.replaceAll('\\', '/')));
  const sources = files.filter((path) => /\.tsx?$/.test(path) && !isTest(path) && !path.startsWith(`${CLI}/`));
  const named = sources.flatMap((path) =>
    edgesOf(readFileSync(path, 'utf8')).flatMap(({ specifier }) => {
      const target = specifier.startsWith('.') ? posix.join(posix.dirname(path), specifier) : specifier;
      const name = names.find((each) => target.includes(`features/${each}/`));
      return name === undefined || path.startsWith(`${FEATURES}/${name}/`) ? [] : [`${path} names ${target}`];
    }),
  );
  expect(named.sort()).toEqual(names.map((name) => `${FEATURES}/list.ts names ${FEATURES}/${name}/about.ts`).sort());
});

/** One at a time would say no more, since no feature names another, and takes half a minute. */
test('without any feature all the rest fits together', () => {
  const isKept = (path: string) => !isTest(path) && path !== resolve(CLI) && !names.some((name) => path === resolve(FEATURES, name));
  cpSync(resolve('src'), join(root, 'src'), { recursive: true, filter: isKept });
  for (const file of ['package.json', 'tsconfig.json']) cpSync(resolve(file), join(root, file));
  symlinkSync(resolve('node_modules'), join(root, 'node_modules'), 'junction');
  const list = join(root, FEATURES, 'list.ts');
  const lines = readFileSync(list, 'utf8').split('\n');
  writeFileSync(list, [...lines.filter((line) => !line.startsWith('export {')), 'export {};'].join('\n'));
  const product = { extends: './tsconfig.json', include: ['src'], exclude: ['src/pure-globals.d.ts'] };
  writeFileSync(join(root, 'product.json'), JSON.stringify(product));
  const { stdout } = spawnSync(resolve('node_modules/.bin/tsc'), ['--noEmit', '--pretty', 'false', '-p', join(root, 'product.json')], {
    encoding: 'utf8',
  });
  expect([stdout, complaintsAbout(root)]).toEqual(['', []]);
});
