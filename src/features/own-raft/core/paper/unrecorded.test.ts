import { expect, test } from 'vitest';
import { readScenarioFile, runScenarioFile } from '#scenario';
import { PAPER_PROGRAM } from './program.ts';

const FAULTS = [
  'put a = 1 at 1',
  'put b = 2 at 2',
  'put c = 3 at 3',
  'crash 1',
  'put d = 4 at 2',
  'put e = 5 at 3',
  'restart 1',
  'campaign 1',
];

test.each([
  ['a bad network', 'loss: 200\n  duplicate: 200\n  reorder: on'],
  ['snapshots', 'snapshots: on\n  snapshotEvery: 1'],
  ['given logs', `loss: 100\nlogs:\n  1: ${'1 '.repeat(20)}3; leader\n  2: 1 2 2\n  3: 1`],
  ['a timer above the limit', 'tick: 1s\n  electionTick: 400'],
])('direct calls give the same calls and hashes as JSON, with %s', (_, options) => {
  const steps = [...FAULTS, ...FAULTS].map((step) => `  after 0ms to 200ms: ${step}\n`).join('');
  const { file } = readScenarioFile(`scenario: t\ncluster:\n  algorithm: paper\n  voters: 3\n  ${options}\nsteps:\n${steps}`);
  for (const seed of [1, 2, 3]) {
    const [direct, json] = [PAPER_PROGRAM.unrecorded, PAPER_PROGRAM].map((program) =>
      runScenarioFile({ ...file, seed }, { program }).frames.map(({ hash, handled }) => [
        hash,
        handled?.map(({ line, isBuiltIn, ...call }) => call),
      ]),
    );
    expect(direct).toEqual(json);
  }
});
