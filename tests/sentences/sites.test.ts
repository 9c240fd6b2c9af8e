/** What the scenes say about runs with sites is true, and the distances alone are never called a fault. */
import { expect, test } from 'vitest';
import { readScenarioFile } from '#scenario';
import { sampleSize } from '#testkit/sample';
import { withScenes } from '../../src/view/narrator/tests/demonstrations.testkit.ts';
import { sceneOutcomes } from './scenes.testkit.ts';
import { timedRun } from './timed-runs.testkit.ts';
import { problemsOfOutcome } from './verify.testkit.ts';

const LAYOUTS = [
  ['A 1 2 3 | B 4 5', '30ms'],
  ['A 1 2 | B 3 4 | C 5', 'A <-> B 10ms | A <-> C 40ms | 24ms'],
  ['A 1 | B 2 | C 3', '2ms | inside 0.2ms'],
].map(([sites, roundTrips]) => {
  const { cluster } = readScenarioFile(`scenario: x\ncluster:\n  sites: ${sites}\n  roundTrips: ${roundTrips}\n`).file;
  return { sites: cluster.sites, roundTrips: cluster.roundTrips, voters: cluster.voters };
});

test('the scenes of runs with sites are true', () => {
  for (let seed = 1; seed <= sampleSize(210, 21); seed += 1) {
    const run = withScenes(timedRun(seed, LAYOUTS[Math.floor(seed / 3) % LAYOUTS.length]));
    expect(
      sceneOutcomes(run).flatMap((outcome) => problemsOfOutcome(run, outcome)),
      `seed ${seed}`,
    ).toEqual([]);
  }
});
