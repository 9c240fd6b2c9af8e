import { resolve } from 'node:path';
import type { Page } from 'playwright/test';
import { measurePage } from '../bench/page-bytes.ts';
import { ClusterPage } from './support/cluster-page.ts';
import { expect, OFTEN, test } from './support/test.ts';

/** Draws a line over the whole picture, below the two upper nodes. */
async function cutAcross(page: Page): Promise<void> {
  const stage = await page.getByRole('region', { name: 'Cluster', exact: true }).boundingBox();
  if (stage === null) throw new Error('no stage');
  const y = stage.y + stage.height * 0.62;
  await page.mouse.move(stage.x + 4, y);
  await page.mouse.down();
  await page.mouse.move(stage.x + stage.width / 2, y, { steps: 8 });
  await page.mouse.move(stage.x + stage.width - 4, y, { steps: 8 });
  await page.mouse.up();
}

test('the picture that comes with the page has its nodes where the run will have them, and only where that is the run', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const sizes = [
    [1366, 768],
    [1000, 700],
    [390, 844],
    [375, 667],
  ] as const;
  const middles = (selector: string) =>
    page.locator(selector).evaluateAll((nodes) =>
      nodes.map((node) => {
        const { x, y, width, height } = node.getBoundingClientRect();
        return [x + width / 2, y + height / 2] as const;
      }),
    );
  const scripts = '**/assets/*.js';
  await page.route(scripts, (route) => route.abort());
  await page.goto('./');
  const first: (readonly (readonly [number, number])[])[] = [];
  for (const [width, height] of sizes) {
    await page.setViewportSize({ width, height });
    first.push(await middles('#first-picture > i'));
  }
  await page.unroute(scripts);
  await page.goto('./');
  await new ClusterPage(page).settled();
  await expect(page.locator('#first-picture')).toHaveCount(0);
  for (const [at, [width, height]] of sizes.entries()) {
    await page.setViewportSize({ width, height });
    // A page whose size has just changed is measured again before it is drawn.
    await expect(async () => {
      const drawn = await middles('[data-node] > g[data-role] > circle');
      expect(drawn).toHaveLength(5);
      for (const [i, [x, y]] of drawn.entries()) {
        const [left = 0, top = 0] = first[at]?.[i] ?? [];
        expect(Math.hypot(x - left, y - top), `node ${i + 1} at ${width}x${height}`).toBeLessThan(3);
      }
    }).toPass({ timeout: 10_000 });
  }
  await page.route(scripts, (route) => route.abort());
  await page.goto('./#leader-crash');
  await expect(page.locator('#first-picture')).toBeHidden();
});

/** All sentences that the story has told. */
async function listen(page: Page): Promise<() => Promise<string>> {
  const told = await page.getByRole('region', { name: 'Narration' }).evaluateHandle((story) => {
    const sentences = [story.textContent];
    new MutationObserver(() => sentences.push(story.textContent)).observe(story, { subtree: true, childList: true, characterData: true });
    return sentences;
  });
  return () => told.evaluate((sentences) => sentences.join('\n'));
}

const DESK = { width: 1366, height: 768 };
const PHONE = { width: 390, height: 844 };

test('a newcomer is carried from the first election to a healed partition in six clicks, on a desk and on a phone', async ({ page }) => {
  await page.setViewportSize(DESK);
  await page.goto('./');
  const story = page.getByRole('region', { name: 'Narration' });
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
  await told(/Node \d wins after counting \d of 5 votes/);
  for (const key of '++') await page.keyboard.press(key);
  await told(/Five nodes have elected a leader\. Try crashing it\./);
  await goOn('Crash the leader', PHONE);
  await told(/The leader, node \d, crashes/);
  await told(/is still down\. Restart it/);
  // What the crash has lost is told under the crash, not under the headline after it.
  expect(await all()).not.toMatch(/election timers are running.*had not reached the disk/);
  await goOn(/^Restart node/, DESK);
  await told(/Now partition the network/);
  await goOn('Partition', PHONE);
  await cutAcross(page);
  await told(/Now write a value/);
  await goOn('Write a value', DESK);
  await told(/A client writes/);
  await told(/Heal the network/);
  await goOn('Heal', PHONE);
  await told(/The network heals/);
  // When nothing is left to show, the lessons are.
  await expect(story.getByRole('button', { name: 'Lessons and challenges' })).toBeVisible({ timeout: 60_000 });
});

test('what is needed for the first picture stays light: at most 200 kB of script, a machine at most 80, compressed', () => {
  const bytes = measurePage(resolve(import.meta.dirname, '..', process.env.E2E_DIST ?? 'dist'));
  expect(bytes?.script).toBeLessThanOrEqual(200_000);
  expect(bytes?.worker).toBeLessThanOrEqual(80_000);
});

test('the first picture waits for nothing but the page itself', async ({ page }) => {
  // What only panels and troubles need never comes here, and is not missed.
  await page.route(/(panel|later|dialog)-?[^/]*\.js$/, (route) => route.abort());
  const cluster = new ClusterPage(page);
  await cluster.open('', 'remembered');
  await expect(cluster.node(3)).toBeVisible();
  await cluster.playToLeader();
});
