import { expect, test } from 'vitest';
import { readScenarioFile, runScenarioFile } from '#scenario';
import { mountStage } from '../fit/mount.testkit.ts';
import { PHONE } from '../fit/screens.testkit.ts';

const waitingWrite = (voters: number): string => `scenario: test
cluster:
  voters: ${voters}
steps:
  at 10ms: campaign 1
  at 100ms: put x = 1 at 1
  at 200ms: partition 1 | rest
  put x = 2 at 1
`;

test.each([6, 9])('on a phone with %i nodes, a waiting write keeps the progress states and the dots of its tally', async (voters) => {
  const { scenario, frames } = runScenarioFile(readScenarioFile(waitingWrite(voters)).file);
  const { visible } = await mountStage(PHONE, scenario, { frame: frames.length - 1 });
  expect(visible('[data-column="state"]').map(({ textContent }) => textContent)).toEqual(Array(voters - 1).fill('replicate'));
  // The run ends at the command, so the leader is still saving its own copy.
  expect(visible('[data-copies-of="3"] [data-state]').map(({ dataset }) => dataset.state)).toEqual([
    'pending',
    ...Array(voters - 1).fill('empty'),
  ]);
});
