/** A whole etcd on every node: people type at its members, and see what their stores keep. */
import { resolve } from 'node:path';
import { expectNoViolation } from '../support/axe.ts';
import { ClusterPage } from '../support/cluster-page.ts';
import { dialogs, header, transport, unfoldOptions } from '../support/controls.ts';
import { dragUntilSeen } from '../support/handing.ts';
import { expect, type Locator, OFTEN, type Page, test } from '../support/test.ts';

const panelOf = (page: Page) => page.getByRole('region', { name: 'An etcd server on every node' });
const workbenchOf = (page: Page) => page.getByRole('region', { name: 'etcd terminals and store' });
const logOf = (page: Page, node: number) => page.getByRole('region', { name: `Terminal on n${node}` }).getByRole('log');

class Terminals {
  private readonly page: Page;

  constructor(page: Page) {
    this.page = page;
  }

  async at(node: number): Promise<void> {
    await workbenchOf(this.page).getByRole('group', { name: 'Members' }).getByText(`n${node}`).click();
  }

  /** The terminal of the chosen member. */
  get log(): Locator {
    return workbenchOf(this.page).locator('section[data-chosen="true"]').getByRole('log');
  }

  /** Types a line at the member chosen, and waits until it has printed that. */
  async type(line: string, answer: string): Promise<void> {
    await this.page.getByRole('textbox', { name: /^Command on n/ }).fill(line);
    await this.page.keyboard.press('Enter');
    await this.prints(line, answer);
  }

  /** Something stands there after that line. */
  async prints(line: string, answer: string): Promise<void> {
    await expect.poll(async () => (await this.log.innerText()).split(line).at(-1), { ...OFTEN, timeout: 30_000 }).toContain(answer);
  }
}

/** A cluster of one's own, with a database that is full soon. */
async function openCluster(page: Page): Promise<ClusterPage> {
  const cluster = new ClusterPage(page);
  await cluster.open();
  await header(page).scenario.click();
  await dialogs(page).openNewCluster.click();
  await unfoldOptions(page);
  const dialog = dialogs(page).newCluster;
  await dialogs(dialog).voters.fill('3');
  await dialog.getByRole('spinbutton', { name: 'Seed' }).fill('2');
  await dialogs(dialog).runEtcd.check();
  await dialog.getByRole('spinbutton', { name: 'Database quota, KiB' }).fill('128');
  await dialogs(dialog).createCluster.click();
  await expect(workbenchOf(page)).toBeVisible();
  await cluster.settled();
  await cluster.faster();
  await cluster.faster();
  return cluster;
}

test('a database is filled, and brought back, by what is typed', { tag: '@long' }, async ({ page }) => {
  const cluster = await openCluster(page);
  const terminals = new Terminals(page);
  await terminals.type('for i in 1 2 3 4 5 6 7; do dd if=/dev/zero bs=1024 count=24 | etcdctl put big; done', 'database space exceeded');
  await expect(workbenchOf(page)).toContainText('Alarm NOSPACE: all members reject writes');
  await expect(workbenchOf(page)).toContainText('big = \\x00\\x00');
  await terminals.at(2);
  await terminals.type('etcdctl put other 1', 'database space exceeded');
  await terminals.type('etcdctl compact 4', 'compacted revision 4');
  await terminals.type('etcdctl defrag --cluster', 'Finished defragmenting');
  await terminals.type('etcdctl alarm disarm', 'alarm:NOSPACE');
  await terminals.type('etcdctl put other 1', 'OK');
  await expect(workbenchOf(page).getByRole('row', { name: 'other' })).toContainText('1');
  await test.step('the terminal shows its newest line, but stays where it is scrolled to while nothing is printed', async () => {
    const { log } = terminals;
    await page.setViewportSize({ width: 1280, height: 600 });
    await expect(log.getByText('OK', { exact: true })).toBeInViewport();
    // The box scrolls from its end.
    const top = await log.evaluate((box) => {
      box.scrollTo({ top: -box.scrollHeight });
      return box.scrollTop;
    });
    expect(top).toBeLessThan(0);
    const shown = await cluster.frame();
    await expect.poll(() => cluster.frame(), OFTEN).toBeGreaterThan(shown);
    await transport(page).pause.click();
    expect(await log.evaluate((box) => box.scrollTop)).toBe(top);
  });
  await expectNoViolation(page, ['light', 'dark'], 'etcd');
});

test('a watch at a member that is cut off ends, and a new one hears of what was put meanwhile; looking back shows what stood there', {
  tag: '@long',
}, async ({ page }) => {
  const cluster = await openCluster(page);
  const terminals = new Terminals(page);
  await terminals.type('etcdctl put city Berlin', 'OK');
  const leader = await cluster.leaderId();
  const [watcher = 0, writer = 0] = [1, 2, 3].filter((id) => id !== leader);
  await terminals.at(watcher);
  await terminals.type('etcdctl watch city', '');
  await cluster.node(watcher).click({ button: 'right' });
  await page.getByRole('menuitem', { name: /^Isolate/ }).click();
  await terminals.prints('etcdctl watch city', 'watch was canceled (etcdserver: no leader)');
  await terminals.at(writer);
  await terminals.type('etcdctl put city Paris', 'OK');
  await terminals.at(watcher);
  await expect(terminals.log).not.toContainText('Paris');
  const before = await cluster.frame();
  await page.locator('[data-part="commands"]').getByRole('button', { name: 'Heal', exact: true }).click();
  // A read is answered as soon as the member has a leader again.
  await terminals.type('etcdctl get city', 'Paris');
  await terminals.type('etcdctl watch city --rev=3', 'PUT\ncity\nParis');
  // By keyboard alone: the command is ended, the one before comes back, and names are completed.
  const input = page.getByRole('textbox', { name: /^Command on n/ });
  await input.press('Control+c');
  await terminals.prints('etcdctl watch city --rev=3', '^C');
  await input.press('ArrowUp');
  await expect(input).toHaveValue('etcdctl watch city --rev=3');
  await input.fill('etcdctl endp');
  await input.press('Tab');
  await expect(input).toHaveValue('etcdctl endpoint ');
  await transport(page).pause.click();
  await cluster.open(`${await cluster.share()}`.replace(/step=\d+/, `step=${before}`));
  await terminals.at(watcher);
  await expect(terminals.log).toContainText('etcdctl watch city');
  await expect(terminals.log).not.toContainText('Paris');
});

test('a full terminal on a slide cuts no line in half', async ({ page }) => {
  await page.goto('./#etcd-watch?step=374&screen=present');
  const log = logOf(page, 2);
  await expect(log).toContainText('compacted revision 6');
  const cutLines = (box) => {
    const lineHeight = Number.parseFloat(getComputedStyle(box).lineHeight);
    const linesAbove = (box.scrollHeight - box.clientHeight) / lineHeight;
    return { isFull: linesAbove > 0, cutsLine: Math.abs(linesAbove - Math.round(linesAbove)) > 0.1 };
  };
  for (const viewport of [
    { width: 1280, height: 720 },
    { width: 1024, height: 768 },
  ]) {
    await page.setViewportSize(viewport);
    await expect.poll(() => log.evaluate(cutLines)).toEqual({ isFull: true, cutsLine: false });
  }
});

test('the log of a real etcd is dropped on the page as its folder, stepped through by keys, and handed on as a link', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open();
  const browser = await page.context().newCDPSession(page);
  const data = { items: [], files: [resolve('src/features/etcd/core/real/recorded')], dragOperationsMask: 1 };
  const drag = (type: 'dragEnter' | 'dragOver' | 'drop') => browser.send('Input.dispatchDragEvent', { type, x: 600, y: 300, data });
  await dragUntilSeen(page, async () => {
    await drag('dragEnter');
    await drag('dragOver');
  });
  await drag('drop');
  const log = page.getByRole('main', { name: 'WAL of a real etcd' });
  await expect(log).toContainText('Store after entry 16, at revision 9');
  await expect(log).toContainText('city = Bern, 城市 = 奥斯陆');
  for (let i = 0; i < 6; i += 1) await page.keyboard.press('ArrowLeft');
  await expect(log.getByRole('row', { name: /^10 2 Transaction/ })).toHaveAttribute('aria-current', 'step');
  await expect(log).toContainText('city = Oslo, fruit = apple, lock/a = mine, 城市 = 奥斯陆');
  await expectNoViolation(page, ['light', 'dark'], 'opened log');
  await log.getByRole('button', { name: 'Revision 4', exact: true }).click();
  await expect(log).toContainText('Store after entry 7, at revision 4');
  await expect(log.getByRole('row', { name: /^7 2 Put/ })).toBeInViewport();
  await expect(log).toContainText('Entry 7, term 2: Put city = Paris. Proposed by m1');
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await dialogs(log).copyLink.click();
  await expect(log.getByText('The link contains the whole log.')).toBeVisible();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  await page.goto('about:blank');
  await page.goto(link);
  await expect(log).toContainText('Store after entry 7, at revision 4');
  await log.getByRole('button', { name: 'Close the log' }).click();
  const choosing = page.waitForEvent('filechooser');
  await page.getByRole('button', { name: 'Choose files' }).click();
  await (await choosing).setFiles({ name: 'db', mimeType: '', buffer: Buffer.from('no log') });
  await expect(page.getByRole('alert')).toContainText('None of these files is an etcd WAL segment');
});

test('a snapshot file and the directory of a restored member show their keys', async ({ page }) => {
  const recorded = 'src/features/etcd/core/real/recorded-restored';
  await openCluster(page);
  await (await new ClusterPage(page).menu('tools')).getByText('etcd files').click();
  await page.getByLabel('Choose files').setInputFiles(`${recorded}/backup.db`);
  const snapshot = page.getByRole('main', { name: 'Snapshot of a real etcd' });
  await expect(snapshot.getByRole('region', { name: 'Keys at revision 5' }).getByRole('row', { name: /^city Bern/ })).toBeVisible();
  await expectNoViolation(page, ['light', 'dark'], 'opened snapshot');
  await page.reload();
  await expect(page.getByRole('alert').filter({ hasText: 'Open them again' })).toBeVisible();
  expect(await page.evaluate(async () => (await indexedDB.databases()).map(({ name }) => name))).not.toContain('flotilla-opened-files');
  await page.getByLabel('Choose files').setInputFiles(`${recorded}/backup.db`);
  await snapshot.getByRole('spinbutton', { name: 'Revision' }).fill('1');
  await page.keyboard.press('Enter');
  await expect(snapshot.getByText('No keys.')).toBeVisible();
  await snapshot.getByRole('button', { name: 'Close the file' }).click();
  await page.getByLabel('Choose a folder').setInputFiles(`${recorded}/member`);
  const keys = page.getByRole('region', { name: 'Keys at revision 7' });
  await expect(keys.getByRole('row', { name: /^result kept/ })).toBeVisible();
  await keys.getByRole('searchbox', { name: 'Prefix' }).pressSequentially('af');
  await expect(keys.getByRole('rowheader')).toHaveText(['after']);
  await page.getByRole('slider', { name: 'Entry' }).fill('0');
  await expect(page.getByText('The store after entry 1 is unknown')).toBeVisible();
  await page.goBack();
  await expect(snapshot.getByRole('row', { name: /^city Bern/ })).toBeVisible();
  await page.goForward();
  await expect(keys.getByRole('row', { name: /^result kept/ })).toBeVisible();
});

test('a table keeps one line per row and scrolls sideways, and the prompt and the store stay in place', async ({ page }) => {
  await openCluster(page);
  const parts = [page.getByRole('textbox', { name: /^Command on n/ }), page.getByRole('region', { name: /^Store of n/ })];
  const places = () => Promise.all(parts.map((part) => part.boundingBox()));
  const before = await places();
  await workbenchOf(page)
    .getByText(/^Type a command/)
    .click();
  await expect(parts[0]).toBeFocused();
  const terminals = new Terminals(page);
  await terminals.type('etcdctl endpoint status --cluster -w table', 'IS LEADER');
  await page.getByRole('button', { name: /^Show \d+ more columns/ }).click();
  const table = await terminals.log.getByText('IS LEADER').evaluate((box) => ({
    lines: Math.round(box.clientHeight / Number.parseFloat(getComputedStyle(box).lineHeight)),
    scrolls: box.scrollWidth > box.clientWidth,
  }));
  expect(table).toEqual({ lines: 7, scrolls: true });
  await expect.poll(places).toEqual(before);
});

test('on a phone, a command takes the whole row, and one without etcdctl gets a hint', async ({ page }) => {
  await openCluster(page);
  await page.setViewportSize({ width: 390, height: 664 });
  const field = page.getByRole('textbox', { name: /^Command on n/ });
  await field.fill('put city Berlin');
  await expect.poll(async () => (await field.boundingBox()).width).toBeGreaterThan(260);
  await new Terminals(page).type('put city Berlin', 'begin the line with “etcdctl”');
  await expect(workbenchOf(page).getByRole('group', { name: 'Members' })).toBeVisible();
});

test('a new node says that it must become a member, and then starts', { tag: '@long' }, async ({ page }) => {
  const cluster = new ClusterPage(page);
  // Later, a member has crashed, and etcd refuses to add one.
  await page.goto('./?view=cluster&tab=cluster#etcd-put?step=150');
  await cluster.settled();
  await cluster.button('Add a node').click();
  const hint = page.getByText('Node 4 cannot start until the cluster has a member with its address.');
  await hint.getByRole('button').click();
  await expect(page.getByRole('row', { name: /^Node 4, follower/ })).toBeVisible({ timeout: 60_000 });
  await expect(hint).toBeHidden();
});

test('tab=etcd leads to the terminal, and Export has the members’ data directories', async ({ page }) => {
  await page.goto('./?tab=etcd#calm-election');
  await panelOf(page).getByRole('button', { name: 'Open an etcd cluster' }).click();
  await expect(workbenchOf(page)).toBeVisible();
  await expect(panelOf(page)).toHaveCount(0);
  await page.goto('about:blank');
  await page.goto('./?tab=etcd#etcd-put?step=300&view=cluster');
  await expect(logOf(page, 1).or(logOf(page, 2)).or(logOf(page, 3)).first()).toContainText('etcdctl');
  await page.getByRole('button', { name: 'Export', exact: true }).click();
  await page.getByRole('dialog').getByText('Data for a real etcd').filter({ visible: true }).click();
  const downloading = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Download data directories' }).click();
  expect((await downloading).suggestedFilename()).toBe('etcd-members.tar');
});

test('a click on a revision selects the entry that made it', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#?lesson=challenges/18-a-deleted-prefix', 'learn');
  await cluster.button('Revision 4').click();
  await expect(cluster.button('Revision 4')).toHaveAttribute('aria-pressed', 'true');
  await expect(page.getByRole('tabpanel', { name: 'Inspector' })).toContainText(/Entry \d+/);
});

test.describe('in Present', () => {
  test.use({ viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce' });

  test('racing transactions show both commands, both results and the store; the presenter can type', { tag: '@long' }, async ({ page }) => {
    const cluster = new ClusterPage(page);
    await cluster.open('#etcd-txn', 'learn');
    await page.keyboard.press('p');
    for (const scene of ['One item is left', 'The first in the log wins']) {
      await expect(page.getByText(scene, { exact: true })).toBeVisible();
      await page.keyboard.press('ArrowRight');
    }
    for (const text of ['put owner Ann', 'SUCCESS']) await expect(logOf(page, 2).getByText(text)).toBeInViewport({ ratio: 0.99 });
    for (const text of ['put owner Bob', 'FAILURE']) await expect(logOf(page, 3).getByText(text)).toBeInViewport({ ratio: 0.99 });
    await expect(page.getByRole('button', { name: 'Revision 3: put owner = Ann' })).toBeInViewport({ ratio: 0.99 });
    // The line contains keys that are shortcuts of Present.
    await page.getByRole('textbox', { name: 'Command on n3' }).pressSequentially('etcdctl put b for.now\n');
    await new Terminals(page).prints('etcdctl put b for.now', 'OK');
  });

  test('a scene shows the columns of a wide table that differ, and the others on request', async ({ page }) => {
    await new ClusterPage(page).open('#etcd-move-leader', 'learn');
    await page.keyboard.press('p');
    await expect(page.getByText('Which member is the leader?', { exact: true })).toBeVisible();
    const table = logOf(page, 2).getByText('IS LEADER');
    await expect.poll(() => table.evaluate((box) => box.scrollWidth - box.clientWidth)).toBe(0);
    await page.getByRole('button', { name: /^Show 13 more columns/ }).click();
    await expect(table).toContainText('RAFT TERM');
  });
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('a run of etcd is opened, and takes a command by touch', async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    const cluster = new ClusterPage(page);
    await cluster.open('#etcd-put?step=300', 'learn');
    await cluster.faster(2);
    await page.getByRole('textbox', { name: /^Command on n/ }).fill('etcdctl put fruit apple');
    await workbenchOf(page).getByRole('button', { name: 'Run' }).tap();
    await new Terminals(page).prints('etcdctl put fruit apple', 'OK');
    await expect(workbenchOf(page).getByRole('row', { name: 'fruit' })).toContainText('apple');
  });
});

test('the quorum is lost for good, a backup is restored, and its keys are read back', { tag: '@guide-recovery' }, async ({ page }) => {
  const cluster = await openCluster(page);
  const terminals = new Terminals(page);
  await terminals.type('etcdctl put city Berlin && etcdctl snapshot save backup.db', 'Snapshot saved at backup.db');
  await terminals.type('etcdctl put city Bern', 'OK');
  for (const node of [2, 3]) {
    await terminals.at(node);
    await terminals.type(`pkill etcd && rm -r n${node}.etcd && echo wiped`, 'wiped');
  }
  await terminals.at(1);
  await terminals.type('etcdctl put city Rome --command-timeout=500ms', 'context deadline exceeded');
  const members = '--initial-cluster n1=http://n1:2380,n2=http://n2:2380,n3=http://n3:2380';
  for (const node of [1, 2, 3]) {
    await terminals.at(node);
    const restore = `etcdutl snapshot restore backup.db --data-dir restored ${members}`;
    await terminals.type(`scp n1:backup.db . && ${restore} && etcd --data-dir restored`, `started n${node}`);
  }
  await terminals.type('etcdctl get city', 'Berlin');
  const note = workbenchOf(page).getByRole('note', { name: 'Recovery' });
  await expect(note).toContainText('1 acknowledged write was lost:Revision 3: put city = BernThis does not violate Raft.');
  await test.step('after a reload, the restored cluster takes an interactive transaction', async () => {
    await transport(page).pause.click();
    await cluster.settled();
    await page.reload();
    await cluster.settled();
    await terminals.type('etcdctl txn -i', 'compares:');
    for (const line of ['value("city") = "Berlin"', '', 'put city Bern', '', '']) {
      await expect(page.getByRole('button', { name: 'Send' })).toBeVisible();
      await page.getByRole('textbox', { name: /^Command on n/ }).fill(line);
      await page.keyboard.press('Enter');
    }
    await terminals.prints('etcdctl txn -i', 'SUCCESS');
  });
  await expectNoViolation(page, ['light', 'dark'], 'restored etcd');
});

test('a half-typed line outlasts a visit to another view, but does not follow into another run', async ({ page }) => {
  const cluster = await openCluster(page);
  const prompt = page.getByRole('textbox', { name: /^Command on n/ });
  await prompt.fill('etcdctl put city');
  await prompt.blur();
  await page.keyboard.press('v');
  await expect(prompt).toBeHidden();
  await expect(async () => {
    await page.keyboard.press('v');
    await expect(prompt).toBeVisible({ timeout: 2_000 });
  }).toPass();
  await expect(prompt).toHaveValue('etcdctl put city');
  await page.evaluate(() => location.assign('#etcd-auto-compaction'));
  await cluster.settled();
  await expect(prompt).toHaveValue('');
});
