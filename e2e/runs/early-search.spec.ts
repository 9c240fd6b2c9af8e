/** A query that is typed and submitted while the index is still being built loses no key, and opens its first result. */
import { ClusterPage } from '../support/cluster-page.ts';
import { scenarioNamed } from '../support/controls.ts';
import { expect, test } from '../support/test.ts';

test.use({ viewport: { width: 1366, height: 768 } });

test('in the header’s search', async ({ page }) => {
  await new ClusterPage(page).open('#leader-crash');
  await page.keyboard.press('ControlOrMeta+k');
  await expect(page.getByRole('dialog').getByRole('option').first()).toBeVisible();
  await page.keyboard.insertText('hibernating regions');
  await page.keyboard.press('Enter');
  await expect(scenarioNamed(page, 'Hibernating regions')).toBeVisible();
});

test('in the gallery', async ({ page }) => {
  await new ClusterPage(page).open('#calm-election');
  await page.getByRole('button', { name: /^Scenario: / }).click();
  const field = page.getByRole('dialog').locator('input').first();
  await field.fill('hibernating regions');
  await field.press('Enter');
  await expect(scenarioNamed(page, 'Hibernating regions')).toBeVisible();
});
