/** Skipping to the outcome, steady writes and random faults. */

import { PRESETS, readScenarioFile, runScenarioFile } from '#scenario';
import { ClusterPage } from './support/cluster-page.ts';
import { header, teach, transport } from './support/controls.ts';
import { clusterOf, momentOf } from './support/moments.ts';
import { loadPrograms } from './support/programs.ts';
import { expect, test } from './support/test.ts';

const narration = (page) => transport(page).narration;
const summary = (page) => page.getByRole('tabpanel').locator('[data-part="outcome"]');

async function openSummary(cluster) {
  await cluster.button('All scenes').click();
  await cluster.page.getByText('Leaders, requests and faults').click();
}

test('the button skips to the outcome of an isolated leader', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=60', 'learn');
  await cluster.choose('faults', 'Isolate the leader');
  await cluster.button('Skip to the outcome').click();
  await expect(narration(page)).toContainText(/Behind the partition, node \d still acts as the leader/);
});

test('in Present, the key skips to the outcome of a crash', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await page.setViewportSize({ width: 1024, height: 768 });
  await cluster.open('#calm-election?step=60&screen=present', 'learn');
  await cluster.button('Write a value').click();
  await cluster.settled();
  const leader = await cluster.leaderId();
  for (const key of [`${leader}`, 'k', 'u']) await page.keyboard.press(key);
  await expect(narration(page)).toContainText(/x=7 is committed\..*crashed before it could answer the client/);
  await cluster.button('Summary').click();
  await expect(summary(page)).toContainText(`Node ${leader} (term 1, crashed), then node`);
});

test('with both switches on, writes are acknowledged, a fault comes, and a reload replays them', { tag: '@long' }, async ({ page }) => {
  test.slow();
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=60', 'learn');
  await cluster.choose('client', 'Steady writes');
  await cluster.choose('faults', 'Random faults');
  await expect(page.locator('[data-lane="faults"] [data-look]').first()).toBeAttached({ timeout: 60_000 });
  await page.keyboard.press('u');
  await expect(cluster.button('All scenes')).toBeVisible();
  await cluster.settled();
  await expect(page.locator('[data-part="run-status"]')).toContainText(/Acknowledged: [1-9]/);
  await openSummary(cluster);
  await expect(summary(page)).toContainText(/\d+ writes? acknowledged, none lost/);
  const hash = await cluster.hash();
  await expect(page).toHaveURL(new RegExp(`step=${await cluster.frame()}\\b`));
  await page.reload();
  await expect(cluster.root).toHaveAttribute('data-hash', hash);
});

test('a run that does not settle gets its summary, also from its link', async ({ page }) => {
  const scenario = clusterOf(2);
  const slow = { ...scenario, cluster: { ...scenario.cluster, latency: 400_000 } };
  const cluster = new ClusterPage(page);
  await cluster.open(await momentOf(slow, ({ number }) => number === 2), 'learn');
  await page.keyboard.press('u');
  await expect(narration(page)).toContainText(/No leader after \d+ failed elections\./);
  await expect(page).toHaveURL(new RegExp(`step=${await cluster.frame()}\\b`));
  await page.reload();
  await expect(narration(page)).toContainText(/No leader after \d+ failed elections\./);
});

/** Isolates the leader, writes at it, and skips to the outcome. */
async function strandWrite(page) {
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=60', 'learn');
  await page.keyboard.press('ArrowRight');
  const stage = await page.locator('[data-part="picture"]').boundingBox();
  await cluster.choose('faults', 'Isolate the leader');
  await cluster.button('Write a value').click();
  await cluster.button('Skip to the outcome').click();
  await expect(narration(page).getByRole('heading')).toHaveText(/^Node \d has taken over, and x=7 cannot be committed\.$/);
  return { cluster, stage };
}

test('an outcome leaves the stage in place, and a line of its summary leads to its step', async ({ page }) => {
  const { cluster, stage } = await strandWrite(page);
  expect(await page.locator('[data-part="picture"]').boundingBox()).toEqual(stage);
  await openSummary(cluster);
  await summary(page)
    .getByRole('button', { name: /^Leaders/ })
    .click();
  await expect(narration(page).getByRole('heading')).toHaveText(/wins|Two leaders/);
  expect(await cluster.frame()).toBeLessThan(await cluster.head());
});

test('the remedy is a button, and the next outcome tells what it did', async ({ page }) => {
  const { cluster } = await strandWrite(page);
  await narration(page).getByRole('button', { name: 'Heal', exact: true }).click();
  await cluster.button('Skip to the outcome').click();
  await expect(narration(page).getByRole('heading')).toHaveText(/x=7 was discarded\.$/);
});

test('on a phone, Why? opens the whole outcome', async ({ page }) => {
  await strandWrite(page);
  await page.setViewportSize({ width: 390, height: 664 });
  await narration(page).getByRole('button', { name: 'Why?', expanded: false }).click();
  await expect(page.locator('[data-part="reason"]')).toContainText('Partition');
});

test('playback states the outcome, and its button performs the remedy', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=60', 'learn');
  await cluster.stayPaused();
  for (const key of '1z2z4z') {
    await page.keyboard.press(key);
    await cluster.settled();
  }
  await transport(page).play.click();
  await expect(narration(page)).toContainText('Node 3 leads, but cannot replicate to a majority.', { timeout: 60_000 });
  await narration(page).getByRole('button', { name: 'Resume node 1', exact: true }).click();
  await expect(cluster.node(1)).not.toHaveAccessibleName(/paused/);
});

test('Make a lesson opens the editor with the scenes, and a lecture offers it', async ({ page }) => {
  const { cluster } = await strandWrite(page);
  const hash = await cluster.hash();
  for (const name of ['All scenes', 'Make a lesson']) await cluster.button(name).click();
  await expect(page).toHaveURL(/screen=create|#create/);
  await expect(narration(page)).toContainText('Scene 1/7');
  await page.getByRole('button', { name: /^7\. Node \d has taken over/ }).click();
  await expect(cluster.root).toHaveAttribute('data-hash', hash);
  await expect(page.getByText(/Node 3 still acts as the leader/).first()).toBeVisible();
  await header(cluster.page).teach.click();
  await teach(cluster.page).newLecture.click();
  await teach(cluster.page).addPart.click();
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /Leader election \(changed\)/ })
    .click();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('main').getByText('Leader election (changed)').first()).toBeVisible();
});

test('at Figure 8(c), the entry on a majority can still be lost', async ({ page }) => {
  const { beats } = runScenarioFile(readScenarioFile(PRESETS.find(({ id }) => id === 'paper-figure-8').text).file, {
    program: await loadPrograms(),
  });
  await new ClusterPage(page).open(`#paper-figure-8?step=${beats.find(({ name }) => name.startsWith('(c)')).frame}`, 'learn');
  await page.locator('[data-part="logs"]').getByText('x=2').first().click();
  await expect(page.locator('[data-part="verdict"]')).toContainText(/^Can it still be lost\? Yes\..*Node 5 lacks it and can win/);
});
