/** The keyboard's place: where it goes, and that it can be seen on small and zoomed screens. */
import { sampleOf } from '#testkit/sample';
import { lessonArea } from './support/authoring.ts';
import { ClusterPage } from './support/cluster-page.ts';
import { header, presenter, teach, transport } from './support/controls.ts';
import { expectFocusUncovered, tabTo } from './support/focus.ts';
import { expect, test } from './support/test.ts';

const button = (within, name) => within.getByRole('button', { name, exact: true });
const unit = (page) => teach(page).preparedUnit.getByRole('listitem');
const homework = (page) => unit(page).filter({ hasText: /^Homework/ });
const hiddenHeight = (page) => page.locator('[data-part="sentence"]').evaluate((box) => box.scrollHeight - box.clientHeight);
const WHOLE = { ratio: 0.98 };

const SIZES = [
  [683, 330],
  [844, 390],
  [320, 568],
];

for (const [width, height] of sampleOf(SIZES, 2)) {
  test.describe(`at ${width}x${height}`, () => {
    test.use({ viewport: { width, height } });

    test('a lesson shows its question and answers', async ({ page }) => {
      await page.goto('./#?lesson=lessons/02-election');
      const question = lessonArea(page).getByRole('group');
      await expect(question).toBeInViewport(WHOLE);
      expect(await hiddenHeight(page)).toBe(0);
      await expectFocusUncovered(page);
      await tabTo(header(page).share, 'Shift+Tab');
      await tabTo(question.getByRole('button').last());
    });

    test('a graded challenge opens at its goal, and returns to its item', async ({ page }) => {
      await page.goto('./#teach');
      await teach(homework(page)).tryAsStudent.click();
      await page.getByRole('textbox', { name: 'Student id' }).fill('7');
      await page.getByRole('textbox', { name: 'Name' }).fill('Ada');
      await page.keyboard.press('Enter');
      const start = button(page.getByRole('region', { name: 'Overwrite an entry' }), 'Start');
      await start.press('Enter');
      await expect(lessonArea(page).locator('h2:focus')).toBeInViewport(WHOLE);
      expect(await hiddenHeight(page)).toBe(0);
      await tabTo(transport(page).play);
      await tabTo(button(page, 'Back to the assignment'), 'Shift+Tab');
      await page.keyboard.press('Enter');
      await expect(start).toBeFocused();
      await expect(start).toBeInViewport();
    });
  });
}

test('Space advances a presentation that was started by keyboard', async ({ page }) => {
  await page.goto('./#teach');
  await button(unit(page).first(), 'Present').press('Enter');
  await expect(presenter(page).slide).toBeFocused();
  await page.keyboard.press('Space');
  await expect(page).toHaveURL(/item=1/);
  await page.goBack();
  await expect(button(unit(page).first(), 'Present')).toBeFocused();
});

test('a moved part or item keeps the focus', async ({ page }) => {
  for (const row of [unit(page).first(), homework(page)]) {
    await page.goto('./#teach');
    await teach(row).editCopy.click();
    const down = page.getByRole('button', { name: /^Move.* (down|later)$/ });
    const titles = page
      .getByRole('listitem')
      .filter({ has: down })
      .locator('h2, strong')
      .filter({ hasText: /^\d+\. / });
    await expect(titles.first()).toHaveText(/^1\. \w/);
    const title = await titles.first().innerText();
    await down.first().press('Enter');
    await page.keyboard.press('Enter');
    await expect(titles.nth(2)).toHaveText(title.replace('1', '3'));
    await expect(down.nth(2)).toBeFocused();
  }
});

test('the toolbar of a lecture does not cover the focus', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 660 });
  await page.goto('./#teach');
  await button(unit(page).first(), 'Edit a copy').click();
  await teach(page).parts.getByRole('button').last().focus();
  await tabTo(button(page, 'Add a part'), 'Shift+Tab');
});

test('the arrows step after the mouse has used a node or its menu', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=0');
  for (const side of ['right', 'left']) {
    const before = await cluster.frame();
    await cluster.node(2).click({ button: side });
    if (side === 'right') await page.getByRole('menuitem').first().press('Escape');
    await page.keyboard.press('ArrowRight');
    await expect.poll(() => cluster.frame()).toBeGreaterThan(before);
  }
});
