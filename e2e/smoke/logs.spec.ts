import { expect, test } from '../support/test.ts';

test('a stored entry is drawn as committed only on a node that knows of the commit', async ({ page }) => {
  await page.goto('#log-replication?step=63');
  const copies = page.getByRole('gridcell').filter({ hasText: 'x=7' }).and(page.locator('[data-stable="true"]'));
  const committed = copies.and(page.locator('[data-committed="true"]'));
  await expect.poll(() => copies.count()).toBeGreaterThan(2);
  await expect(committed).toHaveCount(0);
  await page.goto('#log-replication?step=64');
  await expect(committed).toHaveCount(1);
});
