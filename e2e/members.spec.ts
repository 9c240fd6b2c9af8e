import { ClusterPage } from './support/cluster-page.ts';
import { transport } from './support/controls.ts';
import { expect, test } from './support/test.ts';

test('a machine is added, becomes a voter, takes over the lead and takes a snapshot', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open();
  await cluster.elect();

  await cluster.show('cluster');
  await cluster.button('Add a node').click();
  await expect(cluster.node(6)).toBeVisible();
  await cluster.settled();
  const tick = page.getByRole('checkbox', { name: 'Select node 6' });
  await tick.check();
  await cluster.button('Promote to voter').click();
  await expect(tick).not.toBeChecked();
  await cluster.faster();
  await transport(page).play.click();
  await expect(page.getByText('Voters: 1, 2, 3, 4, 5, 6')).toBeVisible();
  await cluster.pause();

  await cluster.node(6).click();
  await cluster.actOnNode('Transfer leadership here');
  await transport(page).play.click();
  await expect(page.getByRole('button', { name: /^Node 6, leader, / })).toBeVisible();
  await cluster.pause();

  await cluster.actOnNode('Take a snapshot');
  await cluster.settled();
  await expect(page.getByText('Node 6 is asked to take a snapshot.').first()).toBeVisible();
  // Once its mark is on the disk, a restart would begin there.
  await transport(page).play.click();
  await expect(page.locator('dt', { hasText: /^Snapshot$/ }).locator('xpath=following-sibling::dd[1]')).toHaveText(/^\d+ of term \d+$/);
  await cluster.pause();
});

for (const address of ['#calm-election?step=58', '#etcd-put?view=cluster']) {
  test(`in ${address}, one more press makes a new node a working member`, { tag: '@long' }, async ({ page }) => {
    const cluster = new ClusterPage(page);
    await cluster.open(address, 'learn');
    await cluster.show('cluster');
    const id = (await page.locator('[data-mark="node"]').count()) + 1;
    await cluster.button('Add a node').click();
    const { narration } = transport(page);
    await expect(narration).toContainText(`Node ${id} gets no entries and has no vote`);
    await narration.getByRole('button', { name: 'Add as a voter' }).click();
    await expect(page.getByText(new RegExp(`^Voters: 1, .*${id}$`))).toBeVisible({ timeout: 60_000 });
    await expect(cluster.node(id)).toHaveAccessibleName(/follower, term [1-9]/, { timeout: 60_000 });
    await expect(cluster.button('Add as a voter')).toHaveCount(0);
    await expect(page.getByRole('checkbox', { name: /^Select node/, checked: true })).toHaveCount(0);
  });
}

test('ticked nodes and the ring’s size end with their run, also when undo returns to an earlier run', async ({ page }) => {
  const box = (node: number) => page.getByRole('checkbox', { name: `Select node ${node}` });
  await page.goto('/?layout=lab&tab=cluster#leader-crash?step=30');
  await box(4).check();
  await box(5).check();
  const divider = page.getByRole('separator', { name: 'The ring’s share of the stage' });
  await divider.press('End');
  await expect(divider).toHaveAttribute('aria-valuenow', '70');
  await expect(page.getByText('2 nodes selected')).toBeVisible();

  await page.evaluate(() => location.assign('#ack-before-disk'));
  await expect(box(4)).toHaveCount(0);
  await expect(page.getByText('2 nodes selected')).toHaveCount(0);
  await expect(divider).not.toHaveAttribute('aria-valuenow', '70');

  await box(1).check();
  await box(1).blur();
  await page.keyboard.press('Control+z');
  await expect(box(5)).not.toBeChecked();
  await expect(box(1)).not.toBeChecked();
});

test('on a phone, a removed leader is marked as not a member', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const cluster = new ClusterPage(page);
  // Node 6 has joined five voters, and then the leader, node 3, was removed.
  await cluster.open(
    '#v1/rY5NC4IwGMe_y3OekC1ftlt4CqJDdBsexvaYgm6hSwjxuzcNLDpm19__hd8ABjgoWTcB1qhcZQ0Q6ICHIQEFfBgJSOBC0A0ZwD1u6OtS66CRqqwMwpgTEUfvTFlTBKqU5or-yFjtIfVXM_G_YmlmvpnNeK_1EWVrsD1N_dfsoIHH_h1cK01XzWafo8uC93dn_agPgRey7nAkEWWMJZNZutrsT0rJNqEpm5R265TO2Ngev6zob1Z5Pj4B?step=321',
  );
  await expect(cluster.node(3)).toContainText(/not a\s*member/);
  await expect(cluster.node(3)).not.toContainText('follower');
  await expect(cluster.node(3)).toHaveAccessibleName(/^Node 3, not a member/);
});
