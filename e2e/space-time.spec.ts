/** The Space-time view as a stage: what it shows, how it fits, and what can be done in it. */

import { diagramFaults } from '#testkit/ui/stage/fit/diagram-faults';
import { expectNoViolation } from './support/axe.ts';
import { ClusterPage } from './support/cluster-page.ts';
import { learn } from './support/controls.ts';
import { expect, type Locator, type Page, test } from './support/test.ts';

class SpaceTimePage extends ClusterPage {
  get diagram(): Locator {
    return this.page.getByRole('region', { name: 'Space-time diagram' });
  }

  part(name: string | RegExp): Locator {
    return this.diagram.getByRole('button', { name });
  }
}

async function openDiagram(page: Page, fragment: string): Promise<SpaceTimePage> {
  const cluster = new SpaceTimePage(page);
  await cluster.open(`${fragment}&view=space-time`, 'learn');
  await expect(cluster.part(/^Lane of node/).first()).toBeVisible();
  return cluster;
}

const FIGURE_8 = '#paper-figure-8?step=98';
const STANDS = /^Step \d+, node \d: candidate/;
const WINS = /^Step \d+, node \d: leader/;

test('a click on an event goes to its step, where the diagram then ends', async ({ page }) => {
  const cluster = await openDiagram(page, '#log-replication?step=75');
  const step = Number(await cluster.part(WINS).getAttribute('data-step'));
  await expect(cluster.part(/responds x=7 ok$/)).toBeVisible();
  await cluster.part(WINS).click();
  await expect(cluster.root).toHaveAttribute('data-frame', `${step}`);
  await expect(cluster.part(WINS)).toHaveAttribute('aria-current', 'step');
  await expect(cluster.diagram).not.toContainText('x=7');
});

test('Why? lights the chain of causes', async ({ page }) => {
  const cluster = await openDiagram(page, '#log-replication?step=75');
  await cluster.part(WINS).click();
  await page.keyboard.press('w');
  const lit = cluster.diagram.locator('[data-lit="true"]');
  const names = () => lit.evaluateAll((parts) => parts.map((part) => part.getAttribute('data-tip')).join('\n'));
  await expect.poll(names).toMatch(/^RequestVote from.*\nRequestVote reply, granted.*\n.*candidate.*\n.*granted\n.*leader.*$/);
  await expectNoViolation(page, ['light', 'dark'], 'causes lit', '[data-part="space-time"]');
});

test('the arrow keys move between events, and Enter goes to one', async ({ page }) => {
  const cluster = await openDiagram(page, '#log-replication?step=75');
  await cluster.part(WINS).focus();
  await page.keyboard.press('ArrowLeft');
  await expect(cluster.part(STANDS)).toBeFocused();
  await page.keyboard.press('ArrowUp');
  await expect(cluster.part(/^Step \d+, node 1: follower, term 1; granted/)).toBeFocused();
  expect(await cluster.frame()).toBe(75);
  await page.keyboard.press('Enter');
  await expect(cluster.diagram.locator('[data-event]:focus')).toHaveAttribute('aria-current', 'step');
});

test('a band opens on a click and folds again, and True time draws the heartbeats', async ({ page }) => {
  const cluster = await openDiagram(page, FIGURE_8);
  const band = cluster.part(/^Open: heartbeats, \d+ ms$/);
  const arrows = cluster.diagram.locator('[data-arrow][data-step^="9"]:not([data-step="9"])');
  await expect(arrows).toHaveCount(0);
  await band.click();
  await expect(arrows.first()).toBeAttached();
  await cluster.part('Fold').click();
  await expect(band).toBeVisible();
  await cluster.part('True time').click();
  await expect(cluster.diagram.getByText('300 ms', { exact: true })).toBeVisible();
  await expect(arrows.first()).toBeAttached();
});

test('in Manual, an election is drawn by playing it in the diagram, and its columns stay in place', async ({ page }) => {
  const cluster = await openDiagram(page, '#you-are-the-network?step=6');
  await cluster.part(/^Lane of node 2/).click();
  await page.getByRole('button', { name: /^Time out: / }).click();
  await expect(cluster.part(/^RequestVote from node 2 to node \d, waiting$/)).toHaveCount(4);
  const place = (await cluster.part(STANDS).boundingBox())?.x;
  await cluster.part('RequestVote from node 2 to node 5, waiting').click({ button: 'right' });
  await page.getByRole('menuitem', { name: /^Drop/ }).click();
  await expect(cluster.part(/^RequestVote from node 2 to node [134], waiting$/)).toHaveCount(3);
  await expect(cluster.part('RequestVote from node 2 to node 5, waiting')).toHaveCount(0);
  for (const id of [1, 3]) {
    await cluster.part(`RequestVote from node 2 to node ${id}, waiting`).click();
    await cluster.part(`RequestVote reply, granted from node ${id} to node 2, waiting`).click();
  }
  await expect(cluster.part(/node 2: leader, term 1/)).toBeVisible();
  expect((await cluster.part(STANDS).boundingBox())?.x).toBeCloseTo(place ?? 0, -1);
});

for (const screen of ['the laboratory', 'Present']) {
  test(`in ${screen}, an outcome is shown as a diagram`, async ({ page }) => {
    const cluster = new SpaceTimePage(page);
    await cluster.open('#calm-election?step=60', 'learn');
    await cluster.button('Crash the leader').click();
    await expect(page.getByRole('button', { name: /^Node \d, crashed/ })).toBeVisible();
    if (screen === 'Present') await page.keyboard.press('p');
    await page.keyboard.press('u');
    for (const name of [screen === 'Present' ? 'Summary' : 'All scenes', 'Diagram']) await cluster.button(name).click();
    await expect(cluster.part(/: crashed$/)).toBeInViewport();
    await expect(cluster.part(/: leader, term 2/)).toBeInViewport();
  });
}

test('the Text view lists the diagram', async ({ page }) => {
  await page.goto(`./?tab=text&view=space-time${FIGURE_8}`);
  await expect(
    page
      .getByRole('listitem')
      .filter({ hasText: /node 1: stores entry 2 of term 3 \(x=3\); loses entry 2 of term 2/ })
      .last(),
  ).toBeVisible();
});

const PLACES = [
  { name: 'under the ring', size: { width: 1366, height: 768 }, query: '?layout=debug', isDown: false },
  { name: 'a phone', size: { width: 390, height: 664 }, query: '?view=space-time', isDown: true },
  { name: 'an embed', size: { width: 640, height: 480 }, query: '?embed&view=space-time', isDown: false },
] as const;

test('in a small box the diagram scrolls, and shows all lanes and the latest events', async ({ page, firstVisit }) => {
  for (const { name, size, query, isDown } of PLACES) {
    await firstVisit(name, async () => {
      await page.setViewportSize(size);
      await page.goto(`./${query}#paper-figure-8?step=72`);
      const cluster = new SpaceTimePage(page);
      await expect(cluster.part(/node 4: stores entry 2 of term 3/)).toBeInViewport();
      await expect(cluster.part(/^Lane of node 5/)).toBeInViewport();
      await expect(cluster.diagram.locator('[data-down]')).toHaveAttribute('data-down', `${isDown}`);
      await expect.poll(() => cluster.diagram.evaluate(diagramFaults)).toEqual([]);
      await cluster.diagram.locator('[data-fits="false"]').hover();
      await page.mouse.wheel(0, -5_000);
      await expect(cluster.part(/gets the request put x=2/)).toBeInViewport();
    });
  }
});

test('while a lesson asks a question, the diagram does not show its answer', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const cluster = new SpaceTimePage(page);
  await page.goto('./?lesson=lessons/02-election&view=space-time');
  await expect(learn(page).lesson).toContainText('Which node will time out first?');
  await expect(cluster.part(/^Lane of node \d/)).toHaveCount(5);
  await expect(cluster.part(STANDS)).toHaveCount(0);
  await cluster.part(/^Lane of node 3/).click();
  await expect(cluster.part(/^Step \d+, node 3: candidate/)).toBeVisible();
});

test('on a phone, the switch covers no event', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('./?view=space-time#paper-figure-8?step=72');
  const { diagram } = new SpaceTimePage(page);
  const lanes = await diagram.locator('[data-fits="false"]').boundingBox();
  const button = await diagram.getByRole('button', { name: 'True time' }).boundingBox();
  expect(button.y).toBeGreaterThanOrEqual(lanes.y + lanes.height);
});
