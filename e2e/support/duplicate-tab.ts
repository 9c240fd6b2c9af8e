import { ClusterPage } from './cluster-page.ts';
import type { BrowserContext, Page } from './test.ts';

/** A tab with the address of the other and a copy of its session storage, as the browser's own "Duplicate" makes it. */
export async function duplicate(context: BrowserContext, original: Page): Promise<ClusterPage> {
  const { kept, address } = await original.evaluate(() => {
    document.dispatchEvent(new Event('visibilitychange'));
    return { kept: Object.entries({ ...sessionStorage }), address: location.href };
  });
  const page = await context.newPage();
  await page.addInitScript((entries) => {
    if (sessionStorage.length === 0) for (const [key, value] of entries) sessionStorage.setItem(key, value);
  }, kept);
  await page.goto(address);
  const cluster = new ClusterPage(page);
  await cluster.settled();
  return cluster;
}
