/** A run that a user has made tells its own story, and so does its link. */
import { DEMONSTRATION } from '../../src/ui/playback/narration/scenes/demonstrations.testkit.ts';
import { ClusterPage } from '../support/cluster-page.ts';
import { dialogs, scenarioNamed, transport } from '../support/controls.ts';
import { expect, test } from '../support/test.ts';

const PLAYED = { timeout: 60_000 };
/** Its last scene has a headline and four sentences. */
const LONG_SCENE =
  '#v1/tZLBasMwDIZfxehsxpIm0Pq2tdsTDHYIObipmpg6VrDVjlLy7lMztp5KB-tuQtb__T-STxDAQPmg3jpUFPxRNRQCNowbFWiDqrNJWZXYelSeWtCQwGQaGjAnYNfs0rt1_Epx5dIODMc9arC-pei464U92AGjyFp3QPGqTuDtGr28PEkXA0eHaeozRhFkY62_Sw0HYgTzKH7U946nckMfAtpan3DUF9zzFZz-M3n5b-TVfVfwct-g9SinFFBVngHHAadzRnbsKJxPGmk_nJ2qWa2rTOe60GUtqmw-XxSLqfcjbPYskm0k8c4lBIEpNKyJu69fM94cL385XlwZn-XFRdCh9Tfy1OMn?step=455';
const listOf = (page) => page.getByRole('navigation', { name: 'Scenes' });
const headlineOf = (page) => transport(page).narration.getByRole('heading');

test('a received link opens at its last scene, lists the others, and replays them', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open(DEMONSTRATION, 'learn');
  await expect(scenarioNamed(page, 'Leader election (changed)')).toBeVisible();
  await expect(headlineOf(page)).toHaveText('Node 1 has taken over, and x=9 survives.');
  await cluster.button('All scenes').click();
  await listOf(page)
    .getByRole('button', { name: /Heal the network/ })
    .click();
  await expect(headlineOf(page)).toHaveText('Node 3 has stepped down, and x=8 was discarded.');
  await page.keyboard.press('End');
  await cluster.button('Replay').click();
  await expect(listOf(page)).not.toContainText('discarded');
  await expect(listOf(page)).toContainText('x=7 is committed.', PLAYED);
});

test('a link with a title opens before the first command, and Next scene leads on', { tag: '@long' }, async ({ page, context }) => {
  const title = '<b>Lecture 5</b> & faults';
  const sender = new ClusterPage(page);
  await sender.open(DEMONSTRATION, 'learn');
  await sender.button('Share').click();
  await page.getByLabel(/^Title/).pressSequentially(title);
  await page.getByLabel('before my first command').check();
  await expect(dialogs(page).link).toHaveValue(/faults&step=\d{1,3}$/);
  const student = await context.newPage();
  await student.goto(await dialogs(page).link.inputValue());
  await expect(scenarioNamed(student, title)).toBeVisible();
  await new ClusterPage(student).button('Next scene').click();
  await expect(headlineOf(student)).toHaveText('x=7 is committed.', PLAYED);
  await student.reload();
  await expect(scenarioNamed(student, title)).toBeVisible();
});

test('on a phone, the scene’s number opens the list', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const cluster = new ClusterPage(page);
  await cluster.open(DEMONSTRATION, 'learn');
  await expect(cluster.button('Replay')).toBeInViewport({ ratio: 1 });
  expect((await cluster.button('Scene 9/9').boundingBox()).height).toBeGreaterThanOrEqual(44);
  await cluster.button('Scene 9/9').click();
  await expect(listOf(page).getByText(/x=9 survives/)).toBeInViewport();
});

test('on a phone, a long reason takes the line of the user’s own commands, and the picture stays', { tag: '@long' }, async ({ page }) => {
  await page.setViewportSize({ width: 375, height: 664 });
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=60', 'learn');
  const { narration } = transport(page);
  const stage = page.locator('[data-part="stage"]');
  const place = await stage.boundingBox();
  await page.locator('[data-act="write"]').click();
  await expect(headlineOf(page)).toHaveText('x=7 is committed.', PLAYED);
  await expect(narration).toContainText('Write x=7 at node 3');

  await cluster.button(/^More/).click();
  await cluster.button(/^Partition/).click();
  await cluster.button(/leader.*minority/i).click();
  await expect(headlineOf(page)).toHaveText(/has taken over, and x=7 survives/, PLAYED);
  await expect(narration).not.toContainText('Cut off nodes');
  const hiddenHeight = await narration.locator('[data-whole]').evaluate((text) => text.scrollHeight - text.clientHeight);
  expect(hiddenHeight).toBe(0);
  expect(await stage.boundingBox()).toEqual(place);
});

test('on a phone, the caption grows for a long scene, and keeps that room while the user steps', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 664 });
  const cluster = new ClusterPage(page);
  await cluster.open(LONG_SCENE, 'learn');
  const text = transport(page).narration.locator('[data-whole]');
  await expect(text).toContainText('Before that');
  await expect.poll(() => text.evaluate((box) => box.scrollHeight - box.clientHeight)).toBe(0);
  const caption = page.locator('[data-part="head"]');
  const [place, words] = [await caption.boundingBox(), await text.boundingBox()];
  expect(words.y + words.height).toBeLessThanOrEqual(place.y + place.height);
  await page.keyboard.press('Home');
  await expect(text).not.toContainText('Before that');
  expect(await caption.boundingBox()).toEqual(place);
});

test('a built-in scenario lists its scenes, and its table covers the whole run', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#leader-crash?step=178', 'learn');
  await cluster.button(/^Scene \d/).click();
  await page.getByText('Leaders, requests and faults').click();
  await expect(page.locator('[data-part="outcome"]')).toContainText('Node 3 (term 1, crashed)');
  await listOf(page)
    .getByRole('button', { name: /No heartbeats/ })
    .click();
  await expect(headlineOf(page)).toHaveText('No heartbeats');
});
