/** Elapsed time from a click on the lower half of Figure 16 to its first curves and to its last run. */
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { chromium } from 'playwright';
import sirv from 'sirv';
import { launchOptions } from '../scripts/testing/find-browser.mjs';
import { type Context, type Figure, figure } from './benchmark.ts';

/** Runs in the page. A curve has a label as soon as it has a run. */
async function timeExperiment(link: HTMLElement, isSmoke: boolean): Promise<readonly [number, number]> {
  const start = performance.now();
  const until = async (holds: () => unknown): Promise<number> => {
    while (!holds()) await new Promise((resolve) => setTimeout(resolve, 25));
    return (performance.now() - start) / 1_000;
  };
  link.click();
  const first = await until(() => document.querySelector('[role="slider"]')?.textContent?.includes('150–300'));
  return [first, await until(() => isSmoke || document.querySelector('progress') === null)];
}

export async function benchmark({ dist, isSmoke }: Context): Promise<readonly Figure[]> {
  const server = createServer(sirv(dist));
  await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
  const browser = await chromium.launch(launchOptions());
  try {
    const page = await browser.newPage({ viewport: { width: 1_366, height: 768 }, locale: 'en-US' });
    await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/#experiment`, { waitUntil: 'networkidle' });
    const [first, all] = await page.locator('a[href$="figure-16-bottom"]').evaluate(timeExperiment, isSmoke);
    return [figure('first curves', first, 's'), figure('all 5,000 runs', all, 's')];
  } finally {
    await browser.close();
    server.close();
  }
}
