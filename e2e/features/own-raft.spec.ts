/** Write your own Raft in the page: editing, Check, Run, links and drafts; also offline and in Firefox. */
import { readFileSync } from 'node:fs';
// biome-ignore lint/correctness/useImportExtensions: the extension is right; its types stand beside it in a .d.mts.
import { findFirefox } from '../../scripts/testing/find-engines.mjs';
import { firefoxScreen, launchFirefox } from '../engines/firefox.ts';
import { Journey } from '../engines/journey.ts';
import { ClusterPage } from '../support/cluster-page.ts';
import { header, lab, transport } from '../support/controls.ts';
import { StaticSite } from '../support/static-site.ts';
import { expect, type Page, test } from '../support/test.ts';

const REFERENCE = readFileSync(new URL('../../src/features/own-raft/programs/reference.txt', import.meta.url), 'utf8');
const VOTES_TWICE = REFERENCE.replace('isCurrent && isFree', 'isCurrent');
const LOST_ENTRIES = 'A follower deletes entries only from the first one that conflicts';
const SLOW = { timeout: 120_000 };

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const editor = (page: Page) => page.getByRole('textbox', { name: 'Code of your Raft' });
const verdict = (page: Page) => page.getByRole('region', { name: 'What went wrong' });

async function open(page: Page, base = './'): Promise<ClusterPage> {
  await page.goto(`${base}?tab=own-raft`);
  await new ClusterPage(page).settled();
  return new ClusterPage(page);
}

async function write(page: Page, source: string): Promise<void> {
  await editor(page).press('ControlOrMeta+a');
  await page.keyboard.insertText(source);
}

async function checkAndRunExercise(page: Page): Promise<void> {
  await page.getByRole('combobox', { name: 'Program' }).selectOption('lost-entries');
  await button(page, 'Check').click();
  await expect(verdict(page)).toContainText(LOST_ENTRIES, SLOW);
  await button(page, 'Run').click();
  await expect(verdict(page)).toBeHidden(SLOW);
  for (const key of '+++') await page.keyboard.press(key);
  await expect(new ClusterPage(page).leader()).toHaveCount(1, SLOW);
}

/** Shortens the page's later checks. check.test.ts makes all the runs, in Node. */
async function limitRunsPerStage(page: Page, runs: number): Promise<void> {
  await page.evaluate((limit) => {
    const post = Worker.prototype.postMessage;
    Worker.prototype.postMessage = function (message, ...rest) {
      if (message?.type === 'check') message.options.runs = limit;
      post.call(this, message, ...rest);
    };
  }, runs);
}

test.beforeEach(() => test.setTimeout(600_000));

test('edit, Check, step to the mistake, share, fix and pass', { tag: '@guide-lab' }, async ({ page, browser }) => {
  const cluster = await open(page);
  await expect(page.getByRole('region', { name: 'The task' })).toBeVisible();
  await lab(page).results.getByText('The run', { exact: true }).click();
  await expect(lab(page).results).toContainText('This run uses the built-in Raft');
  await button(page, 'Election not checked').click();
  await expect(page.getByRole('region', { name: 'The task' })).toContainText('Elect one leader');
  await editor(page).press('ControlOrMeta+End');
  const column = await page.locator('.cm-scroller').boundingBox();
  await button(page, 'Check').click();
  await expect(verdict(page)).toContainText('Node 1 is left without an election timer', SLOW);
  expect(await page.locator('.cm-scroller').boundingBox()).toEqual(column);
  await page.keyboard.insertText('// The cursor stayed.');
  await expect(page.locator('.cm-line').last()).toHaveText('// The cursor stayed.');
  await expect(lab(page).results).toContainText('The code has changed since this result.');

  await write(page, VOTES_TWICE);
  await button(page, 'Check').click();
  await expect(verdict(page)).toContainText('A node votes for at most one candidate in a term', SLOW);
  await cluster.settled();
  const mistake = Number(/Step (\d+)/.exec(await verdict(page).innerText())?.[1]);
  expect(await cluster.frame()).toBe(mistake - 1);
  await lab(page).showCall.click();
  await expect(lab(page).call).toContainText(/onRequestVote.*candidateId.*voteGranted: true.*votedFor/s);
  const link = await cluster.share();
  await button(page, 'Step to the mistake').click();
  await expect.poll(() => cluster.frame()).toBe(mistake);

  const fresh = new ClusterPage(await (await browser.newContext()).newPage());
  await fresh.page.goto(new URL(link, new URL('.', page.url())).href);
  await expect(verdict(fresh.page)).toContainText(`Step ${mistake} ·`, SLOW);
  await button(fresh.page, 'Step to the mistake').click();
  await expect.poll(() => fresh.hash()).toBe(await cluster.hash());
  await expect(editor(fresh.page)).toContainText('Begin here');
  expect(fresh.page.workers()).toEqual([]);

  await button(page, 'Show in the code').click();
  await expect(page.locator('.cm-activeLine')).toHaveText(/onRequestVote\(args\)/);
  await write(page, REFERENCE);
  const isWhole = process.env.FLOTILLA_WHOLE_CAMPAIGNS !== undefined;
  if (!isWhole) await limitRunsPerStage(page, 2);
  await button(page, 'Check my changes').click();
  const passed = page.getByText(`All five stages passed: no violation in ${isWhole ? 300 : 10} runs.`);
  await expect(passed).toBeVisible({ timeout: 480_000 });
  await expect(verdict(page)).toBeHidden();

  await page.reload();
  await expect(passed).toBeVisible();
  await expect(button(page, 'Election passed')).toBeVisible();
  await cluster.settled();
  await expect(verdict(page)).toBeHidden();
  await write(page, VOTES_TWICE);
  await expect(passed).toBeHidden();
  await expect(button(page, 'Election not checked')).toBeVisible();
});

test('a repeated run claims no fix, and restoring the bug keeps the edits', async ({ page }) => {
  await page.goto('./#?screen=code&exercise=two-votes');
  await button(page, 'Check').click();
  await expect(verdict(page)).toContainText('does not save', SLOW);
  await editor(page).press('ControlOrMeta+Home');
  await page.keyboard.insertText('// Not a fix.\n');
  await button(page, 'Repeat this run with my code').click();
  await expect(verdict(page)).toBeHidden(SLOW);
  await expect(lab(page).results).toContainText('The code has changed since this result. Check it again.');

  await page.reload();
  await button(page, 'Restore the bug').click();
  await expect(lab(page).results).toContainText('Your edits are kept as copy 1');
  await expect(editor(page)).not.toContainText('Not a fix');
  await page.reload();
  await page.getByRole('combobox', { name: 'Program' }).selectOption('copy-1-two-votes');
  await expect(editor(page)).toContainText('Not a fix');
});

test('typed keys go to the editor, the draft survives a reload, and a link with code neither replaces it nor runs', async ({
  page,
  browser,
}) => {
  const author = await (await browser.newContext()).newPage();
  await open(author);
  // The browser refuses both ways to copy, so the panel shows the link.
  await author.evaluate(() => {
    Object.defineProperty(navigator, 'clipboard', { value: undefined });
    document.execCommand = () => false;
  });
  await write(author, VOTES_TWICE);
  await button(author, 'Check').click();
  await expect(verdict(author)).toBeVisible(SLOW);
  await lab(author).more.click();
  await button(author, 'Copy link with my code').click();
  const link = await author.getByRole('textbox', { name: 'Copy link' }).inputValue();

  const cluster = await open(page);
  const frame = await cluster.frame();
  await editor(page).press('ControlOrMeta+Home');
  await page.keyboard.type('// k 1 v mine ');
  await page.keyboard.press('ArrowRight');
  expect([await cluster.frame(), await cluster.head()]).toEqual([frame, frame]);
  await page.goto(link);
  await expect(verdict(page)).toBeVisible(SLOW);
  await expect(editor(page)).toContainText('Raft as in Figure 2');
  expect(page.workers()).toEqual([]);
  await page.reload();
  await page.getByRole('combobox', { name: 'Program' }).selectOption('own');
  await expect(editor(page)).toContainText('// k 1 v mine');
  await expect(verdict(page)).toBeHidden();
});

test('a syntax error and an exception mark their line, an endless loop ends, and Check can be cancelled', { tag: '@long' }, async ({
  page,
}) => {
  await open(page);
  const withStatement = (statement: string) => write(page, REFERENCE.replace('this.lastApplied = 0;', statement));
  await withStatement('const = 1;');
  await button(page, 'Run').click();
  await expect(page.getByText(/^Line 10: SyntaxError/)).toBeVisible(SLOW);
  await button(page, 'Show in the code').click();
  await expect(page.locator('.cm-faulty')).toHaveText(/const = 1/);
  await withStatement("fetch('/');");
  await button(page, 'Run').click();
  await expect(verdict(page)).toContainText("line 10: ReferenceError: 'fetch' is not defined", SLOW);
  await button(page, 'Show in the code').click();
  await expect(page.locator('.cm-faulty')).toHaveText(/fetch/);
  await withStatement('const large = new Array(2e6).fill(1); for (;;) large.slice();');
  await button(page, 'Check').click();
  await expect(page.getByText('The call did not finish in time.').first()).toBeVisible(SLOW);
  await write(page, REFERENCE);
  await button(page, 'Check').click();
  await button(page, 'Cancel').click();
  await expect(page.getByText('Cancelled.')).toBeVisible();
});

test('a check that ends in a syntax error takes the earlier verdicts away', { tag: '@long' }, async ({ page }) => {
  await open(page);
  const passed = page.locator('li[data-state="passed"]');
  await write(page, REFERENCE);
  await button(page, 'Check').click();
  await expect(passed).toHaveCount(5, SLOW);
  await write(page, `${REFERENCE}\nconst = 1;`);
  await button(page, 'Check').click();
  await expect(page.getByText(/^Line \d+: SyntaxError/)).toBeVisible(SLOW);
  await expect(passed).toHaveCount(0);
});

test('Run works although scripts of the sandbox are aborted twice', async ({ page }) => {
  const cluster = await open(page);
  const aborted = [];
  // Our own code imports the first script, and the QuickJS library imports the second.
  await page.route(/\/assets\/(sandbox-worker|ffi)-/, (route) => {
    const url = route.request().url();
    if (aborted.filter((each) => each === url).length === 2) return route.continue();
    aborted.push(url);
    return route.abort('aborted');
  });
  await write(page, REFERENCE);
  await button(page, 'Run').click();
  await expect(transport(page).pause).toBeVisible();
  for (const key of '+++') await page.keyboard.press(key);
  await expect(cluster.leader()).toHaveCount(1, SLOW);
  expect(aborted).toHaveLength(4);
});

test.describe('with the service worker', () => {
  test.use({ serviceWorkers: 'allow', savesData: false });

  test('the course opens an exercise offline, where Check and Run work', { tag: '@long' }, async ({ page, context }) => {
    const site = await StaticSite.open('/lab/');
    const cluster = new ClusterPage(page);
    await page.goto(`${site.url}?layout=lab`);
    await cluster.settled();
    await cluster.expectInHelp('Ready for offline use.');
    await site.close();
    await context.setOffline(true);
    await page.reload();
    await header(page).learn.first().click();
    await page
      .getByRole('main')
      .getByRole('link', { name: /^Programming exercises/ })
      .click();
    await page.getByRole('link', { name: /Bug 2: vanishing entries/ }).click();
    await expect(editor(page)).toContainText('This program has one bug');
    await checkAndRunExercise(page);
  });
});

test('Check and Run work in Firefox', { tag: '@long' }, async () => {
  const executablePath = findFirefox();
  // biome-ignore lint/suspicious/noSkippedTests: Firefox is optional, except in CI.
  test.skip(executablePath === undefined && !process.env.CI, 'Firefox is not installed; try npm test -- --install-engines.');
  expect(executablePath, 'CI must test in Firefox').toBeDefined();
  const page = await launchFirefox(executablePath);
  const screen = firefoxScreen(page);
  const verdictText = () => page.evaluate(() => document.querySelector('[aria-label="What went wrong"]')?.textContent ?? '');
  try {
    const journey = new Journey(screen);
    await journey.open('', '?tab=own-raft');
    // The editor is in a shadow root.
    const code = await page.waitForSelector('>>> [aria-label="Code of your Raft"]');
    await expect.poll(() => code.evaluate(({ textContent }) => textContent)).toContain('Begin here');
    await page.select('[aria-label="Program"]', 'lost-entries');
    await journey.click('button', /^Check$/);
    await expect.poll(verdictText, SLOW).toContain(LOST_ENTRIES);
    await journey.click('button', /^Run$/);
    await expect.poll(verdictText, SLOW).toBe('');
    await journey.hurry();
    await expect.poll(() => screen.nameOf('button', /^Node \d+, leader/), SLOW).toBeDefined();
  } finally {
    await screen.close();
  }
});

test('the task survives a reload, has no controls of playback, and gives way to the run after their keys', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await page.goto('./#leader-crash?step=116&screen=code');
  await cluster.settled();
  await page.reload();
  await cluster.settled();
  const task = page.getByRole('region', { name: 'The task' });
  for (const key of ['ArrowRight', 'ArrowLeft', 'Space']) {
    await expect(task).toBeVisible();
    await expect(page.locator('#transport')).toBeHidden();
    await page.evaluate(() => document.activeElement.blur());
    await page.keyboard.press(key);
    await expect(task).toBeHidden();
    await expect(page.locator('#transport')).toBeVisible();
    await lab(page).results.getByText('The task', { exact: true }).click();
  }
});
