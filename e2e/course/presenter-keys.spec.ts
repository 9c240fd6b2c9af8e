/** The presenter's keys neither give an answer away nor get stuck. */
import { ClusterPage } from '../support/cluster-page.ts';
import { presenter, transport } from '../support/controls.ts';
import { expect, type Page, test } from '../support/test.ts';

const QUESTION = 'Node 2 is in term 0. What does it do';

test.use({ viewport: { width: 1280, height: 720 } });

async function press(page: Page, key: string, expected: string): Promise<void> {
  await page.keyboard.press(key);
  await expect(transport(page).narration).toContainText(expected, { timeout: 40_000 });
}

test.beforeEach(async ({ page }) => {
  await page.goto('./#?screen=present&from=lecture&unit=elections&item=7');
  await expect(transport(page).narration).toContainText('Five followers');
});

test('Space stops at each scene and question, and plays on after the last scene', async ({ page }) => {
  await press(page, 'Space', 'A candidate');
  await press(page, 'Space', QUESTION);
  await press(page, 'Space', 'A vote');
  await press(page, 'End', 'Heartbeats');
  const frame = async () => Number(await new ClusterPage(page).root.getAttribute('data-frame'));
  const last = await frame();
  await page.keyboard.press('Space');
  await expect.poll(frame).toBeGreaterThan(last);
});

test('stepping by events stops at a question, and the lecture goes on from there', async ({ page }) => {
  await press(page, 'ArrowDown', 'A candidate');
  await press(page, 'ArrowDown', QUESTION);
  await press(page, 'PageDown', 'A vote');
});

test('Page Down returns to the slide once a changed run has shown its outcome', { tag: '@long' }, async ({ page }) => {
  await press(page, 'End', 'Heartbeats');
  await page.keyboard.type('1k');
  await press(page, 'Space', 'has taken over');
  await press(page, 'PageDown', 'Heartbeats');
  await expect(presenter(page).backToSlide).toBeHidden();
  await page.keyboard.press('PageDown');
  await expect(transport(page).narration.filter({ hasText: 'The leader now sends heartbeats' })).toBeHidden();
});

test('Restart does not cover the way back in Manual', async ({ page }) => {
  await page.keyboard.type('1k');
  await presenter(page).controls.getByRole('button', { name: 'Manual' }).click();
  await expect(page.getByRole('button', { name: /^Drop all/ })).toBeVisible();
  const back = await presenter(page).backToSlide.boundingBox();
  const commands = await page.locator('[data-part="commands"]').boundingBox();
  expect(back.x + back.width).toBeLessThanOrEqual(commands.x);
});
