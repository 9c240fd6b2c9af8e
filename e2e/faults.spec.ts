/** Disks that fail, from the page: what can be done to them, what is then in force, and how a machine comes back or does not. */
import { expectNoViolation } from './support/axe.ts';
import { ClusterPage } from './support/cluster-page.ts';
import { dialogs, header, scenarioNamed, transport, unfoldOptions } from './support/controls.ts';
import { expect, type Locator, test } from './support/test.ts';

/** The panel of the node that is selected. */
async function select(cluster: ClusterPage, node: number): Promise<void> {
  await cluster.node(node).locator('> g[data-role]').first().click();
  await expect(cluster.page.getByRole('heading', { name: new RegExp(`^Node ${node}, `) })).toBeVisible();
}

const region = (cluster: ClusterPage, name: string): Locator => cluster.page.getByRole('region', { name });
const inForce = (cluster: ClusterPage): Locator => cluster.page.getByRole('list', { name: 'Active' });

async function press(cluster: ClusterPage, name: string): Promise<void> {
  await cluster.button(name).click();
  await cluster.settled();
}

test('axe finds nothing to complain about where disks fail', async ({ page }) => {
  const cluster = new ClusterPage(page);
  const look = (state: string) => expectNoViolation(page, ['light', 'dark'], state);
  await cluster.open('#leader-crash?step=40');
  await select(cluster, 3);
  await page.getByText('Crash with partial writes').click();
  await expect(region(cluster, 'Crash with unsynced writes').getByRole('combobox')).toBeVisible();
  await look('a crash with a choice');
  await page.getByRole('tabpanel').getByText('Disk and clock faults').click();
  for (const act of ['Fake fsync', 'Suppress snapshot reports']) await press(cluster, act);
  await look('faults in force');
  await cluster.open('#lost-disk?step=81');
  await select(cluster, 1);
  await expect(region(cluster, 'Replace this member')).toBeVisible();
  await look('a lost disk');
});

test('a crash keeps what is chosen of the unflushed writes, says before what it takes, and the start finds the tear', async ({ page }) => {
  const cluster = new ClusterPage(page);
  // A client has just asked node 3: one entry and the state are in the page cache only.
  await cluster.open('#leader-crash?step=40');
  await select(cluster, 3);
  await page.getByText('Crash with partial writes').click();
  const menu = region(cluster, 'Crash with unsynced writes');
  await expect(menu.getByRole('listitem')).toHaveText([
    /^the hard state: term 1, vote for node 3, commit 1.*lost$/,
    /^entry 2 of term 1 \(put x = 1\).*lost$/,
  ]);
  await expect(menu.getByText(/^Lost: the hard state.*; entry 2 of term 1 \(put x = 1\)\.$/)).toBeVisible();

  await menu.getByRole('combobox', { name: 'The disk keeps' }).selectOption('all 2');
  await expect(menu.getByText('Lost: nothing. All writes happened to reach the disk.')).toBeVisible();
  await menu.getByRole('combobox', { name: 'The disk keeps' }).selectOption('the first 1 of 2');
  await menu.getByRole('slider', { name: /^and part of the next one/ }).press('ArrowRight');
  await menu.getByRole('slider', { name: /^and part of the next one/ }).press('ArrowRight');
  await expect(menu.getByRole('listitem').nth(1)).toHaveText(/torn$/);
  await expect(menu.getByText('Lost: entry 2 of term 1 (put x = 1).')).toBeVisible();
  await menu.getByRole('button', { name: 'Crash' }).click();
  await cluster.settled();
  await expect(
    page.getByText('Node 3 crashes; one unsynced write still reached the disk, and 16 bytes of the next.').first(),
  ).toBeVisible();

  await cluster.actOnNode('Restart');
  await cluster.settled();
  await expect(page.getByText('Node 3 restarts; its log ends at entry 1, a torn record was truncated.').first()).toBeVisible();
  const steps = page.getByRole('list').filter({ hasText: 'It reads' });
  await expect(
    steps.getByRole('listitem').filter({ hasText: /^The last record is torn: .*\.wal is truncated at byte \d+\.$/ }),
  ).toBeVisible();
  await expect(steps.getByRole('listitem').filter({ hasText: /^Its log ends at entry 1 of term 1\.$/ })).toBeVisible();
});

test('every fault of a running machine is made and ended from the page, and what is in force is seen', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#leader-crash?step=60');
  await select(cluster, 2);
  await page.getByRole('tabpanel').getByText('Disk and clock faults').click();
  const faults = region(cluster, 'Clock, disk and transport');
  await expect(faults.getByText('Crash the node first.')).toHaveCount(3);
  for (const act of ['Flip a bit', 'Restore the backup', 'Destroy the disk'])
    await expect(faults.getByRole('button', { name: act })).toBeDisabled();

  await faults.getByRole('combobox', { name: 'Slow each fsync to' }).selectOption('400 ms');
  await faults.getByRole('combobox', { name: 'Set each tick to' }).selectOption('150 % (slow)');
  for (const act of ['Set clock', 'Slow the disk', 'Fill the disk', 'Suppress snapshot reports', 'Fake fsync', 'Fail the next fsync'])
    await press(cluster, act);
  await expect(inForce(cluster).getByRole('listitem')).toHaveText([
    /^slow clock/,
    /^slow disk/,
    /^next fsync fails/,
    /^disk full/,
    /^no snapshot reports/,
    /^outside the fault model/,
    /^fake fsync/,
  ]);
  await expect(cluster.node(2)).toHaveAccessibleName(/fake fsync \+6$/);
  for (const end of ['Correct the clock', 'Restore normal speed', 'Free space', 'Restore snapshot reports', 'Restore fsync'])
    await press(cluster, end);
  await expect(inForce(cluster).getByRole('listitem')).toHaveText([/^next fsync fails/, /^outside the fault model/]);

  // A link, of which one type is lost one way and another held both ways.
  const link = page.getByRole('button', { name: /^Link between nodes 1 and 5(,|$)/ });
  await link.click();
  await link.click({ button: 'right' });
  await page.getByRole('menuitem', { name: /^Drop by type, 5 → 1/ }).click();
  await page.getByRole('menuitemradio', { name: 'AppendEntries reply', exact: true }).click();
  await cluster.settled();
  await expect(link).toHaveAccessibleName(/drops or holds some message types/);
  await expect(page.getByText('Link 5 → 1 drops AppendEntries reply.').first()).toBeVisible();
  const types = region(cluster, 'Message filter');
  await types.getByRole('combobox', { name: 'Where' }).selectOption('5 → 1');
  await expect(types.getByRole('combobox', { name: 'AppendEntries reply' })).toHaveValue('lost');
  await types.getByRole('combobox', { name: 'Where' }).selectOption('both directions');
  await types.getByRole('combobox', { name: 'InstallSnapshot' }).selectOption('is held');
  await cluster.settled();
  await expect(page.getByText(/^Link \d ⇄ \d holds InstallSnapshot\.$/).first()).toBeVisible();
  await press(cluster, 'Remove all filters');
  await expect(link).not.toHaveAccessibleName(/types/);
  await select(cluster, 2);

  // The next entry is the next flush.
  await cluster.show('client');
  await press(cluster, 'Send');
  await cluster.faster();
  await transport(page).play.click();
  await expect(cluster.node(2)).toHaveAccessibleName(/stopped.*fsync failed$/);
  await cluster.pause();
  await cluster.show('details');
  await expect(page.getByText(/^An fsync has failed\. It is unknown which writes reached the disk/)).toBeVisible();
});

test('a lost disk: the member never comes back, and the page leads to a new one in its place', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#leader-crash?step=60');
  await select(cluster, 2);
  await cluster.actOnNode('Crash');
  await cluster.settled();
  await page.getByRole('tabpanel').getByText('Disk and clock faults').click();
  await press(cluster, 'Destroy the disk');
  await expect(await cluster.nodeAction('Restart')).toBeDisabled();
  await page.keyboard.press('Escape');
  const way = region(cluster, 'Replace this member');
  await expect(way.getByText(/a new member replaces it/)).toBeVisible();
  await press(cluster, 'Add a node');
  await press(cluster, 'Add node 6 as a voter');
  await cluster.faster();
  await transport(page).play.click();
  await expect(way.getByRole('button', { name: 'Remove node 2' })).toBeVisible();
  await cluster.pause();
  await press(cluster, 'Remove node 2');
  await transport(page).play.click();
  await expect(way.getByText('Node 2 is no longer a member. The replacement is complete.')).toBeVisible();
  await cluster.pause();
});

test('a node whose log is damaged says on the stage and in its panel which record it is, and the cluster goes on', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#leader-crash?step=60');
  await select(cluster, 2);
  await cluster.actOnNode('Crash');
  await cluster.settled();
  await page.getByRole('tabpanel').getByText('Disk and clock faults').click();
  const faults = region(cluster, 'Clock, disk and transport');
  await faults.getByRole('combobox', { name: 'Where' }).selectOption('middle record');
  await press(cluster, 'Flip a bit');
  await expect(inForce(cluster).getByText('bit flipped')).toBeVisible();
  await cluster.actOnNode('Restart');
  await cluster.settled();
  await expect(cluster.node(2)).toHaveAccessibleName(/stopped.*record \d+ corrupt at byte \d+$/);
  const refusal = /^Record \d+.*\.wal at byte \d+, .*\. Starting without it could lose acknowledged entries, so the node stays down\.$/;
  for (const told of [transport(page).narration, page.getByRole('tabpanel', { name: 'Inspector' })]) {
    await expect(told.getByText(refusal)).toBeVisible();
  }
  await expect(page.getByText(/^etcd reports: /)).toBeVisible();

  await cluster.show('client');
  await cluster.button('Send').click();
  await cluster.settled();
  await cluster.faster();
  await transport(page).play.click();
  await expect(page.getByText(/^after .*: done/).first()).toBeVisible();
  await cluster.pause();
  await expect(cluster.node(2)).toHaveAccessibleName(/stopped/);
});

test('a violation after a disk has lied is labelled as expected, with whose disk it was', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#lying-disk');
  await page.keyboard.press('End');
  await cluster.settled();
  // Until the forgetful ones elect somebody a whole election timeout passes.
  await cluster.faster();
  await transport(page).play.click();
  const chip = page.getByRole('button', { name: 'Violated: Leader completeness (expected)' });
  await expect(chip).toBeVisible();
  await cluster.settled();
  await expect(page.getByText(/Expected: node 1’s disk lost synced writes\. This is outside Raft’s fault model\./).first()).toBeVisible();
  await chip.click();
  const safety = page.getByRole('dialog', { name: 'Checked properties' });
  await expect(safety.getByText('Expected: node 1’s disk lost synced writes. This is outside Raft’s fault model.')).toBeVisible();
  await expect(safety.getByText(/^violated at step \d+ \(expected\)$/)).toBeVisible();
  await expect(safety.getByRole('listitem')).toHaveCount(5);
  await safety.getByText('31 more properties hold').click();
  await expect(safety.getByRole('listitem')).toHaveCount(36);
});

test('a request that was asked twice is shown as answered from the table of sessions', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#exactly-once?step=70');
  await cluster.show('client');
  await expect(page.getByText('waiting; attempt 2 of 6, at node 2')).toBeVisible();
  await page.keyboard.press('End');
  await cluster.settled();
  await expect(page.getByText(/^after .*: done, attempt 2 of 6$/)).toBeVisible();
  await expect(page.getByText('stored response: the request had already taken effect, exactly once, at entry 2')).toBeVisible();
});

test('a new cluster with too many nodes names the limit, until either count is lowered', async ({ page }) => {
  await new ClusterPage(page).open();
  await header(page).scenario.click();
  await dialogs(page).openNewCluster.click();
  await unfoldOptions(page);
  const [voters, learners] = ['Voters', 'Learners'].map((name) => page.getByRole('spinbutton', { name }));
  const limit = await voters.getAttribute('aria-valuemax');
  await voters.fill(limit);
  await learners.fill('1');
  await expect(learners).toHaveJSProperty(
    'validationMessage',
    `Learners: “1” is not a whole number from 0 to 0. A cluster can have at most ${limit} nodes, counting both voters and learners.`,
  );
  await voters.focus();
  await page.getByRole('dialog').getByText('More options').click();
  await expect(learners).toBeHidden();
  await page.getByRole('button', { name: 'Create', exact: true }).click();
  await expect(learners).toBeFocused();
  await voters.fill('3');
  await voters.blur();
  await expect(learners).toHaveJSProperty('validationMessage', '');
});

test('a new cluster with asynchronous storage writes shows what waits in its two threads', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open();
  await header(page).scenario.click();
  await dialogs(page).openNewCluster.click();
  await unfoldOptions(page);
  const dialog = dialogs(page).newCluster;
  await dialogs(dialog).voters.fill('3');
  await dialog.getByRole('checkbox', { name: 'Asynchronous storage writes' }).check();
  await dialog.getByRole('spinbutton', { name: 'Seed' }).fill('2');
  await dialogs(dialog).createCluster.click();
  await expect(scenarioNamed(page, '3 voters')).toBeVisible();
  await cluster.settled();
  await expect(cluster.node(3)).toBeVisible();
  await expect(cluster.node(4)).toHaveCount(0);
  await cluster.elect();
  const leader = await cluster.leaderId();
  await select(cluster, leader);
  await cluster.show('client');
  await cluster.button('Send').click();
  await cluster.settled();
  await cluster.show('details');
  await expect(page.getByText(/^entr(y|ies) \d.* pending, done in [\d.]+ ms$/)).toBeVisible();
  await expect(page.getByText('Apply thread')).toBeVisible();
});
