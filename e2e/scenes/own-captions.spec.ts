/** An author rewords a caption with the pencil, and the same words appear wherever the run goes. */
import { EN } from '#view/text';
import { ClusterPage } from '../support/cluster-page.ts';
import { chooseExport, header, presenter, transport } from '../support/controls.ts';
import { expect, type Page, test } from '../support/test.ts';

const words = EN.share.caption;

async function reword(page: Page, headline: string, explanation: string): Promise<void> {
  await page.getByRole('button', { name: words.edit }).click();
  await page.getByRole('textbox', { name: words.headline }).fill(headline);
  await page.getByRole('textbox', { name: words.explanation }).fill(explanation);
  await page.keyboard.press('Enter');
  await expect(transport(page).narration).toContainText(explanation);
}

test('a caption rewords one scene of a built-in scenario in its link, figure, slides and file', async ({ page }) => {
  const cluster = new ClusterPage(page);
  const { narration } = transport(page);
  await cluster.open('#leader-crash', 'learn');
  await reword(page, 'Node 3 is in charge', 'Remember its term.');
  const link = await cluster.share();
  await cluster.openExport();
  await chooseExport(page, 'file');
  await expect(page.getByRole('dialog')).toContainText('beat "Node 3 is in charge": Remember its term.');
  await page.goto(`./?embed=1${link}`);
  await expect(narration).toContainText(/Node 3 is in charge.*Remember its term/);
  await page.goto(`./?layout=learn${link}`);
  await cluster.settled();
  await header(page).present.click();
  await expect(presenter(page).slide).toContainText(/Node 3 is in charge.*Remember its term.*Scene 1\/8/);
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: words.edit }).click();
  await cluster.button(words.restore).click();
  await expect(narration.getByRole('heading')).toHaveText('A leader');
  expect(await cluster.share()).not.toMatch(/beats|mark/);
});

test('Esc discards a draft, a click elsewhere keeps it, and the scenes of earlier commands stay', async ({ page }) => {
  const cluster = new ClusterPage(page);
  const { narration, play, back } = transport(page);
  await cluster.open('#calm-election?step=60', 'learn');
  await transport(page).step.click();
  await page.locator('[data-act="write"]').click();
  await page.keyboard.press('u');
  await expect(narration).toContainText('is committed');
  const outcome = await cluster.frame();
  await back.click();
  await cluster.settled();
  await page.getByRole('button', { name: words.edit }).click();
  await page.getByRole('textbox', { name: words.headline }).fill('Never mind');
  await page.keyboard.press('Escape');
  await expect(narration).not.toContainText('Never mind');
  await page.getByRole('button', { name: words.edit }).click();
  await page.getByRole('textbox', { name: words.headline }).fill('Almost there');
  await page.getByRole('textbox', { name: words.explanation }).fill('');
  await back.click();
  await cluster.settled();
  await page.reload();
  await cluster.settled();
  await play.click();
  await expect(narration.getByRole('heading')).toHaveText('Almost there', { timeout: 20_000 });
  await expect(narration).toContainText('is committed', { timeout: 20_000 });
  await cluster.settled();
  expect(await cluster.frame()).toBe(outcome);
  await page.keyboard.press('Escape');
  await cluster.show('outcome');
  await page.getByRole('button', { name: EN.scenes.makeLesson }).click();
  await expect(page.getByRole('complementary').getByText('Almost there').first()).toBeVisible();
  await expect(
    page
      .getByRole('complementary')
      .getByText(/is committed/)
      .first(),
  ).toBeVisible();
});
