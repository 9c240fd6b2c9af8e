/** Checks the tables, figures and tutorial of the reference pages in docs/ against the code. */
import { spawnSync } from 'node:child_process';
import { appendFileSync, cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { HEARTBEAT_WAYS } from '#sim';
import { COMMANDS } from '../../src/features/etcd/core/shell/etcdctl/etcdctl.ts';
import { PROGRAMS } from '../../src/features/etcd/core/shell/programs.ts';
import { CODES } from '../../src/features/server-logs/core/index.ts';
import { complaintsAbout } from './fence.ts';
import { codeSpans, section, tableRows } from './manual-tables.testkit.ts';

test('etcd.md lists every etcdctl command with its subcommands, and marks those that are refused', () => {
  const documented = tableRows('etcd', 'etcdctl commands').flatMap(([names, subcommands, support]) =>
    codeSpans(names).map((name) => [name, { subcommands: codeSpans(subcommands), isRefused: support?.trim() === 'No' }]),
  );
  const implemented = Object.entries(COMMANDS).map(([name, { commands = {}, summary }]) => [
    name,
    { subcommands: Object.keys(commands), isRefused: summary.includes('not simulated') },
  ]);
  expect(Object.fromEntries(documented)).toEqual(Object.fromEntries(implemented));
});

test('etcd.md lists every program of the shell', () => {
  const documented = tableRows('etcd', 'The shell').flatMap(([, programs]) => codeSpans(programs));
  expect(documented.sort()).toEqual([...PROGRAMS.keys()].sort());
});

test('server-logs.md lists every diagnosis, in order of precedence', () => {
  expect(tableRows('server-logs', 'Diagnoses').flatMap(([code]) => codeSpans(code))).toEqual(CODES);
});

test('regions.md lists every heartbeat mode', () => {
  expect(tableRows('regions', 'Options').flatMap(([mode]) => codeSpans(mode))).toEqual(HEARTBEAT_WAYS);
});

test('the panel and the view of contributing.md compile and obey the import rules', () => {
  const root = mkdtempSync(join(tmpdir(), 'flotilla-tutorial-'));
  onTestFinished(() => rmSync(root, { recursive: true, force: true }));
  cpSync('src', join(root, 'src'), { recursive: true, filter: (path) => !/\.(test|testkit)\.tsx?$/.test(path) });
  for (const file of ['package.json', 'tsconfig.json']) cpSync(file, join(root, file));
  symlinkSync(resolve('node_modules'), join(root, 'node_modules'), 'junction');

  const blocks = [...section('contributing', 'Add a panel').matchAll(/```tsx?\n\/\/ (\S+)\n([^`]*(?:`[^`]+)*)```/g)];
  expect(blocks).toHaveLength(6);
  for (const [, path = '', code = ''] of blocks) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    appendFileSync(join(root, path), code);
  }

  const snippets = codeSpans(section('contributing', 'Add a view'));
  const snippet = (start: string) => snippets.find((code) => code.startsWith(start)) ?? expect.fail(`no snippet starts with ${start}`);
  const edit = (path: string, pattern: RegExp, addition: string) =>
    writeFileSync(join(root, path), readFileSync(join(root, path), 'utf8').replace(pattern, `$&${addition}`));
  edit('src/scenario/stage-view.ts', /VIEW_NAMES = \[[^\]]*/, `, ${snippet("'terms'")}`);
  edit('src/features/terms/about.ts', /dock: 'right',/, snippet('view:'));
  edit('src/features/terms/ui/index.tsx', /$/, snippet('export const View'));

  const project = { extends: './tsconfig.json', include: ['src'], exclude: ['src/pure-globals.d.ts', 'src/cli'] };
  writeFileSync(join(root, 'tutorial.json'), JSON.stringify(project));
  const compiler = spawnSync(resolve('node_modules/.bin/tsc'), ['--noEmit', '--pretty', 'false', '-p', join(root, 'tutorial.json')], {
    encoding: 'utf8',
  });
  expect([compiler.stdout, compiler.status, complaintsAbout(root)]).toEqual(['', 0, []]);
});
