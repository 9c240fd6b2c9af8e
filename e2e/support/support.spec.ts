/** What all journeys rely on: a reused tab is a first visit, and our `expect` fails where Playwright's does. */
import { ClusterPage } from './cluster-page.ts';
import { ReusedTab } from './reused-tab.ts';
import { chromium, expect, type Page, test } from './test.ts';

/** What a page of the product's origin finds when it comes. */
async function foundBy(page: Page) {
  await page.goto('./favicon.svg');
  return page.evaluate(async () => ({
    stored: [{ ...localStorage }, { ...sessionStorage }, document.cookie, await caches.keys(), await indexedDB.databases()],
    tab: [history.length, window.name, innerWidth, innerHeight],
    media: ['prefers-color-scheme: dark', 'prefers-reduced-motion', 'prefers-contrast', 'forced-colors'].filter(
      (query) => matchMedia(`(${query})`).matches,
    ),
  }));
}

test('a page cannot tell a tab that was reset from a new one', async ({ browser, _combinedContextOptions: options }) => {
  const tab = await ReusedTab.open(await browser.newContext(), options);
  const { page } = tab;
  const first = await foundBy(page);
  const cluster = new ClusterPage(page);
  await cluster.open();
  await cluster.elect();
  await page.evaluate(async () => {
    localStorage.setItem('flotilla/theme', 'dark');
    window.name = 'used';
    await caches.open('used');
  });
  await page.setViewportSize({ width: 500, height: 500 });
  await page.emulateMedia({ colorScheme: 'dark', reducedMotion: 'reduce', contrast: 'more', forcedColors: 'active' });
  await expect.poll(() => tab.reset()).toBe(true);
  expect(await foundBy(page)).toEqual(first);
  await page.context().close();
});

test('a tab that was changed for good is not used again', async ({ browser, _combinedContextOptions: options }) => {
  const changes: readonly ((page: Page) => unknown)[] = [
    (page) => page.addInitScript(() => {}),
    (page) => page.route('**/*.js', (route) => route.abort()),
    (page) => page.on('dialog', () => {}),
    (page) => page.context().grantPermissions(['clipboard-read']),
    (page) => page.context().setOffline(true),
    (page) => page.context().newPage(),
  ];
  for (const change of changes) {
    const tab = await ReusedTab.open(await browser.newContext(), options);
    await change(tab.page);
    expect(await tab.reset(), String(change)).toBe(false);
    await tab.page.context().close();
  }
});

test('what is hidden, missing or there twice is not taken for visible', async ({ page }) => {
  await page.setContent('<h1>shown</h1><h2 hidden>hidden</h2><p>one</p><p>two</p>');
  await expect(page.locator('h1')).toBeVisible();
  await expect(expect(page.locator('h1')).not.toBeVisible({ timeout: 100 })).rejects.toThrow('locator.waitFor: Timeout');
  for (const unseen of [page.locator('h2'), page.locator('h3')]) {
    await expect(unseen).not.toBeVisible();
    await expect(expect(unseen).toBeVisible({ timeout: 100 })).rejects.toThrow('locator.waitFor: Timeout');
  }
  await expect(expect(page.locator('p')).toBeVisible()).rejects.toThrow('strict mode violation');
});

test('a link is followed even when the address still shows it', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#split-vote?step=10');
  await expect(cluster.node(1)).toBeVisible();
  // As in a journey that is quicker than the page, which writes its address once a second.
  await page.evaluate(() => {
    const replace = history.replaceState.bind(history);
    history.replaceState = (state, title, url) => String(url).endsWith('step=11') || replace(state, title, url);
  });
  await page.keyboard.press('ArrowRight');
  await expect(cluster.root).toHaveAttribute('data-frame', '11');
  await cluster.settled();
  await cluster.follow('#split-vote?step=10');
  expect(await cluster.frame()).toBe(10);
});

test('an error is noticed in a worker, a frame, a second tab, another context and another browser', async ({
  page,
  browser,
  launchOptions,
  complaints,
  expectError,
}) => {
  const ownBrowser = await chromium.launch(launchOptions);
  const throwLater = (message: string) => `void setTimeout(() => { throw new Error('${message}'); })`;
  await page.setContent('<iframe></iframe>');
  const sources = {
    rejection: (message) => page.evaluate((text) => void Promise.reject(new Error(text)), message),
    worker: (message) => page.evaluate((code) => void new Worker(URL.createObjectURL(new Blob([code]))), throwLater(message)),
    svg: (message) =>
      page.evaluate((text) => document.createElementNS('http://www.w3.org/2000/svg', 'rect').setAttribute('width', text), message),
    frame: (message) => page.frames()[1].evaluate(throwLater(message)),
    tab: async (message) => (await page.context().newPage()).evaluate(throwLater(message)),
    context: async (message) => (await browser.newPage()).evaluate(throwLater(message)),
    browser: async (message) => (await ownBrowser.newPage()).evaluate(throwLater(message)),
  };
  for (const [name, raise] of Object.entries(sources)) {
    expectError(`planted ${name}`);
    await raise(`planted ${name}`);
    await expect.poll(() => complaints.join()).toContain(`planted ${name}`);
  }
  await ownBrowser.close();
});

test('an error that the test does not expect fails it', async ({ page }) => {
  await Promise.all([page.waitForEvent('pageerror'), page.evaluate(() => reportError(new Error('planted')))]);
  test.fail();
});
