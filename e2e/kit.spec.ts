/** The fonts, menus and focus handling that all screens share, and the room that the tools get. */

import { sampleOf } from '#testkit/sample';
import { ClusterPage } from './support/cluster-page.ts';
import { dialogs, header, lab, unfoldOptions } from './support/controls.ts';
import { holdRequests } from './support/hold-requests.ts';
import { expect, test } from './support/test.ts';

test.use({ viewport: { width: 1366, height: 768 } });

test('the page draws its first picture without the fonts, and then uses the bundled ones', async ({ page }) => {
  const release = await holdRequests(page, '**/*.woff2');
  await page.goto('./#leader-crash?step=60', { waitUntil: 'commit' });
  await expect(new ClusterPage(page).leader()).toBeVisible();
  release();
  await expect
    .poll(() => page.evaluate(() => [...document.fonts].map(({ family, status }) => `${family} ${status}`.replaceAll('"', ''))))
    .toEqual(['Inter loaded', 'JetBrains Mono loaded']);
});

const VIEWPORTS = [
  { width: 390, height: 844 },
  { width: 1280, height: 720 },
  { width: 2560, height: 1440 },
];

for (const viewport of sampleOf(VIEWPORTS, 2)) {
  test(`every menu opens beside its button and inside a window of ${viewport.width} pixels`, async ({ page }) => {
    await page.setViewportSize(viewport);
    await new ClusterPage(page).open('#leader-crash?step=60', 'learn');
    const buttons = await page.locator('button[aria-haspopup="dialog"][aria-expanded]').all();
    expect(buttons.length).toBeGreaterThanOrEqual(viewport.width < 900 ? 4 : 5);
    const gap = 8;
    for (const button of buttons) {
      await button.click();
      await expect(page.getByRole('dialog')).toBeInViewport({ ratio: 0.99 });
      await expect(async () => {
        const [face, menu] = [await button.boundingBox(), await page.getByRole('dialog').boundingBox()];
        expect(Math.max(menu.y - face.y - face.height, face.y - menu.y - menu.height)).toBeCloseTo(gap, -0.5);
      }).toPass({ timeout: 5_000 });
      await page.keyboard.press('Escape');
      await expect(button).toBeFocused();
    }
    if (viewport.width < 900) return;
    const { x, y, width, height } = await page.locator('[data-mark="node"][data-node="1"] > :first-child').boundingBox();
    await page.mouse.click(x + width / 2, y + height / 2, { button: 'right' });
    await expect.poll(async () => (await page.getByRole('menu').first().boundingBox()).x).toBeCloseTo(x + width / 2 + gap, -0.5);
  });
}

test('the menu of each node stays inside a narrow window', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 664 });
  await new ClusterPage(page).open('#leader-crash?step=60', 'learn');
  for (const node of [1, 2, 3, 4, 5]) {
    await page.locator(`[data-mark="node"][data-node="${node}"] > g[data-role]`).click({ button: 'right' });
    await expect(page.getByRole('menu', { name: `Node ${node}` })).toBeInViewport({ ratio: 0.99 });
    await page.keyboard.press('Escape');
  }
});

test('the focus stays in the page when the pressed control is disabled or removed', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#leader-crash?step=60');
  for (const control of [
    cluster.button('Crash the leader'),
    cluster.button(/^Restart node/),
    header(page).learn,
    header(page).laboratory,
  ]) {
    await control.press('Enter');
    await expect.poll(() => page.evaluate(() => document.activeElement.matches('body, :disabled')), `${control}`).toBe(false);
  }
});

test('a message has one label in the ring and in the diagram, and the legend follows the view', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#leader-crash?step=112', 'lab');
  await cluster.choose('details', 'Legend');
  const legend = page.getByRole('region', { name: 'Legend' });
  await expect(page.locator('[data-names] text').getByText('AppendEntries').first()).toBeVisible();
  await expect(legend).toContainText(/AppendEntries carries entries.*tally one slot for each voter/);
  await expect(legend.getByRole('heading', { level: 3 })).toHaveText(['Nodes', 'Log entries', 'Messages', 'This step']);
  await expect(legend).not.toContainText(/RequestVote|learner/);
  await expect(legend).toContainText(/in memory.*matchIndex/);
  await expect(legend).not.toContainText('learns of a commit');
  await cluster.button('Space-time view').click();
  await expect(legend).toContainText('learns of a commit');
  await expect(legend).toContainText('AppendEntries');
  await expect(legend).not.toContainText('partition');
  await expect(page.locator('[data-arrow][data-tip^="AppendEntries from node"]').first()).toBeAttached();
});

test('Code shows the failing handler, its call and its state together, and no green verdict', { tag: '@long' }, async ({ page }) => {
  await page.goto('./#?screen=code&exercise=two-votes');
  await page.getByRole('button', { name: 'Check', exact: true }).click();
  await lab(page).showCall.click({ timeout: 120_000 });
  const handler = lab(page).call;
  await expect(handler).toContainText('onRequestVote');
  await expect(handler.getByRole('table')).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole('button', { name: 'Step to the mistake' })).toBeInViewport({ ratio: 1 });
  await expect(page.locator('.cm-line').filter({ hasText: /^\s*onRequestVote\(/ })).toBeInViewport();
  await expect(page.getByText('No violation')).toHaveCount(0);
});

for (const [where, address, least] of [
  ['beside the store', '#etcd-put?step=300', 60],
  ['in a scenario with tables', '#etcd-move-leader?step=300', 80],
]) {
  test(`an etcd terminal ${where} is at least ${least} characters wide`, async ({ page }) => {
    await new ClusterPage(page).open(address, 'learn');
    const columns = await page
      .locator('[data-command]')
      .first()
      .evaluate((line) => {
        const context = document.createElement('canvas').getContext('2d');
        const { fontSize, fontFamily } = getComputedStyle(line);
        context.font = `${fontSize} ${fontFamily}`;
        return line.closest('pre').clientWidth / context.measureText('0').width;
      });
    expect(columns).toBeGreaterThanOrEqual(least);
  });
}

test('New cluster accepts 25 voters, and refuses more nodes than a scenario may have', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open();
  await header(page).scenario.click();
  await dialogs(page).openNewCluster.click();
  const voters = dialogs(page).voters;
  await voters.fill('102');
  await voters.press('Enter');
  expect(await voters.evaluate((input) => input.validationMessage)).toContain('101');
  await voters.blur();
  await page.getByRole('button', { name: 'Create', exact: true }).click();
  await expect(voters).toBeFocused();
  await expect(page.getByRole('alert').filter({ hasText: '“102”' })).toBeVisible();
  await voters.fill('25');
  await voters.press('Enter');
  await expect(page.locator('[data-mark="node"]')).toHaveCount(25);
});

test('the arrow keys skip the disabled and the hidden items of a menu', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=60', 'learn');
  const menu = await cluster.menu('time');
  await expect(menu.getByRole('button', { name: 'Undo', exact: true })).toBeDisabled();
  const enabled = await menu.locator('button:enabled:visible').all();
  await enabled[0].focus();
  for (const next of [...enabled.slice(1), enabled[0]]) {
    await page.keyboard.press('ArrowDown');
    await expect(next).toBeFocused();
  }
});

test('New cluster keeps Create in sight, and unfolds its options to show an invalid one', async ({ page }) => {
  await new ClusterPage(page).open();
  await header(page).scenario.click();
  await dialogs(page).openNewCluster.click();
  await dialogs(page).regions.check();
  await unfoldOptions(page);
  await expect(dialogs(page).createCluster).toBeInViewport({ ratio: 1 });
  const seed = page.getByRole('spinbutton', { name: 'Seed' });
  await seed.fill('');
  await page.getByText('More options').click();
  await dialogs(page).createCluster.click();
  await expect(seed).toBeFocused();
  await seed.fill('1');
  await dialogs(page).createCluster.click();
  await expect(page.locator('[data-part="stage"]')).toHaveAttribute('data-view', 'regions');
});
