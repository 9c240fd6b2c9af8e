/** Compares making a round of decisions, as the page does it, with replaying a link of 5,000 events. */
import { fetchProgram } from '#programs';
import { openingScenario, roundSource, runLesson, runScenario } from '#scenario';
import { type Context, type Figure, figure } from './benchmark.ts';

function meanMillis(count: number, work: (turn: number) => unknown): number {
  const start = performance.now();
  for (let turn = 1; turn <= count; turn++) work(turn);
  return (performance.now() - start) / count;
}

export async function benchmark({ isSmoke }: Context): Promise<readonly Figure[]> {
  const options = { program: await fetchProgram() };
  const count = isSmoke ? 1 : 30;
  const link = meanMillis(count, () => runScenario(openingScenario(), 5_000));
  const round = meanMillis(count, (seed) => runLesson(roundSource(seed, 'en', options), 'en', options));
  return [
    figure('replaying a link of 5,000 events', link, 'ms'),
    figure('making a round', round, 'ms'),
    { ...figure('a round against the link', round / link), isFailure: !isSmoke && round > link },
  ];
}
