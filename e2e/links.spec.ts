/** Where a person is never gets lost: the address follows, reload and back come back, a bad link does no harm, and there are many ways to send one. */

import { decodeLink, presetScenario } from '#scenario';
import { ClusterPage } from './support/cluster-page.ts';
import { dialogs, header, presenter, scenarioNamed } from './support/controls.ts';
import { letFall, readQr } from './support/handing.ts';
import { expect, test } from './support/test.ts';

test('the back button comes back to the scenario that was open before, at its position, and forward to the next', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#leader-crash?step=30');
  await page.keyboard.press('ArrowLeft');
  await cluster.settled();
  const hash = await cluster.hash();
  await header(page).scenario.click();
  await page.getByRole('button', { name: /^Split vote/ }).click();
  await expect(page).toHaveURL(/#split-vote/);
  await cluster.settled();
  await page.goBack();
  await expect(page).toHaveURL(/#leader-crash\?step=29/);
  await expect(cluster.root).toHaveAttribute('data-frame', '29');
  expect(await cluster.hash()).toBe(hash);
  await page.goForward();
  await expect(page).toHaveURL(/#split-vote/);
  await expect(scenarioNamed(page, 'Split vote')).toBeVisible();
  await cluster.settled();
  const [frame, there] = [await cluster.frame(), await cluster.hash()];
  await page.reload();
  await cluster.settled();
  expect([await cluster.frame(), await cluster.hash()]).toEqual([frame, there]);
});

test('a QR code, the browser’s own sheet, a file that opens again, and HTML for a page are offered', async ({ page }) => {
  await page.addInitScript(() => {
    const sent: unknown[] = [];
    const share = (data: unknown) => Promise.resolve(sent.push(data));
    Object.defineProperty(navigator, 'share', { value: share });
    Object.assign(window, { sent });
  });
  const cluster = new ClusterPage(page);
  await cluster.open('#leader-crash?step=30');
  const hash = await cluster.hash();
  await header(page).share.click();
  const menu = dialogs(page).share;
  await expect(dialogs(menu).copyLink).toBeVisible();
  await expect(menu.getByRole('checkbox')).toHaveCount(0);
  const code = presenter(menu).qrCode;
  await expect(code).toBeVisible();
  const link = await dialogs(menu).link.inputValue();
  expect(link).toMatch(/#leader-crash\?step=30$/);
  expect(await readQr(code)).toBe(link);
  await menu.getByText('More options').click();
  await menu.getByRole('button', { name: 'Send …' }).click();
  await expect.poll(() => page.evaluate(() => Reflect.get(window, 'sent'))).toEqual([{ url: link }]);
  await menu.getByRole('button', { name: 'Embed' }).click();
  const html = await dialogs(menu).embedCode.inputValue();
  expect(html).toMatch(/^<iframe src="http:\/\/[^"]*\?embed=1&amp;controls=[^"]*#leader-crash\?step=30"/);
  expect(html).toContain('sandbox="allow-scripts allow-same-origin');
  await menu.getByRole('button', { name: 'Link', exact: true }).click();
  await menu.getByText('More options').click();
  const saved = page.waitForEvent('download');
  await menu.getByRole('button', { name: 'Save as a file' }).click();
  const file = await (await saved).path();
  await page.keyboard.press('Escape');

  await cluster.open('#split-vote');
  await header(page).scenario.click();
  await page.getByLabel('Open a file …').first().setInputFiles(file);
  await expect(cluster.root).toHaveAttribute('data-frame', '30');
  await cluster.settled();
  expect(await cluster.hash()).toBe(hash);
  await header(page).scenario.click();
  await page
    .getByLabel('Open a file …')
    .first()
    .setInputFiles({ name: 'x.txt', mimeType: 'text/plain', buffer: Buffer.from('nothing here') });
  await expect(page.getByRole('dialog').getByRole('status').filter({ hasText: /\S/ })).toContainText('Flotilla cannot open this file');
});

test('what is let fall on the page is opened as what it is, or told why not', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=5');
  const told = page.getByRole('status');
  await letFall(page, 'picture.png', '\u0089PNG\r\n\0#v1/AAAA');
  await expect(told.getByText('Flotilla cannot open this file')).toBeVisible();
  await letFall(page, '0000000000000000-0000000000000000.wal', 'x');
  await expect(page.getByText('This log has no entries yet.')).toBeVisible();
  await letFall(page, 'trace.json', '{}');
  await expect(told.getByText('This is not a Flotilla trace.')).toBeVisible();
  await letFall(page, 'lesson.raft', 'scenario: x\nsteps:\n  crash odl');
  await expect(told.getByText(/^1 line has an error\. Line 3, column 9: /)).toBeVisible();
  expect(await cluster.frame()).toBe(5);
  await letFall(page, 'moment.txt', 'https://elsewhere.example/#leader-crash?step=30\n');
  await expect(cluster.root).toHaveAttribute('data-frame', '30');
  await letFall(page, 'broken.txt', '#v1/AAAA');
  await expect(page.getByRole('alert').filter({ hasText: 'The current run is unchanged.' })).toBeVisible();
});

test('a link may open in a layout, at a panel and in a language, which is not remembered', async ({ page, browser }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#leader-crash?step=30', 'debug');
  await cluster.show('rules');
  await header(page).share.click();
  await expect(dialogs(page).link, 'by default, the link has no layout').toHaveValue(/\/#leader-crash/);
  await page.getByText('More options').click();
  await page.getByRole('checkbox', { name: /Opens with More detail and the space-time/ }).check();
  await page.getByRole('checkbox', { name: 'Opens with the Rules panel' }).check();
  await page.getByRole('checkbox', { name: /^Opens in English/ }).check();
  const field = dialogs(page).link;
  await expect(field).toHaveValue(/\?layout=debug&tab=rules&lang=en#/);
  const other = await (await browser.newContext()).newPage();
  await other.goto((await field.inputValue()).replace('lang=en', 'lang=zh'));
  await expect(other.locator('html')).toHaveAttribute('lang', 'zh-CN');
  await expect(other.getByRole('tabpanel', { name: '规则' })).toBeVisible();
  expect(await other.evaluate(() => localStorage.getItem('flotilla/language'))).toBeNull();
});

/** More than a link may hold: 1,600 requests, in letters that no compressor makes much shorter. */
function longFile(): string {
  let state = 7;
  const word = () =>
    Array.from({ length: 64 }, () => {
      state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
      return String.fromCharCode(0x4e00 + ((state >>> 8) % 20_000));
    }).join('');
  const requests = Array.from({ length: 1_600 }, () => `  put ${word()} = ${word()} at 1\n`);
  return `scenario: Long\nseed: 7\nsteps:\n  crash 1\n${requests.join('')}`;
}

test('the warning that a long run cannot be kept stays beside another notice, until it is dismissed', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#leader-crash?step=30');
  await page.evaluate(() => {
    let filler = 0;
    for (let size = 2 ** 22; size >= 1_024;) {
      try {
        sessionStorage.setItem(`filler-${filler++}`, 'x'.repeat(size));
      } catch {
        size /= 2;
      }
    }
  });
  await letFall(page, 'long.raft', longFile());
  const warning = page.locator('[data-code="run-not-kept"]');
  await expect(warning).toBeVisible();
  await cluster.settled();
  await page.keyboard.press('f');
  await expect(page.locator('[data-code="nothing-to-fork"]')).toBeVisible();
  await warning.getByRole('button').click();
  await expect(warning).toBeHidden();
  await expect(page.locator('[data-code="nothing-to-fork"]')).toBeVisible();
});

test('a run that is too long for a link is there after a reload, and when the back button comes back to it', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#leader-crash?step=30');
  await letFall(page, 'long.raft', longFile());
  await expect(scenarioNamed(page, 'Long')).toBeVisible();
  await page.keyboard.press('ArrowLeft');
  await cluster.settled();
  await expect(page).toHaveURL(/#kept\/[a-z0-9]+\?step=\d+$/);
  const [frame, hash] = [await cluster.frame(), await cluster.hash()];
  expect(frame).toBeGreaterThan(1_590);
  await page.reload();
  await cluster.settled();
  expect([await cluster.frame(), await cluster.hash()]).toEqual([frame, hash]);
  await header(page).scenario.click();
  await page.getByRole('button', { name: /^Split vote/ }).click();
  await expect(page).toHaveURL(/#split-vote/);
  await page.goBack();
  await expect(scenarioNamed(page, 'Long')).toBeVisible();
  await cluster.settled();
  expect([await cluster.frame(), await cluster.hash()]).toEqual([frame, hash]);
});

test('a new cluster takes the in-flight window and the entries that compaction keeps', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election');
  await page.locator('header').getByText('New / Open…').click();
  await page.getByRole('button', { name: /^New cluster/ }).click();
  await page.getByText('More options').click();
  await page.getByLabel('In-flight window').fill('2');
  await page.getByLabel('Entries kept by compaction').fill('0');
  await cluster.button('Create').click();
  await expect(page).toHaveURL(/#v1\//);
  const { scenario } = (await decodeLink(new URL(page.url()).hash, presetScenario)).value;
  expect(scenario.cluster).toMatchObject({ maxInflightMsgs: 2, catchUpEntries: 0 });
});
