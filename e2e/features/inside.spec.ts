/** Looking into nodes: in by mouse, keyboard and touch, along a write through all of its steps, and out again on the same moment. */
import { expectNoViolation } from '../support/axe.ts';
import { ClusterPage } from '../support/cluster-page.ts';
import { header, learn } from '../support/controls.ts';
import { momentOfPreset } from '../support/moments.ts';
import { expect, type Page, test } from '../support/test.ts';

const inside = (page: Page, node: number | string = '\\d') => page.getByRole('region', { name: new RegExp(`^Inside node ${node}, `) });
const steps = (page: Page) => page.getByRole('region', { name: 'Steps inside the node' });
const narration = (page: Page) => page.locator('[data-part="sentence"]');
/** The moment of the write, seen from outside: the preset itself opens inside the leader. */
const written = async () => `${await momentOfPreset('inside-write', ({ calls }) => calls.length > 0)}&view=cluster`;

test('a write is followed through thirteen steps on three nodes, and told in words; out is where one came in', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open(await written(), 'learn');
  const leader = await cluster.leaderId();
  const [frame, hash] = [await cluster.frame(), await cluster.hash()];
  await cluster.node(leader).dblclick();
  await expect(inside(page, leader)).toBeVisible();
  await expect(steps(page)).toContainText('Step 1 of 13');
  await cluster.show('text');
  const text = page.getByRole('article', { name: 'State as text' }).getByRole('region', { name: 'Inside node' });
  await expect(text.getByRole('listitem')).toHaveCount(7);
  // The arrows would go from tab to tab.
  await inside(page).focus();

  const seen: string[] = [];
  for (let press = 0; press < 40; press += 1) {
    await expect(steps(page)).toContainText(/Step \d+[a-z]? of 13/);
    const what = await narration(page).getByRole('heading').textContent();
    const [, step] = /Step (\d+[a-z]?) of 13/.exec((await steps(page).textContent()) ?? '') ?? [];
    const [, node] = /node (\d)/.exec((await inside(page).getAttribute('aria-label')) ?? '') ?? [];
    seen.push(`${step} ${node} ${what}`);
    await expect(narration(page).getByRole('status')).toContainText(what);
    await expect(narration(page).getByText(`Inside node ${node}`)).toBeVisible();
    await expect(narration(page)).not.toContainText(/Scene \d/);
    if (step === '13d') break;
    await page.keyboard.press('ArrowRight');
    await expect(narration(page).getByRole('heading')).not.toHaveText(what ?? '');
    await cluster.settled();
  }
  const told = seen.map((each) => each.split(' ').slice(0, 2).join(' '));
  expect(told.join(', ')).toBe(
    '1 3, 2 3, 3 3, 4 3, 5a 3, 5b 3, 5c 3, 5d 3, 5e 3, 6 1, 7 1, 8 1, 9a 1, 9b 1, 9c 1, 9d 1, 10 3, 11 3, 12 3, 13a 3, 13b 3, 13c 1, 13d 1',
  );
  expect(seen.find((each) => each.startsWith('5e'))).toContain('Advance');
  expect(seen).toContain('5a 3 Node 3: The messages are sent first.');
  // At a scene, its name stays the headline.
  expect(seen).toContain('9d 1 The follower syncs, then replies');

  // The first step again, and out.
  await steps(page).getByRole('button', { name: 'Step 1 of 13' }).click();
  await expect(inside(page, leader)).toBeVisible();
  await expectNoViolation(page, ['light', 'dark'], 'inside a node', '[data-part="middle"]');
  await page.keyboard.press('Escape');
  await expect(inside(page)).toHaveCount(0);
  expect([await cluster.frame(), await cluster.hash()]).toEqual([frame, hash]);

  // By keyboard alone, and with the wheel.
  await page.keyboard.press('i');
  await expect(inside(page)).toBeVisible();
  await page.keyboard.press('i');
  await expect(inside(page)).toHaveCount(0);
  // The wheel leaves a node that the user opened. The leader's inside is the preset's own view.
  const follower = (leader % 3) + 1;
  await cluster.node(follower).focus();
  await page.keyboard.press('Enter');
  await page.keyboard.press('Enter');
  await expect(inside(page, follower)).toBeVisible();
  await inside(page).hover();
  await page.mouse.wheel(0, 200);
  await expect(inside(page)).toHaveCount(0);
  expect(await cluster.frame()).toBe(frame);
});

test('a lesson leads into nodes, and out again where one of them is the answer', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./?lesson=lessons/12b-inside-a-write');
  const lesson = learn(page).lesson;
  await expect(lesson).toContainText('The next steps look inside the leader.');
  await learn(lesson).start.press('Enter');
  await expect(inside(page, 3)).toBeVisible();
  for (const step of [1, 2, 3, 4, 5]) {
    await expect(lesson.getByRole('status')).toContainText(`Step ${step} of 13 `);
    await page.keyboard.press('ArrowRight');
  }
  await lesson.getByRole('button', { name: 'The leader' }).click();
  await expect(lesson).toContainText('Correct. The leader’s fsync has completed');
  await expect(inside(page)).toHaveCount(0);
  await page.keyboard.press('ArrowRight');
  await expect(lesson).toContainText('AppendEntries has reached node 1.');
  await page.keyboard.press('ArrowRight');
  await expect(inside(page, 1)).toBeVisible();
  // The lesson tells it, and nothing else does.
  await expect(steps(page)).toHaveCount(0);
});

test('a preset opens inside its node with the scene’s text and start button, and a button opens the source', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#inside-write', 'learn');
  await expect(steps(page)).toContainText('Step 1 of 13');
  await expect(narration(page).getByRole('heading')).toHaveText('The leader receives a write');
  await expect(learn(page).start).toBeVisible();
  const [label, diskRow] = await Promise.all(
    ['power failure', 'On disk'].map((text) => inside(page).locator('svg').getByText(text).boundingBox()),
  );
  expect((label?.y ?? Number.NaN) + (label?.height ?? 0)).toBeLessThan(diskRow?.y ?? 0);
  await inside(page, 3).getByRole('button', { name: 'Source' }).click();
  await expect(page.getByRole('region', { name: 'Location in the source code' })).toBeVisible();
  await expect(inside(page, 3)).toBeVisible();
});

test('in Present a scene shows the outcome of its event, and the step’s controls are under the picture', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await new ClusterPage(page).open('#inside-snapshot', 'learn');
  await page.keyboard.press('p');
  await expect(header(page).share).toBeHidden();
  await expect(page.getByText('Too far behind', { exact: true })).toBeVisible();
  await page.keyboard.press('ArrowRight');
  await expect(steps(page).locator('[aria-current]')).toHaveAttribute('aria-label', /A message is sent to node 3/);
  await expect(page.locator('[data-part="ring"]')).toBeHidden();
  const [picture, caption] = await Promise.all([inside(page).getByRole('group').first().boundingBox(), steps(page).boundingBox()]);
  expect((picture?.y ?? Number.NaN) + (picture?.height ?? 0)).toBeLessThanOrEqual((caption?.y ?? 0) + 1);
  await expect(steps(page)).toBeInViewport({ ratio: 0.99 });
  await expect(inside(page).getByRole('button', { name: 'Source' })).toBeHidden();
});

test('the palette opens the substep of one of etcd’s names, and the Text view and the live region follow the view', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#torn-entry', 'learn');
  await cluster.show('text');
  const text = page.getByRole('article', { name: 'State as text' });
  await expect(text).toContainText('Up to here: synced');
  await expect(narration(page).getByRole('status')).toContainText('Certain to survive a power failure');
  for (const [typed, expected] of [
    ['Scenario: Two regions', /Region 2.*node 3/],
    ['mvcc', /Revision 6: put price = 5/],
    ['HardState', /HardState term 1, vote 1, commit 0 \(waits\)/],
  ] as const) {
    await page.keyboard.press('Control+k');
    await page.getByRole('dialog').getByRole('combobox').fill(typed);
    await page.keyboard.press('Enter');
    await expect(text.getByRole('listitem').filter({ hasText: 'Marks in the picture' })).toContainText(expected);
  }
  await expect(inside(page, 1).locator('[data-field="HardState"]')).toContainText('term 1, vote 1, commit 0');
  await expect(inside(page, 1).locator('[data-channel][data-lit="true"]')).toHaveAttribute('data-channel', 'readyc');
});

test('a link opens a substep, an arriving message points inward, and the step buttons stand still', async ({ page }) => {
  await new ClusterPage(page).open('#inside-election?step=6&view=inside:2&substep=2', 'learn');
  await expect(steps(page)).toContainText('Substep 2 of 5');
  const back = steps(page).getByRole('button', { name: 'Previous step' });
  const box = await back.boundingBox();
  await back.click();
  await expect(inside(page).locator('[data-kind="vote"] > path')).toHaveAttribute('transform', 'scale(-1 1)');
  await back.click();
  await expect(steps(page)).not.toContainText('of 5');
  expect(await back.boundingBox()).toEqual(box);
});

test('the palette finds a function of the source, and a reload and Back keep the substep', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#inside-election?step=6&view=inside:2&substep=2', 'learn');
  await steps(page).getByRole('button', { name: 'Next step' }).click();
  await expect(page).toHaveURL(/substep=3/);
  await page.reload();
  await expect(steps(page)).toContainText('Substep 3 of 5');
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill('publishEntries');
  await expect(page.getByRole('dialog').getByRole('option').first()).toContainText('publishEntries → commitC');
  await page.keyboard.press('Enter');
  await expect(inside(page, 1).locator('[data-channel="commitC"]')).toHaveAttribute('data-lit', 'true');
  await expect(page).toHaveURL(/#inside-raftexample/);
  await page.goBack();
  await expect(steps(page)).toContainText('Substep 3 of 5');
});

test('a small phone shows the whole node, from its tab to the row of its WAL', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  for (const address of ['#inside-write', '#inside-restart?step=108']) {
    await new ClusterPage(page).open(address, 'learn');
    await expect(inside(page).locator('rect[data-inside-node]')).toBeInViewport({ ratio: 0.99 });
    await expect(inside(page).locator('svg').getByText('On disk', { exact: true })).toBeInViewport({ ratio: 0.99 });
  }
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('two taps or two fingers lead in, buttons from step to step, and a button or two fingers out', async ({ page }) => {
    const cluster = new ClusterPage(page);
    await cluster.open(await written(), 'learn');
    const leader = await cluster.leaderId();
    const frame = await cluster.frame();
    const { x, y, width, height } = (await cluster.node(leader).boundingBox()) ?? { x: 0, y: 0, width: 0, height: 0 };
    const middle = { x: x + width / 2, y: y + height / 2 };
    // Two that come too late after each other are two single ones: then again, as people do.
    await expect(async () => {
      await page.touchscreen.tap(middle.x, middle.y);
      await page.touchscreen.tap(middle.x, middle.y);
      await expect(inside(page, leader)).toBeVisible({ timeout: 1_000 });
    }).toPass();
    await expect(steps(page)).toContainText('Step 1 of 13');
    await steps(page).getByRole('button', { name: 'Next step' }).tap();
    await expect(steps(page)).toContainText('Step 2 of 13');
    await page.getByRole('button', { name: 'All nodes' }).tap();
    await expect(inside(page)).toHaveCount(0);

    const fingers = await page.context().newCDPSession(page);
    const pinch = async (from: number, to: number) => {
      const touchPoints = (apart: number) => [-apart, apart].map((by) => ({ x: middle.x + by, y: middle.y }));
      await fingers.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: touchPoints(from) });
      for (const part of [0.25, 0.5, 0.75, 1])
        await fingers.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: touchPoints(from + (to - from) * part) });
      await fingers.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    };
    await pinch(12, 50);
    await expect(inside(page, leader)).toBeVisible();
    await pinch(50, 12);
    await expect(inside(page)).toHaveCount(0);
    expect(await cluster.frame()).toBe(frame);
  });
});

test('beside a panel on a narrow slide, no part of the picture gets a negative width', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=60&view=inside:4&screen=present', 'learn');
  await expect(inside(page, 4)).toBeVisible();
  await cluster.partition('Partition groups');
  await expect(page.getByRole('tabpanel', { name: 'Partition groups' })).toBeVisible();
  await page.evaluate(() => new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn))));
  expect(await page.locator('rect[width^="-"]').count()).toBe(0);
});

test('on a phone, a crashed node shows the commit index that it will restart with', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await new ClusterPage(page).open('#inside-restart?step=108', 'learn');
  await expect(inside(page, 3).getByText('Saved on disk: term 1, vote 2, commit 5')).toBeInViewport({ ratio: 1 });
});
