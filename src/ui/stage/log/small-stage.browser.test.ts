import { expect, test } from 'vitest';
import { readScenarioFile, runScenarioFile } from '#scenario';
import { mountStage } from '../fit/mount.testkit.ts';
import { PHONE, PROJECTOR } from '../fit/screens.testkit.ts';

const waitingWrite = (voters: number): string => `scenario: test
cluster:
  voters: ${voters}
steps:
  at 10ms: campaign 1
  at 100ms: put x = 1 at 1
  at 200ms: partition 1 | rest
  put x = 2 at 1
`;

test.each([6, 9])('on a phone with %i nodes, a waiting write has the dots of its tally, and no progress states', async (voters) => {
  const { scenario, frames } = runScenarioFile(readScenarioFile(waitingWrite(voters)).file);
  const { visible } = await mountStage(PHONE, scenario, { frame: frames.length - 1 });
  expect(visible('[data-column="state"]')).toEqual([]);
  // The run ends at the command, so the leader is still saving its own copy.
  expect(visible('[data-copies-of="3"] [data-state]').map(({ dataset }) => dataset.state)).toEqual([
    'pending',
    ...Array(voters - 1).fill('empty'),
  ]);
});

test('entries that scroll do not show through the columns at the end of the rows', async () => {
  const writes = Array.from({ length: 30 }, (_, i) => `  at ${100 + 20 * i}ms: put x = ${i} at 1\n`).join('');
  const file = `scenario: test\ncluster:\n  voters: 3\nsteps:\n  at 10ms: campaign 1\n${writes}`;
  const { scenario, frames } = runScenarioFile(readScenarioFile(file).file);
  const { visible } = await mountStage(PHONE, scenario, { frame: frames.length - 1 });
  const backgrounds = visible('[data-scrolls-sideways="true"] [role="row"][data-of] > :last-child').map(
    (end) => getComputedStyle(end).backgroundColor,
  );
  expect(backgrounds).toHaveLength(3);
  expect(backgrounds).not.toContain('rgba(0, 0, 0, 0)');
});

test('a slide shows the logs beside Regions, instead of the nodes', async () => {
  const { visible } = await mountStage(PROJECTOR, 'region-split', { frame: 67 });
  expect(visible('[data-part="side-logs"] [data-state][data-index="4"]')[0].textContent).toContain('split');
  expect(visible('[data-part="ring"]')).toEqual([]);
});

test('a slide about a message keeps the nodes beside the etcd view', async () => {
  const { visible } = await mountStage(PROJECTOR, 'etcd-put', { frame: 186 });
  expect(visible('[data-part="ring"]')).toHaveLength(1);
});
