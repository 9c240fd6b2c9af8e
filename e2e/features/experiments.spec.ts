/** Experiments: from the Tools menu to a single run and back, and from a link to the same numbers as the command. */
import { readFileSync } from 'node:fs';
import { expectNoViolation } from '../support/axe.ts';
import { header, scenarioNamed } from '../support/controls.ts';
import { expect, type Page, test } from '../support/test.ts';

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' });

const golden = (name: string) => readFileSync(new URL(`../../src/features/experiments/core/golden/${name}`, import.meta.url), 'utf8');
const click = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

test('a question becomes a plot, a point opens its run, and edits survive Back and a reload, and are kept in Teach', async ({ page }) => {
  await page.goto('./#leader-crash');
  await header(page).tools.click();
  await click(page, 'Experiments');
  await page.getByRole('combobox', { name: 'Measure' }).selectOption('The first election');
  await page.getByRole('combobox', { name: 'Compare' }).selectOption('Cluster size');
  await page.getByRole('textbox', { name: 'Values' }).fill('1, 3');
  await click(page, 'Run');
  await expect(page.getByText('No violation in 800 runs')).toBeVisible();
  await page.goBack();
  await expect(page.getByRole('textbox', { name: 'Values' })).toHaveValue('1, 3');
  await page.goForward();
  await expect(page.getByText('No violation in 800 runs')).toBeVisible();
  await click(page, 'Edit as text');
  const editor = page.getByRole('textbox', { name: 'The text of the experiment' });
  await editor.press('ControlOrMeta+a');
  await page.keyboard.insertText(
    'scenario: Mine\nruns: 9\ncluster:\n  brokenRules: M06\n  electionSpread: 20\nsteps:\n  when leader: measure t = time',
  );
  await expect(page).toHaveURL(/draft=/);
  for (const key of ['End', 'ArrowDown']) await page.getByRole('slider').press(key);
  await expect(page.getByRole('heading', { name: /^Seed \d+, 3 nodes/ })).toBeVisible();
  await expectNoViolation(page, ['light', 'dark'], 'an experiment');

  const workers: string[] = [];
  page.on('worker', (worker) => workers.push(worker.url()));
  await click(page, 'Step through this run');
  await expect(scenarioNamed(page, 'The first election')).toBeVisible();
  await page.goBack();
  await expect(page.getByText('No violation in 800 runs')).toBeVisible();
  expect(workers.filter((url) => url.includes('task-worker'))).toEqual([]);
  await page.reload();
  await expect(editor).toContainText('scenario: Mine');
  await click(page, 'Run');
  await expect(page.getByRole('alert').filter({ hasText: 'Violated in' })).toBeVisible();
  await expect(page.getByRole('status').filter({ hasText: 'The experiment has finished. The median of t is' })).toBeAttached();
  await page.goto('./?lang=en#teach');
  await page.getByRole('button', { name: /^Mine/ }).click();
  await expect(editor).toContainText('brokenRules: M06');
  await expect(page.getByText('Saved in Teach.')).toBeVisible();
});

test('a link gives the numbers of the command, asks if it is large, and can be embedded', async ({ page }) => {
  const link = golden('link-v1.txt').trim();
  await page.goto(`./${link}`);
  await expect(page.getByText('No violation in 18 runs')).toBeVisible();
  await click(page, 'Share');
  const [download] = await Promise.all([page.waitForEvent('download'), click(page, 'Save as CSV')]);
  expect(readFileSync(await download.path(), 'utf8')).toBe(`\ufeff${golden('link-v1.csv')}`);
  expect(download.suggestedFilename()).not.toContain('-of-18-runs');

  await page.goto(`./?lang=en${link}&runs=50000`);
  await click(page, 'Run');
  await expect(page.getByText('No violation in')).toBeVisible();
  await click(page, 'Cancel');
  await click(page, 'Share');
  const [partial] = await Promise.all([page.waitForEvent('download'), click(page, 'Save as CSV')]);
  const rows =
    readFileSync(await partial.path(), 'utf8')
      .trim()
      .split('\n').length - 1;
  expect(partial.suggestedFilename()).toContain(`-${rows}-of-150000-runs.csv`);

  await page.goto(`./?embed=1${link}&runs=50000`);
  await expect(page.getByText('This is a large experiment: 150,000 runs.')).toBeVisible();
  expect(page.workers()).toEqual([]);
  await click(page, 'Run');
  await expect(page.getByText('No violation in')).toBeVisible();
  await click(page, 'Cancel');
  await expect.poll(() => page.workers().length).toBe(0);
});

test('the file of an experiment holds an edit that has not been run', async ({ page }) => {
  await page.goto('./#experiment?id=figure-16-top&runs=1&mode=edit');
  await page.getByRole('textbox', { name: 'The text of the experiment' }).press('ControlOrMeta+Home');
  await page.keyboard.insertText('# My own remark\n');
  await expect(page).toHaveURL(/draft=/);
  await click(page, 'Share');
  const [download] = await Promise.all([page.waitForEvent('download'), click(page, 'Save as .raft')]);
  expect(readFileSync(await download.path(), 'utf8')).toContain('# My own remark');
});
