/**
 * Data of earlier releases still opens whole. Each file in releases/ is the browser storage that a build of that commit wrote
 * in Chromium, with the frame and hash that it showed. Never regenerate them.
 */
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { ClusterPage } from '../support/cluster-page.ts';
import { expect, type Page, test } from '../support/test.ts';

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
    // Lab, with the left panel opened.
    await expect(page.getByRole('region', { name: 'Logs' })).toBeVisible();
    await expect(page.getByRole('tab', { name: 'Events' })).toBeVisible();
    await page.getByRole('button', { name: 'Share' }).click();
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
  await expect(page.getByRole('button', { name: 'Scenario: Long' })).toBeVisible();
  await page.goto('./?lesson=lessons/02-election');
  const lesson = page.getByRole('region', { name: 'Lesson', exact: true });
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
      await expect.poll(() => page.workers().length).toBe(4);
      return { page, cluster, rebuilt: page.getByText('磁盘已根据运行重建') };
    };
    // Without the databases the page says that it rebuilt the disks, so its silence below means that it read them.
    await expect((await reopen([])).rebuilt).toBeVisible();
    const { page, cluster, rebuilt } = await reopen(stored.indexedDB);
    await expect(rebuilt).toHaveCount(0);
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
    await page.getByRole('tab', { name: '时间', exact: true }).click();
    await cluster.button(/^切换到分支/).click();
    await expect(cluster.root).toHaveAttribute('data-head', String(stored.branchHead));
  });
}
