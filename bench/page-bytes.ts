/** Measures what a browser downloads for a link, and what the service worker fetches afterwards for offline use. All sizes are gzipped bytes. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { Browser } from 'playwright';
import { type Context, type Figure, figure } from './benchmark.ts';
import { inBrowser } from './in-browser.ts';

const LINK = '#leader-crash?step=116';
/** The page has loaded when it has requested nothing for this many milliseconds. */
const QUIET_TIME = 2_000;

export interface PageBytes {
  /** Every script that the link requests, including those of workers. */
  readonly script: number;
  /** Every file that the link requests. */
  readonly link: number;
  /** The files of the offline copy that the link has not requested. */
  readonly offline: number;
  /** The script of a node's worker, which is fetched once when the run first plays. */
  readonly worker: number;
}

/** Opens the link in a new profile without prefetching, and returns the requested files as paths in the build. */
async function requestedFiles(browser: Browser, address: string): Promise<readonly string[]> {
  const context = await browser.newContext({ viewport: { width: 1_366, height: 768 }, locale: 'en-US', serviceWorkers: 'block' });
  const files = new Set<string>();
  context.on('request', (request) => {
    if (request.url().startsWith(address)) files.add(new URL(request.url()).pathname.slice(1) || 'index.html');
  });
  await context.addInitScript(() => Object.defineProperty(navigator, 'connection', { value: { saveData: true }, configurable: true }));
  const page = await context.newPage();
  await page.goto(address + LINK);
  await page.waitForSelector('[data-settled="true"][data-frame="116"] [data-part="sentence"] h2');
  for (let seen = 0; seen < files.size; await page.waitForTimeout(QUIET_TIME)) seen = files.size;
  await context.close();
  return [...files];
}

/** `address` serves the build in `dist`. */
export async function measurePage(browser: Browser, address: string, dist: string): Promise<PageBytes> {
  const requested = await requestedFiles(browser, address);
  const built = readdirSync(dist, { recursive: true, encoding: 'utf8' }).map((path) => path.replaceAll('\\', '/'));
  const serviceWorker = readFileSync(join(dist, 'service-worker.js'), 'utf8');
  const offlineCopy = ['service-worker.js', ...built.filter((path) => serviceWorker.includes(`"${path}":`))];
  const sizeOf = (paths: readonly string[]): number =>
    paths.reduce((bytes, path) => bytes + gzipSync(readFileSync(join(dist, path)), { level: 9 }).length, 0);
  return {
    script: sizeOf(requested.filter((path) => path.endsWith('.js'))),
    link: sizeOf(requested),
    offline: sizeOf(offlineCopy.filter((path) => !requested.includes(path))),
    worker: sizeOf(built.filter((path) => /^assets\/worker-.*\.js$/.test(path))),
  };
}

export async function benchmark({ root, dist }: Context): Promise<readonly Figure[]> {
  const bytes = await inBrowser(root, dist, (browser, address) => measurePage(browser, address, dist));
  return [
    figure("a link's scripts, gzipped", bytes.script / 1_000, 'kB'),
    figure("all of a link's files, gzipped", bytes.link / 1_000, 'kB'),
    figure('fetched afterwards for offline use, gzipped', bytes.offline / 1_000, 'kB'),
    figure("a node's worker, gzipped", bytes.worker / 1_000, 'kB'),
  ];
}
