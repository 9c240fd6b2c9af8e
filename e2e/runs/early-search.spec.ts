/** A query that is typed and submitted while the index is still being built loses no key, and opens its first result. */
import { deflate } from '#scenario';
import { ClusterPage } from '../support/cluster-page.ts';
import { scenarioNamed, teach } from '../support/controls.ts';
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

test('in the picker of a lecture’s parts', async ({ page }) => {
  await page.goto(`./#lecture?lecture=${await deflate(JSON.stringify({ version: 2, title: 'Week 3', parts: [] }))}`);
  await page.getByRole('button', { name: 'Edit a copy' }).click();
  await teach(page).addPart.click();
  await page.getByRole('searchbox').fill('https://example.org/flotilla/#figure-8?step=5');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('list', { name: 'Parts' }).getByRole('listitem')).toContainText(['Live run']);
});

test('the unfiltered list never stands under a query', async ({ page }) => {
  await page.goto(`./#lecture?lecture=${await deflate(JSON.stringify({ version: 2, title: 'Week 3', parts: [] }))}`);
  await page.getByRole('button', { name: 'Edit a copy' }).click();
  await teach(page).addPart.click();
  await page.getByRole('searchbox').fill('hibernating regions');
  expect(await page.getByRole('dialog').textContent()).not.toContain('Leader crash');

  await page.goto('./#calm-election');
  await page.reload();
  await page.getByRole('button', { name: /^Scenario: / }).click();
  await page.getByRole('dialog').locator('input').first().fill('hibernating regions');
  expect(await page.getByRole('dialog').textContent()).not.toContain('Leader crash');
});
