/** Many Raft groups on the same nodes: chosen by mouse, by keyboard and by touch, and all that they share in a real browser. */
import { encodeLink, presetScenario, runScenario, type Scenario } from '#scenario';
import { DEFAULT_SETUP } from '#sim';
import { expectNoViolation } from '../support/axe.ts';
import { ClusterPage } from '../support/cluster-page.ts';
import { transport } from '../support/controls.ts';
import { expect, type Locator, type Page, test } from '../support/test.ts';
import { nodeWorkers } from '../support/workers.ts';

/** Leaders of the first preset before anything fails: region 1 has node 1, region 2 has node 3. */
const LED = '#two-regions?step=60&region=1&view=cluster';

/** `r1` to `r16`, each on three of four nodes. */
const SIXTEEN: Scenario = {
  version: 1,
  name: 'sixteen',
  seed: 1,
  cluster: {
    ...DEFAULT_SETUP,
    voters: 4,
    regions: [...'abcdefghijklmnop'].map((from, at) => ({ from, on: [0, 1, 2].map((next) => ((at + next) % 4) + 1) })),
  },
  acts: [],
};

const overview = (page: Page) => page.getByRole('region', { name: 'All regions by node' });
const segment = (page: Page, name: RegExp) =>
  overview(page).getByRole('list', { name: 'Key range' }).getByRole('button', { name }).and(page.locator('[aria-current]'));

/** Opens the Regions panel from its view. */
async function openPanel(page: Page, press = (what: Locator) => what.click()): Promise<void> {
  await press(await new ClusterPage(page).reach(page.getByRole('button', { name: 'Regions tools' })));
}

const region = (page: Page, name: RegExp) => page.getByRole('radiogroup', { name: 'Region shown' }).getByRole('radio', { name });

test('sixteen regions on four nodes are one worker and one database a node, and come out as they do in Node', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open(await encodeLink({ scenario: SIXTEEN, step: 590 }, presetScenario));
  for (let step = 0; step < 3; step += 1) {
    await transport(page).step.click();
    await cluster.settled();
  }
  await expect.poll(() => nodeWorkers(page).length).toBe(4);
  const databases = await page.evaluate(async () => (await indexedDB.databases()).map(({ name }) => name ?? ''));
  expect(databases.filter((name) => name.startsWith('flotilla/'))).toHaveLength(4);
  await expect(segment(page, /./)).toHaveCount(16);
  // A step passes what happens in other regions.
  // Both at once: a frame and its hash.
  const { frame, hash } = await cluster.root.evaluate(({ dataset }: HTMLElement) => ({ ...dataset }));
  const { last } = runScenario(SIXTEEN, Number(frame));
  expect(hash).toBe(last.hash.toString(16));
  expect(last.violations).toEqual([]);
});

test('a region that is chosen, by mouse or by keyboard, is what the whole page shows; a write goes to the region of its key', async ({
  page,
}) => {
  const cluster = new ClusterPage(page);
  await cluster.open(LED);
  await expect(region(page, /^Region 1, keys before m, leader: node 1$/)).toBeChecked();
  await expect(cluster.node(1)).toHaveAccessibleName(/^Node 1, leader, /);
  await expect(cluster.node(4)).toHaveAccessibleName(/not a member/);

  await region(page, /^Region 2, keys from m, leader: node 3$/).click();
  await expect(cluster.node(3)).toHaveAccessibleName(/^Node 3, leader, /);
  await expect(cluster.node(2)).toHaveAccessibleName(/not a member/);
  await page.keyboard.press('ArrowLeft');
  await expect(region(page, /^Region 1/)).toBeChecked();
  await expect(cluster.node(1)).toHaveAccessibleName(/^Node 1, leader, /);

  await cluster.node(4).press('Enter');
  await page.keyboard.press('k');
  await expect(cluster.node(4)).toHaveAccessibleName(/crashed/);
  await page.keyboard.press('k');
  await expect(cluster.node(4)).toHaveAccessibleName(/not a member/);

  await openPanel(page);
  const panel = page.getByRole('region', { name: 'Regions', exact: true });
  await panel.getByRole('button', { name: /^Region 2 on node 4: follower, term 1, / }).click();
  await expect(region(page, /^Region 2/)).toBeChecked();
  await expect(cluster.node(4)).toHaveAttribute('aria-pressed', 'true');
  await panel.getByText('Writes, disks and connections').click();
  await expect(panel.getByRole('region', { name: 'Resources shared by the regions on node 4' })).toContainText(
    /Last second: \d+ fsyncs? for \d+ writes?\./,
  );
  await expectNoViolation(page, ['light', 'dark', 'high contrast'], 'regions');

  // Whoever is asked and whatever is shown: the key says which region it is.
  await cluster.show('client');
  await page.getByRole('textbox', { name: 'Key', exact: true }).fill('cat');
  await cluster.button('Send').click();
  await cluster.settled();
  await expect(region(page, /^Region 1/)).toBeChecked();
});

test('a region is split on the page: the new one has a leader of its own, and undo takes the border away', async ({ page }) => {
  const cluster = new ClusterPage(page);
  // Without the preset's scenes, which select regions themselves.
  const scenario: Scenario = { ...(presetScenario('two-regions', undefined) as Scenario), name: 'no scenes', acts: [] };
  await cluster.open(await encodeLink({ scenario, step: 60, region: 1, view: { name: 'cluster' } }, presetScenario));
  await openPanel(page);
  await page.getByRole('textbox', { name: 'Split region 1 at key' }).fill('g');
  await page.keyboard.press('Enter');
  await cluster.settled();
  await cluster.faster();
  await transport(page).play.click();
  await expect(region(page, /^Region 3, keys from g, before m, leader: node 1$/)).toBeVisible();
  await cluster.pause();
  await region(page, /^Region 3/).click();
  await expect(cluster.node(1)).toHaveAccessibleName(/^Node 1, leader, term 6, /);
  await cluster.inTimeMenu('Undo');
  await cluster.settled();
  await expect(region(page, /./)).toHaveCount(2);
  await expect(cluster.button('Follow all regions')).toHaveCount(0);
  // Another way for the heartbeats of all regions.
  const heartbeats = page.getByRole('region', { name: 'Heartbeats', exact: true });
  await expect(heartbeats).toContainText(/All nodes, last second: \d+ messages in \d+ packets\./);
  await heartbeats.getByRole('combobox').selectOption('collected');
  await cluster.settled();
  await expect(heartbeats).toContainText('Heartbeats are queued');
});

/** `press`: by keyboard or by touch. */
async function leadSplitAndMove(page: Page, cluster: ClusterPage, press: (what: Locator) => Promise<void>): Promise<void> {
  await cluster.open('#region-epochs?step=62&region=1&view=cluster');
  await press(cluster.node(2));
  await press(page.getByRole('tab', { name: 'Inspector' }));
  await press(cluster.button('Node actions'));
  await press(page.getByRole('menuitem', { name: 'Transfer leadership here' }));
  await cluster.settled();
  for (const key of '+++') await page.keyboard.press(key);
  await press(transport(cluster.page).play);
  await expect(region(page, /^Region 1, keys before t, leader: node 2$/)).toBeVisible();
  await openPanel(page, press);
  await page.getByRole('textbox', { name: 'Split region 1 at key' }).fill('g');
  await press(cluster.button('Split'));
  const steps = page.getByRole('region', { name: 'Move a replica of region 1' });
  await press(steps.getByRole('button', { name: 'Add node 4 as a learner' }));
  for (const step of ['Promote node 4, demote node 3', 'Leave joint consensus', 'Remove node 3'])
    await press(steps.getByRole('button', { name: step }));
  await expect(page.getByRole('img', { name: 'Region 1 on node 3: replica removed (tombstone)' })).toBeVisible();
  await expect(region(page, /^Region 3, keys from g, before t, leader: node 2$/)).toBeVisible();
}

test('by keyboard a region is led elsewhere, split, and has a member moved step by step', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await leadSplitAndMove(page, cluster, (what) => what.press('Enter'));
  await expect(cluster.node(3)).toHaveAccessibleName(/not a member/);
});

test('placement tells what it does and why, and why it does no more; a person can have a node emptied', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#machine-gone?step=1175');
  await openPanel(page);
  await page.locator('summary', { hasText: /^Placement/ }).click();
  const placement = page.getByRole('region', { name: 'Placement', exact: true });
  await expect(placement.getByRole('listitem').filter({ hasText: 'r1: node 2 → node 4' })).toContainText(
    'Node 2 had not reported for 6 s.',
  );
  await expect(placement).toContainText('2 operators are running, which is the limit.');
  await expect(overview(page).getByRole('button', { name: 'Region 1 on node 2: down, term 6, applied 5, leaving' })).toBeVisible();
  await page.getByText('Writes, disks and connections').click();
  await expect(page.getByRole('region', { name: 'Writes by key and time' }).getByRole('img')).toBeVisible();
  await expectNoViolation(page, ['light', 'dark', 'high contrast'], 'placement');
  await placement.getByRole('checkbox', { name: 'Drain node 3' }).click();
  await cluster.settled();
  await expect(placement.getByRole('checkbox', { name: 'Drain node 3' })).toBeChecked();

  await cluster.open('#region-zones?step=60&region=1&view=cluster');
  await expect(cluster.node(2)).toHaveAccessibleName(/^Node 2, not a member, zone 1, /);
  await expect(cluster.node(2).getByText('zone 1', { exact: true })).toBeVisible();
  await expect(cluster.node(3).getByText('follower', { exact: true })).toBeVisible();
  await expect(cluster.node(3).getByText('zone 2', { exact: true })).toBeVisible();
});

test('a click in the Regions view opens that group, and the key bar leads back', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#two-regions?step=60&region=1', 'learn');
  await expect(segment(page, /^Region 1/)).toHaveAttribute('aria-current', 'true');
  await expectNoViolation(page, ['light', 'dark', 'high contrast'], 'Regions view');
  await overview(page)
    .getByRole('button', { name: /^Region 2 on node 3: leader/ })
    .click();
  await expect(overview(page)).toHaveCount(0);
  await expect(region(page, /^Region 2/)).toBeChecked();
  await expect(cluster.node(3)).toHaveAccessibleName(/^Node 3, leader, /);
  await cluster.button('All regions').click();
  await expect(segment(page, /^Region 2/)).toHaveAttribute('aria-current', 'true');
  await segment(page, /^Region 1/).press('Enter');
  await expect(cluster.node(1)).toHaveAccessibleName(/^Node 1, leader, /);
});

test('a link shows the region of its scene, and the client has the same outcome in another region', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#region-epochs?step=171', 'learn');
  await expect(segment(page, /^Region 3/)).toHaveAttribute('aria-current', 'true');
  await segment(page, /^Region 1/).click();
  await expect(segment(page, /^Region 1/)).toHaveAttribute('aria-current', 'true');
  await expect(overview(page)).toContainText('put m=1 → ok');
  await cluster.button('Follow all regions').click();
  await expect(segment(page, /^Region 3/)).toHaveAttribute('aria-current', 'true');
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('a region is chosen, led elsewhere, split and moved by touch', async ({ page }) => {
    const cluster = new ClusterPage(page);
    await cluster.open(LED, 'remembered');
    await region(page, /^Region 2/).tap();
    await expect(cluster.node(3)).toHaveAccessibleName(/^Node 3, leader, /);
    await openPanel(page, (what) => what.tap());
    await page.getByRole('button', { name: /^r1 / }).tap();
    await expect(cluster.node(1)).toHaveAccessibleName(/^Node 1, leader, /);
    await leadSplitAndMove(page, cluster, (what) => what.tap());
  });
});

test('the Move form finds a half-done move again after a reload', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#region-epochs?step=62&region=1&view=cluster');
  await cluster.faster();
  await openPanel(page);
  await cluster.button('Add node 4 as a learner').click();
  if (await transport(page).play.isVisible()) await transport(page).play.click();
  await expect(cluster.button('Promote node 4, demote node 3')).toBeEnabled();
  await cluster.pause();
  await page.reload();
  await cluster.settled();
  if (!(await page.getByRole('region', { name: 'Move a replica of region 1' }).isVisible())) await openPanel(page);
  await expect(cluster.button('Promote node 4, demote node 3')).toBeEnabled();
});
