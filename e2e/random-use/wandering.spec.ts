/** Seeded random sequences of rules, screens, Back and reload lose no work, and leave no run without workers. See wanderer.ts. */
import { sampleSize } from '#testkit/sample';
import { ClusterPage } from '../support/cluster-page.ts';
import { test } from '../support/test.ts';
import { Wanderer } from './wanderer.ts';

const FIRST_SEED = Number(process.env.FLOTILLA_SEED ?? 1);
/** With two seeds, each of the six ways to a run is taken once. */
const ROUNDS = 3;

test.use({ reducedMotion: 'reduce' });

for (let seed = FIRST_SEED; seed < FIRST_SEED + sampleSize(8, 1); seed += 1) {
  test(`random moves keep the latest work and its workers, seed ${seed}`, async ({ page }) => {
    await new ClusterPage(page).open('#calm-election?step=60', 'learn');
    const user = new Wanderer(page, seed);
    try {
      for (let round = 0; round < ROUNDS; round += 1) await user.wander(seed * ROUNDS + round);
    } finally {
      console.log(`Seed ${seed}: ${user.moves.join(', ')}`);
    }
  });
}
