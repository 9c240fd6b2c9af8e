import { readScenarioFile, runScenarioFile } from '#scenario';
import { ClusterPage } from './support/cluster-page.ts';
import { momentOf, momentOfPreset } from './support/moments.ts';
import { expect, test } from './support/test.ts';

/** The middle of a node's shape on the screen. */
async function middle(cluster: ClusterPage, id: number): Promise<{ x: number; y: number }> {
  const box = await cluster.node(id).locator('circle').first().boundingBox();
  if (box === null) throw new Error(`node ${id} is not drawn`);
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

test('a message in flight can be held, duplicated, released and dropped', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open();
  await cluster.elect();

  await page.keyboard.press('j');
  const chosen = page.getByRole('button', { name: /^[\w ]+ from node \d to node \d/, pressed: true });
  await expect(chosen).toHaveCount(1);
  const name = (await chosen.getAttribute('aria-label')) ?? '';

  await cluster.button('Hold').click();
  await expect(chosen).toHaveAccessibleName(`${name}, held`);
  await cluster.button('Duplicate').click();
  // It and its copy share the way now, and the copy passes what is held.
  await expect(chosen).toHaveAccessibleName(`${name}, 1st of 2 in flight on this link, held`);
  await expect(cluster.button(`${name}, 2nd of 2 in flight on this link, overtakes an earlier message`)).toHaveCount(1);
  await cluster.button('Release').click();
  await expect(chosen).toHaveAccessibleName(`${name}, 1st of 2 in flight on this link`);
  await cluster.button('Drop').click();
  await expect(page.getByRole('button', { name: `${name}, 1st of 2 in flight on this link, lost`, exact: true })).toHaveCount(1);
  await cluster.settled();
});

test('a lasso round two nodes parts them from the others, and healing joins them again', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open();
  const [a, b] = [await middle(cluster, 2), await middle(cluster, 3)];
  const line = [
    [a.x - 25, a.y - 70],
    [b.x - 80, b.y - 40],
    [b.x - 80, b.y + 62],
    [b.x + 62, b.y + 62],
    [a.x + 55, a.y + 62],
    [a.x + 55, a.y - 62],
  ] as const;
  await page.mouse.move(line[0][0], line[0][1]);
  await page.mouse.down();
  for (const [x, y] of line.slice(1)) await page.mouse.move(x, y, { steps: 6 });
  await page.mouse.up();
  await expect(page.getByText('3 of 5: can elect and commit')).toBeVisible();
  await expect(page.getByText('2 of 5: cannot commit')).toBeVisible();
  await expect(page.getByRole('region', { name: 'What just happened' })).toContainText('Network partition: {1, 4, 5} and {2, 3}.');

  await page.keyboard.press('Shift+X');
  await expect(page.getByText('2 of 5: cannot commit')).toHaveCount(0);
});

test('a link is selected on the stage and cut one way', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open();
  const [a, b] = [await middle(cluster, 4), await middle(cluster, 3)];
  await page.mouse.click((a.x + b.x) / 2, (a.y + b.y) / 2);
  await expect(page.getByRole('heading', { name: 'Link between nodes 3 and 4' })).toBeVisible();
  await cluster.button('Cut 3 → 4').click();
  await expect(cluster.button('Heal 3 → 4')).toBeVisible();
  await expect(cluster.button('Cut 4 → 3')).toBeVisible();
});

test('a sentence in the event list leads back to its frame', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open();
  await cluster.elect();
  await page.keyboard.press('Home');
  await cluster.show('events');
  await page
    .getByRole('tabpanel')
    .getByRole('button', { name: /its vote for itself/ })
    .first()
    .click();
  await expect(page.locator('[data-node][data-role="candidate"]')).toHaveCount(1);
  await expect(page.getByRole('region', { name: 'What just happened' })).toContainText('its vote for itself');
});

test('a client reads what it wrote, and is told why when nobody leads', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open();
  await cluster.show('client');
  await cluster.button('Send').click();
  await expect(page.getByText(/^after .*: refused by the node/)).toBeVisible();

  await page.keyboard.press('Escape');
  await page.keyboard.press('End');
  await cluster.elect();
  await cluster.button('Send').click();
  await page.keyboard.press('Escape');
  await cluster.faster();
  await cluster.button('Play').click();
  await expect(page.getByText(/^after .*: done/)).toBeVisible();
  await page.getByRole('button', { name: 'get', exact: true }).click();
  await cluster.button('Send').click();
  await expect(page.getByText(/^after .*: value 1/)).toBeVisible();
});

const joint = () => momentOfPreset('joint-consensus', ({ nodes, links }) => nodes[0]?.conf.votersOutgoing.length !== 0 && links.length > 0);

test('in the inset, the step’s messages are named, and a node answers to the pointer, the keyboard and the menu', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=7&view=space-time', 'learn');
  const inset = page.locator('section[data-inset="true"]');
  await expect(inset.locator('[data-message][data-look="sign"]')).toHaveCount(4);
  await expect(inset.locator('[data-names="sent"]')).toHaveText(/vote/i);
  await cluster.follow('#leader-crash?step=60&view=disk');
  await cluster.node(2).locator('[data-mark="term"]').hover();
  await expect(page.getByRole('tooltip')).toContainText('term 1');
  await cluster.node(2).click();
  await expect(cluster.node(2)).toHaveAttribute('aria-pressed', 'true');
  await page.keyboard.press('Tab');
  await cluster.node(2).press('ArrowRight');
  await expect(cluster.node(3)).toBeFocused();
  await cluster.node(4).click({ button: 'right' });
  await page
    .getByRole('menuitem', { name: /^Crash/ })
    .first()
    .click();
  await expect(cluster.node(4)).toHaveAttribute('data-role', 'down');
});

test('a joint configuration outlines and names the old and the new voters, and the inset keeps the outlines', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const cluster = new ClusterPage(page);
  await cluster.open(`${await joint()}&view=cluster`, 'learn');
  const outlines = page.getByRole('img', { name: /^(old voters: 1, 2, 3|new voters: 1, 4, 5)$/ });
  await expect(outlines).toHaveCount(2);
  await expect(
    page.locator('section[data-inset] text').filter({ hasText: /^(old( voters)?: 1, 2, 3|new( voters)?: 1, 4, 5|(old|new) voters)$/ }),
  ).toHaveCount(2);
  await cluster.follow(`${await joint()}&view=disk`);
  await expect(page.locator('section[data-inset="true"]')).toBeVisible();
  await expect(outlines).toHaveCount(2);
});

test('with reduced motion the timer rings are drawn, and the shortest belongs to the node that times out first', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=5&view=cluster', 'learn');
  const rings = page.locator('[data-node] path[data-paused]');
  await expect(rings.first()).toBeVisible();
  const lengths = await rings.evaluateAll((paths: SVGPathElement[]) => paths.map((path) => path.getTotalLength()));
  await cluster.elect();
  expect(lengths.indexOf(Math.min(...lengths)) + 1).toBe(await cluster.leaderId());
});

test('the Leader table shows its last column', async ({ page }) => {
  await new ClusterPage(page).open('#follower-far-behind?step=374');
  await new ClusterPage(page).show('leader');
  const panel = page.getByRole('region', { name: 'Follower progress at node 2' });
  await expect(panel.getByRole('button', { name: 'Why not sending?' })).toBeVisible();
  for (const width of [1366, 1280]) {
    await page.setViewportSize({ width, height: 768 });
    await expect.poll(() => panel.evaluate((section) => section.scrollWidth - section.clientWidth)).toBe(0);
  }
});

test('the names of the rows have a background only if entries can scroll under them', async ({ page }) => {
  const TRANSPARENT = 'rgba(0, 0, 0, 0)';
  const cluster = new ClusterPage(page);
  const name = page.getByRole('rowheader').first();
  const openWith = async (writes) => {
    const steps = Array.from({ length: writes }, (_, value) => `  put x = ${value} at 1\n`).join('');
    const { file } = readScenarioFile(`scenario: writes\nsteps:\n  at 10ms: campaign 1\n  at 100ms: put y = 1 at 1\n${steps}`);
    await cluster.open(await momentOf(runScenarioFile(file).scenario, ({ nodes }) => nodes[0].commit > writes), 'learn');
  };
  await openWith(1);
  await expect(name).toHaveCSS('background-color', TRANSPARENT);
  await openWith(60);
  await expect(name).not.toHaveCSS('background-color', TRANSPARENT);
});
