/** Users' work in two tabs, and in a backup. */

import { readFileSync } from 'node:fs';
import { inflateRawSync } from 'node:zlib';
import { createPanel, draftLink, lessonText, pick } from '../support/authoring.ts';
import { dialogs, header, teach } from '../support/controls.ts';
import { letAllFall } from '../support/handing.ts';
import { type BrowserContext, expect, type Locator, type Page, test } from '../support/test.ts';

const BACKUP = readFileSync(new URL('../../src/page/work/golden/work-v1.json', import.meta.url), 'utf8');

const button = (within: Page | Locator, name: string) => within.getByRole('button', { name, exact: true });
const region = (page: Page, name: string) => page.getByRole('region', { name, exact: true });
const title = (page: Page) => page.getByRole('textbox', { name: 'Title' });
const items = (page: Page) => region(page, 'Items').getByRole('listitem');
const work = (page: Page) => teach(page).ownWork.getByRole('listitem');

/** A tab that does not follow is one to which the browser has not yet delivered the other tab's changes. */
async function openTab(context: BrowserContext, address: string, follows = true): Promise<Page> {
  const page = await context.newPage();
  if (!follows) await page.addInitScript(() => addEventListener('storage', (event) => event.stopImmediatePropagation()));
  await page.goto(address);
  return page;
}

async function download(page: Page, name: string): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, name).click()]);
  return readFileSync(await file.path(), 'utf8');
}

const isStored = (page: Page, text: string) =>
  page.evaluate((part) => Object.values(localStorage).some((each) => each.includes(part)), text);

for (const follows of [true, false]) {
  const older = follows ? 'an older tab' : 'an older tab that has missed the change';

  test(`${older} does not erase the assignment`, async ({ context }) => {
    const first = await openTab(context, './#assignment', follows);
    await expect(title(first)).toBeVisible();
    const second = await openTab(context, './#assignment');
    for (const _ of [1, 2, 3]) await pick(second, /^Who can win/);
    await title(second).fill('Week 3');
    await expect.poll(() => isStored(first, 'Week 3')).toBe(true);
    await expect(title(first)).toHaveValue(follows ? 'Week 3' : '');
    await title(first).press('End');
    await title(first).press('x');
    await expect(first.getByText('Your version was kept as a copy.')).toHaveCount(follows ? 0 : 1);
    await first.reload();
    await expect(items(first)).toHaveCount(3);
    await expect(title(first)).toHaveValue(follows ? 'Week 3x' : 'Week 3');
    await header(first).teach.click();
    await expect(work(first)).toHaveText(follows ? [/^Week 3x/] : [/^Week 3/, /^xAssignment · 0 items/]);
  });

  // Handing in reads the other tab's answers, so a tab that has missed them can try only one form.
  for (const forms of follows ? [['file', 'link']] : [['file'], ['link']]) {
    test(`${older} hands in every saved answer as a ${forms.join(' and as a ')}`, async ({ context, page }) => {
      await page.goto('./#assignment');
      await pick(page, /^Who can win/);
      const address = await draftLink(page);
      const first = await openTab(context, address, follows);
      await first.getByRole('textbox', { name: 'Student id' }).fill('s1');
      await first.getByRole('textbox', { name: 'Name' }).fill('Ada');
      await button(first, 'Begin').click();
      await expect(region(first, 'Hand in')).toContainText('2 questions still unanswered.');
      const second = await openTab(context, address);
      await region(second, 'Question 1.1').getByRole('checkbox', { name: 'Node 2' }).click();
      await button(region(second, 'Question 1.1'), 'Submit answer').click();
      await expect.poll(() => isStored(first, '"1.1"')).toBe(true);
      await second.close();
      await expect(region(first, 'Hand in')).toContainText(follows ? '1 question still' : '2 questions still');
      if (forms.includes('file')) expect(JSON.parse(await download(first, 'Download file')).answers).toEqual({ '1.1': '2' });
      if (forms.includes('link')) {
        await first.evaluate(() => {
          navigator.clipboard.writeText = async (text) => void Object.assign(window, { copied: text });
        });
        await dialogs(first).copyLink.click();
        const copied = await (await first.waitForFunction(() => window.copied)).jsonValue();
        expect(JSON.parse(inflateRawSync(Buffer.from(/homework=([\w-]+)/.exec(copied)[1], 'base64url')).toString()).answers).toEqual({
          '1.1': '2',
        });
      }
      await expect(region(first, 'Hand in')).toContainText('1 question still unanswered.');
    });
  }
}

test('a backup is dropped on the page or picked, replaces nothing, and is downloaded again', async ({ page }) => {
  await page.addInitScript(() => {
    navigator.storage.persist = async () => Object.assign(window, { hasAsked: true }).hasAsked;
  });
  await page.goto('./#teach');
  await page.getByText('Browsers may delete stored work.').click();
  await expect(page.getByText('Safari deletes them after seven days')).toBeVisible();
  await expect(page.getByText('but not settings or the open run')).toBeVisible();
  await letAllFall(page, { 'cut.json': BACKUP.slice(0, -30) });
  await expect(page.getByText('it is not valid JSON. Nothing was restored.')).toBeVisible();
  expect(await page.evaluate(() => window.hasAsked)).toBeUndefined();
  await letAllFall(page, { 'work.json': BACKUP });
  await expect(teach(page).ownWork).toContainText('Who leads?');
  expect(await page.evaluate(() => window.hasAsked)).toBe(true);
  expect(JSON.parse(await download(page, 'Download all work'))).toEqual({ ...JSON.parse(BACKUP), version: 3 });

  await page.goto('./#assignment');
  await title(page).fill('Changed');
  const dataTransfer = await page.evaluateHandle((text) => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([text], 'work.json'));
    return transfer;
  }, BACKUP);
  await title(page).dispatchEvent('drop', { dataTransfer });
  await expect(page.getByText('were added as copies.')).toBeVisible();
  await expect(title(page)).toHaveValue('Changed');
  await header(page).teach.click();
  await expect(work(page)).toHaveText([/^Who leads/, /^Changed/, /^Week 2/, /^Week 3/]);

  await page.getByText('Browsers may delete stored work.').click();
  const later = Buffer.from(BACKUP.replace('"version": 1', '"version": 4'));
  await page.locator('details input[type="file"]').setInputFiles({ name: 'later.json', mimeType: 'text/plain', buffer: later });
  await expect(page.getByText('The file was made by a newer version of Flotilla. Nothing was restored.')).toBeVisible();
});

test('an undone edit is redone, and a draft that another tab deletes is not called saved', async ({ page, context }) => {
  await page.goto('./#teach');
  await teach(page).newLesson.click();
  await teach(page).etcdLesson.click();
  await teach(page).showSource.click();
  await teach(page).lessonTitle.fill('Mine');
  await button(page, 'Undo the last edit').click();
  await expect(lessonText(page)).not.toContainText('Mine');
  await button(page, 'Redo the edit').click();
  await expect(lessonText(page)).toContainText('Mine');
  await expect(createPanel(page)).toContainText('Saved');
  const other = await openTab(context, './#teach');
  await button(other, 'Delete “Mine”').dblclick();
  await button(other, 'Undo').click();
  await expect(createPanel(page)).toContainText('Saved');
  await button(other, 'Delete “Mine”').click();
  await expect(createPanel(page)).toContainText('This draft was deleted outside this tab.');
  await teach(page).lessonTitle.fill('Mine again');
  await expect(teach(other).ownWork).toContainText('Mine again');
});

test('a tab follows the theme of another, but not its layout', async ({ page, context }) => {
  await page.goto('./#calm-election?step=60');
  await expect(page.locator('[data-layout]')).toHaveAttribute('data-layout', 'learn');
  const other = await openTab(context, './#calm-election?step=60');
  await expect(other.locator('[data-layout]')).toBeVisible();
  for (const command of ['Space-time under the cluster', 'Colours: Dark']) {
    await other.keyboard.press('ControlOrMeta+k');
    await other.getByRole('dialog').getByRole('combobox').fill(command);
    await other.getByRole('option', { name: command }).click();
  }
  await expect(other.locator('[data-layout]')).toHaveAttribute('data-layout', 'debug');
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  await expect(page.locator('[data-layout]')).toHaveAttribute('data-layout', 'learn');
});
