/**
 * Data of earlier releases still opens whole. Each file in releases/ is the browser storage that a build of that commit wrote
 * in Chromium, with the frame and hash that it showed. Never regenerate them.
 */

import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { lessonCards, lessonText } from '../support/authoring.ts';
import { ClusterPage } from '../support/cluster-page.ts';
import { header, learn, scenarioNamed, teach } from '../support/controls.ts';
import { expect, type Page, test } from '../support/test.ts';
import { nodeWorkers } from '../support/workers.ts';

type Items = Readonly<Record<string, string>>;

interface Tab {
  readonly fragment: string;
  readonly frame: number;
  readonly hash: string;
  readonly sessionStorage: Items;
}

/** Opens one tab of a release's data. */
async function restore(page: Page, release: string, index: number): Promise<{ readonly tab: Tab; readonly cluster: ClusterPage }> {
  const text = gunzipSync(readFileSync(new URL(`releases/${release}.json.gz`, import.meta.url))).toString();
  const stored = JSON.parse(text) as { readonly localStorage: Items; readonly tabs: readonly Tab[] };
  const tab = stored.tabs[index] as Tab;
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.addInitScript(
    ({ local, session }) => {
      if (sessionStorage.length > 0) return;
      for (const [key, value] of Object.entries(local)) localStorage.setItem(key, value);
      for (const [key, value] of Object.entries(session)) sessionStorage.setItem(key, value);
    },
    { local: stored.localStorage, session: tab.sessionStorage },
  );
  const cluster = new ClusterPage(page);
  await cluster.open(tab.fragment, 'remembered');
  expect([await cluster.frame(), await cluster.hash()]).toEqual([tab.frame, tab.hash]);
  return { tab, cluster };
}

for (const [release, previousTerm] of [
  ['4f67b71', 'I'],
  ['ff16131', 'E'],
] as const) {
  test(`the run, its marks, the layout and the key bindings of ${release} come back`, async ({ page }) => {
    const { tab, cluster } = await restore(page, release, 0);
    expect(await cluster.head()).toBe(JSON.parse(tab.sessionStorage['flotilla/session'] ?? '').head);
    await expect(page.getByText(/^About to happen/)).toHaveCount(1);
    await expect(page.getByRole('region', { name: 'Logs' })).toBeVisible();
    await expect(page.getByRole('tab', { name: 'Events' })).toBeVisible();
    await header(page).share.click();
    await expect(page.getByRole('dialog').locator('input[readonly]')).toHaveValue(/bp=role:leader:0&mark=\d+:/);
    await page.keyboard.press('Escape');
    await page.keyboard.press('?');
    await expect(page.getByText(/^No key, because .*Look inside/)).toHaveCount(previousTerm === 'I' ? 1 : 0);
    await page.getByRole('button', { name: 'Change shortcuts' }).click();
    await expect(page.getByRole('button', { name: 'Next term: Q' })).toBeVisible();
    await expect(page.getByRole('button', { name: `Previous term: ${previousTerm}` })).toBeVisible();
  });
}

// Kept runs and the course did not exist in 4f67b71.
test('a kept run and the course progress of ff16131 come back', async ({ page }) => {
  const { tab } = await restore(page, 'ff16131', 1);
  expect(tab.fragment).toMatch(/^#kept\//);
  await expect(scenarioNamed(page, 'Long')).toBeVisible();
  await page.goto('./?lesson=lessons/02-election');
  const lesson = learn(page).lesson;
  await expect(lesson).toContainText('Does the candidate need every node’s vote?');
});

/** A run with one branch and a crashed node, whose nodes have written their logs to IndexedDB, in the dark theme and in Chinese. */
interface LiveTab extends Tab {
  readonly branchHead: number;
  readonly localStorage: readonly { readonly name: string; readonly value: string }[];
  /** In the form of Playwright's `storageState`. */
  readonly indexedDB: readonly object[];
}

for (const release of ['4f67b71', 'ff16131']) {
  test(`the branches, theme, language and databases of ${release} come back`, async ({ browser, baseURL }) => {
    const stored = JSON.parse(gunzipSync(readFileSync(new URL(`releases/${release}-live.json.gz`, import.meta.url))).toString()) as LiveTab;
    const reopen = async (indexedDB: LiveTab['indexedDB']) => {
      const origin = { origin: new URL(baseURL ?? '').origin, localStorage: [...stored.localStorage], indexedDB };
      const page = await (await browser.newContext({ storageState: { cookies: [], origins: [origin] } })).newPage();
      await page.addInitScript((items) => {
        for (const [key, value] of Object.entries(items)) sessionStorage.setItem(key, value);
      }, stored.sessionStorage);
      const cluster = new ClusterPage(page);
      await cluster.open(stored.fragment);
      expect([await cluster.frame(), await cluster.hash()]).toEqual([stored.frame, stored.hash]);
      await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
      await expect.poll(() => nodeWorkers(page).length).toBe(4);
      return { page, cluster, rebuilt: page.getByText('磁盘已根据运行重建') };
    };
    // Without the databases the page says that it rebuilt the disks, so its silence below means that it read them.
    await expect((await reopen([])).rebuilt).toBeVisible();
    const { page, cluster, rebuilt } = await reopen(stored.indexedDB);
    await expect(rebuilt).toHaveCount(0);
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
    await cluster.show('time');
    await cluster.button(/^切换到分支/).click();
    await expect(cluster.root).toHaveAttribute('data-head', String(stored.branchHead));
  });
}

/** One profile after writing a lesson, setting and answering homework, editing programs and changing settings, with three of its tabs. */
const WORK = JSON.parse(gunzipSync(readFileSync(new URL('releases/c46ae4a2.json.gz', import.meta.url))).toString());

/** Reloads a tab of that profile with this release. */
async function reloadTab(page: Page, tab: { readonly address: string; readonly sessionStorage: Items }): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./manual/');
  await page.evaluate(
    ({ local, session, address }) => {
      Object.assign(localStorage, local);
      Object.assign(sessionStorage, session);
      history.replaceState(null, '', `../${address}`);
    },
    { local: WORK.localStorage, session: tab.sessionStorage, address: tab.address },
  );
  await page.reload();
}

const region = (page: Page, name: string) => page.getByRole('region', { name, exact: true });

test('the open draft of c46ae4a2 comes back', async ({ page }) => {
  await reloadTab(page, WORK.tabs.create);
  await expect(lessonCards(page)).toHaveText([/next leader/, /How many votes/]);
  await teach(page).showSource.click();
  await expect(lessonText(page)).toContainText('Compare the election timers.');
  await expect(page.getByText('Saved', { exact: true })).toBeVisible();
});

test('the course progress of c46ae4a2 comes back', async ({ page }) => {
  await reloadTab(page, { address: '#leader-crash?step=60', sessionStorage: {} });
  await page.goto('./?lesson=lessons/02-election');
  await expect(region(page, 'Lesson')).toContainText('Does the candidate need every node’s vote?');
});

test('the answers and assignments of c46ae4a2 come back', async ({ page }) => {
  await reloadTab(page, WORK.tabs.homework);
  await expect(page.getByText('张伟, student S 123')).toBeVisible();
  await expect(region(page, 'Hand in')).toContainText(WORK.score);
  await page.goto('./#assignment');
  await expect(page.getByRole('textbox', { name: 'Title' })).toHaveValue('Week 3');
  await header(page).teach.click();
  await page.getByRole('listitem').filter({ hasText: 'Assignment · ' }).last().click();
  await expect(region(page, 'Items')).toContainText('Who leads?');
  // The result finds the assignment that was handed out, although it is no longer the draft.
  await page.goto(`./${WORK.links.result}`);
  await expect(region(page, 'Results').getByRole('row').last()).toContainText('S 123张伟0/2');
});

test('the programs and the run of c46ae4a2 come back', async ({ page }) => {
  const { lab } = WORK.tabs;
  await reloadTab(page, lab);
  const editor = page.getByRole('textbox', { name: 'Code of your Raft' });
  await expect(editor).toContainText('// My attempt');
  const cluster = new ClusterPage(page);
  await expect.poll(async () => [await cluster.frame(), await cluster.hash()]).toEqual([lab.frame, lab.hash]);
  await page.getByRole('combobox', { name: 'Program' }).selectOption('own');
  await expect(editor).toContainText('// 我的 Raft');
});

test('the links to a lesson, an assignment and a result of c46ae4a2 open in a new profile', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(`./${WORK.links.lesson}`);
  await expect(region(page, 'Lesson')).toContainText('Who leads?');
  await page.goto(`./${WORK.links.assignment}`);
  await expect(page.getByRole('heading', { name: 'Week 3' })).toBeVisible();
  await page.goto('./#grade');
  await page.getByRole('textbox', { name: 'or paste links here' }).evaluate((field, link) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', link);
    field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
  }, WORK.links.assignment);
  await expect(page.getByText(/Week 3.*2 points/)).toBeVisible();
  await page.goto(`./${WORK.links.result}`);
  await expect(region(page, 'Results').getByRole('row').last()).toContainText('S 123张伟0/2');
});
