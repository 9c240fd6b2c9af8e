/** How soon a first visit can be used, on a computer four times slower than this one: the picture is there and the main thread is free. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser, CDPSession } from 'playwright';
import { type Context, type Figure, figure } from './benchmark.ts';
import { inBrowser, median } from './in-browser.ts';

export interface Interactive {
  /** Milliseconds from the start of loading, each the median of the visits: the picture that the page comes with is there; the run is drawn; whatever is pressed is answered. */
  readonly pictured: number;
  readonly drawn: number;
  readonly interactive: number;
}

const SLOWER = 4;
const VISITS = 7;
/** Milliseconds without a long task that make the main thread free; later work is done when it has nothing else to do. */
const QUIET = 1_000;
/** Milliseconds after which a visit is asked what there was. */
const WATCHED = 5_000;

/** `dist`: where the page has been built. */
export async function measureInteractive(root: string, dist: string, count = VISITS): Promise<Interactive> {
  return inBrowser(root, dist, async (browser, address) => {
    const visits: Interactive[] = [];
    for (let i = 0; i < count; i++) visits.push(await visit(browser, address));
    const all = (key: keyof Interactive) => median(visits.map((visited) => visited[key]));
    return { pictured: all('pictured'), drawn: all('drawn'), interactive: all('interactive') };
  });
}

interface Watch {
  readonly drawn: number;
  readonly pictured: number;
  /** Of 50 ms or more. */
  readonly tasks: readonly { readonly start: number; readonly end: number }[];
}

/**
 * A tab of its own that nobody looks into before the end: whoever asks a page about its network or its console, as a page of Playwright always does, has
 * it note where each request came from, which takes a third of the time that is to be measured.
 */
async function visit(browser: Browser, address: string): Promise<Interactive> {
  const devtools = await browser.newBrowserCDPSession();
  const { browserContextId } = await devtools.send('Target.createBrowserContext');
  const { targetId } = await devtools.send('Target.createTarget', {
    url: 'about:blank',
    browserContextId,
    newWindow: true,
    width: 1_280,
    height: 720,
  });
  const send = await attached(devtools, targetId);
  await send('Page.enable');
  await send('Emulation.setCPUThrottlingRate', { rate: SLOWER });
  // Otherwise a first visit plays by itself, and is never at rest.
  await send('Emulation.setEmulatedMedia', { features: [{ name: 'prefers-reduced-motion', value: 'reduce' }] });
  await send('Page.addScriptToEvaluateOnNewDocument', { source: `(${noteDrawn})()` });
  await send('Page.navigate', { url: address });
  await sleep(WATCHED);
  const { drawn, pictured, tasks } = (await send('Runtime.evaluate', {
    expression: `(${noted})()`,
    awaitPromise: true,
    returnByValue: true,
  })) as Watch;
  await devtools.send('Target.disposeBrowserContext', { browserContextId });
  await devtools.detach();
  // What comes after a free second does not keep anybody waiting.
  let interactive = drawn;
  for (const { start, end } of tasks) if (end > interactive && start < interactive + QUIET) interactive = end;
  return { pictured, drawn, interactive };
}

/** How to ask a tab; gives what an expression comes to. */
async function attached(devtools: CDPSession, targetId: string): Promise<(method: string, params?: object) => Promise<unknown>> {
  const { sessionId } = await devtools.send('Target.attachToTarget', { targetId });
  const asked = new Map<number, (answer: unknown) => void>();
  devtools.on('Target.receivedMessageFromTarget', ({ message }) => {
    const { id, result } = JSON.parse(message);
    asked.get(id)?.(result?.result?.value);
  });
  return (method, params = {}) =>
    new Promise((resolve, reject) => {
      const id = asked.size + 1;
      asked.set(id, resolve);
      devtools.send('Target.sendMessageToTarget', { sessionId, message: JSON.stringify({ id, method, params }) }).catch(reject);
    });
}

/** Runs in the page, before anything of it. */
function noteDrawn(): void {
  const look = () => {
    if (document.querySelector('[data-settled="true"] [data-node]') !== null) performance.mark('drawn');
    else requestAnimationFrame(look);
  };
  requestAnimationFrame(look);
}

/** Runs in the page, at the end. */
async function noted(): Promise<Watch> {
  const at = (name: string) => performance.getEntriesByName(name)[0]?.startTime ?? Number.NaN;
  // On a slow machine the page may still be loading.
  const limit = performance.now() + 60_000;
  while (Number.isNaN(at('drawn')) && performance.now() < limit) await new Promise((resolve) => setTimeout(resolve, 500));
  const observer = new PerformanceObserver(() => undefined);
  observer.observe({ type: 'longtask', buffered: true });
  const entries = observer.takeRecords();
  const tasks = entries.map(({ startTime, duration }) => ({ start: startTime, end: startTime + duration }));
  return { drawn: at('drawn'), pictured: at('first-contentful-paint'), tasks };
}

export async function benchmark({ root, dist, isSmoke }: Context): Promise<readonly Figure[]> {
  const { pictured, drawn, interactive } = await measureInteractive(root, dist, isSmoke ? 1 : VISITS);
  return [figure('first paint', pictured, 'ms'), figure('cluster drawn', drawn, 'ms'), figure('interactive', interactive, 'ms')];
}
