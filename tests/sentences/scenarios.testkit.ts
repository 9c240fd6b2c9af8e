/** The sentences about the built-in scenarios, under each change that Compare offers. A whole campaign takes all, and any other run a sample. */
import { expect, test } from 'vitest';
import { PRESETS, readScenarioFile, runScenarioFile } from '#scenario';
import { sampleSize } from '#testkit/sample';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { hasOutcomes } from '#view/summary';
import { EN } from '#view/text';
import { choicesFor } from '../../src/ui/compare/choices.ts';
import { problemsOfComparison } from './verify.testkit.ts';

/** One change in so many is tried. */
const SAMPLE = sampleSize(1, 53);
const SEED = Number(process.env.FLOTILLA_SEED);

const FILES = PRESETS.map(({ id, text }) => [id, readScenarioFile(text).file]).filter(
  ([, { cluster }]) => hasOutcomes(cluster) && cluster.voters <= 9,
);

/** `shard` is 0 or 1. */
export function checkScenarios(shard) {
  const own = FILES.map(([id, file], position) => [id, file, position]).filter(([, , position]) => position % 2 === shard);
  test.each(own)('the comparisons of %s are true', { timeout: 1_800_000 }, async (_, file, position) => {
    const played = runScenarioFile(file, WITH_PROGRAMS);
    const choices = choicesFor(EN, { scenario: () => played.scenario, frame: (number) => played.frames[number] });
    const changes = choices.map(({ versus }) => versus);
    const problems = [];
    for (const change of changes.filter((_change, place) => (place + 7 * position + SEED) % SAMPLE === 0)) {
      const found = await problemsOfComparison(played, change);
      problems.push(...found.map((problem) => `versus ${change}: ${problem}`));
    }
    expect(problems).toEqual([]);
  });
}
