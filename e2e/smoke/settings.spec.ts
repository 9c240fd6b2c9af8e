/** The stored settings of earlier releases take effect. tests/released opens the formats that need no page. */
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { ClusterPage } from '../support/cluster-page.ts';
import { header } from '../support/controls.ts';
import { expect, test } from '../support/test.ts';

const storedBy = (release) => JSON.parse(gunzipSync(readFileSync(new URL(`../storage/releases/${release}.json.gz`, import.meta.url))));

async function openWith(localStorage, { browser, baseURL }) {
  const storageState = { cookies: [], origins: [{ origin: new URL(baseURL).origin, localStorage }] };
  const cluster = new ClusterPage(await (await browser.newContext({ storageState })).newPage());
  await cluster.open('#leader-crash?step=60', 'remembered');
  return cluster;
}

test('the theme, the layout, the message names and the keys of c46ae4a2 come back', async ({ browser, baseURL }) => {
  const items = Object.entries(storedBy('c46ae4a2').localStorage).map(([name, value]) => ({ name, value }));
  const cluster = await openWith(items, { browser, baseURL });
  const { page } = cluster;
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  await expect(page.locator('[data-layout]')).toHaveAttribute('data-layout', 'debug');
  await expect(cluster.button(/^MsgApp from node 3 to node 1/).first()).toBeVisible();
  await cluster.menu('settings');
  await header(page).help.click();
  await expect(page.getByRole('dialog').getByRole('checkbox')).not.toBeChecked();
  await cluster.button('Change shortcuts').click();
  await expect(cluster.button('Next term: Q')).toBeVisible();
  await page.context().close();
});

test('the language of ff16131 comes back', async ({ browser, baseURL }) => {
  const { page } = await openWith(storedBy('ff16131-live').localStorage, { browser, baseURL });
  await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
  await page.context().close();
});
