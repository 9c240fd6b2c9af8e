/** Logs of a real cluster: the cause, the lines that show it, and the same faults in the simulator. */
import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { presetScenario, runScenario, type Scenario, writeTrace } from '#scenario';
import { LEADER_KILLED } from '#testkit/features/server-logs/core/incident';
import { LEADER_CRASHED } from '#testkit/features/server-logs/core/read/trace';
import { ClusterPage } from '../support/cluster-page.ts';
import { header, transport } from '../support/controls.ts';
import { letAllFall, transferOf } from '../support/handing.ts';
import { expect, type Locator, type Page, test } from '../support/test.ts';

const FILES = Object.fromEntries(Object.entries(LEADER_KILLED).map(([name, lines]) => [name, lines.join('\n')]));
const CAUSE = 'The process of the leader m1 ended at 12:00:10; m3 became leader after 1.5 s.';

test('three dropped logs tell the cause with its lines, the simulator plays the same faults, and a link shows it to others', {
  tag: '@guide-incident',
}, async ({ page, browser }) => {
  const cluster = new ClusterPage(page);
  await cluster.open();
  await letAllFall(page, FILES);
  const report = page.getByRole('main', { name: 'Log analysis' });
  await expect(report.getByText(CAUSE)).toBeVisible();
  await expect(report.getByText('No leader for 1.5 s.')).toBeVisible();

  const line = report.getByRole('button', { name: /^m2\.log:\d+ .*lost TCP streaming connection/ });
  await line.press('Enter');
  await expect(report.locator('[aria-current]')).toContainText('lost TCP streaming connection');

  await expect(report.getByText('Shown by the log lines.')).toBeVisible();
  await expect(report.getByRole('row', { name: /^m2\.log 13 12 m2 2026-12-17 12:00:00/ })).toBeVisible();
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await report.getByRole('button', { name: 'Copy as Markdown' }).click();
  await expect(report.getByRole('button', { name: 'Copied as Markdown' })).toBeVisible();
  expect(await page.evaluate(() => navigator.clipboard.readText())).toContain(`**${CAUSE}**`);

  await header(report).share.click();
  const field = report.getByRole('textbox', { name: 'Link to this report' });
  await expect(field).toHaveValue(/server-logs=/);
  await expect(field).toBeInViewport({ ratio: 1 });
  const link = await field.inputValue();

  await report.getByRole('button', { name: 'Replay in the simulator' }).click();
  await expect(report).toBeHidden();
  const panel = page.getByRole('complementary', { name: 'Log analysis' });
  await expect(panel).toContainText('The simulator elects the same leaders as the cluster did.');
  await panel.getByRole('button', { name: '12:00:20 m1 restarts' }).click();
  await cluster.settled();
  await expect(page.getByRole('button', { name: /^Node 3, leader/ })).toBeVisible();
  await expect(page.getByRole('button', { name: /^Node 1, crashed/ })).toBeVisible();

  const other = await (await browser.newContext()).newPage();
  await other.goto(link);
  const shared = other.getByRole('main', { name: 'Log analysis' });
  await expect(shared.getByText(CAUSE.replaceAll(/\bm(\d)/g, 'log-$1'))).toBeVisible();
  await expect(shared.getByText('which does not contain the log lines')).toBeVisible();
  await other.context().close();
});

test('a reload, Back and Forward restore the names and the lines, and the laboratory keeps its run after a replay', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open();
  await letAllFall(page, FILES);
  const report = page.getByRole('main', { name: 'Log analysis' });
  const line = report.getByRole('button', { name: /^m2\.log:\d+ .*lost TCP streaming connection/ });
  await expect(line).toBeVisible();
  await expect(page).toHaveURL(/files=.*server-logs=/);
  await page.reload();
  await expect(report.getByText(CAUSE)).toBeVisible();
  await expect(line).toBeVisible();

  await report.getByRole('button', { name: 'Replay in the simulator' }).click();
  await expect(page.getByRole('complementary', { name: 'Log analysis' })).toContainText('The simulator elects');
  await page.getByRole('link', { name: 'Back to Report' }).click();
  await header(page).laboratory.click();
  await expect(page.getByRole('button', { name: /^Node 5, / })).toBeVisible();

  await letAllFall(page, { 'm3.log': FILES['m3.log'] ?? '' });
  await expect(report.getByText('The logs of m1 and m2 are missing')).toBeVisible();
  await page.goBack();
  await page.goBack();
  await expect(line).toBeVisible();

  await report.getByRole('button', { name: 'Open other logs' }).click();
  await report.getByRole('button', { name: 'Delete the copies' }).click();
  await expect(report.getByText('The copies are deleted.')).toBeVisible();
  await page.goBack();
  await expect(report.getByText(CAUSE.replaceAll(/\bm(\d)/g, 'log-$1'))).toBeVisible();
});

test('a visit to any screen deletes the expired copies of opened files', async ({ page }) => {
  const countCopies = () =>
    page.evaluate(async () => {
      const resultOf = (request) =>
        new Promise<IDBDatabase>((resolve) => request.addEventListener('success', () => resolve(request.result)));
      const database = await resultOf(indexedDB.open('flotilla-opened-files'));
      const count = await resultOf(database.transaction('files').objectStore('files').count());
      database.close();
      return count;
    });
  await new ClusterPage(page).open();
  await letAllFall(page, FILES);
  await expect(page).toHaveURL(/files=.*server-logs=/);
  await expect.poll(countCopies).toBe(1);
  await page.goto('about:blank');
  await page.clock.setFixedTime(Date.now() + 25 * 3_600_000);
  await new ClusterPage(page).open('#leader-crash');
  await expect.poll(countCopies).toBe(0);
});

test('a visit deletes the copies of etcd files that an earlier release kept, but not those of logs', async ({ page }) => {
  const database = readFileSync('src/features/etcd/core/real/recorded-restored/backup.db');
  const sets = { database: [...database], archive: [...gzipSync(database)], log: [...Buffer.from('became leader at term 2')] };
  const keptAfterAdding = (added) =>
    page.evaluate(async (files) => {
      const resultOf = (request) => new Promise((resolve) => request.addEventListener('success', () => resolve(request.result)));
      const opening = indexedDB.open('flotilla-opened-files', 1);
      opening.onupgradeneeded = () => opening.result.createObjectStore('files');
      const opened = await resultOf(opening);
      const store = opened.transaction('files', 'readwrite').objectStore('files');
      for (const [name, bytes] of Object.entries(files))
        store.put([{ path: name, blob: new Blob([new Uint8Array(bytes)]) }], `${Date.now().toString(36)}-${name}`);
      const ids = await resultOf(store.getAllKeys());
      opened.close();
      return ids.map((id) => id.split('-')[1]);
    }, added);
  await new ClusterPage(page).open();
  expect(await keptAfterAdding(sets)).toHaveLength(3);
  await page.reload();
  await expect.poll(() => keptAfterAdding({})).toEqual(['log']);
});

test('files that are dropped on the drop zone are analysed', async ({ page }) => {
  await page.goto('./#log-analysis');
  const zone = page.locator('section[data-over]');
  const dataTransfer = await transferOf(page, FILES);
  await zone.dispatchEvent('dragover', { dataTransfer });
  await expect(zone).toHaveAttribute('data-over', 'true');
  await zone.dispatchEvent('drop', { dataTransfer });
  await expect(page.getByText(CAUSE)).toBeVisible();
});

/** Opens the way in, and pastes into it. */
async function pasteField(page: Page): Promise<(text: string) => Promise<void>> {
  if (!page.url().includes('#log-analysis')) {
    await header(page).tools.click();
    await header(page).logAnalysis.click();
  }
  const field = page.getByRole('textbox', { name: 'or paste log lines' });
  return (text) =>
    field.evaluate((element, content) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text', content);
      element.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
    }, text);
}

test('on a phone a log is pasted; members without a log are named, and text that is no log is refused in a sentence', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const cluster = new ClusterPage(page);
  await cluster.open('', 'learn');
  const paste = await pasteField(page);
  await paste('Dear all,\nno logs today.');
  await expect(page.getByRole('alert').filter({ hasText: '2 lines read, but none is from etcd' })).toBeVisible();
  await paste(FILES['m3.log'] ?? '');
  const report = page.getByRole('main', { name: 'Log analysis' });
  await expect(report.getByText('The logs of m1 and m2 are missing, so this report may be incomplete.')).toBeVisible();
  expect(await report.evaluate((element) => element.scrollWidth <= element.clientWidth)).toBe(true);
  // These lines name no member, and end in a bare carriage return.
  await report.getByRole('button', { name: 'Open other logs' }).click();
  const noSpace = (second: number): string =>
    `{"level":"warn","ts":"2026-05-04T11:20:${second}.000Z","msg":"failed to apply request","error":"etcdserver: no space"}\r`;
  await paste(noSpace(10) + noSpace(50));
  await expect(report.getByRole('region', { name: 'Timeline' })).toContainText('this member');
  await expect(report).toContainText('It explains 2 warnings');
  await expect(report).not.toContainText('file 1');
});

test('the format of one’s own lab is described once, and known after a reload', async ({ page }) => {
  const lab = [
    '10:12:07.368 <0> term 1: election timeout, becomes candidate',
    '10:12:07.369 <1> term 1: votes for server 0',
    '10:12:07.370 <0> term 1: becomes leader',
    '10:12:08.197 <2> term 2: election timeout, becomes candidate',
    '10:12:08.198 <1> term 2: votes for server 2',
    '10:12:08.199 <2> term 2: becomes leader',
  ].join('\n');
  const cluster = new ClusterPage(page);
  await cluster.open();
  let paste = await pasteField(page);
  await paste(lab);
  const format = page.getByRole('textbox', { name: 'Line format' });
  await format.fill('{time} {member}');
  await expect(page.getByText('The format needs {member} and {text}')).toBeVisible();
  await format.fill('{time} ({member}) term {term}: {text}');
  await paste(lab);
  await expect(page.getByRole('alert').filter({ hasText: 'No line that matches your format' })).toBeVisible();
  await format.fill('{time} <{member}> term {term}: {text}');
  await page.reload();
  await cluster.settled();
  paste = await pasteField(page);
  await expect(format).toHaveValue('{time} <{member}> term {term}: {text}');
  await paste(lab);
  const report = page.getByRole('main', { name: 'Log analysis' });
  await expect(report.getByText('S2 became leader in term 2')).toBeVisible();
});

test('the page’s own trace is opened as the run itself; one of Raft’s states is an incident whose steps show terms', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open();
  const scenario = presetScenario('leader-crash', undefined) as Scenario;
  const { frames } = runScenario(scenario, 40);
  const paste = await pasteField(page);
  await paste(writeTrace(scenario, frames));
  await cluster.settled();
  await expect.poll(() => cluster.frame()).toBe(40);
  expect(await cluster.hash()).toBe(frames[40]?.hash.toString(16));

  await letAllFall(page, { 'trace.ndjson': LEADER_CRASHED.join('\n') });
  const report = page.getByRole('main', { name: 'Log analysis' });
  await expect(report.getByText(/^The process of the leader 2 ended at .*; 3 became leader/)).toBeVisible();
  await report
    .getByRole('button', { name: /^\d\d:\d\d:\d\d/ })
    .first()
    .click();
  const real = page.getByRole('main', { name: 'The real cluster, reconstructed from its logs' });
  await expect(real.getByRole('button', { name: /^Node 1, / })).toBeVisible();
  await page.keyboard.press('End');
  await expect(real.getByRole('button', { name: /^Node 3, leader, term 3, 3 entries, 3 committed/ })).toBeVisible();
});

/** Goes there as who has no mouse does. */
async function tabTo(page: Page, target: Locator): Promise<void> {
  await expect(target).toBeVisible();
  const found = await target.evaluateHandle((element) => element);
  for (let i = 0; i < 200 && !(await found.evaluate((element) => element === document.activeElement)); i++)
    await page.keyboard.press('Tab');
  await expect(target).toBeFocused();
}

test('by keyboard alone: logs are opened, the real cluster is seen step by step and cannot be changed, and the simulated run comes back', async ({
  page,
}) => {
  const cluster = new ClusterPage(page);
  await cluster.open();
  await tabTo(page, header(page).tools);
  await page.keyboard.press('Enter');
  await tabTo(page, header(page).logAnalysis);
  await page.keyboard.press('Enter');
  // The browser is told to hand the choice over; on a busy machine that takes longer than the key does.
  const choosing = page.waitForEvent('filechooser');
  await tabTo(page, page.getByRole('button', { name: 'Choose files' }));
  await page.keyboard.press('Enter');
  const files = Object.entries(FILES).map(([name, text]) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) }));
  await (await choosing).setFiles(files);
  const report = page.getByRole('main', { name: 'Log analysis' });
  await tabTo(page, report.getByRole('button', { name: '12:00:10' }).first());
  await page.keyboard.press('Enter');

  const real = page.getByRole('main', { name: 'The real cluster, reconstructed from its logs' });
  const said = transport(real).narration;
  await expect(said).toContainText('m1 ended, and the logs do not say why');
  await expect(said.getByRole('button', { name: /^m2\.log:\d+ .*lost TCP/ })).toBeVisible();
  await expect(real.getByRole('button', { name: 'm1: crashed, term 2' })).toBeVisible();
  await expect(real, 'how far a log is committed is unknown').not.toContainText('c0/0');
  await page.keyboard.press('ArrowRight');
  await expect(said).toContainText('m3 starts an election.');
  await page.keyboard.press('f');
  await expect(real.getByRole('alert')).toContainText('it cannot be changed');
  await tabTo(page, page.getByRole('link', { name: 'Back to Report' }));
  await page.keyboard.press('Enter');
  await expect(real).toBeHidden();
  await tabTo(page, header(page).laboratory);
  await page.keyboard.press('Enter');
  await cluster.settled();
  await expect(page.getByRole('button', { name: /^Node 5, / })).toBeVisible();
});
