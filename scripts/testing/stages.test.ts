import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { selectStages } from './stages.mjs';

/** Each stage's name, with the arguments that narrow it. */
const selected = (options) =>
  selectStages(options).map(({ name, command }) => [name, ...command.filter((word) => /^(--shard|e2e\/|src\/)/.test(word))].join(' '));

test.each([
  [{}, ['check', 'unit', 'build', 'e2e e2e/smoke/']],
  [{ quick: true }, ['check', 'unit']],
  [{ ci: true }, ['check', 'unit', 'slow', 'build', 'browser', 'e2e']],
  [{ folder: 'src/raft/step' }, ['unit src/raft/step/']],
  [{ folder: 'src/scenario/link' }, ['unit src/scenario/link/', 'browser src/scenario/link/']],
  [{ folder: 'e2e/storage' }, ['build', 'e2e e2e/storage/']],
  [{ isUnfiltered: true }, ['check', 'unit', 'slow', 'build', 'browser', 'e2e']],
  [{ isUnfiltered: true, only: 'unit' }, ['unit', 'slow']],
  [{ isUnfiltered: true, only: 'e2e' }, ['build', 'e2e']],
  [
    { isUnfiltered: true, shard: '1/2' },
    ['check', 'unit --shard=1/2', 'slow --shard=1/2', 'build', 'browser --shard=1/2', 'e2e --shard=1/2'],
  ],
  [{ isUnfiltered: true, shard: '2/2' }, ['unit --shard=2/2', 'slow --shard=2/2', 'build', 'browser --shard=2/2', 'e2e --shard=2/2']],
])('%j selects %j', (options, stages) => {
  expect(selected(options)).toEqual(stages);
});

test('--ci runs the same commands as --all, but only --ci omits the long tests', () => {
  const ci = selectStages({ ci: true });
  const all = selectStages({ all: true, isUnfiltered: true });
  const omits = ({ env }) => env?.FLOTILLA_OMIT_LONG_TESTS;
  expect(ci.map(({ command }) => command)).toEqual(all.map(({ command }) => command));
  expect(ci.every(omits)).toBe(true);
  expect(all.some(omits)).toBe(false);
});

test('the GitHub workflow runs every shard', () => {
  const workflow = readFileSync('.github/workflows/test.yml', 'utf8');
  const count = Number(/--shard=\$\{\{ matrix\.shard \}\}\/(\d+)/.exec(workflow)?.[1]);
  expect(JSON.parse(/shard: (\[.*\])/.exec(workflow)?.[1])).toEqual(Array.from({ length: count }, (_, at) => at + 1));
});
