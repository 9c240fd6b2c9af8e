/** Files as people save them, and links as mail and chat pass them on. */
import { mkdirSync, truncateSync, writeFileSync } from 'node:fs';
import { zipSync } from 'fflate';
import { ClusterPage } from '../support/cluster-page.ts';
import { header, scenarioNamed, transport } from '../support/controls.ts';
import { expect, type Page, test } from '../support/test.ts';

const SCENARIO = 'scenario: Cities\nsteps:\n  when established: put city = 北京 at leader\n  expect value city = 北京 on all within 1s\n';
const UTF16 = Buffer.from(`\ufeff${SCENARIO.replaceAll('\n', '\r\n')}`, 'utf16le');

/** The dialog's other status counts the scenarios that a search has found. */
const fileStatus = (page: Page) => page.getByRole('dialog').getByRole('status').last();

async function pick(page: Page, file: string | readonly [name: string, bytes: Uint8Array]): Promise<void> {
  if (!(await page.getByRole('dialog').isVisible())) await header(page).scenario.click();
  const picked = typeof file === 'string' ? file : { name: file[0], mimeType: '', buffer: Buffer.from(file[1]) };
  await page.getByLabel('Open a file …').first().setInputFiles(picked);
}

test('a scenario opens with the same hash from UTF-8, UTF-16 and a zip', async ({ page }) => {
  const cluster = new ClusterPage(page);
  const hashes = new Set<string>();
  const zip = zipSync({
    'week 3/cities.raft': UTF16,
    '__MACOSX/week 3/._cities.raft': new Uint8Array(9),
    'notes.md': Buffer.from('Hello'),
  });
  for (const file of [
    ['a.raft', Buffer.from(SCENARIO)] as const,
    ['a.txt', Buffer.from(UTF16).swap16()] as const,
    ['a.zip', zip] as const,
  ]) {
    await cluster.open('#calm-election?step=5');
    await pick(page, file);
    await expect(scenarioNamed(page, 'Cities')).toBeVisible();
    await cluster.settled();
    hashes.add(await cluster.hash());
  }
  expect(hashes.size).toBe(1);
});

test('a file that cannot be read is refused with its cause', async ({ page }, info) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=5');
  const status = fileStatus(page);
  await pick(page, ['gbk.raft', Buffer.from(SCENARIO.replaceAll('北京', '\xb1\xb1\xbe\xa9'), 'latin1')]);
  await expect(status).toHaveText('gbk.raft is not UTF-8 or UTF-16 text (line 3). Save it as UTF-8.');
  await pick(page, ['logs.xz', Buffer.from('\xfd7zXZ\0\0', 'latin1')]);
  await expect(status).toContainText('logs.xz is compressed with xz.');
  mkdirSync(info.outputDir, { recursive: true });
  const large = info.outputPath('large.raft');
  writeFileSync(large, SCENARIO);
  truncateSync(large, 3 * 2 ** 30);
  await pick(page, large);
  await expect(status).toHaveText('large.raft is too large (3 GiB). The limit is 1 MiB.');
  truncateSync(large);
  expect(await cluster.frame()).toBe(5);
});

test('a scenario whose expectation fails opens, and says which', async ({ page }) => {
  await new ClusterPage(page).open('#calm-election?step=5');
  await pick(page, ['a.raft', Buffer.from(SCENARIO.replace('北京 on', '广州 on'))]);
  await expect(fileStatus(page)).toContainText(/0 of 1 expectations are met\. Line 4: Failed at step \d+: expect value/);
});

test('a changed link opens, and one that cannot be read stays in the address bar', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await page.goto('./?layout=lab&amp;tab=leader#Leader-%0D%0Acrash%3Fseed%3D7%26amp%3Bstep%3D60）。');
  await cluster.settled();
  expect(await cluster.frame()).toBe(60);
  await expect(page.getByRole('region', { name: /^Follower progress/ })).toBeVisible();
  await expect(page).toHaveURL(/\?layout=lab&tab=leader#leader-crash\?seed=7&step=60$/);

  await page.goto('./#v9/newer?step=60');
  await expect(page.getByRole('alert')).toBeVisible();
  // Pausing writes the address at once.
  await transport(page).play.click();
  await cluster.pause();
  await expect(page).toHaveURL(/#v9\/newer\?step=60$/);
  await cluster.follow('#leader-crash?step=soon');
  await expect(page.getByText('The step in this link is invalid.')).toBeVisible();
  await expect(page).toHaveURL(/#leader-crash\?step=\d+$/);
});
