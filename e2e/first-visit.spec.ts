import type { Page } from 'playwright/test';
import { ClusterPage } from './support/cluster-page.ts';
import { expect, OFTEN, test } from './support/test.ts';

/** The centre and the width of each element. */
function circles(page: Page, selector: string) {
  return page.locator(selector).evaluateAll((elements) =>
    elements.map((element) => {
      const { x, y, width, height } = element.getBoundingClientRect();
      return { x: x + width / 2, y: y + height / 2, width };
    }),
  );
}

const SCREENS = [
  { device: 'a mouse', hasTouch: false, sizes: ['1920x1080', '1366x768', '1280x720', '1000x700', '900x600', '880x700', '390x844'] },
  { device: 'a touch screen', hasTouch: true, sizes: ['390x844', '375x667', '820x1180', '1024x768'] },
];

for (const { device, hasTouch, sizes } of SCREENS) {
  test(`with ${device}, the placeholder of a first visit lies exactly where the ring is then drawn`, async ({ browser, baseURL }) => {
    const open = async (hasScripts: boolean) => {
      const page = await browser.newPage({ hasTouch, reducedMotion: 'reduce', serviceWorkers: 'block' });
      if (!hasScripts) await page.route('**/assets/*.js', (route) => route.abort());
      await page.goto(baseURL ?? '');
      return page;
    };
    const [placeholder, page] = [await open(false), await open(true)];
    await new ClusterPage(page).settled();
    await expect(page.locator('#first-picture')).toHaveCount(0);
    for (const size of sizes) {
      const [width = 0, height = 0] = size.split('x').map(Number);
      for (const each of [placeholder, page]) await each.setViewportSize({ width, height });
      // After a resize, the ring is measured again before it is drawn.
      await expect(async () => {
        const first = await circles(placeholder, '#first-picture i');
        const drawn = await circles(page, '[data-node] > g[data-role] > circle');
        const zoom = await page.evaluate(() => Number(getComputedStyle(document.documentElement).getPropertyValue('--grow')));
        expect(drawn).toHaveLength(5);
        for (const [i, node] of drawn.entries()) {
          const { x = 0, y = 0, width: diameter = 0 } = first[i] ?? {};
          expect(Math.hypot(node.x - x, node.y - y), `the place of node ${i + 1} at ${size}`).toBeLessThan(1.5);
          // The placeholder's width includes its border, which a large screen enlarges.
          expect(Math.abs(node.width - diameter), `the size of node ${i + 1} at ${size}`).toBeLessThan(3 * zoom);
        }
      }).toPass({ timeout: 10_000 });
    }
    for (const each of [placeholder, page]) await each.close();
  });
}

test('a link to a scenario shows no placeholder', async ({ page }) => {
  await page.route('**/assets/*.js', (route) => route.abort());
  await page.goto('./#leader-crash');
  await expect(page.locator('#first-picture')).toBeAttached();
  await expect(page.locator('#first-picture')).toBeHidden();
});

test('before its scripts arrive, a link shows the header’s frame in the chosen theme, except in an embed and in Present', async ({
  page,
}) => {
  await page.addInitScript(() => localStorage.setItem('flotilla/theme', 'dark'));
  await new ClusterPage(page).open('#leader-crash', 'remembered');
  const looks = (element: Element) => [element, element.querySelector('svg')].map((each) => each.getBoundingClientRect().toJSON());
  const drawn = await page.locator('main > header').evaluate(looks);
  const ground = await page.locator('main').evaluate((main) => getComputedStyle(main).backgroundColor);
  const frame = page.locator('#first-frame');
  await expect(frame).toBeHidden();
  await page.route('**/assets/*.js', (route) => route.abort());
  await page.reload();
  await expect(frame).toHaveCSS('background-color', ground);
  expect(await frame.locator('div').evaluate(looks)).toEqual(drawn);
  for (const address of ['?embed#leader-crash', '#leader-crash?screen=present']) {
    await page.goto(`./${address}`);
    await expect(frame).toBeVisible();
    await expect(frame.locator('div')).toBeHidden();
  }
});

test('no font is requested before the scripts have arrived', async ({ page }) => {
  await page.route('**/assets/*.js', (route) => route.abort());
  for (const address of ['./', './?lang=en#leader-crash']) {
    await page.goto(address);
    await expect(page.locator('#first-frame svg')).toBeVisible();
    const statuses = await page.evaluate(() => [...document.fonts].map(({ status }) => status));
    expect(new Set(statuses)).toEqual(new Set(['unloaded']));
  }
});

test('a page whose scripts do not arrive explains itself, but only after a delay', async ({ page }) => {
  await page.route('**/assets/*.js', (route) => route.abort());
  await page.goto('./#leader-crash');
  const help = page.getByText('Flotilla has not started.');
  await expect(help).toBeHidden();
  await page.locator('#start-help').evaluate((element) => element.getAnimations()[0].finish());
  await expect(help).toBeVisible();
});

/** All sentences that the story has told. */
async function listen(page: Page): Promise<() => Promise<string>> {
  const told = await page.locator('[data-part="sentence"]').evaluateHandle((story) => {
    const sentences = [story.textContent];
    new MutationObserver(() => sentences.push(story.textContent)).observe(story, { subtree: true, childList: true, characterData: true });
    return sentences;
  });
  return () => told.evaluate((sentences) => sentences.join('\n'));
}

const DESK = { width: 1366, height: 768 };
const PHONE = { width: 390, height: 664 };

test('a newcomer is carried from the first election to a healed partition in six clicks, on a desk and on a phone', {
  tag: '@guide-first-visit',
}, async ({ page }) => {
  await page.setViewportSize(DESK);
  await page.goto('./');
  const story = page.getByRole('region', { name: 'What just happened' });
  const all = await listen(page);
  const told = (what: RegExp) => expect.poll(all, { ...OFTEN, timeout: 60_000 }).toMatch(what);
  /** The way on is in sight on both; there it is taken. */
  const goOn = async (name: string | RegExp, there: typeof DESK) => {
    const button = story.getByRole('button', { name });
    await expect(button).toBeVisible({ timeout: 60_000 });
    for (const screen of [there === DESK ? PHONE : DESK, there]) {
      await page.setViewportSize(screen);
      await expect(button).toBeInViewport({ ratio: 1 });
    }
    await button.click();
  };
  // Nobody has pressed anything: it plays by itself, and says what to do when all is quiet.
  await told(/Node \d wins and leads/);
  for (const key of '++') await page.keyboard.press(key);
  await told(/The small tokens are heartbeats.*Try crashing it\./);
  await expect(page.locator('[data-kind="strong"]', { hasText: 'Crash the leader' })).toHaveCount(1);
  await expect(page.getByRole('button', { name: 'Next scene' })).toBeVisible();
  await expect(story.getByRole('button', { name: 'Start the course' })).toBeVisible();
  await goOn('Crash the leader', PHONE);
  await told(/The leader, node \d, crashes/);
  await told(/Node \d has taken over/);
  // What the crash has lost is told under the crash, not under the headline after it.
  expect(await all()).not.toMatch(/election timers are running.*safe on disk/);
  await goOn(/^Restart node/, DESK);
  await told(/Now cut the leader off/);
  await goOn('Isolate the leader', PHONE);
  await told(/Behind the partition, node \d still acts as the leader of term \d/);
  await goOn(/^Heal/, PHONE);
  await told(/The network heals/);
  await told(/Now write a value/);
  await goOn('Write a value', DESK);
  await told(/A client sends/);
  // When nothing is left to show, the lessons are.
  await expect(story.getByRole('button', { name: 'Start the course' })).toBeVisible({ timeout: 60_000 });
});

test('the first picture waits for nothing but the page itself', async ({ page }) => {
  // What only panels and troubles need never comes here, and is not missed.
  await page.route(/(panel|dialog)-?[^/]*\.js$|\?probe=/, (route) => route.abort());
  const cluster = new ClusterPage(page);
  await cluster.open('', 'remembered');
  await expect(cluster.node(3)).toBeVisible();
  await cluster.playToLeader();
});

test('every script of the page has a hashed name, so a cached script never meets a newer page', async ({ request }) => {
  const html = await (await request.get('./')).text();
  const scripts = [...html.matchAll(/<script[^>]* src="([^"]*)"/g)].map(([, address]) => address);
  expect(scripts).toContainEqual(expect.stringContaining('first-visit'));
  for (const address of scripts) {
    expect(address).toMatch(/-[0-9a-f]{8}\.js$/);
    expect((await request.get(address)).ok(), address).toBe(true);
  }
});
