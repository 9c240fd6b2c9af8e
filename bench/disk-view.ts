/** Measures a step in the Disk view of the built page, with 200 and with 2,000 records. */
import type { Page } from 'playwright';
import { encodeLink, presetScenario, readScenarioFile, runScenarioFile } from '#scenario';
import { type Context, type Figure, figure } from './benchmark.ts';
import { inBrowser } from './in-browser.ts';
import { seekTo } from './seek.ts';

/** Returns the main thread's CPU milliseconds per step, forward and back. The cluster has one node, so nearly every step changes its disk. */
async function measure(page: Page, address: string, records: number, steps: number): Promise<readonly number[]> {
  // A write adds an entry and a commit index.
  const writes = '  past 5ms: put x = 1 at 1\n'.repeat(records / 2);
  const read = readScenarioFile(
    `scenario: Writes\ncluster:\n  voters: 1\n  snapshotEvery: 0\nsteps:\n  expect agreed within 5s\n${writes}`,
  );
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const { scenario, frames } = runScenarioFile(read.file);
  const first = frames.length - 1 - steps;
  await page.goto(`${address}?view=disk${await encodeLink({ scenario, step: first }, presetScenario)}`);
  await page.waitForSelector('[data-settled="true"] [data-part="survivors"]');
  const fold = await page.getByRole('button', { name: /^Show \d+ records$/ }).innerText();
  if (Number(/\d+/.exec(fold)?.[0]) < records - steps - 20) throw new Error(`The disk has too few records: ${fold}`);
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Performance.enable', { timeDomain: 'threadTicks' });
  const cpuTime = async (): Promise<number> =>
    ((await devtools.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'TaskDuration')?.value ?? 0) * 1_000;
  const walk = async (from: number, direction: number): Promise<number> => {
    const before = await cpuTime();
    for (let step = 1; step <= steps; step += 1) await page.evaluate(seekTo, from + step * direction);
    return ((await cpuTime()) - before) / steps;
  };
  const times = [await walk(first, 1), await walk(first + steps, -1)];
  await page.close();
  return times;
}

export function benchmark({ root, dist, isSmoke }: Context): Promise<readonly Figure[]> {
  return inBrowser(root, dist, async (browser, address) => {
    const run = async (records: number): Promise<readonly number[]> =>
      measure(
        await browser.newPage({ viewport: { width: 1_366, height: 768 }, serviceWorkers: 'block' }),
        address,
        isSmoke ? 40 : records,
        isSmoke ? 2 : 40,
      );
    const [short, long] = [await run(200), await run(2_000)];
    return ['forward', 'back'].flatMap((direction, i) => {
      const [few = 0, many = 0] = [short[i], long[i]];
      return [
        figure(`a step ${direction} with 200 records: CPU time`, few, 'ms'),
        figure(`a step ${direction} with 2,000 records: CPU time`, many, 'ms'),
        { ...figure(`a step ${direction}: 2,000 against 200 records`, many / few), isFailure: !isSmoke && many > 2 * few },
      ];
    });
  });
}
