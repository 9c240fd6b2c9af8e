/** A step shows its cause before its effect. */
import { ClusterPage } from './support/cluster-page.ts';
import { expect, test } from './support/test.ts';

test('the deciding vote arrives before its receiver becomes leader, and stays as the amber arrow', async ({ browser }) => {
  const page = await (await browser.newContext()).newPage();
  await page.clock.install();
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=17', 'learn');
  const arrow = page.locator('[data-cause-arrow]');
  await expect(arrow).toHaveAttribute('data-cause-arrow', '1-3');
  await page.keyboard.press('ArrowLeft');
  await expect(arrow).toHaveAttribute('data-cause-arrow', '2-3');

  await page.clock.pauseAt(await page.evaluate(() => Date.now() + 10_000));
  await page.keyboard.press('ArrowRight');
  await expect(cluster.root).toHaveAttribute('data-frame', '17');
  await page.clock.runFor(200);
  await expect(cluster.node(3)).toHaveAttribute('data-role', 'candidate');
  await page.clock.runFor(1_000);
  await expect(cluster.node(3)).toHaveAttribute('data-role', 'leader');
  await expect(arrow).toHaveAttribute('data-cause-arrow', '1-3');
  await page.clock.resume();
  await expect(page.locator('[data-names]')).toHaveText(['vote granted', /^AppendEntries/]);
});
