/** Sites in the page: the form, a site's menu, the table, and the names in every view. */

import { ClusterPage } from '../support/cluster-page.ts';
import { dialogs, header } from '../support/controls.ts';
import { expect, test } from '../support/test.ts';

const nameOf = (page, site) => page.getByRole('button', { name: `Site ${site}`, exact: true });
const crashed = (page) => page.locator('[data-mark="node"]').filter({ hasText: 'crashed' });

async function openForm(page) {
  await header(page).scenario.click();
  await dialogs(page).openNewCluster.click();
  return dialogs(page).newCluster;
}

test('a layout is edited in New cluster, suits its timeout to the distance, and is kept', { tag: '@guide-sites' }, async ({ page }) => {
  await new ClusterPage(page).open('#calm-election', 'learn');
  const form = await openForm(page);
  await form.getByLabel('Sites', { exact: true }).selectOption('Two data centres (3 + 2)');
  await expect(form.getByRole('row').nth(1)).toContainText('2 of 5: cannot commit');
  await form.getByRole('button', { name: 'Add a site' }).click();
  await form.getByLabel('Name of site 3').fill('east');
  await form.getByRole('button', { name: 'Create' }).click();
  await expect(form.getByLabel('Name of site 3')).toHaveJSProperty('validationMessage', 'Another site has this name.');
  await form.getByLabel('Name of site 3').fill('Oslo');
  await form.getByLabel('Voters in East').fill('2');
  await form.getByLabel('East ⇄ Oslo').fill('90');
  await form.getByLabel('East ⇄ Oslo').blur();
  await expect(form.getByRole('row').nth(1)).toContainText(/3 of 5: commit in 30\sms/);
  await expect(form).toContainText('The election timeout is raised to 900 ms');
  await form.getByRole('button', { name: 'Create' }).click();
  await expect(nameOf(page, 'Oslo')).toBeVisible();
  await expect(page.locator('[data-round-trip="East Oslo"]')).toContainText('⇄ 90 ms');

  await openForm(page);
  await expect(form.getByLabel('Name of site 3')).toHaveValue('Oslo');
  await form.getByText('More options').click();
  await form.getByLabel(/^Election timeout/).fill('100');
  await form.getByLabel(/^Election timeout/).blur();
  await expect(form).toContainText('Your election timeout of 100 ms is under two round trips');
});

test('by keyboard, a site is lost in one scene and one undo step, and its table opens', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#distant-leader?step=70', 'learn');
  await nameOf(page, 'Central').press('Enter');
  await page.getByRole('menuitem', { name: 'Crash the site' }).press('Enter');
  await expect(crashed(page)).toHaveCount(2);
  await expect(page.getByText('Crash site Central').first()).toBeVisible();
  await page.keyboard.press('Control+z');
  await expect(crashed(page)).toHaveCount(0);
  await nameOf(page, 'West').press('Space');
  await page.getByRole('menuitem', { name: 'Which site may fail?' }).press('Enter');
  await expect(page.getByRole('dialog').getByRole('row', { name: /^Central/ })).toContainText(/3 of 5: commit in 70\sms/);
  await page.keyboard.press('Escape');
  await expect(nameOf(page, 'West')).toBeFocused();
});

test('the head of a lane names its site and leads to its menu, and the Text view has the round trips', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#distant-leader?step=70&view=space-time', 'learn');
  const head = page.locator('[data-mark="lane"][data-node="5"]');
  await expect(head).toContainText('West');
  await head.locator('rect').click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Site West…' }).click();
  await page.getByRole('menuitem', { name: 'Move the leader here' }).click();
  await page.keyboard.press('u');
  await expect(page.getByText(/^Node 5 has taken over/).first()).toBeVisible();
  await cluster.show('text');
  await expect(page.getByRole('article')).toContainText('Node 5, site West, leader');
  await expect(page.getByRole('article')).toContainText('Round trip East ⇄ West: 70 ms');
});

test('only a run with sites loads their drawing, and a chapter’s picture has them', async ({ page }) => {
  const loaded = () => page.evaluate(() => performance.getEntriesByType('resource').some(({ name }) => name.includes('site-layer')));
  await new ClusterPage(page).open('#leader-crash', 'learn');
  expect(await loaded()).toBe(false);
  await page.goto('#learn?chapter=consensus&section=sites');
  const picture = page.locator('figure').filter({ hasText: 'Site Central is lost' });
  await picture.scrollIntoViewIfNeeded();
  await expect(picture.locator('img')).toHaveAttribute('src', /%3ECentral%3C/);
});

test('a narrow figure names every site in its rows', async ({ page }) => {
  await page.setViewportSize({ width: 328, height: 480 });
  await page.goto('./?embed=1#three-sites?step=57');
  for (const site of ['East', 'Central', 'West'])
    await expect(page.locator('[data-part="stage"] text').getByText(site).first()).toBeVisible();
});
