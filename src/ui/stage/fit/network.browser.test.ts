/** The picture of a partial network on the real stage. */
import { expect, test } from 'vitest';
import { readScenarioFile, runScenarioFile } from '#scenario';
import { mountStage } from './mount.testkit.ts';
import { readPlaces } from './places.testkit.ts';
import { LAPTOP, PHONE } from './screens.testkit.ts';

function played(steps: string, options = 'voters: 5') {
  const file = `scenario: test\ncluster:\n  ${options}\nsteps:\n  at 10ms: campaign 1\n${steps}`;
  const { scenario, frames } = runScenarioFile(readScenarioFile(file).file);
  return { scenario, last: frames.length - 1 };
}

const HUB = 'partition 2 1 | 2 3 | 2 4 | 2 5';
const boldLinks = ({ visible }) => visible('[data-shape="true"] [data-works="true"]').map(({ dataset }) => dataset.link);

test('a hub shows its working links, except to a crashed node, and no step moves a node', async () => {
  const { scenario, last } = played(`  at 100ms: ${HUB}\n  at 110ms: crash 5\n  at 120ms: partition 1 | rest\n`);
  const stage = await mountStage(PHONE, scenario, { frame: scenario.acts[1].after });
  const nodePlaces = async () => Object.entries(await readPlaces()).filter(([name]) => /^(node|row)/.test(name));
  const before = await nodePlaces();
  expect(boldLinks(stage)).toEqual([]);
  await stage.show({ frame: scenario.acts[2].after + 1 });
  expect(boldLinks(stage)).toEqual(['1-2', '2-3', '2-4']);
  expect(stage.element.querySelector('svg[aria-description]').ariaDescription).toBe('Only node 2 reaches the others');
  await stage.show({ frame: last });
  expect(await nodePlaces()).toEqual(before);
  expect(stage.visible('[data-mark="wall"]')).toEqual([]);
  // No band has a heading that could say this.
  expect(stage.element.querySelector('[data-mark="node"][data-node="1"]').textContent).toMatch(/cannot commit|no commit/);
  expect(stage.faults()).toEqual([]);
});

test('a low stage leaves out the logs of a run without writes, unless a scene points at them', async () => {
  const { scenario, last } = played(`  at 100ms: ${HUB}\n`);
  const stage = await mountStage({ ...PHONE, stageHeight: { run: 300 } }, scenario, { frame: last });
  expect(stage.visible('[data-part="logs"]')).toHaveLength(0);
  await stage.show({ frame: last, scene: { needsLogs: true } });
  expect(stage.visible('[data-part="logs"]')).toHaveLength(1);
});

test('the view logs keeps the bands', async () => {
  const { scenario, last } = played(`  at 100ms: ${HUB}\n  at 120ms: partition 1 | rest\n`);
  const stage = await mountStage(LAPTOP, scenario, { frame: last, view: { name: 'logs' } });
  expect(stage.visible('[data-mark="wall"]')).toHaveLength(1);
});

test('a candidate’s tally appears once', async () => {
  const { scenario, last } = played('');
  const stage = await mountStage(LAPTOP, scenario, { frame: last });
  expect(stage.element.querySelector('[data-part="logs"]').textContent).toMatch(/3 needed/);
  expect(stage.element.querySelector('[data-part="ring"]').textContent).not.toContain('votes');
});

test('given logs have their names at the nodes, and keep one ring although their default view is logs', async () => {
  const logs = 'jitter: 0ms\nlogs:\n  1 (A): 1\n  2 (B): 1 1\n  3 (C): 1 1\n  4 (D): 1';
  const { scenario, last } = played('  at 30ms: partition 1 2 | 1 3 | 4\n', logs);
  const stage = await mountStage(LAPTOP, scenario, { frame: last });
  expect(stage.visible('[data-mark="wall"]')).toEqual([]);
  expect(stage.element.querySelector('[data-mark="node"][data-node="4"]').textContent).toContain('D · follower');
});
