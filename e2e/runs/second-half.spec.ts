/** Membership, retries and reads, as a lecturer stages them. */
import { deflateRawSync } from 'node:zlib';
import { ClusterPage } from '../support/cluster-page.ts';
import { dialogs, header, transport } from '../support/controls.ts';
import { expect, test } from '../support/test.ts';

async function chooseAtNode(cluster, node, name) {
  await cluster.node(node).click({ button: 'right' });
  await cluster.page.getByRole('menuitem', { name }).click();
}

test('a node’s menu adds a server and promotes it, and fits a low window', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 641 });
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=100', 'learn');
  await chooseAtNode(cluster, await cluster.leaderId(), 'Add a new server');
  await expect(cluster.node(6)).toHaveAccessibleName(/learner/, { timeout: 60_000 });
  await cluster.node(6).click({ button: 'right' });
  expect(await page.getByRole('menu').evaluate((menu) => menu.scrollHeight - menu.clientHeight)).toBe(0);
  await page.getByRole('menuitem', { name: 'Promote to voter' }).click();
  await expect(page.getByText('promote 6').first()).toBeVisible();
});

test('a reason leads to New cluster, which names what it has inherited, and whose paper’s algorithm takes snapshots', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#paper-figure-6', 'learn');
  await cluster.node(1).click({ button: 'right' });
  await expect(page.getByRole('menuitem', { name: /^Take a snapshot.*A new cluster has them/ })).toBeDisabled();
  await page.getByRole('menuitem', { name: /^New cluster/ }).click();
  await cluster.button('Create').click();
  await cluster.elect();
  await cluster.node(1).click({ button: 'right' });
  await expect(page.getByRole('menuitem', { name: /^Take a snapshot/ })).not.toContainText('A new cluster');

  await cluster.open('#lease-read', 'learn');
  await cluster.page.keyboard.press('Escape');
  await header(page).scenario.click();
  await dialogs(page).openNewCluster.click();
  await expect(page.getByText(/^Changed: .*Lease reads/)).toBeVisible();
  await cluster.button('Reset').click();
  await expect(page.getByText(/^Changed:/)).toHaveCount(0);
});

test('only a browser’s first visit leaves out the leader’s progress, and a write brings it', async ({ page, context }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('', 'learn');
  await cluster.elect();
  const progress = /^Leader \d’s view$/;
  await expect(page.getByText(progress)).toHaveCount(0);
  await cluster.button('Write a value').click();
  await expect(page.getByText(progress)).toBeVisible();

  const later = new ClusterPage(await context.newPage());
  await later.open('', 'learn');
  await later.elect();
  await expect(later.page.getByText(progress)).toBeVisible();
});

test('a link with an unknown field of a command is refused, with advice to update', async ({ page }) => {
  const run = { n: 'later', s: 1, c: {}, a: [[60, { type: 'request', node: 1, op: { type: 'put', key: 'x', value: '1', ttl: 5 } }]] };
  await new ClusterPage(page).open(`#v1/${deflateRawSync(JSON.stringify(run)).toString('base64url')}`);
  await expect(page.getByRole('alert')).toContainText('does not understand command 1 of this link. Update Flotilla');
});

test('in Present, Esc closes the presenter’s comparison and returns to the scene', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#leader-crash?step=83&screen=present', 'learn');
  await page.keyboard.press('Shift+F');
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Without “Crash/ })
    .click();
  await expect(page).toHaveURL(/versus=/);
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Escape');
  await expect(page).toHaveURL(/#leader-crash\?step=83&screen=present$/);
  await page.keyboard.press('Escape');
  await expect(transport(page).play).toBeVisible();
  await expect(page).not.toHaveURL(/present/);
});
