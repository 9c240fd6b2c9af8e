import { ClusterPage } from './support/cluster-page.ts';
import { transport } from './support/controls.ts';
import { expect, test } from './support/test.ts';

test('a candidate says how many votes it has; a node says that it has just learned a term and what it drew, for that step only', async ({
  page,
}) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#split-vote?step=10');
  await expect(cluster.node(1)).toHaveAccessibleName(/1 vote; a majority is 3/);
  await expect(cluster.node(4)).not.toHaveAccessibleName(/updated its term/);

  await page.keyboard.press('ArrowRight');
  await expect(cluster.node(4)).toHaveAccessibleName(/voted for 2, just updated its term from 0 to 1, timer \d+ ms$/);
  await expect(cluster.node(4)).toContainText('t0→1');
  await expect(cluster.node(4).locator('[data-mark="note"]')).toHaveText('writing…');
  await page.keyboard.press('ArrowRight');
  await expect(cluster.node(4)).not.toHaveAccessibleName(/updated its term|timer/);

  await page.keyboard.press('4');
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('ArrowRight');
  // A selected node draws no lines for old votes, which would look like cut links.
  await expect(page.getByRole('img', { name: /^Node 4’s vote/ })).toHaveCount(0);
  await cluster.node(4).locator('[data-mark="term"]').click();
  await expect(page.getByRole('img', { name: 'Node 4’s vote for node 2, on disk' })).toBeVisible();
});

test('messages tell their type and a reply’s answer, and their place where they queue', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#split-vote?step=10');
  await expect(cluster.button('RequestVote from node 1 to node 2')).toHaveCount(1);
  await cluster.open('#follower-far-behind?step=230');
  await expect(cluster.button(/^AppendEntries reply from node 5 to node 2, success, 2nd of \d in flight on this link$/)).toHaveCount(1);
  await expect(cluster.button(/^AppendEntries from node 2 to node \d/)).not.toHaveCount(0);
});

test('the log is a grid: rows in node order, every cell with its state in words, gaps and overwritten entries too', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#minority-partition?step=132');
  const grid = page.getByRole('grid', { name: 'Logs of all nodes by index' });
  const rows = grid.getByRole('row');
  await expect(rows.nth(5).getByRole('rowheader')).toHaveAccessibleName(
    /^Node 5, leader: on disk up to 3, committed up to 3, applied up to 3/,
  );
  const two = rows.filter({ has: page.getByRole('rowheader', { name: /^Node 2,/ }) });
  await expect(two.getByRole('gridcell', { name: /^Entry 2, term 2, .*just replaced an entry of term 1$/ })).toBeVisible();
  await expect(two.getByRole('gridcell', { name: /^Entry 1, term 1, applied/ })).toBeVisible();
  await expect(
    rows.filter({ has: page.getByRole('rowheader', { name: /^Node 3,/ }) }).getByRole('gridcell', { name: 'Entry 3, missing' }),
  ).toBeVisible();

  await two.getByRole('gridcell', { name: /^Entry 2,/ }).click();
  await expect(two.getByRole('gridcell', { name: /^Entry 2,/, selected: true })).toHaveCount(1);
  await grid.focus();
  await page.keyboard.press('ArrowLeft');
  await expect(two.getByRole('gridcell', { name: /^Entry 1,/, selected: true })).toHaveCount(1);
});

test('what is compacted is told once a row, and the gap between disks and commit asks why', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#follower-far-behind?step=230');
  await expect(page.getByRole('gridcell', { name: /snapshot up to 6, term 1; the log keeps its entries from 5$/ })).toHaveCount(4);
  await cluster.button('Why not committed?').click();
  await expect(page.getByRole('tabpanel', { name: /^Why/ })).toContainText(/entry 10/i);
});

test('beside a tally of copies, the question is about the counted entry', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#leader-crash?step=116', 'learn');
  await expect(page.getByText(/1 copy of no-op/)).toBeVisible();
  await cluster.button('Why not committed?').click();
  await expect(page.getByRole('tabpanel', { name: /^Why/ })).toContainText('Why is entry 4 of term 2 not committed?');
});

test('the leader’s table shows a snapshot on its way, and lights the edge that an event took', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#follower-far-behind?step=374');
  await cluster.show('leader');
  const belief = page.getByRole('region', { name: 'Follower progress at node 2' });
  const row = belief.getByRole('row').filter({ hasText: 'snapshot 12' });
  await expect(row).toContainText(/sending, \d+ %/);
  await expect(belief.getByRole('cell', { name: /match \d+ · next \d+/ })).toHaveCount(4);
  await transport(page).back.click();
  await expect(belief.getByRole('img', { name: 'Node 3 from Replicate to Snapshot: compacted.' })).toBeVisible();
});

test('a term is selected where it stands, and what belongs to it lights up on the stage and in the log', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#minority-partition?step=150');
  await cluster.show('cluster');
  await cluster.button('term 2').first().click();
  await expect(page.getByRole('heading', { name: 'term 2' })).toBeVisible();
  await expect(page.getByText('4 → 5')).toBeVisible();
  for (const id of [1, 2, 3, 4, 5]) await expect(cluster.node(id)).toHaveAttribute('data-lit', 'true');
  const cells = page.getByRole('gridcell', { name: /^Entry \d, term \d/ });
  await expect(cells.and(page.locator('[data-lit="true"]'))).toHaveCount(10);
});

test('with reduced motion, timers show their milliseconds while there is no leader', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await cluster.open('#calm-election?step=60');
  await expect(cluster.leader()).toBeVisible();
  await expect(page.locator('text[data-mark="timer"]')).toHaveCount(0);
  await cluster.open('#calm-election?step=5');
  await expect(cluster.node(1).locator('text[data-mark="timer"]')).toHaveText(/^\d+( ms)?$/);
});

test('many nodes', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await test.step('with many nodes the leader stands in the middle; chosen nodes come into focus', async () => {
    await cluster.open('#twenty-five?step=900');
    const focus = page.getByRole('region', { name: 'In focus' });
    await expect(focus.getByRole('listitem')).toHaveCount(1);
    await cluster.node(20).click();
    await cluster.button('Keep node 20 in focus').click();
    await page.keyboard.press('Escape');
    await expect(focus.getByRole('button', { name: 'Node 20, follower' })).toBeVisible();
    await cluster.button('Remove node 20 from focus').click();
    await expect(focus.getByRole('listitem')).toHaveCount(1);
  });
  await test.step('fifty nodes have dots for messages, and shared rows for equal logs', async () => {
    await cluster.open('#fifty?step=700');
    await expect(page.getByText('×46 following, 0 up to date')).toBeVisible();
    await expect(page.getByRole('img', { name: /^[1-9]\d* messages/ })).not.toHaveCount(0);
    await expect(page.getByRole('rowheader', { name: /^Nodes .* follower, identical logs/ })).not.toHaveCount(0);
  });
});

test('the legend explains the dots of a large cluster', async ({ page }) => {
  await page.goto('./?tab=legend#twenty-five?step=263');
  const rows = page.getByRole('region', { name: 'Legend' }).getByRole('listitem');
  const sampleOf = (words) => rows.filter({ hasText: words }).locator('path');
  await expect(sampleOf('AppendEntries replicates entries')).not.toHaveCSS('fill', 'none');
  await expect(sampleOf('reply is outlined')).toHaveCSS('fill', 'none');
  await expect(sampleOf('will not arrive')).toBeVisible();
  await expect(rows.filter({ hasText: 'colour shows the term' })).toBeVisible();
});

test('a row names no term for a node whose disk cannot be read', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('./#flipped-bit?step=82&view=disk:1');
  const termOf = (id) => page.locator(`[data-node="${id}"] [data-badge]`);
  await expect(termOf(2)).toHaveText(/1$/);
  await expect(page.locator('[data-node="1"]')).toContainText('bit flipped');
  await expect(page.locator('[data-node="1"]')).not.toContainText(/t(erm )?0/);
});

test('on a phone with seven nodes, the question why an entry is not committed stays within the logs', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const cluster = new ClusterPage(page);
  await cluster.open('#paper-figure-7?step=7');
  const question = cluster.button('Why not committed?');
  await expect(question).toBeInViewport({ ratio: 1 });
  const overhang = await question.evaluate(
    (button) => button.parentElement.getBoundingClientRect().left - button.getBoundingClientRect().left,
  );
  expect(overhang).toBeLessThanOrEqual(0);
});
