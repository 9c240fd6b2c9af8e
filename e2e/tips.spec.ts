/** Every mark, code and letter of the picture says what it means: to the pointer, to a finger and to the keyboard. */

import { sampleOf } from '#testkit/sample';
import { ClusterPage } from './support/cluster-page.ts';
import { transport } from './support/controls.ts';
import { clusterOf, momentOf, momentOfPreset, twoLeadersApart, votesFly } from './support/moments.ts';
import { expect, type Page, test } from './support/test.ts';

const tip = (page: Page) => page.getByRole('tooltip');

/** What is written or drawn in the picture and in the logs, each with the middle of it; not what lies under something else. */
function marksOf(page: Page): Promise<readonly { readonly x: number; readonly y: number; readonly says: string }[]> {
  return page.evaluate(() => {
    const drawn =
      'section[aria-label="Cluster"] > svg :is(text, [data-mark], [data-tip]), section[aria-label="Logs"] :is([role="gridcell"], [data-mark], li), #transport [data-type]';
    return [...document.querySelectorAll(drawn)].flatMap((element) => {
      const { x, y, width, height } = element.getBoundingClientRect();
      const ring = element instanceof SVGCircleElement && getComputedStyle(element).fill === 'none';
      // Of a ring its stroke, of anything else its middle.
      const at = ring ? { x: x + width / 2, y: y + 4 } : { x: x + width / 2, y: y + height / 2 };
      const top = document.elementFromPoint(at.x, at.y);
      const isSeen = width > 0 && element.checkVisibility({ opacityProperty: true, visibilityProperty: true }) && top !== null;
      const words = element.textContent?.trim() ?? '';
      const isOwn = isSeen && (element.contains(top) || top.contains(element) || top.parentElement === element.parentElement);
      return isOwn && (words !== '' || element.hasAttribute('data-mark')) ? [{ ...at, says: `${element.tagName} ${words}` }] : [];
    });
  });
}

test('whatever is written or drawn at a busy moment answers to the pointer with a sentence', async ({ page }) => {
  // Messages stand where they stand from the beginning, without coming out of their nodes.
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const cluster = new ClusterPage(page);
  const moments = [
    await momentOfPreset('calm-election', votesFly),
    await momentOfPreset('minority-partition', twoLeadersApart),
    await momentOf(
      { ...clusterOf(5), cluster: { ...clusterOf(5).cluster, checkQuorum: true } },
      ({ flights, nodes }) => flights.length > 3 && nodes.some(({ commit }) => commit > 0),
    ),
  ];
  for (const moment of moments) {
    await cluster.open(moment);
    const marks = await marksOf(page);
    expect(marks.length).toBeGreaterThan(25);
    const silent: string[] = [];
    for (const { x, y, says } of sampleOf(marks, 3)) {
      await page.mouse.move(x, y);
      const answer = await tip(page)
        .textContent({ timeout: 2_000 })
        .catch(() => '');
      if (!/\S{2}/.test(answer ?? '')) silent.push(`${says} at ${Math.round(x)}, ${Math.round(y)}`);
    }
    expect(silent, moment).toEqual([]);
  }
});

test('a tip lies beside what it explains, follows it, and goes with Escape', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open(await momentOfPreset('calm-election', votesFly));
  const message = page.getByRole('button', { name: /^RequestVote from/ }).first();
  await message.hover();
  await expect(tip(page)).toContainText(/^RequestVote from node \d to node \d.*\.$/);
  const [own, of] = [await tip(page).boundingBox(), await message.boundingBox()];
  if (own === null || of === null) throw new Error('not drawn');
  expect(own.y + own.height <= of.y || own.y >= of.y + of.height).toBe(true);
  await page.keyboard.press('Escape');
  await expect(tip(page)).toHaveCount(0);
});

test('the keyboard asks too: a node in focus, a cell that the arrows have come to, a message that was chosen', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#minority-partition?step=90');
  // Tips come right after the first picture.
  await expect(async () => {
    await cluster.node(1).focus();
    await page.keyboard.press('ArrowRight');
    await expect(tip(page)).toContainText('Node 2: leader', { timeout: 1_000 });
  }).toPass();
  await page.getByRole('grid').focus();
  await page.keyboard.press('ArrowRight');
  await expect(tip(page)).toContainText(/^Entry \d, term \d/);
  await page.keyboard.press('j');
  await expect(tip(page)).toContainText(/from node \d to node \d/);
});

test.describe('a finger', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('asks by touching, and the next touch elsewhere takes the answer away', async ({ page }) => {
    const cluster = new ClusterPage(page);
    await cluster.open('#minority-partition?step=90', 'remembered');
    await cluster.show('legend');
    await page
      .getByRole('listitem')
      .filter({ hasText: /^on disk/ })
      .locator('[data-mark]')
      .tap();
    await expect(tip(page)).toContainText(/^on disk.*survives a crash/);
    await page.locator('[data-message]').first().tap();
    await expect(cluster.button('Drop')).toBeVisible();
    await expect(tip(page)).toHaveCount(0);
    // The message's actions cover its sender, node 5.
    await cluster.tapNode(3);
    // The node's actions take the place of its tooltip.
    await expect(page.getByRole('group', { name: 'Node 3' })).toBeVisible();
    await expect(tip(page)).toBeHidden();
    await transport(page).step.tap();
    await expect(page.getByRole('group', { name: 'Node 3' })).toHaveCount(0);
  });

  test('learns what the triangle is from the cell that it points at', async ({ page }) => {
    await new ClusterPage(page).open('#leader-crash?step=116', 'remembered');
    const row = page.locator('[role="row"][data-of="3"]');
    // Tips come right after the first picture.
    await expect(async () => {
      await row.getByRole('gridcell', { name: 'Entry 4, missing' }).tap();
      await expect(tip(page)).toContainText('The triangle is the leader’s nextIndex', { timeout: 1_000 });
    }).toPass();
    await row.getByRole('gridcell', { name: 'Entry 3, missing' }).tap();
    await expect(tip(page)).toHaveText('Entry 3, missing');
  });
});

test('in a comparison, one tooltip describes the run under the pointer', async ({ page }) => {
  await new ClusterPage(page).open('#rule-one-vote', 'learn');
  for (const [side, role] of [/candidate/i, /leader/i].entries()) {
    await page
      .locator(`div[data-side="${side}"] [data-mark="node"][data-node="3"]`)
      .getByText('3', { exact: true })
      .first()
      .hover({ force: true });
    await expect(tip(page)).toHaveCount(1);
    await expect(tip(page)).toContainText(role);
  }
});

test('a picture that appears under a resting pointer opens no tooltip until the pointer moves', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await new ClusterPage(page).open('#rule-one-vote', 'learn');
  const node = page.locator('div[data-side="0"] [data-mark="node"][data-node="1"]');
  const headline = page.locator('[data-part="compared-words"] h2');
  const { x, y } = await node.getByText('1', { exact: true }).first().boundingBox();
  await page.getByRole('button', { name: 'From the start' }).click();
  await expect(headline).toContainText('Node 1 has won');
  await page.mouse.move(x, y);
  for (const next of ['Should node 2', 'votes once']) {
    await page.keyboard.press('ArrowRight');
    await expect(headline).toContainText(next);
  }
  await expect(node.and(page.locator(':hover'))).toBeVisible();
  await expect(page.locator('#tip')).toHaveCount(0);
  await page.mouse.move(x + 1, y + 1);
  await expect(tip(page)).toBeVisible();
});
