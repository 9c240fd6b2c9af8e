/** On a phone, messages that share a label or a count stay within reach. */
import { ClusterPage } from './support/cluster-page.ts';
import { expect, test } from './support/test.ts';

test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true, reducedMotion: 'reduce' });

test('the list opens each lost message', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#figure-7?step=237');
  await cluster.show('network');
  const lost = page.locator('section', { has: page.getByRole('heading', { name: 'Lost messages' }) }).last();
  await lost
    .getByRole('button', { name: /to node 2/ })
    .first()
    .tap();
  await expect(page.locator('[data-message][data-selected="true"]')).toHaveAccessibleName(/to node 2.*lost/);
});

test('each tap on a shared label selects its next message', async ({ page }) => {
  await new ClusterPage(page).open('#figure-7?step=237');
  for (const receiver of [7, 1, 2]) {
    await page.locator('[data-message][data-look="label"]').tap();
    await expect(page.getByRole('group', { name: `AppendEntries 5 → ${receiver}` })).toBeVisible();
  }
});

test('the count of messages without room opens their list', async ({ page }) => {
  await new ClusterPage(page).open('#full-disk?step=217');
  await page.locator('[data-counted]').tap();
  await expect(page.getByRole('region', { name: 'Messages to node 2' })).toBeVisible();
});
