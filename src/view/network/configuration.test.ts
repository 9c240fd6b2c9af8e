import { expect, test } from 'vitest';
import { presetRun } from '../step/presets.testkit.ts';
import { configurationOf } from './reach.ts';

test('a joint configuration does not return when the leader that ended it crashes', () => {
  const { run, stops } = presetRun('figure-11');
  const phases = stops.map((stop) => (configurationOf(run.frame(stop)).votersOutgoing.length > 0 ? 'j' : '-'));
  expect(phases.join('')).toMatch(/^-+j+-+$/);
});
