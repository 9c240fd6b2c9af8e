/** A classroom laptop serves plain http, which is not a secure context: no Web Locks, service worker, Clipboard API or `randomUUID`. */
// biome-ignore lint/correctness/useImportExtensions: the extension is right; its types stand beside it in a .d.mts.
import { shortLived, windowlessOptions } from '../../scripts/testing/find-browser.mjs';
import { ClusterPage } from '../support/cluster-page.ts';
import { header, presenter, transport } from '../support/controls.ts';
import { duplicate } from '../support/duplicate-tab.ts';
import { test as base, chromium, expect, INSECURE_HOST, type Page } from '../support/test.ts';
import { nodeWorkers } from '../support/workers.ts';

const test = base.extend<{ cluster: ClusterPage }>({
  cluster: async ({ baseURL }, use) => {
    const options = shortLived(windowlessOptions());
    const args = [...(options.args ?? []), '--no-proxy-server', `--host-resolver-rules=MAP ${INSECURE_HOST} 127.0.0.1`];
    const browser = await chromium.launch({ ...options, args });
    const context = await browser.newContext({ baseURL: baseURL?.replace('127.0.0.1', INSECURE_HOST), serviceWorkers: 'allow' });
    const cluster = new ClusterPage(await context.newPage());
    await cluster.open();
    expect(await cluster.page.evaluate(() => [isSecureContext, 'locks' in navigator])).toEqual([false, false]);
    await cluster.elect();
    await use(cluster);
    await browser.close();
  },
});

const READ_ONLY = 'This cluster is open in another tab; this tab is read-only.';

function databases(page: Page): Promise<readonly string[]> {
  return page.evaluate(async () => (await indexedDB.databases()).map(({ name = '' }) => name).sort());
}

test('an election, a crash, a reload, Share and Present all work', { tag: '@long' }, async ({ cluster }) => {
  const { page } = cluster;
  const leader = await cluster.leaderId();
  await page.keyboard.press(String(leader));
  await page.keyboard.press('k');
  await expect(cluster.node(leader)).toHaveAccessibleName(/crashed/);
  await cluster.faster();
  await transport(page).play.click();
  await expect(cluster.leader().first()).toBeVisible({ timeout: 40_000 });
  await cluster.pause();
  const hash = await cluster.hash();
  await page.reload();
  await cluster.settled();
  expect(await cluster.hash()).toBe(hash);
  await expect(page.getByRole('alert')).toHaveCount(0);
  await cluster.expectInHelp('Not available offline. Browsers allow offline use only over HTTPS or from localhost.');

  await header(page).share.click();
  await page.getByRole('dialog').getByRole('button', { name: /^Copy/ }).click();
  await expect(page.getByText('Copied to the clipboard.')).toBeVisible();
  await page.keyboard.press('Escape');
  const student = new ClusterPage(await page.context().newPage());
  await student.page.setContent('<input>');
  await student.page.locator('input').press('ControlOrMeta+v');
  await student.page.goto(await student.page.locator('input').inputValue());
  await student.settled();
  expect(await student.hash()).toBe(hash);

  await page.bringToFront();
  await page.keyboard.press('p');
  await expect(presenter(page).slide).toBeVisible();
  await page.keyboard.press('q');
  await expect(page.getByRole('dialog')).toContainText(INSECURE_HOST);
  await page.keyboard.press('q');
  const opened = page.context().waitForEvent('page');
  await page.keyboard.press('n');
  await expect((await opened).locator('#root')).toContainText(String(await cluster.frame()));
});

test('a later visit deletes the databases of a closed tab and keeps those of an open one', async ({ cluster }) => {
  const { page } = cluster;
  await expect.poll(() => databases(page)).toHaveLength(5);
  const kept = await databases(page);
  const closed = new ClusterPage(await page.context().newPage());
  await closed.open();
  await closed.elect();
  await expect.poll(() => databases(page)).toHaveLength(10);
  await closed.page.close();
  await new ClusterPage(await page.context().newPage()).open();
  await expect.poll(() => databases(page)).toEqual(kept);
});

test('a duplicate that takes a busy tab for closed steps back, and keeps its changes if it has any', async ({ cluster }) => {
  const { page } = cluster;
  const second = await duplicate(page.context(), page);
  await expect(second.page.getByText(READ_ONLY)).toBeVisible();
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Debugger.enable');
  const whileFirstIsBusy = async (act: () => Promise<void>) => {
    void devtools.send('Runtime.evaluate', { expression: 'debugger' });
    await expect(second.page.getByText('The other tab was closed')).toBeVisible({ timeout: 30_000 });
    await act();
    await devtools.send('Debugger.resume');
  };

  await whileFirstIsBusy(() => second.settled());
  await expect(second.page.getByText(READ_ONLY)).toBeVisible();
  await expect.poll(() => nodeWorkers(second.page)).toHaveLength(0);

  await whileFirstIsBusy(async () => {
    await second.page.keyboard.press('1');
    await second.page.keyboard.press('k');
    await expect(second.node(1)).toHaveAccessibleName(/crashed/);
  });
  await expect(second.page.getByText('The other tab is still open, so this tab continues with its own copy.')).toBeVisible();
  await expect(second.node(1)).toHaveAccessibleName(/crashed/);
  for (const tab of [second, cluster]) {
    const head = await tab.head();
    await tab.page.keyboard.press('End');
    await tab.page.keyboard.press('ArrowRight');
    await expect.poll(() => tab.head()).toBeGreaterThan(head);
  }
  await expect.poll(async () => new Set((await databases(page)).map((name) => name.split('/')[1])).size).toBe(2);
  await expect(page.getByText(READ_ONLY)).toHaveCount(0);
});
