import { expect, test } from 'vitest';
import { fetchProgram } from '#programs';
import { openingScenario } from '#scenario';
import { DEFAULT_SETUP } from '#sim';
import { browserScheduler } from '../browser.ts';
import { createSessionStore } from '../state/store.ts';
import { RegionRun } from './region-run.ts';

test('a cluster is seen as its first region sees it, before any frame is made', async () => {
  const regions = ['', 'm'].map((from, at) => ({ from, on: [at + 1, at + 2, at + 3] }));
  const scenario = { version: 1, name: '', seed: 1, cluster: { ...DEFAULT_SETUP, voters: 4, regions }, acts: [] } as const;
  const run = new RegionRun(openingScenario(), undefined, browserScheduler, createSessionStore(), fetchProgram);
  await run.begin(scenario);
  expect(run.setup().regions).toEqual(regions.slice(0, 1));
  expect(run.look(2)).toBe(true);
  expect(run.setup().regions).toEqual(regions.slice(1));
});
