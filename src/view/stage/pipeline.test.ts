import { expect, test } from 'vitest';
import { presetRun } from '../step/presets.testkit.ts';
import { nodeSpace } from './node-space.ts';
import { placePipelines } from './pipeline.ts';
import { layoutFor, range } from './stages.testkit.ts';

test.each([
  [366, 220],
  [440, 440],
  [740, 500],
])('on %i by %i pixels, both connections have a name that later labels must avoid', (width, height) => {
  const { run } = presetRun('two-connections');
  const layout = layoutFor([range(1, 3)], width, height);
  const space = nodeSpace(layout).fork();
  const { names } = placePipelines(layout, run.frame(93), run.setup(), space);
  expect(names.map(({ text }) => text)).toEqual(['stream', 'pipeline']);
  expect(names.filter((name) => space.isFree(name))).toEqual([]);
});
