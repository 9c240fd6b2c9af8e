/** The view switch, the rows above the picture, and the entry points. */

import { layoutFaults } from '#testkit/ui/stage/fit/layout-faults';
import { ClusterPage } from '../support/cluster-page.ts';
import { header, learn, presenter } from '../support/controls.ts';
import { letFall } from '../support/handing.ts';
import { expect, type Page, test } from '../support/test.ts';

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' });

const showsView = (page: Page, name: string) => expect(page.locator('[data-part="stage"]')).toHaveAttribute('data-view', name);
const hasNoFaults = (page: Page) => expect.poll(() => page.evaluate(layoutFaults)).toEqual([]);

test('the switch changes the view, and the link and a reload keep the choice', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#figure-7', 'learn');
  await showsView(page, 'logs');
  await expect(learn(page).start).toBeVisible();
  await cluster.button('Space-time view').click();
  await showsView(page, 'space-time');
  const link = await cluster.share();
  expect(link).toContain('view=space-time');
  await page.reload();
  await cluster.settled();
  await showsView(page, 'space-time');
  await cluster.follow('#leader-crash');
  await showsView(page, 'cluster');
  await cluster.follow(link);
  await showsView(page, 'space-time');
});

test('a choice lasts until a scene asks for another view', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#minority-partition', 'learn');
  await page.keyboard.press('p');
  const presentation = presenter(page).slide;
  await expect(presentation).toContainText('Scene 1/6');
  await page.keyboard.press('v');
  await page.keyboard.press('PageDown');
  await expect(presentation).toContainText('Scene 2/6');
  await showsView(page, 'space-time');
  await page.keyboard.press('PageDown');
  await page.keyboard.press('PageDown');
  await expect(presentation).toContainText('Scene 4/6');
  await showsView(page, 'logs');
});

test('the views of a user’s file apply, and survive its link', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('', 'learn');
  await letFall(
    page,
    'mine.raft',
    'scenario: Mine\nview: logs\nsteps:\n  when leader: beat "One"\n  view space-time\n  past 30ms: beat "Two"\n',
  );
  await showsView(page, 'space-time');
  const link = await cluster.share();
  await cluster.follow('#calm-election');
  await cluster.follow(link.replace(/step=\d+/, 'step=10'));
  await showsView(page, 'logs');
});

test('the inset is usable: a node’s menu crashes it, a key looks inside, and Esc returns to the view before', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#log-replication', 'learn');
  await cluster.node(1).click({ button: 'right' });
  await page.getByRole('menuitem', { name: /^Crash/ }).click();
  await expect(page.getByRole('rowheader', { name: /^Node 1, crashed/ })).toBeVisible();
  await cluster.node(2).click();
  await page.keyboard.press('i');
  await expect(page.getByRole('region', { name: /^Inside node 2/ })).toBeVisible();
  await page.keyboard.press('Escape');
  await showsView(page, 'logs');
});

for (const viewport of [
  { width: 1366, height: 768 },
  { width: 390, height: 844 },
]) {
  test(`at ${viewport.width} pixels the drawing hint and a notice cover nothing`, async ({ page }) => {
    await page.setViewportSize(viewport);
    const cluster = new ClusterPage(page);
    await cluster.open('#calm-election?step=60', 'learn');
    await cluster.partition('Draw a partition or cut links');
    await expect(page.getByText(/^Click links/)).toBeVisible();
    // The pointer would otherwise rest on the control that the menu covered, and show its tooltip.
    await page.mouse.move(0, 0);
    await hasNoFaults(page);
    await page.keyboard.press('Escape');
    await cluster.follow('#calm-election?step=60&view=ring');
    await expect(page.getByRole('alert')).toBeVisible();
    await hasNoFaults(page);
  });

  test(`at ${viewport.width} pixels the first screen leads to etcd, Multi-Raft and Log analysis without scrolling`, async ({ page }) => {
    await page.setViewportSize(viewport);
    const cluster = new ClusterPage(page);
    await cluster.open('', 'learn');
    const click = async (button) => {
      await expect(button).toBeInViewport({ ratio: 1 });
      await button.click();
    };
    for (const [chapter, view] of [
      ['etcd clusters', 'etcd'],
      ['Multi-Raft', 'regions'],
    ]) {
      await header(page).scenario.click();
      const contents = page.getByRole('combobox', { name: 'Contents' });
      if (viewport.width < 900) {
        await expect(contents).toBeInViewport({ ratio: 1 });
        await contents.selectOption({ label: chapter });
      } else await click(cluster.button(chapter));
      await click(page.getByRole('region', { name: chapter }).getByRole('button').first());
      await showsView(page, view);
    }
    await click((await cluster.menu('tools')).getByRole('button', { name: 'Log analysis' }));
    await expect(page.getByRole('main', { name: 'Log analysis' })).toBeInViewport();
  });
}
