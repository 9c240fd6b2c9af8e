/** While a link opens on a slow computer, its picture stands still, its progress is shown, and no key is lost. */
import { sampleOf } from '#testkit/sample';
import { ClusterPage } from './support/cluster-page.ts';
import { expect, test } from './support/test.ts';

for (const [preset, scenes] of sampleOf(Object.entries({ fifty: 4, 'leader-crash': 8 }), 2)) {
  test(`→ while ${preset} opens slowly loses no scene`, { tag: '@long' }, async ({ page }) => {
    test.slow();
    const cluster = new ClusterPage(page);
    const devtools = await page.context().newCDPSession(page);
    await devtools.send('Emulation.setCPUThrottlingRate', { rate: 6 });
    try {
      await page.goto(`./?layout=learn#${preset}`, { waitUntil: 'commit' });
      await page.locator('[data-settled]').waitFor();
      await page.keyboard.press('ArrowRight');
      // A fast computer may finish before the progress bar appears.
      await page.locator('progress, [data-settled="true"]').first().waitFor();
      await page.keyboard.press('ArrowRight');
      await page.locator('[data-settled="true"]').waitFor();
    } finally {
      await devtools.send('Emulation.setCPUThrottlingRate', { rate: 1 });
    }
    const caption = page.locator('[data-part="sentence"]');
    const seen = new Set<string>();
    for (let press = 0; press < 300 && !seen.has(`Scene ${scenes}/${scenes}`); press++) {
      const before = await cluster.frame();
      // The first two presses take back those during the opening.
      await page.keyboard.press(press < 2 ? 'ArrowLeft' : 'ArrowRight');
      // Waiting until the page has settled would include the start of fifty workers.
      if (press >= 2 || before > 0) await page.locator(`[data-settled]:not([data-frame="${before}"])`).waitFor();
      for (const label of (await caption.innerText()).match(/Scene \d+\/\d+/) ?? []) seen.add(label);
    }
    expect([...seen].sort()).toEqual(Array.from({ length: scenes }, (_, at) => `Scene ${at + 1}/${scenes}`));
    await expect(page).toHaveURL(new RegExp(`#${preset}`));
  });
}

/** Runs in the page. Records each place in which the ring is painted. */
function recordPlaces() {
  window.places = new Set();
  const look = () => {
    const box = document.querySelector('[data-part="ring"]')?.getBoundingClientRect();
    if (box !== undefined) window.places.add([box.x, box.y, box.width, box.height].map(Math.round).join(' '));
    requestAnimationFrame(look);
  };
  requestAnimationFrame(look);
}

/** Runs in the page. A font that is requested only by the first text replaces another font after the first paint. */
function recordUnrequestedFonts() {
  addEventListener('DOMContentLoaded', () => {
    window.unrequestedFonts = [...document.fonts].filter(({ status }) => status === 'unloaded').map(({ family }) => family);
  });
}

/** Runs in the page. Throttling slows the processor but not the timers, and a figure waits for its story for only a few seconds. */
function extendDeadlines() {
  const original = setTimeout;
  window.setTimeout = (act, millis, ...args) => original(act, millis > 2_000 ? 20 * millis : millis, ...args);
}

const PHONE = { width: 390, height: 664 };
const LINKS = [
  '#leader-crash?step=30',
  '#etcd-put?step=20',
  '#?lesson=lessons/04-log',
  '?view=cluster#region-split?step=100',
  '?embed=1#leader-crash?step=30',
  '#figure-7',
];

for (const link of sampleOf(LINKS, 2)) {
  test(`the ring keeps its place from its first paint: ${link}`, async ({ browser, baseURL }) => {
    const page = await browser.newPage({ baseURL, viewport: PHONE, serviceWorkers: 'block' });
    await page.addInitScript(recordPlaces);
    await page.addInitScript(recordUnrequestedFonts);
    await page.addInitScript(extendDeadlines);
    const devtools = await page.context().newCDPSession(page);
    await devtools.send('Emulation.setCPUThrottlingRate', { rate: 4 });
    const placesWhenSettled = async () => {
      await page.locator('[data-settled="true"] [data-node]').first().waitFor();
      return page.evaluate(() => [...window.places]);
    };
    await page.goto(`./${link}`);
    const places = await placesWhenSettled();
    expect(places).toHaveLength(1);
    expect(await page.evaluate(() => window.unrequestedFonts)).toEqual([]);
    if (link === LINKS[0]) {
      await page.reload();
      expect(await placesWhenSettled()).toEqual(places);
    }
    await page.close();
  });
}

test('a long replay shows its progress in place of a picture, and can be stopped', async ({ browser, baseURL }) => {
  const page = await browser.newPage({ baseURL, serviceWorkers: 'block' });
  // A fast computer would finish the replay before the button is pressed.
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Emulation.setCPUThrottlingRate', { rate: 3 });
  await page.goto('./#fifty?step=190000');
  await expect(page.getByRole('status').filter({ hasText: /^Opening “fifty”: step [\d,]+ of 190,000/ })).toBeInViewport();
  await expect(page.locator('[data-part="ring"]')).toHaveCount(0);
  await page.getByRole('button', { name: 'Stop here' }).click();
  await devtools.send('Emulation.setCPUThrottlingRate', { rate: 1 });
  await page.locator('[data-settled="true"] [data-part="ring"]').waitFor();
  expect(await new ClusterPage(page).frame()).toBeLessThan(190_000);
  await page.close();
});

/** Runs in the page. Presses a key as soon as the ring is there. */
function pressWithFirstRing(key) {
  const observer = new MutationObserver(() => {
    if (document.querySelector('[data-node]') === null) return;
    observer.disconnect();
    window.hadOnlyRing = document.querySelector('#transport button') === null;
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
  });
  observer.observe(document, { childList: true, subtree: true });
}

test('a key that is pressed while only the ring is there is not lost', async ({ browser, baseURL }) => {
  const page = await browser.newPage({ baseURL, serviceWorkers: 'block' });
  await page.addInitScript(pressWithFirstRing, '.');
  // Only a page that starts slowly paints its ring first.
  await page.route('**/first-view-*.js', (route) => setTimeout(() => route.continue(), 1_000));
  await page.goto('./#leader-crash?step=30');
  await page.locator('[data-settled="true"][data-frame="31"]').waitFor();
  expect(await page.evaluate(() => window.hadOnlyRing)).toBe(true);
  await page.close();
});
