/** Only the user's own change replaces stored work, and a backup holds all of it. */
import { expectCommands } from '../support/challenge.ts';
import { ClusterPage } from '../support/cluster-page.ts';
import { header, teach } from '../support/controls.ts';
import { expect, type Page, test } from '../support/test.ts';
import { type Visit, WORK_SAMPLES } from './work-samples.ts';

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' });

const LEARN: Visit = ['#learn', 'Keep a backup.'];
const CHALLENGE = '25-figure-8-by-hand';

const storageOf = (page: Page) => page.evaluate(() => ({ ...localStorage }));
const store = (page: Page, items: object) => page.evaluate((texts) => void Object.assign(localStorage, texts), items);

async function visit(page: Page, [address, text]: Visit): Promise<void> {
  await page.goto(`./${address}`);
  if (typeof text === 'string' || text instanceof RegExp) await expect(page.locator('body')).toContainText(text);
  else await expectCommands(page, text.commands);
}

test('every kind of work survives an idle tab and another person’s link, and moves to a fresh profile', async ({
  page,
  context,
  browser,
}) => {
  test.slow();
  const activeTab = await context.newPage();
  await visit(activeTab, LEARN);
  await page.bringToFront();
  const allWork = {};
  for (const { name, stored, own, change, link } of WORK_SAMPLES) {
    await test.step(name, async () => {
      await store(activeTab, stored);
      await visit(page, own);
      const changed = Object.fromEntries(Object.entries(stored).map(([key, text]) => [key, text.replace(...change)]));
      expect(changed).not.toEqual(stored);
      await store(activeTab, changed);
      Object.assign(allWork, changed);
      await visit(page, LEARN);
      expect(await storageOf(activeTab), 'after the idle tab has left').toMatchObject(allWork);
      await visit(page, link);
      await visit(page, LEARN);
      expect(await storageOf(activeTab), 'after the link').toMatchObject(allWork);
    });
  }

  await page.getByText('Keep a backup.').click();
  const [file] = await Promise.all([page.waitForEvent('download'), teach(page).downloadAll.click()]);
  const fresh = await (await browser.newContext({ viewport: { width: 390, height: 664 } })).newPage();
  await visit(fresh, LEARN);
  await fresh.getByText('Keep a backup.').click();
  const explanation = await fresh.getByText('are stored only in this browser').boundingBox();
  expect(explanation?.width).toBeLessThan(390);
  await fresh.getByLabel('Restore from a file').setInputFiles(await file.path());
  await expect(fresh.getByText('The work in the file is now in this browser.')).toBeVisible();
  expect(await storageOf(fresh)).toMatchObject(allWork);
});

test('a challenge resumes the latest attempt after an idle tab or a link has shown other commands', async ({ page, context }) => {
  const crash = async (tab: Page, node: number): Promise<void> => {
    const before = (await storageOf(tab))['flotilla/attempts'];
    await new ClusterPage(tab).settled();
    for (const key of [`${node}`, 'k']) await tab.keyboard.press(key);
    await expect.poll(async () => (await storageOf(tab))['flotilla/attempts']).not.toBe(before);
  };
  const reopenFromChapter = async (): Promise<void> => {
    await header(page).backToChapter.click();
    await page.locator(`a[href*="challenges/${CHALLENGE}"]`).click();
  };
  await visit(page, [`#?lesson=challenges/${CHALLENGE}`, { commands: 0 }]);
  await page.evaluate(() => Object.assign(navigator.storage, { persist: async () => Object.assign(window, { hasAskedToPersist: true }) }));
  await crash(page, 5);
  expect(await page.evaluate(() => 'hasAskedToPersist' in window)).toBe(true);
  const earlierRun = JSON.parse((await storageOf(page))['flotilla/attempts']).links[CHALLENGE];

  const second = await context.newPage();
  await visit(second, [`#?lesson=challenges/${CHALLENGE}`, { commands: 1 }]);
  await crash(second, 4);
  await second.close();
  await reopenFromChapter();
  await expectCommands(page, 2);

  // The first form opens within the page that shows the challenge, and the second loads a new page.
  for (const link of [`${earlierRun}&lesson=challenges/${CHALLENGE}`, `?lesson=challenges/${CHALLENGE}${earlierRun}`]) {
    // The address follows the run a moment later. Until then, loading the earlier address counts as a reload.
    await expect(page).not.toHaveURL((url) => url.hash.startsWith(earlierRun.split('?')[0]));
    await visit(page, [link, { commands: 1 }]);
    await expect(page.getByText('This is not your saved attempt.')).toBeVisible();
    await reopenFromChapter();
    await expectCommands(page, 2);
  }
});
