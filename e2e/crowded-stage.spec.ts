/** On a phone, messages that share a label or a count stay within reach. */
import { ClusterPage } from './support/cluster-page.ts';
import { expect, test } from './support/test.ts';

test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true, reducedMotion: 'reduce' });

test('a full wall names every receiver, and the list opens each lost message', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#figure-7?step=237');
  await expect(page.getByText('AppendEntries to 1–4, 7').filter({ visible: true })).toHaveCount(1);
  await expect(page.locator('[data-message][data-look="sign"]')).toHaveCount(0);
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

test('messages without room are counted, and the count opens their list', async ({ page }) => {
  await new ClusterPage(page).open('#full-disk?step=217');
  const count = page.locator('[data-counted]');
  await expect(count).toHaveText(/^\+\d+ in flight$/);
  await expect(page.locator('[data-message][data-look="none"]')).toHaveCount(Number(await count.getAttribute('data-counted')));
  await count.tap();
  await expect(page.getByRole('region', { name: 'Messages to node 2' })).toBeVisible();
});
