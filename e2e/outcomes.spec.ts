/** Skipping to the outcome, steady writes and random faults. */

import { ClusterPage } from './support/cluster-page.ts';
import { clusterOf, momentOf } from './support/moments.ts';
import { expect, test } from './support/test.ts';

const narration = (page) => page.getByRole('region', { name: 'What just happened' });

test('the button skips to the outcome of an isolated leader', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=60', 'learn');
  await page.locator('[data-act="isolate"]').click();
  await cluster.button('Skip to the outcome').click();
  await expect(narration(page)).toContainText(/Node \d is a stale leader/);
});

test('in Present, the key skips to the outcome of a crash', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await page.setViewportSize({ width: 1024, height: 768 });
  await cluster.open('#calm-election?step=60&screen=present', 'learn');
  await cluster.button('Write').click();
  await cluster.settled();
  const leader = await cluster.leaderId();
  for (const key of [`${leader}`, 'k', 'u']) await page.keyboard.press(key);
  await expect(narration(page)).toContainText(`node ${leader} is behind`);
});

test('with both switches on, writes are acknowledged, a fault comes, and a reload replays them', async ({ page }) => {
  test.slow();
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=60', 'learn');
  for (const name of ['Steady writes', 'Random faults']) {
    await page.locator('[data-menu="time"]').click();
    await cluster.button(name).click();
  }
  await expect(page.locator('[data-lane="faults"] [data-look]').first()).toBeAttached({ timeout: 60_000 });
  await page.keyboard.press('u');
  await expect(narration(page)).toContainText(/ leads, and | is a stale leader|which the leader lacks/);
  await cluster.settled();
  await expect(page.locator('[data-part="run-status"]')).toContainText(/Acknowledged writes: [1-9]\d*\. Lost: 0\./);
  const hash = await cluster.hash();
  await expect(page).toHaveURL(new RegExp(`step=${await cluster.frame()}\\b`));
  await page.reload();
  await expect(cluster.root).toHaveAttribute('data-hash', hash);
});

test('a run that does not settle says so, with the bound', async ({ page }) => {
  const scenario = clusterOf(2);
  const slow = { ...scenario, cluster: { ...scenario.cluster, latency: 400_000 } };
  await new ClusterPage(page).open(await momentOf(slow, ({ number }) => number === 2), 'learn');
  await page.keyboard.press('u');
  await expect(page.getByText('The run has not settled within 6 s of virtual time.')).toBeVisible();
});
