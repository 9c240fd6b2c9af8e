/** A browser's window is lower than its screen. In such windows, the next thing to press is in sight. */
import { ClusterPage } from '../support/cluster-page.ts';
import { learn, teach, transport } from '../support/controls.ts';
import { expect, type Locator, type Page, test } from '../support/test.ts';

const WINDOWS = [
  { width: 760, height: 730 },
  { width: 1280, height: 585 },
  { width: 1366, height: 641 },
];

test.use({ viewport: WINDOWS[0] });

async function expectInSight(page: Page, control: Locator): Promise<void> {
  for (const size of WINDOWS) {
    await page.setViewportSize(size);
    await expect(control, `${size.width}x${size.height}`).toBeInViewport({ ratio: 0.99 });
  }
}

test('Play, beside a node’s details', async ({ page }) => {
  await new ClusterPage(page).open('#minority-partition?step=90', 'learn');
  await page.keyboard.press('5');
  await page
    .locator(':popover-open')
    .getByRole('button', { name: /Details/ })
    .click();
  await expectInSight(page, transport(page).play);
});

test('the start of a lesson, and the preview of a draft', async ({ page }) => {
  await page.goto('./#?lesson=lessons/unit-repair');
  await expectInSight(page, learn(page).start);
  await teach(page).editCopy.click();
  await expectInSight(page, teach(page).preview);
});

test('the way to a program’s mistake', { tag: '@long' }, async ({ page }) => {
  await page.goto('./#?screen=code&exercise=two-votes');
  await page.getByRole('button', { name: 'Check', exact: true }).click();
  const toMistake = page.getByRole('button', { name: 'Step to the mistake' });
  await toMistake.waitFor({ timeout: 120_000 });
  await expectInSight(page, toMistake);
});
