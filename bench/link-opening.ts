/** Elapsed time from opening an address to the ring with its headline, and to the whole screen. */
import type { Browser, BrowserContext, Page } from 'playwright';
import { type Figure, figure } from './benchmark.ts';

const BUILT_IN = '#leader-crash?step=116';
/** A write, a partition with a write on each side, and Heal. It opens at its last scene. */
const SHARED_RUN =
  '#v1/jU9LCsMgFLzLW79A1RiNVwlZSCptqI020dIQvHsVWrIqzW6YGeazwQQKBm3vlbFmCKObAGEBRQjCAGpLCBpU1zUCNwirN9k-m0c0S8jGyZ0zwRCcz96v7mPRbmbN-JXRU9tYeAEpIZOSUdFjV_M90es5jJ_yy-yiX0onwzr7CFLkfZ-QM05OhWHk9xZ-cIssW4SgrRB_Eo--a0uibGoqeVndyD3yarSttLWQ8o83?step=461';
const ADDRESSES = { 'A built-in scenario': BUILT_IN, 'A shared run': SHARED_RUN, '50 nodes': '#fifty?step=600', 'The first visit': '' };

/** A round trip of 165 ms, and 8 Mbit/s. */
const MOBILE_NETWORK = { offline: false, latency: 165, downloadThroughput: 1_000_000, uploadThroughput: 1_000_000 };
const SLOWDOWN = 4;
const DEVICES = {
  loopback: { viewport: { width: 1_366, height: 768 } },
  'a slow phone': { viewport: { width: 390, height: 664 }, isMobile: true, hasTouch: true },
} as const;
type Device = keyof typeof DEVICES;

/** The contents of the screen from one paint on. */
interface Paint {
  readonly time: number;
  /** Empty unless the ring is there too. */
  readonly headline: string;
  readonly isWhole: boolean;
}

export async function measureOpenings(browser: Browser, site: string): Promise<readonly Figure[]> {
  const figures: Figure[] = [];
  for (const device of ['loopback', 'a slow phone'] as const) {
    for (const [name, address] of Object.entries(ADDRESSES))
      figures.push(...(await inNewProfile(browser, device, (profile) => open(profile, device, site + address, name))));
  }
  const secondVisit = async (profile: BrowserContext): Promise<readonly Figure[]> => {
    await storeOfflineCopy(profile, site);
    return open(profile, 'a slow phone', site + BUILT_IN, 'A second visit');
  };
  return [...figures, ...(await inNewProfile(browser, 'a slow phone', secondVisit))];
}

async function inNewProfile<Result>(
  browser: Browser,
  device: Device,
  measure: (profile: BrowserContext) => Promise<Result>,
): Promise<Result> {
  const profile = await browser.newContext({ ...DEVICES[device], locale: 'en-US' });
  return measure(profile).finally(() => profile.close());
}

async function storeOfflineCopy(profile: BrowserContext, site: string): Promise<void> {
  const page = await profile.newPage();
  await page.goto(site + BUILT_IN);
  await page.evaluate(async () => void (await navigator.serviceWorker.ready));
  await page.close();
}

async function open(profile: BrowserContext, device: Device, url: string, name: string): Promise<readonly Figure[]> {
  const page = await profile.newPage();
  if (device === 'a slow phone') await slowDown(page);
  await page.addInitScript(recordPaints);
  await page.goto(url, { waitUntil: 'commit' });
  // The first visit plays at once, so it never settles, and its first headline is the one that counts.
  const isLink = url.includes('#');
  const paints = await page.evaluate(paintsOfOpening, isLink);
  const shown = paints.filter(({ headline }) => (isLink ? headline === paints.at(-1)?.headline : headline !== ''));
  // On a phone, the frame of index.html has nothing that counts as content.
  const hasFirstPaint = device === 'loopback' && url.endsWith(BUILT_IN);
  const label = `${name} on ${device}`;
  return [
    figure(`${label}: the ring and its headline`, shown[0]?.time ?? Number.NaN, 'ms'),
    figure(`${label}: the whole screen`, shown.find(({ isWhole }) => isWhole)?.time ?? Number.NaN, 'ms'),
    ...(hasFirstPaint ? [figure(`${label}: first paint`, await page.evaluate(firstPaint), 'ms')] : []),
  ];
}

async function slowDown(page: Page): Promise<void> {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Network.enable');
  await devtools.send('Network.emulateNetworkConditions', MOBILE_NETWORK);
  await devtools.send('Emulation.setCPUThrottlingRate', { rate: SLOWDOWN });
}

/** Runs in the page, before its scripts. A message that is posted in an animation frame arrives after that frame's paint. */
function recordPaints(): void {
  const paints: Paint[] = [];
  Object.assign(window, { paints });
  const has = (selector: string): boolean => document.querySelector(selector) !== null;
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = ({ data }) => paints.push({ ...data, time: performance.now() });
  const look = (): void => {
    const words = document.querySelector('[data-part="sentence"] h2')?.textContent ?? '';
    const headline = has('[data-node]') && !words.startsWith('Opening') ? words : '';
    port2.postMessage({ headline, isWhole: ['header button', '[data-part="logs"] *', '#transport button'].every(has) });
    requestAnimationFrame(look);
  };
  requestAnimationFrame(look);
}

/** Runs in the page. Resolves to its paints once it is whole, and a link has also settled. */
async function paintsOfOpening(isLink: boolean): Promise<readonly Paint[]> {
  const { paints } = window as unknown as { readonly paints: readonly Paint[] };
  const wait = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, 250));
  const isWhole = (): boolean => paints.some((paint) => paint.isWhole && paint.headline !== '');
  while (!isWhole() || (isLink && document.querySelector('[data-settled="true"]') === null)) await wait();
  const count = paints.length;
  while (paints.length < count + 2) await wait();
  return paints;
}

/** Runs in the page. Resolves to the time of the first contentful paint, so a blank background does not count. */
function firstPaint(): Promise<number> {
  return new Promise((resolve) => {
    const observer = new PerformanceObserver((entries) => {
      const [paint] = entries.getEntriesByName('first-contentful-paint');
      if (paint !== undefined) resolve(paint.startTime);
    });
    observer.observe({ type: 'paint', buffered: true });
  });
}
