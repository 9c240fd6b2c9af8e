/** Work that exists in one place only is never replaced, hidden or left out. */
import { readFileSync } from 'node:fs';
import { teach } from '../support/controls.ts';
import { expect, test } from '../support/test.ts';
import { WORK_SAMPLES } from './work-samples.ts';

const sample = (name) => WORK_SAMPLES.find((each) => each.name === name);
const store = (page, items) => page.evaluate((texts) => void Object.assign(localStorage, texts), items);
const draft = (note) => `scenario: Votes\nsteps:\n  scene "One": ${note}\n`;

async function backupOf(page, items) {
  await page.goto('./#learn');
  await store(page, items);
  await page.getByText('Keep a backup.').click();
  const [file] = await Promise.all([page.waitForEvent('download'), teach(page).downloadAll.click()]);
  await page.evaluate(() => localStorage.clear());
  await page.goto('about:blank');
  return file.path();
}

async function restore(page, path) {
  await page.getByText('Keep a backup.').click();
  await page.getByLabel('Restore from a file').setInputFiles(path);
  await expect(page.getByText('The work in the file is now in this browser.')).toBeVisible();
}

test('a lecture that cannot be saved is downloaded with its speaker notes', async ({ page }) => {
  await page.goto('./#learn');
  await store(page, { 'flotilla/lecture/a': JSON.stringify({ version: 2, title: 'Week 1', notes: 'Ask the class.', parts: [] }) });
  await page.goto('./#lecture?id=a');
  await page.evaluate(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException('full', 'QuotaExceededError');
    };
  });
  await page.getByRole('textbox', { name: /title/i }).first().fill('Week 2');
  const download = page.getByRole('alert').getByRole('button', { name: 'Download it with its speaker notes' });
  const [file] = await Promise.all([page.waitForEvent('download'), download.click()]);
  expect(readFileSync(await file.path(), 'utf8')).toMatch(/Week 2[\s\S]*Ask the class\./);
});

test('a backup resumes a student’s work on the assignment’s page, and another student can still begin', async ({ page }) => {
  const { stored, own } = sample('answers to homework');
  const backup = await backupOf(page, stored);
  await page.goto(`./${own[0]}`);
  await restore(page, backup);
  await expect(page.getByText(own[1])).toBeVisible();
  await page.getByText(own[1]).locator('..').getByRole('button').click();
  await expect(page.getByText(own[1])).toBeHidden();
});

test('an older assignment from a backup is labelled as a copy, and an identical one is not listed twice', async ({ page }) => {
  const older = sample('an assignment and its grading').stored['flotilla/homework/draft'];
  const backup = await backupOf(page, { 'flotilla/homework/draft': older });
  await page.goto('./#teach');
  await store(page, { 'flotilla/homework/draft': older.replace('"count":2', '"count":3') });
  await restore(page, backup);
  await page.reload();
  await restore(page, backup);
  await expect(page.getByText('Week 3', { exact: true })).toHaveCount(2);
  await expect(page.getByText(/· Copy/)).toHaveCount(1);
});

test('editing an outdated part of a lecture labels the second lesson as a copy', async ({ page }) => {
  await page.goto('./#learn');
  await store(page, {
    'flotilla/draft/a': JSON.stringify({ version: 1, source: draft('Later'), savedAt: 1 }),
    'flotilla/lecture/a': JSON.stringify({ version: 2, title: 'Week 1', parts: [{ type: 'own', id: 'a', source: draft('Earlier') }] }),
  });
  await page.goto('./#lecture?id=a');
  await page.getByRole('button', { name: /^1\. Votes/ }).click();
  await page.getByRole('button', { name: /^Edit the lesson/ }).click();
  await expect(page).toHaveURL(/draft=/);
  await page.goto('./#teach');
  await expect(page.getByText('Votes', { exact: true })).toHaveCount(2);
  await expect(page.getByText(/· Copy/)).toHaveCount(1);
});
