/** What an article with one embedded run, and with ten, costs its reader. Linux only. */
import type { Browser, Page } from 'playwright';
import { type Context, type Figure, figure } from './benchmark.ts';
import { inBrowser } from './in-browser.ts';
import { memoryOf, processOf } from './logs-in-page.ts';

const LINKS = [
  '#leader-crash?step=116',
  '#calm-election?step=7',
  '#split-vote?step=20',
  '#minority-partition?step=72',
  '#figure-7?step=100',
  '#read-index?step=77',
  '#disruptive-returner?step=60',
  '#joint-consensus?step=60',
  '#leadership-transfer?step=40',
  '#slow-disk?step=40',
];
const FRAME_HEIGHT = 480;
/** The height of the text between two figures, in pixels. */
const GAP = 400;
/** Work that a figure defers is counted for this many milliseconds. */
const REST = 2_000;

export async function benchmark({ root, dist }: Context): Promise<readonly Figure[]> {
  const figures: Figure[] = [];
  for (const links of [LINKS.slice(0, 1), LINKS])
    figures.push(...(await inBrowser(root, dist, (browser, address) => readArticle(browser, address, links))));
  return figures;
}

/** Opens an article in a new profile, and then scrolls to each of its figures. */
async function readArticle(browser: Browser, address: string, links: readonly string[]): Promise<readonly Figure[]> {
  const page = await browser.newPage({ viewport: { width: 1_000, height: 700 }, locale: 'en-US' });
  // Any file of the build gives the article the figures' origin.
  await page.goto(`${address}embed-example.css`);
  await page.waitForTimeout(REST);
  const before = await cpuSeconds(browser);
  await page.evaluate(addFrames, { links, height: FRAME_HEIGHT, gap: GAP });
  await page.waitForTimeout(REST);
  const opened = (await cpuSeconds(browser)) - before;
  for (const frame of await page.locator('iframe').all()) {
    await frame.scrollIntoViewIfNeeded();
    await frame.contentFrame().locator('[data-mark="node"]').first().waitFor();
  }
  await page.waitForTimeout(REST);
  const name = links.length === 1 ? 'one figure' : `${links.length} figures`;
  return [
    figure(`${name}: CPU time until all are ready`, opened, 's'),
    figure(`${name}: CPU time until all have been seen`, (await cpuSeconds(browser)) - before, 's'),
    figure(`${name}: memory`, memoryOf(await processOf(browser)), 'MB'),
    figure(`${name}: distinct files, before compression`, (await fetchedBytes(page)) / 1_000, 'kB'),
  ];
}

interface Article {
  readonly links: readonly string[];
  readonly height: number;
  readonly gap: number;
}

/** Runs in the page. Resolves when every frame has sent `ready`. */
function addFrames({ links, height, gap }: Article): Promise<void> {
  const frames = links.map((link) => {
    const frame = Object.assign(document.createElement('iframe'), { src: `./?embed=1${link}`, width: '100%', height });
    frame.style.marginBottom = `${gap}px`;
    return frame;
  });
  document.body.replaceChildren(...frames);
  const ready = new Set<unknown>();
  return new Promise((resolve) => {
    addEventListener('message', ({ source, data }) => {
      if (data?.type === 'ready' && ready.add(source).size === links.length) resolve();
    });
  });
}

/** Of all of the browser's processes. */
async function cpuSeconds(browser: Browser): Promise<number> {
  const session = await browser.newBrowserCDPSession();
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  return processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
}

async function fetchedBytes(page: Page): Promise<number> {
  const sizesOf = (): [string, number][] =>
    performance.getEntriesByType('resource').map((entry) => [entry.name, (entry as PerformanceResourceTiming).decodedBodySize]);
  const frames = page.mainFrame().childFrames();
  const files = new Map((await Promise.all(frames.map((frame) => frame.evaluate(sizesOf)))).flat().filter(([, size]) => size > 0));
  return files.values().reduce((sum, size) => sum + size, 0);
}
