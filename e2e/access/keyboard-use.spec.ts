/** The main job by keyboard alone, and the focus around the panels. */
import { EN } from '#view/text';
import { ClusterPage } from '../support/cluster-page.ts';
import { dialogs, header, scenarioNamed, transport } from '../support/controls.ts';
import { tabTo } from '../support/focus.ts';
import { letFall } from '../support/handing.ts';
import { expect, type Locator, type Page, test } from '../support/test.ts';

const POINTS_AT_PANEL = `scenario: Pointing
seed: 7
show: 5
steps:
  step 9: beat "The events"
  point panel events
`;

const hasFocusWithin = (element: Locator) => element.evaluate((each) => each.contains(document.activeElement));

/** Chooses an item of the open menu with the arrow keys. */
async function arrowTo(item: Locator): Promise<void> {
  await expect(item).toBeVisible();
  for (let presses = 0; presses < 20 && !(await hasFocusWithin(item)); presses += 1) await item.page().keyboard.press('ArrowDown');
  await expect(item).toBeFocused();
}

async function tabAndPress(target: Locator, key: string = 'Tab'): Promise<void> {
  await tabTo(target, key);
  await target.page().keyboard.press('Enter');
}

test('every item of a menu that opens a panel gives it the focus, and closing the panel returns the focus', { tag: '@long' }, async ({
  page,
}) => {
  const cluster = new ClusterPage(page);
  const panel = page.locator('[data-part="side"]');
  const opened = [];
  await cluster.open('#calm-election?step=58', 'learn');
  // After a step, the items that give a command leave the run paused.
  await page.keyboard.press('ArrowRight');
  for (const name of ['details', 'client', 'partition', 'faults']) {
    const button = page.locator(`[data-menu="${name}"]`);
    const items = page.getByRole('dialog').getByRole('button');
    await button.press('Enter');
    await expect(items.first()).toBeVisible();
    const count = await items.count();
    await page.keyboard.press('Escape');
    for (let position = 0; position < count; position += 1) {
      await button.press('Enter');
      const item = items.nth(position);
      const [title, isSwitch] = [await item.innerText(), (await item.getAttribute('aria-pressed')) !== null];
      if (isSwitch || (await item.isDisabled())) {
        await page.keyboard.press('Escape');
        continue;
      }
      await item.press('Enter');
      await cluster.settled();
      if (!(await panel.isVisible())) {
        await page.keyboard.press('Control+z');
        await cluster.settled();
        continue;
      }
      opened.push(title);
      await expect.poll(() => hasFocusWithin(panel), title).toBe(true);
      await expect(panel.getByRole('tabpanel')).toHaveAccessibleName(/\S/);
      // Esc and the panel's own button close it alike.
      if (position % 2 === 0) await page.keyboard.press('Escape');
      else await panel.getByRole('button', { name: EN.layout.side.close }).press('Enter');
      await expect(panel).toBeHidden();
      await expect(button, title).toBeFocused();
    }
  }
  expect(opened.length).toBeGreaterThanOrEqual(13);
});

test('a click, a link and an author’s scene open a panel without moving the focus', async ({ page }) => {
  const cluster = new ClusterPage(page);
  const panel = page.locator('[data-part="side"]');
  const expectFocusOutside = async () => {
    await expect(panel).toBeVisible();
    await page.evaluate(() => new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn))));
    expect(await hasFocusWithin(panel)).toBe(false);
  };
  await page.goto('./?layout=learn&tab=text#calm-election?step=58');
  await cluster.settled();
  await expectFocusOutside();
  await cluster.choose('details', EN.layout.tabs.legend);
  await expectFocusOutside();

  await cluster.open('#calm-election?step=58', 'learn');
  await letFall(page, 'pointing.raft', POINTS_AT_PANEL);
  await expect(scenarioNamed(page, 'Pointing')).toBeVisible();
  await expect(panel).toBeHidden();
  await expect(async () => {
    await page.keyboard.press('ArrowRight');
    await expect(panel).toBeVisible({ timeout: 500 });
  }).toPass();
  await expectFocusOutside();
});

test('Esc in a field of a panel leaves the focus in that panel', async ({ page }) => {
  await new ClusterPage(page).open('#calm-election?step=58', 'learn');
  await page.keyboard.press('c');
  await expect(page.locator('#client-key')).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('group', { name: EN.layout.tabs.client, exact: true })).toBeFocused();
});

async function dropMessage(page: Page, cluster: ClusterPage): Promise<void> {
  const messages = page.getByRole('button', { name: /^AppendEntries from node 3 to node \d, x=7/ });
  await expect(page.locator('[data-message][tabindex="0"]')).toHaveCount(1);
  await tabTo(page.locator('[data-message][tabindex="0"]'), 'Shift+Tab');
  const step = await cluster.frame();
  for (let presses = 0; presses < 12 && !(await hasFocusWithin(messages.nth(1))); presses += 1) await page.keyboard.press('ArrowRight');
  await expect(messages.nth(1)).toBeFocused();
  expect(await cluster.frame()).toBe(step);
  await page.keyboard.press('Enter');
  await tabAndPress(page.getByRole('button', { name: new RegExp(`^${EN.screen.act.drop}: `) }));
  await expect(transport(page).narration.getByRole('heading')).toContainText('dropped');
}

test('the main job needs only Tab, the arrows, Enter and Space', async ({ page }) => {
  await page.addInitScript(() => location.protocol === 'http:' && localStorage.setItem('flotilla/single-keys', 'off'));
  const cluster = new ClusterPage(page);
  const { narration, step, pause, play } = transport(page);
  await cluster.open('#calm-election?step=5', 'learn');

  await tabTo(step);
  for (let presses = 0; presses < 30 && (await cluster.frame()) < 40; presses += 1) {
    await page.keyboard.press('Enter');
    await cluster.settled();
  }
  await expect(cluster.leader()).toBeVisible();
  await tabAndPress(page.locator('[data-act="write"]'));
  await expect(narration).toContainText('x=7');
  await dropMessage(page, cluster);

  const partitionMenu = page.locator('[data-menu="partition"]');
  await tabAndPress(partitionMenu);
  await arrowTo(page.getByRole('button', { name: EN.layout.menus.draw }));
  await page.keyboard.press('Enter');
  await expect(page.getByRole('group', { name: EN.layout.tabs.groups })).toBeFocused();
  await tabTo(page.getByRole('tabpanel').getByRole('radiogroup').first());
  for (const key of ['ArrowRight', 'ArrowDown', 'ArrowRight', 'Enter']) await page.keyboard.press(key);
  await expect(narration.getByRole('heading')).toContainText('{1, 2}');
  await page.keyboard.press('Escape');
  await expect(partitionMenu).toBeFocused();
  await tabAndPress(page.locator('[data-act="heal"]'), 'Shift+Tab');
  await expect(narration.getByRole('heading')).toContainText('heal');
  // Heal has gone. A second Enter opens a menu, and gives no command.
  await expect(page.locator('[data-menu="client"]')).toBeFocused();

  await tabAndPress(header(page).share, 'Shift+Tab');
  await expect(dialogs(page).link).toHaveValue(/#v1\//);
  const link = await dialogs(page).link.inputValue();
  await page.goto('about:blank');
  await page.goto(link);
  await cluster.settled();
  await tabAndPress(narration.getByRole('button', { name: EN.scenes.replay }));
  await expect(pause).toBeFocused();
  await page.keyboard.press('Space');
  await expect(play).toBeFocused();
  await cluster.settled();
});

test('X announces its hint, which names Partition groups', async ({ page }) => {
  await new ClusterPage(page).open('#calm-election?step=58', 'learn');
  // The region must exist before it has a text, or it is not spoken.
  const hint = page.locator('[data-part="commands"]').getByRole('status');
  await expect(hint).toBeEmpty();
  await page.keyboard.press('x');
  await expect(hint).toContainText(EN.layout.tabs.groups);
});

test('a chapter names the browser’s tab and its own page', async ({ page }) => {
  await page.goto('./#learn?chapter=membership');
  const title = await page.getByRole('heading', { level: 1 }).innerText();
  await expect(page).toHaveTitle(`${title} · Flotilla`);
  await expect(page.getByRole('main')).toHaveAccessibleName(title);
});
