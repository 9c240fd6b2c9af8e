/** Claims about given logs see what the rows state: terms, votes, leaders and the algorithm. */
import { expect, test } from 'vitest';
import { fetchProgram } from '#programs';
import { loadRunOptions, readScenarioFile, runScenarioFile } from '../index.ts';

async function failures(algorithm: string, rows: string, claim: string) {
  const logs = rows.split('/').map((row, at) => `  ${at + 1}: ${row}\n`);
  const read = readScenarioFile(`scenario: s\ncluster:\n  algorithm: ${algorithm}\nlogs:\n${logs.join('')}steps:\n  expect ${claim}\n`);
  if (!read.ok) throw new Error(JSON.stringify(read));
  const { expectations } = runScenarioFile(read.file, await loadRunOptions(read.file, fetchProgram));
  return expectations.map(({ ok }) => ok);
}

test.each([
  ['paper', '1 2 / 1 2 / 1 2 / 1 / 1 3', 'logs possible'],
  ['paper', '1; term 2 / 2; term 2 / 1; term 2', 'logs impossible'],
  ['paper', '1; term 3; leader / 1 2 / 1 2', 'logs impossible'],
  ['paper', '1; term 2; leader / 1; term 2; leader / 1', 'logs impossible'],
  ['paper', '1; term 2; vote 1 / 1 2; term 2; vote 1 / 1; term 2; vote 1', 'logs impossible'],
  ['etcd', '1; term 2; vote 1 / 1 2; term 2; vote 1 / 1; term 2; vote 1', 'logs possible'],
  ['etcd', '1; term 4 / 1; term 4 / 1; term 4', 'electable 1 2 3 in term 5'],
  ['etcd', '1; term 4 / 1; term 5 / 1; term 4', 'electable 1 3 in term 5'],
  ['etcd', '1; term 4 / 1; term 6 / 1; term 6', 'electable nobody in term 5'],
  ['etcd', '1; term 4 / 1; term 5; vote 3 / 1; term 5; vote 3', 'electable 3 in term 5'],
  ['etcd', '1; term 4 / 1; term 5; vote 3; down / 1; term 5; vote 3', 'electable 3 in term 5'],
  ['etcd', '1; term 4 / 1 2; term 4 / 1; term 5; vote 3', 'electable 2 3 in term 5'],
  ['etcd', '1 5; term 5 / 1; term 5 / 1; term 4', 'electable nobody in term 5'],
  ['paper', '1; term 5; leader / 1; term 5 / 1; term 4', 'electable 1 in term 5'],
])('%s: %s: %s', async (algorithm, rows, claim) => {
  expect(await failures(algorithm, rows, claim)).toEqual([true]);
});

test('a claim about one term fails if it names other nodes', async () => {
  expect(await failures('etcd', '1; term 4 / 1; term 5 / 1; term 4', 'electable 1 2 3 in term 5')).toEqual([false]);
});
