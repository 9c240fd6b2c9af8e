/** Content that appears on its own does not take the focus from an open menu, which would close the menu. */

import { ClusterPage } from './support/cluster-page.ts';
import { header, learn } from './support/controls.ts';
import { holdRequests } from './support/hold-requests.ts';
import { expect, test } from './support/test.ts';

test('a menu stays open when the screen behind it finishes loading', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#leader-crash');
  const release = await holdRequests(page, '**/assets/*.js');
  await page.evaluate(() => location.assign('#grade'));
  await expect(page.getByRole('link', { name: 'Docs' })).toBeVisible();
  const menu = await cluster.menu('settings');
  await expect(page.getByRole('main')).toHaveCount(0);
  release();
  await expect(page.getByRole('main')).toBeVisible();
  await expect(header(menu).help).toBeFocused();
});

test('a menu stays open when a lesson finishes playing an answer', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await page.goto('./?lesson=lessons/02-election');
  const lesson = learn(page).lesson;
  await expect(lesson).toContainText('Which node will time out first?');
  await page.keyboard.press('3');
  const menu = await cluster.menu('settings');
  await expect(lesson).toContainText('Correct. Node 3 has not heard from a leader');
  await expect(header(menu).help).toBeFocused();
});
