/** An error in one part of the page stays in that part. */
import { EN } from '#view/text';
import { ClusterPage } from '../support/cluster-page.ts';
import { dialogs, header, presenter, teach, transport } from '../support/controls.ts';
import { expect, type Locator, type Page, test } from '../support/test.ts';

const { failed, notLoaded } = EN.screen;

const failure = (page: Page): Locator => page.getByRole('alert').filter({ hasText: failed.part });

/** Makes React fail whenever it renders an element that matches the selector, until the returned function is called. */
async function breakRendering(page: Page, selector: string): Promise<() => Promise<void>> {
  const repair = await page.evaluateHandle((broken) => {
    const { setAttribute } = Element.prototype;
    Element.prototype.setAttribute = function (name, value) {
      setAttribute.call(this, name, value);
      if (this.matches(broken)) throw new Error('planted <b>fault</b>');
    };
    return () => void Object.assign(Element.prototype, { setAttribute });
  }, selector);
  return () => repair.evaluate((restore) => restore());
}

async function expectFailure(page: Page): Promise<void> {
  await expect(failure(page).first()).toContainText(/Error: planted <b>fault<\/b>Flotilla \d+\.\d+\.\d+/);
}

const tryAgain = (scope: Page | Locator): Promise<void> => scope.getByRole('button', { name: notLoaded.again }).first().click();

test.beforeEach(({ expectError }) => expectError('planted'));

test('beside a failed panel and a failed view, commands, Undo and Share work, and both come back', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=40', 'learn');
  const hash = await cluster.hash();
  const repair = await breakRendering(page, '[data-section="cluster"], [data-mark="lane"]');
  await page.keyboard.press('v');
  await expectFailure(page);
  await page.keyboard.press('Alt+2');
  await expect(failure(page)).toHaveCount(2);

  for (const key of '1k') await page.keyboard.press(key);
  await expect(cluster.root).not.toHaveAttribute('data-hash', hash);
  await page.keyboard.press('Control+z');
  await expect(cluster.root).toHaveAttribute('data-hash', hash);
  expect(await cluster.share()).toContain('step=40');

  await cluster.show('cluster');
  await expect(failure(page)).toHaveCount(2);
  await repair();
  await tryAgain(page.getByRole('tabpanel'));
  await expect(page.locator('[data-section="cluster"]')).toBeVisible();
  await expect(failure(page)).toHaveCount(1);
  await transport(page).step.click();
  await expect(page.locator('[data-mark="lane"]')).toHaveCount(5);
});

test('a failed dialog can be closed or tried again, and the undo history survives even a failed page', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=40');
  const hash = await cluster.hash();
  for (const key of '1k') await page.keyboard.press(key);
  await expect(cluster.root).not.toHaveAttribute('data-hash', hash);
  const repairDialogs = await breakRendering(page, 'dialog');
  await header(page).search.click();
  await expectFailure(page);
  await page.keyboard.press('Escape');
  await expect(failure(page)).toHaveCount(0);
  await page.keyboard.press('?');
  await expectFailure(page);
  await repairDialogs();
  await page.keyboard.press('Enter');
  await expect(dialogs(page).help).toBeVisible();
  await page.keyboard.press('Escape');

  const repairHeader = await breakRendering(page, '[role="dialog"]');
  await header(page).tools.click();
  await expect(page.getByRole('heading', { name: failed.title })).toBeVisible();
  await repairHeader();
  await tryAgain(page);
  await cluster.settled();
  await page.keyboard.press('Control+z');
  await expect(cluster.root).toHaveAttribute('data-hash', hash);
});

test('a failed screen keeps the header, and a failed stage keeps playback and the presentation', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=10', 'learn');
  const repair = await breakRendering(page, 'a[href*="chapter"], [data-mark="node"]');
  await header(page).learn.click();
  await expectFailure(page);
  await header(page).teach.click();
  await expect(teach(page).newLesson).toBeVisible();
  await header(page).laboratory.click();
  await expectFailure(page);
  await transport(page).play.click();
  await expect.poll(() => cluster.frame()).toBeGreaterThan(10);
  await cluster.pause();
  await header(page).present.click();
  await expect(presenter(page).slide).toContainText(failed.part);
  await repair();
  await tryAgain(page);
  await expect(cluster.node(1)).toBeVisible();
});

test('a chapter outlasts a failed run and a failed proof', async ({ page }) => {
  await new ClusterPage(page).open('#calm-election?step=10', 'learn');
  const repair = await breakRendering(page, '[data-figure="paper-figure-1"], [data-kind="proof"]');
  await page.evaluate(() => location.assign('#learn?chapter=consensus'));
  await expectFailure(page);
  await expect(failure(page)).toHaveCount(2);
  await expect(page.locator('article [data-section]').first()).toBeVisible();
  await repair();
  for (const remaining of [1, 0]) {
    await tryAgain(page);
    await expect(failure(page)).toHaveCount(remaining);
  }
  await expect(page.locator('[data-figure="paper-figure-1"]')).toBeVisible();
});
