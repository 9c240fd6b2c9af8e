/**
 * `test` and `expect` for every journey. In all of them, whatever they are about: the page never breaks its own security policy and
 * never asks any other origin for anything.
 */
import {
  type Browser,
  type BrowserContext,
  type BrowserContextOptions,
  // biome-ignore lint/style/noRestrictedImports: this is the file that all others take it from.
  test as base,
  type Page,
  type Request,
  type TestInfo,
} from 'playwright/test';
import { ReusedTab } from './reused-tab.ts';

export { type BrowserContext, chromium, type Locator, type Page } from 'playwright/test';
export { expect, OFTEN } from './expect.ts';

/** A name that tests map to loopback. Browsers do not treat it as a secure context. */
export const INSECURE_HOST = 'classroom.test';

/** Of the test that is running. */
let complaints: string[] = [];
let isSavingData = true;

interface Watch {
  /** A browser that asks to save data is given what is opened and nothing in advance, which costs a fifth less in each journey. */
  readonly savesData: boolean;
  /** What the pages of this test did that no page may do; a journey that provokes it empties the list itself. */
  readonly complaints: string[];
}

interface Tabs {
  /** Playwright's own fixture: all that the configuration and `test.use` say of a context. */
  readonly _combinedContextOptions: BrowserContextOptions;
  readonly tab: ReusedTab;
  /** Runs one row of a table as a named step, in a tab without stored data or history. */
  readonly firstVisit: (name: string, body: () => Promise<void>) => Promise<void>;
}

/** Tabs that wait for the next journey with the same options. E2E_NEW_TABS=yes: every journey has a new one. */
const waiting = new Map<string, ReusedTab>();

/** A test with a tag such as `@guide-lab` loads the page as users do: in a new tab, with the service worker and prefetching. */
const isGuide = ({ tags }: TestInfo): boolean => tags.some((tag) => tag.startsWith('@guide'));

export const test = base.extend<Watch & Tabs, { watched: null }>({
  serviceWorkers: ({ serviceWorkers }, use, info) => use(isGuide(info) ? 'allow' : serviceWorkers),
  tab: async ({ browser, savesData, _combinedContextOptions: options }, use, info) => {
    const key = JSON.stringify([options, savesData, isGuide(info)]);
    const tab = waiting.get(key) ?? (await ReusedTab.open(await browser.newContext(options), options));
    waiting.delete(key);
    await use(tab);
    // After a failure Playwright describes the page as it is, and then ends this process with its browser.
    if (info.status !== info.expectedStatus) return;
    // The offline copy waits for a pause.
    if (isGuide(info)) await pausePlayback(tab.page);
    if (isGuide(info))
      await base.expect
        .poll(() => browser.contexts().flatMap((each) => each.serviceWorkers()).length, 'a service worker runs')
        .toBeGreaterThan(0);
    else if (!process.env.E2E_NEW_TABS && (await tab.reset())) waiting.set(key, tab);
    const kept = [...waiting.values()].map(({ page }) => page.context());
    for (const context of browser.contexts()) if (!kept.includes(context)) await context.close();
  },
  firstVisit: ({ tab }, use) =>
    use((name, body) =>
      base.step(name, async () => {
        if (tab.page.url() !== 'about:blank') await base.expect.poll(() => tab.clear(), 'the tab is cleared').toBe(true);
        await body();
      }),
    ),
  context: ({ tab }, use) => use(tab.page.context()),
  page: ({ tab }, use) => use(tab.page),
  watched: [
    async ({ browser }, use) => {
      watchEveryContext(browser);
      await use(null);
    },
    { scope: 'worker', auto: true },
  ],
  savesData: [true, { option: true }],
  complaints: [
    async ({ savesData }, use, info) => {
      complaints = [];
      isSavingData = savesData && !isGuide(info);
      await use(complaints);
      base.expect(complaints, 'no breach of the policy, and nothing asked of another origin').toEqual([]);
    },
    { auto: true },
  ],
});

async function pausePlayback(page: Page): Promise<void> {
  if (page.isClosed()) return;
  await page.getByRole('button', { name: 'Pause', exact: true }).evaluateAll(([button]) => (button as HTMLElement | undefined)?.click());
}

/** Also those that a journey opens itself. */
function watchEveryContext(browser: Browser): void {
  const open = browser.newContext.bind(browser);
  browser.newContext = async (options) => {
    const context = await open(options);
    await watch(context);
    return context;
  };
}

const BREACH = 'The page broke its policy';

/** For a context in a browser of a journey's own. */
export async function watch(context: BrowserContext): Promise<void> {
  context.on('console', (message) => {
    if (/Content Security Policy|Trusted(HTML|Script)/.test(message.text()) || message.text().startsWith(BREACH))
      complaints.push(message.text());
  });
  context.on('request', (request) => {
    if (isElsewhere(request)) complaints.push(`a request to ${request.url()}`);
  });
  await context.addInitScript((breach) => {
    document.addEventListener('securitypolicyviolation', (event) =>
      console.error(breach, event.effectiveDirective, event.blockedURI, event.sample),
    );
  }, BREACH);
  if (isSavingData) await context.addInitScript(() => Object.defineProperty(navigator, 'connection', { value: { saveData: true } }));
}

/** Where a journey goes by itself is its own affair, as long as it stays on this machine; pages ask only the server they come from. */
function isElsewhere(request: Request): boolean {
  const url = new URL(request.url());
  if (['blob:', 'data:', 'file:'].includes(url.protocol)) return false;
  const asker = request.isNavigationRequest() || request.serviceWorker() !== null ? '' : request.frame().url();
  // A page that is just coming may ask before its frame is told to have its address.
  return asker.startsWith('http') ? url.origin !== new URL(asker).origin : !['127.0.0.1', INSECURE_HOST].includes(url.hostname);
}
