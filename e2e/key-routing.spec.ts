/** The laboratory, a lesson and Present use the rules that src/ui/actions/keys/routing.test.ts checks, with a real focus. */
import { lessonArea } from './support/authoring.ts';
import { ClusterPage } from './support/cluster-page.ts';
import { dialogs, presenter } from './support/controls.ts';
import { expect, test } from './support/test.ts';

const SCREENS = { 'the laboratory': '#calm-election?step=60', Present: '#calm-election?step=60&screen=present' };
const presentation = (page) => presenter(page).slide;
const side = (page) => page.locator('[data-part="side"]');

async function open(page, link) {
  const cluster = new ClusterPage(page);
  await cluster.open(link, 'learn');
  await expect(cluster.node(1).first()).toBeVisible();
  return cluster;
}

for (const [screen, link] of Object.entries(SCREENS)) {
  test(`in ${screen}, Esc closes one thing at a time`, async ({ page }) => {
    const cluster = await open(page, link);
    await page.keyboard.press('1');
    await cluster.button(/^Details: /).click();
    await cluster.partition('Draw a partition or cut links');
    const hint = page.getByRole('status').filter({ hasText: 'draw a loop around nodes' });
    await expect(hint).toBeInViewport({ ratio: 1 });
    await page.keyboard.press('Escape');
    await expect(hint).toHaveCount(0);
    await cluster.button('Partition').click();
    await page.keyboard.press('Escape');
    await expect(cluster.button('Partition')).toHaveAttribute('aria-expanded', 'false');
    // On a slide, details have no tabs.
    await page.keyboard.press('Control+k');
    await page.getByRole('dialog').getByRole('combobox').fill('Legend');
    await page
      .getByRole('option', { name: /Legend/ })
      .first()
      .click();
    await side(page).getByRole('tab', { name: 'Legend' }).click();
    await page.keyboard.press('Escape');
    await expect(cluster.node(1)).toHaveAttribute('aria-pressed', 'false');
    await expect(side(page)).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(side(page)).toHaveCount(0);
    await expect(presentation(page)).toHaveCount(screen === 'Present' ? 1 : 0);
    await page.keyboard.press('Escape');
    await expect(presentation(page)).toHaveCount(0);
  });

  test(`in ${screen}, a list takes the arrows and Esc leaves it`, async ({ page }) => {
    const cluster = await open(page, link);
    await page.keyboard.press('1');
    await cluster.button(/^Details: /).click();
    await side(page).getByText('Disk and clock faults').click();
    const list = side(page).getByRole('combobox').first();
    const before = await list.inputValue();
    await list.press('ArrowUp');
    await expect(list).not.toHaveValue(before);
    await cluster.settled();
    expect(await cluster.frame()).toBe(60);
    await page.keyboard.press('Escape');
    await expect(list).not.toBeFocused();
    await expect(list).toBeVisible();
  });

  test(`in ${screen}, Space plays after a click on a button`, async ({ page }) => {
    const cluster = await open(page, link);
    await cluster.button('Partition').click();
    await cluster.button('Partition').click();
    await page.keyboard.press('Space');
    await expect.poll(() => cluster.frame()).toBeGreaterThan(60);
    await expect(cluster.button('Partition')).toHaveAttribute('aria-expanded', 'false');
  });
}

test('in Present, the arrows turn the scenes after a click on a log', async ({ page }) => {
  const cluster = await open(page, '#log-replication?screen=present');
  await page.keyboard.press('End');
  await expect(page.getByText('Scene 6/6')).toBeVisible();
  await cluster.settled();
  await page.getByRole('gridcell').first().click();
  await page.keyboard.press('ArrowLeft');
  await expect(page.getByText('Scene 5/6')).toBeVisible();
});

test('in Present, Esc leaves a node that the presenter has entered, and Exit always exits', async ({ page }) => {
  const cluster = await open(page, SCREENS.Present);
  await cluster.node(2).dblclick();
  await expect(page.getByRole('region', { name: /^Inside node 2/ })).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(cluster.node(2)).toBeVisible();
  await page.keyboard.press('i');
  await page.locator('[data-menu="present"]').click();
  await presenter(page).exit.click();
  await expect(presentation(page)).toHaveCount(0);
});

test('in a lesson, an open menu takes the arrows, and Esc closes it before the lesson', async ({ page }) => {
  const cluster = await open(page, '#?lesson=lessons/02-election');
  await expect(lessonArea(page).getByRole('group')).toBeVisible();
  const frame = await cluster.frame();
  await cluster.menu('settings');
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('Escape');
  await cluster.settled();
  expect(await cluster.frame()).toBe(frame);
  await expect(lessonArea(page)).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(lessonArea(page)).toHaveCount(0);
});

/** Closes the open dialog as Esc does, and presses a key before the browser draws a frame or sends the `close` event. */
function closeAndPress(page, key) {
  return page.getByRole('dialog').evaluate(async (dialog, pressed) => {
    dialog.requestClose();
    await Promise.resolve();
    document.activeElement.dispatchEvent(new KeyboardEvent('keydown', { key: pressed, bubbles: true }));
  }, key);
}

for (const [dialog, key] of [
  ['Scenarios', 'a'],
  ['Search', 'Control+k'],
]) {
  test(`a shortcut works right after Esc has closed ${dialog}`, async ({ page }) => {
    await open(page, SCREENS['the laboratory']);
    await page.keyboard.press(key);
    await expect(page.getByRole('dialog', { name: dialog }).locator('input:focus')).toBeVisible();
    await closeAndPress(page, 'p');
    await expect(presentation(page)).toBeVisible();
  });
}

test('a dialog opens again right after Esc has closed it', async ({ page }) => {
  await open(page, SCREENS['the laboratory']);
  await page.keyboard.press('?');
  await closeAndPress(page, '?');
  await page.evaluate(() => new Promise(requestAnimationFrame));
  await expect(dialogs(page).help).toBeVisible();
});
