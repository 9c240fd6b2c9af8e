/**
 * `test` and `expect` for every end-to-end test. A test fails if any of its pages, in any context or browser, has an error that the
 * test does not expect, breaks its security policy, or requests anything from another origin.
 */
import {
  type Browser,
  type BrowserContext,
  type BrowserContextOptions,
  type BrowserType,
  // biome-ignore lint/style/noRestrictedImports: this is the file that all others take it from.
  test as base,
  type Page,
  type TestInfo,
} from 'playwright/test';
import { transport } from './controls.ts';
import { ReusedTab } from './reused-tab.ts';
import { complaints, watchContext } from './watch.ts';

export { type BrowserContext, chromium, type Locator, type Page } from 'playwright/test';
export { expect, OFTEN } from './expect.ts';
export { INSECURE_HOST } from './watch.ts';

/** Of the test that is running. */
const expectedErrors: string[] = [];
let isSavingData = true;

interface Watch {
  /** A browser that asks to save data is given what is opened and nothing in advance, which costs a fifth less in each journey. */
  readonly savesData: boolean;
  /** What the pages of this test did that no page may do; a journey that provokes it empties the list itself. */
  readonly complaints: string[];
  /** Allows the errors that contain `text`. The test then fails if there is none. */
  readonly expectError: (text: string) => void;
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
    async ({ browser, playwright }, use) => {
      await watchBrowser(browser);
      watchLaunches(playwright.chromium);
      await use(null);
    },
    { scope: 'worker', auto: true },
  ],
  savesData: [true, { option: true }],
  complaints: [
    async ({ savesData }, use, info) => {
      isSavingData = savesData && !isGuide(info);
      await use(complaints);
      const allowed = expectedErrors.splice(0);
      const seen = [...new Set(complaints.splice(0))];
      const unexpected = seen.filter((complaint) => !allowed.some((text) => complaint.includes(text)));
      const missing = allowed.filter((text) => !seen.some((complaint) => complaint.includes(text)));
      base.expect(unexpected, 'no error, no breach of the policy, and no request to another origin').toEqual([]);
      base.expect(missing, 'every expected error has occurred').toEqual([]);
    },
    { auto: true },
  ],
  expectError: ({ complaints: _ }, use) => use((text) => void expectedErrors.push(text)),
});

async function pausePlayback(page: Page): Promise<void> {
  if (page.isClosed()) return;
  await transport(page).pause.evaluateAll(([button]) => (button as HTMLElement | undefined)?.click());
}

/** Also watches the browsers that a test starts itself. */
function watchLaunches(type: BrowserType): void {
  type.launch = followedBy(type.launch.bind(type), watchBrowser);
  type.connectOverCDP = followedBy(type.connectOverCDP.bind(type), watchBrowser);
  type.launchPersistentContext = followedBy(type.launchPersistentContext.bind(type), watch);
}

async function watchBrowser(browser: Browser): Promise<void> {
  browser.newContext = followedBy(browser.newContext.bind(browser), watch);
  for (const context of browser.contexts()) await watch(context);
}

type Opener<Args extends unknown[], Opened> = (...args: Args) => Promise<Opened>;

function followedBy<Args extends unknown[], Opened>(
  open: Opener<Args, Opened>,
  prepare: (opened: Opened) => Promise<void>,
): Opener<Args, Opened> {
  return async (...args) => {
    const opened = await open(...args);
    await prepare(opened);
    return opened;
  };
}

async function watch(context: BrowserContext): Promise<void> {
  await watchContext(context);
  if (isSavingData) await context.addInitScript(() => Object.defineProperty(navigator, 'connection', { value: { saveData: true } }));
}
