/** A visit to another screen costs neither the reader's place nor their unfinished work. */
import { ClusterPage } from '../support/cluster-page.ts';
import { dialogs, header, learn, teach } from '../support/controls.ts';
import { expect, type Page, test } from '../support/test.ts';

async function lookSomethingUp(page: Page): Promise<void> {
  await header(page).learn.click();
  await expect(learn(page).contents).toBeVisible();
  await page.goBack();
}

async function beginHomework(page: Page): Promise<void> {
  await page.goto('./#teach');
  await teach(page).tryAsStudent.first().click();
  await page.getByRole('textbox', { name: 'Student id' }).fill('7');
  await page.getByRole('textbox', { name: 'Name' }).fill('Ada');
  await page.keyboard.press('Enter');
}

test('homework keeps its position and an unfinished decision', async ({ page }) => {
  await beginHomework(page);
  const decision = page.getByRole('region', { name: /^Decision 2 / }).first();
  const untouched = await decision.ariaSnapshot();
  await decision
    .getByRole('button', { name: /^Raise / })
    .first()
    .click();
  const changed = await decision.ariaSnapshot();
  expect(changed).not.toBe(untouched);
  const top = async () => (await decision.boundingBox()).y;
  const before = await top();
  await lookSomethingUp(page);
  await expect.poll(top).toBeCloseTo(before, -1);
  expect(await decision.ariaSnapshot()).toBe(changed);
  await page.reload();
  await expect.poll(top).toBeCloseTo(before, -1);
});

for (const address of ['#teach', '#lecture?unit=elections']) {
  test(`Back and a reload return to the position in ${address}`, async ({ page }) => {
    await page.goto(`./${address}`);
    await expect(page.getByRole('main').getByRole('heading', { level: 3 }).first()).toBeVisible();
    await page.getByRole('main').evaluate((main) => main.scrollTo(0, 120));
    const position = () => page.getByRole('main').evaluate((main) => main.scrollTop);
    await lookSomethingUp(page);
    await expect.poll(position).toBeCloseTo(120, -1);
    await page.reload();
    await expect.poll(position).toBeCloseTo(120, -1);
  });
}

test('a program keeps its undo history', async ({ page }) => {
  await page.goto('./#?screen=code');
  const code = page.locator('.cm-content');
  const firstLine = await code.locator('.cm-line').first().innerText();
  await code.press('Control+a');
  await code.press('Delete');
  await lookSomethingUp(page);
  await expect(code).toHaveText('');
  await code.press('Control+z');
  await code.press('Control+Home');
  await expect(code).toContainText(firstLine);
});

test('the search opens from the field of Scenarios', async ({ page }) => {
  await new ClusterPage(page).open('#calm-election?step=60');
  await header(page).scenario.click();
  await dialogs(page).scenarios.locator('input').first().press('Control+k');
  await expect(dialogs(page).searchField).toBeFocused();
});
