/** The parts of the picture that only some runs need. */
import type { Scenario } from '#scenario';
import { partOf } from '../controls/loading/lazy.ts';

export const SITES_PART = partOf(() => import('./sites/site-layer.tsx'));
export const CHART_PART = partOf(async () => (await import('./status/writes-chart.tsx')).WritesChart);

export function hasSteadyWrites({ acts }: Scenario): boolean {
  return acts.some(({ command }) => command.type === 'write-every');
}

/** Resolves once the run's picture can be drawn whole, so that it neither changes later nor is exported without a part. */
export async function loadPictureParts(scenario: Scenario): Promise<void> {
  await Promise.all([scenario.cluster.sites && SITES_PART.fetch(), hasSteadyWrites(scenario) && CHART_PART.fetch()]);
}
