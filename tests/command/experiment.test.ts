/** The command on several threads and the library give the golden link's numbers. An end-to-end test compares the page with them too. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { resultCsv } from '#features/experiments/view/report.ts';
import { fragmentParameters, unpackExperiment } from '#scenario';
import { folderWith } from '#testkit/cli/cli';
import { readScenarioFile, runExperiment } from '../../src/library/scenario.ts';

const [LINK, CSV] = ['txt', 'csv'].map((ending) => readFileSync(`src/features/experiments/core/golden/link-v1.${ending}`, 'utf8'));
const SOURCE = unpackExperiment(fragmentParameters(LINK).get('file')).value;

test('the command on two threads', () => {
  const csv = join(folderWith(), 'out.csv');
  const args = ['scripts/run.mjs', 'scripts/cli.ts', 'experiment', '-', '--threads', '2', '--csv', csv];
  expect(spawnSync(process.execPath, args, { input: SOURCE, encoding: 'utf8' })).toMatchObject({ status: 0 });
  expect(readFileSync(csv, 'utf8')).toBe(CSV);
});

test('the library', () => {
  const { file } = readScenarioFile(SOURCE);
  expect(resultCsv(runExperiment(file))).toBe(CSV);
  expect(() => runExperiment(file, { runs: 0 })).toThrow('from 1 to 100000');
  expect(() => runExperiment(readScenarioFile('scenario: t').file)).toThrow('no "measure" step');
});
