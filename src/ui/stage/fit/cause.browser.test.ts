/** The cause of a step is drawn on every screen, also in runs that nobody has staged. */
import { describe, expect, test } from 'vitest';
import { runScenario } from '#scenario';
import { sampleSize } from '#testkit/sample';
import { randomScenario } from '#testkit/scenario/sample/random';
import { causeFaults } from './cause.testkit.ts';
import { mountStage } from './mount.testkit.ts';
import { USUAL_SCREENS } from './screens.testkit.ts';

const SEEDS = Array.from({ length: sampleSize(8, 1) }, (_, i) => i + 1);

describe.each(USUAL_SCREENS)('$name', (screen) => {
  test.each(SEEDS)(
    'in random run %i, the arrow joins the sender and the receiver of the cause',
    async (seed) => {
      const scenario = randomScenario(seed);
      const steps = runScenario(scenario, 260).frames.filter(({ number }) => number % 13 === 1);
      const stage = await mountStage(screen, scenario, { frame: steps[0].number });
      for (const { number } of steps) {
        await stage.show({ frame: number });
        expect(causeFaults(stage.session), `step ${number}`).toEqual([]);
      }
    },
    60_000,
  );

  test.each([
    ['an election timeout', 'calm-election', 7, /timeout/],
    ['a command', 'log-replication', 88, /y=1/],
    ['a finished disk write', 'log-replication', 49, /saved/],
  ])('%s is labelled at its node', async (_, id, frame, words) => {
    const stage = await mountStage(screen, id, { frame });
    expect(stage.visible('[data-names="cause"]').map(({ textContent }) => textContent)).toEqual([expect.stringMatching(words)]);
    expect(stage.faults()).toEqual([]);
  });
});
