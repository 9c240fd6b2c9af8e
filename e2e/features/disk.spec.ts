/** The Disk view: opening it, selecting a record, and giving a fault. */
import { expectNoViolation } from '../support/axe.ts';
import { ClusterPage } from '../support/cluster-page.ts';
import { expect, test } from '../support/test.ts';

test('the Disk view shows a record’s bytes, and follows the selected node', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#leader-crash?step=60', 'learn');
  await cluster.node(2).click();
  await cluster.button('Disk view').click();
  const disk = page.getByRole('region', { name: 'Disk of node 2' });
  await expect(disk).toContainText('Simulated in memory');
  await disk.getByRole('button', { name: /^entry 1 / }).click();
  await expect(disk).toContainText(/wal\/0{16}-0{16}\.wal · \d+ bytes at \d+ · checksum [\da-f]{8}/);
  await expect(disk.getByText('running crc')).toBeVisible();
  await expectNoViolation(page, ['light', 'dark'], 'the Disk view', '[data-part="main-view"]');
  await page.keyboard.press('3');
  await expect(page.getByRole('region', { name: 'Disk of node 3' })).toContainText('Certain to survive');
});

test('a crash from Disk faults loses the unsynced entry, and the bytes move to IndexedDB', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#torn-entry', 'learn');
  const disk = page.getByRole('region', { name: 'Disk of node 1' });
  const entry = disk.getByRole('button', { name: /^entry 5 / });
  await expect(entry).toHaveAccessibleName(/a power failure may lose this$/);
  await cluster.button('Disk faults').click();
  await page
    .getByRole('tabpanel')
    .getByRole('button', { name: /^Crash/ })
    .click();
  await expect(entry).toHaveAccessibleName(/lost$/);
  await expect(disk).toContainText('Synced bytes in IndexedDB');
});
