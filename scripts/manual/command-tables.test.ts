/** Compares the tables of docs/cli.md and docs/library.md with the code. e2e/package.spec.ts runs their examples. */
import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import type { CommandSpec } from '../../src/cli/command.ts';
import { SUBCOMMANDS } from '../../src/cli/main.ts';
import * as raft from '../../src/library/raft.ts';
import * as scenario from '../../src/library/scenario.ts';
import * as sim from '../../src/library/sim.ts';
import * as CAMPAIGNS from '../campaign-commands.ts';
import { codeIn, rowsOf, sortedSet } from './tables.testkit.ts';

const documented = (path: string, title: string) =>
  Object.fromEntries(rowsOf(path, title).map((row) => [row[0]?.code[0], sortedSet(row[2]?.code ?? [])]));
const declared = (specs: readonly CommandSpec[]) =>
  Object.fromEntries(specs.map(({ name, options }) => [name, sortedSet(Object.keys(options).map((option) => `--${option}`))]));

test('the tables list every command with exactly its options', async () => {
  const specs = await Promise.all([...SUBCOMMANDS.values()].map(async (load) => (await load()).COMMAND.spec));
  expect(documented('docs/cli.md', 'Command')).toEqual(declared(specs));
  expect(documented('docs/cli.md', 'Script')).toEqual(declared(Object.values(CAMPAIGNS)));
});

test('the tables list exactly the exports of the library and the members of Cluster', () => {
  const modules = Object.entries({ raft, sim, scenario }).map(([name, values]) => [`flotilla/${name}`, sortedSet(Object.keys(values))]);
  expect(documented('docs/library.md', 'Module')).toEqual(Object.fromEntries(modules));
  const members = codeIn('docs/library.md', 'Member').map((member) => member.replace(/\(.*/, ''));
  expect(sortedSet(['constructor', ...members])).toEqual(sortedSet(Object.getOwnPropertyNames(sim.Cluster.prototype)));
});

test.each([
  ['etcd-chaos', '3M', 'EVENTS 3M: a whole number from 1 on is needed.'],
  ['regions-chaos', 'M999', 'M999 is neither a number nor a rule.'],
  ['crash-points', 'one', 'SEED one: a whole number from 0 on is needed.'],
])('npm run %s rejects %s and prints its help', (name, argument, sentence) => {
  const { status, stdout, stderr } = spawnSync(process.execPath, ['scripts/run.mjs', `scripts/${name}.ts`, argument], { encoding: 'utf8' });
  expect([status, stdout]).toEqual([2, '']);
  expect(stderr).toContain(sentence);
  expect(stderr).toContain(`npm run ${name} -- [options]`);
});
