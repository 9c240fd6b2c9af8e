/** The paper's algorithm in the page: a new cluster, its rules beside the stage, and changing one. */
import { decodeLink, encodeLink, RULE_CHANGES, runScenario } from '#scenario';
import { DEFAULT_SETUP } from '#sim';
import { parseLogs } from '#testkit/scenario/given/states';
import { expectNoViolation } from '../support/axe.ts';
import { ClusterPage } from '../support/cluster-page.ts';
import { dialogs, lab, learn, teach, transport, unfoldOptions } from '../support/controls.ts';
import { loadPrograms } from '../support/programs.ts';
import { expect, type Page, test } from '../support/test.ts';

const SLOW = { timeout: 300_000 };
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: typeof name === 'string' });
const rules = (page: Page) => page.getByRole('region', { name: 'The rules of Figure 2' });
const verdict = (page: Page) => page.getByRole('region', { name: 'What went wrong' });

test.use({ viewport: { width: 1366, height: 768 } });

test("a new cluster runs the paper's algorithm in its workers, and keeps its log over a crash and a reload", async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open();
  await page.keyboard.press('ControlOrMeta+k');
  await dialogs(page).searchField.fill('New cluster');
  await page.keyboard.press('Enter');
  await page.getByRole('combobox', { name: 'Algorithm' }).selectOption('paper');
  await unfoldOptions(page);
  await expect(dialogs(page).newCluster.getByRole('checkbox', { name: /PreVote/i })).toHaveCount(0);
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Create/ })
    .click();
  await expect(page.getByRole('region', { name: 'Algorithm' })).toContainText('The paper’s Raft (Figures 2, 13)');
  await transport(page).play.click();
  await expect(cluster.leader()).toHaveCount(1, SLOW);
  await cluster.pause();
  for (const act of ['write', 'crash', 'restart']) {
    const before = await cluster.frame();
    await page.locator(`[data-act="${act}"]`).first().click();
    await expect.poll(() => cluster.frame()).toBeGreaterThan(before);
    await cluster.settled();
  }
  expect(page.workers().length).toBeGreaterThan(0);
  const [frame, hash] = [await cluster.frame(), await cluster.hash()];
  const { scenario } = decodeLink(await cluster.share(), () => undefined).value;
  expect(scenario.acts.map(({ command }) => command.type)).toEqual(['request', 'crash', 'restart']);
  expect(runScenario(scenario, frame, { program: await loadPrograms() }).last.hash.toString(16)).toBe(hash);
  await page.reload();
  await cluster.settled();
  expect([await cluster.frame(), await cluster.hash()]).toEqual([frame, hash]);
});

test('the commit rule is changed, and the violation is stepped through in a fresh profile', { tag: '@long' }, async ({ page, browser }) => {
  test.setTimeout(600_000);
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  const cluster = new ClusterPage(page);
  await page.goto('./#paper-figure-7?step=15');
  await cluster.settled();
  await page.getByRole('region', { name: 'Algorithm' }).getByRole('button').click();
  await expect(rules(page).locator('[aria-current="true"]')).toHaveText(
    [/nextIndex\[2\] 11 → 10/, /n2: nextIndex 10, log\[10\]/].reverse(),
  );
  await button(page, /^Commit an entry once/).click();
  await expect(rules(page).locator('pre')).toContainText('this.termAt(index) === this.currentTerm');
  await expectNoViolation(page, ['light', 'dark'], 'the rules', '[role="tabpanel"]');

  await button(page, 'Change this rule').click();
  await expect(page.locator('.cm-activeLine')).toContainText('advanceCommitIndex()');
  await page.locator('.cm-line', { hasText: 'this.termAt(index) === this.currentTerm' }).click({ clickCount: 3 });
  await page.keyboard.insertText('if (this.isMajority(copies)) this.commitIndex = index;\n');
  await button(page, 'Is it still correct?').click();
  await expect(verdict(page)).toContainText(/Leader Completeness is violated in step \d+/i, SLOW);
  const step = Number(/in step (\d+)/.exec(await verdict(page).innerText())?.[1]);
  const acts = Number(/first acts in step (\d+)/.exec(await verdict(page).innerText())?.[1]);
  await expect(verdict(page)).toContainText('Figure 2 gives commitIndex');
  await page.getByText(/^The change \(\d+ lines\)/).click();
  await page.getByRole('textbox', { name: 'Name' }).fill('Commit any term');
  await lab(page).more.click();
  await button(page, 'Copy link with my code').click();
  await expect(page.getByText('Anyone with this link can read the code.')).toBeVisible();
  const link = await page.evaluate(() => navigator.clipboard.readText());

  const fresh = new ClusterPage(await (await browser.newContext()).newPage());
  await fresh.page.goto(link);
  await expect(verdict(fresh.page)).toContainText(`violated in step ${step}`, SLOW);
  await expect(fresh.page.getByRole('region', { name: 'Algorithm' })).toContainText('with changed rules');
  await expect(button(fresh.page, 'Is it still correct?')).toBeVisible();
  expect(await fresh.frame()).toBe(acts - 1);
  await expect(fresh.page.getByRole('textbox', { name: 'Name' })).toHaveValue('Commit any term');
  await expect(fresh.page.locator('[data-sign="+"]')).toContainText('if (this.isMajority(copies)) this.commitIndex = index;');
  await expect(fresh.page.getByRole('button', { name: /^Violated/ })).toHaveCount(0);
  await button(fresh.page, 'Go to the violation').click();
  await expect.poll(() => fresh.frame()).toBe(step);
  await expect(fresh.page.getByText(/Violated: Leader Completeness/i).first()).toBeVisible();
});

test('a change is checked from given logs, and its run becomes a lesson that runs no code', async ({ page }) => {
  test.setTimeout(600_000);
  const cluster = new ClusterPage(page);
  const read = parseLogs('1: 1 2; commit 2\n2: 1 2; commit 2\n3: 1 1 1');
  const given = read.ok ? read.logs : [];
  const scenario = {
    version: 1,
    name: 'Logs',
    seed: 1,
    cluster: { ...DEFAULT_SETUP, voters: 3, algorithm: 'paper', given },
    acts: [],
  } as const;
  await page.goto(`./${await encodeLink({ scenario, step: 3 }, () => undefined)}&screen=code&exercise=longer-log-wins`);
  await cluster.settled();
  await page.setViewportSize({ width: 1366, height: 768 });
  const lines = () =>
    page.locator('.cm-scroller').evaluate((box) => box.clientHeight / Number.parseFloat(getComputedStyle(box).lineHeight));
  await expect.poll(lines).toBeGreaterThanOrEqual(20);
  await page.getByRole('checkbox', { name: 'Start from the given logs' }).check();
  await button(page, 'Is it still correct?').click();
  await expect(page.getByText('Every run started from the given logs.')).toBeVisible(SLOW);
  await expect(verdict(page)).toContainText('is violated in step');

  await lab(page).more.click();
  await button(page, 'Make a lesson').click();
  const workers: string[] = [];
  page.on('worker', (worker) => workers.push(worker.url()));
  // The lesson then jumps from scene to scene.
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await teach(page).preview.click();
  await expect(page.getByText(RULE_CHANGES.find(({ id }) => id === 'longer-log-wins')?.en[1] ?? 'no such change').first()).toBeVisible();
  await learn(page).start.click();
  await expect(page.getByText(/^The change first acts in step/).first()).toBeVisible();
  await learn(page).next.click();
  await expect(page.getByText(/^Violated: Leader Completeness/i).first()).toBeVisible();
  expect(workers.filter((url) => url.includes('task-worker'))).toEqual([]);
});

test('a rule is changed on a run with one entry per request, and the new run has a valid link', async ({ page }) => {
  const cluster = new ClusterPage(page);
  const setup = { ...DEFAULT_SETUP, algorithm: 'paper', maxSizePerMsg: 0 };
  const scenario = { version: 1, name: 'Single entries', seed: 1, cluster: setup, acts: [] };
  await page.goto(`./${await encodeLink({ scenario, step: 20 }, () => undefined)}`);
  await cluster.settled();
  const algorithm = page.getByRole('region', { name: 'Algorithm' });
  await algorithm.getByRole('button').click();
  await button(page, /^Commit an entry once/).click();
  await button(page, 'Change this rule').click();
  await page.locator('.cm-line', { hasText: 'this.termAt(index) === this.currentTerm' }).click({ clickCount: 3 });
  await page.keyboard.insertText('if (this.isMajority(copies)) this.commitIndex = index;\n');
  await button(page, 'Run').click();
  await expect(algorithm).toContainText('with changed rules', SLOW);
  for (const key of '++') await page.keyboard.press(key);
  await expect(cluster.leader()).toHaveCount(1, SLOW);
  await cluster.pause();
  const link = decodeLink(await cluster.share(), () => undefined);
  expect(link.value.scenario.cluster.maxSizePerMsg).toBe(DEFAULT_SETUP.maxSizePerMsg);
});

test('a rule is switched in the open run, which goes on in workers, and its link has no code', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await page.goto('./?layout=lab&tab=rules#paper-figure-4');
  await page.getByText('Switch a rule').click();
  await page.getByRole('checkbox', { name: /^Require every vote/ }).check();
  const banner = page.getByRole('region', { name: 'Changed rule:' });
  await expect(banner).toContainText('Require every vote');
  await expect
    .poll(async () => decodeLink(new URL(page.url()).hash, () => undefined).value?.scenario.cluster.change)
    .toBe('unanimous-election');
  await page.reload();
  await expect(banner).toBeVisible();
  await transport(page).play.click();
  await expect.poll(() => page.workers().length).toBeGreaterThanOrEqual(3);
  await expect(page.getByText(/needs all \d/).first()).toBeVisible({ timeout: 60_000 });
  await cluster.button('Show the harm').click();
  await expect(page.getByRole('heading', { name: 'If a candidate needed every vote' })).toBeVisible();
});
