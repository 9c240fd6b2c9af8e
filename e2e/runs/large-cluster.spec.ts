/** Each node of the largest cluster can be reached, although most of them are only dots. */

import { ClusterPage } from '../support/cluster-page.ts';
import { clusterOf, momentOf } from '../support/moments.ts';
import { expect, type Page, test } from '../support/test.ts';

const IDS = Array.from({ length: 101 }, (_, i) => i + 1);

async function openLargestCluster(page: Page): Promise<void> {
  const fragment = await momentOf(clusterOf(IDS.length), ({ flights }) => flights.length > 0);
  await new ClusterPage(page).open(fragment, 'learn');
}

test('on a phone, a list selects any of 101 nodes', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await openLargestCluster(page);
  const list = page.getByRole('combobox', { name: 'Select a node' });
  await expect(list.locator('option:enabled')).toHaveText(IDS.map(String));
  await expect(list).toBeInViewport({ ratio: 1 });
  await list.click({ trial: true });
  await list.selectOption('101');
  await page.getByRole('button', { name: 'Crash: Node 101' }).click();
  await expect(page.locator('[data-mark="node"][data-node="101"]')).toHaveAccessibleName(/^Node 101, crashed/);
});

test('the arrow keys visit each of 101 nodes, and Enter selects one', async ({ page }) => {
  await openLargestCluster(page);
  await page.locator('[data-mark="node"][tabindex="0"]').focus();
  const visited: number[] = [];
  while (visited.length < IDS.length) {
    await page.keyboard.press('ArrowLeft');
    visited.unshift(Number(await page.evaluate(() => document.activeElement?.getAttribute('data-node'))));
  }
  expect(visited).toEqual(IDS);
  await page.keyboard.press('Enter');
  await expect(page.getByRole('group', { name: 'Node 1', exact: true })).toBeVisible();
});
