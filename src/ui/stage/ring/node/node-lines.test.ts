import { expect, test } from 'vitest';
import { PRESETS, presetScenario, readScenarioFile, runScenarioFile } from '#scenario';
import { roleOf } from '#sim';
import { settledRun } from '#testkit/sim/run';
import { narratedRun } from '#testkit/view/step/stories';
import { marksOf, stepAt } from '#view/step';
import { EN } from '#view/text';
import { nodeLines, rowLines } from './node-lines.ts';

test('a removed node is labelled as not a member, also in a presentation', () => {
  const { file } = readScenarioFile(PRESETS.find(({ id }) => id === 'joint-consensus').text);
  const { scenario, frames } = runScenarioFile(file);
  const { nodes } = frames.at(-1);
  const { marks } = stepAt(narratedRun(scenario.cluster, frames), frames.length - 1);
  const wording = { text: EN, setup: scenario.cluster, few: true };
  const labelled = nodes.filter((node) =>
    nodeLines(
      wording,
      { node, role: roleOf(node), crashed: false, news: {}, notes: marksOf(marks, 'note', node.id) },
      'full',
    ).facts.includes('not a member'),
  );
  expect(labelled.map(({ id }) => id)).toEqual([2, 3]);
});

test.each([
  ['stale', { title: 'leader', facts: ['stale', 'was candidate'], isNews: true }],
  ['can-commit', { title: 'leader', facts: ['was candidate'], isNews: false }],
])('in a row, a rival leader (%s) keeps its role, and only its standing is news', (standing, lines) => {
  const { world, leader } = settledRun({ voters: 3 });
  const wording = { text: EN, setup: presetScenario('calm-election').cluster, few: true };
  const model = { node: world.head.nodes[leader - 1], role: 'leader', standing, news: {}, notes: [{ words: () => 'was candidate' }] };
  expect(rowLines(wording, model, 'head')).toMatchObject(lines);
});
