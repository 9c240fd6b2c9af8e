/** Elapsed time to open a chapter of the course, and its CPU time once nothing plays. */
import type { Browser } from 'playwright';
import { type Context, type Figure, figure } from './benchmark.ts';
import { inBrowser } from './in-browser.ts';

/** The chapter with the most activities, and the one with the most figures of the proof. */
const CHAPTERS = ['elections', 'commit-rule'];
/** Milliseconds without a request after which the page has prefetched its other parts. It starts that 2 s after the last figure. */
const QUIET = 3_000;
const REST = 2_000;

export function benchmark({ root, dist, isSmoke }: Context): Promise<readonly Figure[]> {
  return inBrowser(root, dist, async (browser, address) => {
    const figures: Figure[] = [];
    for (const id of CHAPTERS.slice(isSmoke ? -1 : 0)) figures.push(...(await measureChapter(browser, address, id)));
    return figures;
  });
}

async function measureChapter(browser: Browser, address: string, id: string): Promise<readonly Figure[]> {
  const page = await browser.newPage({ viewport: { width: 1_366, height: 768 }, locale: 'en-US', serviceWorkers: 'block' });
  try {
    await page.goto(`${address}#learn?chapter=${id}`, { waitUntil: 'commit' });
    const [first, all] = await page.evaluate(untilDrawn);
    const figures = [figure(`${id}: the first figure`, first, 'ms'), figure(`${id}: all figures`, all, 'ms')];
    if (id !== CHAPTERS.at(-1)) return figures;
    while (await page.waitForRequest(() => true, { timeout: QUIET }).catch(() => undefined));
    const devtools = await page.context().newCDPSession(page);
    await devtools.send('Performance.enable', { timeDomain: 'threadTicks' });
    const threadMillis = async (): Promise<number> => {
      const { metrics } = await devtools.send('Performance.getMetrics');
      return 1_000 * (metrics.find(({ name }) => name === 'ThreadTime')?.value ?? Number.NaN);
    };
    const before = await threadMillis();
    await page.waitForTimeout(REST);
    return [...figures, figure(`${id}: main thread in ${REST / 1_000} s at rest`, (await threadMillis()) - before, 'ms')];
  } finally {
    await page.close();
  }
}

/** Runs in the page. Resolves to the milliseconds from the navigation until the first figure is drawn, and until all are. */
function untilDrawn(): Promise<readonly [first: number, all: number]> {
  let first: number | undefined;
  return new Promise((resolve) => {
    const look = (): void => {
      const areDrawn = [...document.querySelectorAll('article [aria-busy]')].map(({ ariaBusy }) => ariaBusy === 'false');
      if (areDrawn[0]) first ??= performance.now();
      if (first !== undefined && areDrawn.every(Boolean)) resolve([first, performance.now()]);
      else requestAnimationFrame(look);
    };
    requestAnimationFrame(look);
  });
}
