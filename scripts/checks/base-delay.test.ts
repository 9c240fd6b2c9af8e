import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

/** With sites, a setup's `latency` has no effect. A link that falls back on the whole setup reads it too. */
const READS_LATENCY = /\b(?:setup(?:\(\))?|cluster)\.latency\b|link\w*\(.*\) \?\? (?:\w+\.)*(?:setup|cluster)\b(?![.(])/;

/** These files refuse sites, never get them, or show the round trips instead. */
const READERS = [
  'src/features/experiments/core/assumptions.ts',
  'src/proof/swarm.ts',
  'src/scenario/option-conflicts.ts',
  'src/sim/regions/placement-component.ts',
  'src/ui/app/header/changed-options.ts',
  'src/ui/panels/inspector/cluster-panel.tsx',
  'src/ui/state/comparison/side-titles.ts',
];

test('code asks `baseDelay` or `longestDelay` for a healthy link’s latency', () => {
  const sources = globSync('src/**/*.{ts,tsx}').filter((path) => !/\.test(?:kit)?\./.test(path));
  const withoutComments = (path) => readFileSync(path, 'utf8').replace(/^\s*(?:\/\*\*|\*|\/\/).*$/gm, '');
  expect(sources.filter((path) => READS_LATENCY.test(withoutComments(path))).sort()).toEqual(READERS);
});
