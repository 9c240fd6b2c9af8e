import { expect, test } from 'vitest';
import { PRESETS, runScenario } from '#scenario';
import { playedPreset } from '#testkit/scenario/played-preset';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { lastFrameOfPreset } from './preset-frames.ts';

function withoutFaithful(scenario) {
  const { faithful: _, ...cluster } = scenario.cluster;
  return { ...scenario, cluster };
}

const ETCD_PRESETS = PRESETS.filter(({ text }) => text.includes('etcd: on')).map(({ id }) => id);

test('a stored link without `faithful` follows its etcd preset only if it has the same frames', () => {
  const following = ETCD_PRESETS.map((id) => playedPreset(id)).filter(
    ({ scenario }) => lastFrameOfPreset(scenario, withoutFaithful(scenario)) > 0,
  );
  expect(following).toHaveLength(18);
  for (const { scenario, last } of following) {
    const { number, hash } = last;
    expect(runScenario(withoutFaithful(scenario), number, WITH_PROGRAMS).last.hash, scenario.name).toBe(hash);
  }
});
