import { expectNoViolation } from './support/axe.ts';
import { ClusterPage } from './support/cluster-page.ts';
import { expect, type Page, test } from './support/test.ts';

interface Spot {
  readonly x: number;
  readonly y: number;
}

/** The middle of a node's shape on the screen. */
async function middle(cluster: ClusterPage, id: number): Promise<Spot> {
  const box = await cluster.node(id).locator('circle').first().boundingBox();
  if (box === null) throw new Error(`node ${id} is not drawn`);
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

async function stroke(page: Page, spots: readonly Spot[]): Promise<void> {
  const [first, ...rest] = spots;
  if (first === undefined) return;
  await page.mouse.move(first.x, first.y);
  await page.mouse.down();
  for (const { x, y } of rest) await page.mouse.move(x, y, { steps: 5 });
  await page.mouse.up();
}

/** Half the side of a square round a node, pixels. */
const ROUND = 32;

/** With the tool in hand, so that it may begin on whatever lies there. */
async function lasso(cluster: ClusterPage, id: number): Promise<void> {
  await cluster.page.evaluate(() => Promise.allSettled(document.getAnimations().map(({ finished }) => finished)));
  const { x, y } = await middle(cluster, id);
  await cluster.page.keyboard.press('x');
  await stroke(cluster.page, [
    { x: x - ROUND, y: y - ROUND },
    { x: x + ROUND, y: y - ROUND },
    { x: x + ROUND, y: y + ROUND },
    { x: x - ROUND, y: y + ROUND },
    { x: x - ROUND, y: y - ROUND + 10 },
  ]);
  await cluster.settled();
}

/** From over the stage to under it, between nodes 1, 2, 3 and nodes 4, 5. */
async function lineDown(cluster: ClusterPage): Promise<readonly Spot[]> {
  const [top, left, right] = [await middle(cluster, 1), await middle(cluster, 4), await middle(cluster, 3)];
  const x = Math.min((left.x + right.x) / 2, top.x - 12);
  return [
    { x, y: top.y - 40 },
    { x, y: (top.y + left.y) / 2 },
    { x, y: left.y + 50 },
  ];
}

function told(page: Page) {
  return page.getByRole('region', { name: 'What just happened' });
}

function link(page: Page, a: number, b: number) {
  return page.getByRole('button', { name: new RegExp(`^Link between nodes ${a} and ${b}(,|$)`) });
}

test('three lassos make three bands, whose headings say what each side can do', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open();
  await lasso(cluster, 2);
  await expect(told(page)).toContainText('Network partition: {1, 3, 4, 5} and {2}.');
  await lasso(cluster, 5);
  await expect(told(page)).toContainText('Network partition: {1, 3, 4}, {2} and {5}.');
  await expect(page.getByText('3 of 5: can elect and commit')).toBeVisible();
  // A lone node has a band, but no heading.
  await expect(page.locator('[data-mark="wall"]')).toHaveCount(2);
  await expect(page.locator('[data-mark^="group"]')).toHaveCount(1);
  await lasso(cluster, 4);
  await expect(page.getByText('3 of 5: can elect and commit')).toHaveCount(0);
  await expect(page.getByText('2 of 5: cannot commit')).toBeVisible();

  await page.keyboard.press('Shift+X');
  await expect(page.getByText(/of 5: cannot commit/)).toHaveCount(0);
  await page.keyboard.press('Control+z');
  await expect(page.getByText('2 of 5: cannot commit')).toBeVisible();
});

test('a line across the stage cuts what it crosses, in one act that undo takes back and a link brings along', async ({ page, browser }) => {
  const cluster = new ClusterPage(page);
  await cluster.open();
  await cluster.partition('Draw a partition or cut links');
  await expect(page.getByText('Click links to cut or restore them, or draw a loop around nodes.')).toBeVisible();
  await stroke(page, await lineDown(cluster));
  await cluster.settled();
  await expect(told(page)).toContainText('Network partition: {1, 2, 3} and {4, 5}.');
  await expect(told(page)).toContainText('Only nodes 1, 2 and 3 can reach a majority.');
  await expect(link(page, 1, 4)).toHaveAccessibleName('Link between nodes 1 and 4, cut');
  await expect(page.locator('[data-mark="wall"]')).toBeVisible();

  const fragment = await cluster.share();
  await page.keyboard.press('Control+z');
  await expect(link(page, 1, 4)).toHaveAccessibleName('Link between nodes 1 and 4');
  const context = await browser.newContext();
  const other = new ClusterPage(await context.newPage());
  await other.open(fragment);
  await expect(link(other.page, 1, 4)).toHaveAccessibleName('Link between nodes 1 and 4, cut');
  await context.close();
});

test('a one-way line cuts only from its left, and Escape ends drawing', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open();
  await page.keyboard.press('x');
  await cluster.button('One way').click();
  await stroke(page, await lineDown(cluster));
  await expect(told(page)).toContainText('Only the links 1 → 4, 1 → 5, 2 → 4, 2 → 5, 3 → 4 and 3 → 5 are cut.');
  await page.keyboard.press('x');
  await expect(cluster.button('Done')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(cluster.button('Partition')).toHaveAttribute('aria-expanded', 'false');
});

test('with the tool in hand, each click cuts one link, while time and the nodes stand still', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=58', 'learn');
  const places = () => Promise.all([1, 2, 3, 4, 5].map((id) => middle(cluster, id)));
  const before = await places();
  await cluster.partition('Draw a partition or cut links');
  // The first four clicks cut node 2 off, and the fifth connects it to the hub again.
  const clicks = ['1-2', '2-3', '2-4', '2-5', '1-2', '3-4', '3-5', '4-5'];
  for (const [done, ends] of clicks.entries()) {
    const [a, b] = ends.split('-').map((id) => before[Number(id) - 1]);
    await page.mouse.click((a.x + b.x) / 2, (a.y + b.y) / 2);
    await expect.poll(() => cluster.frame()).toBe(59 + done);
    await expect(page.locator('[data-mark="wall"]')).toHaveCount(0);
  }
  expect(await places()).toEqual(before);
  await cluster.button('Done').click();
  await expect(page.locator('svg[aria-description]')).toHaveAccessibleDescription('Only node 1 reaches the others');
  await expect(page.locator('[data-shape="true"] [data-works="true"]')).toHaveCount(4);
  await page.keyboard.press('Control+z');
  await expect(page.locator('[data-shape="true"] [data-works="true"]')).toHaveCount(5);
});

test('the table of groups parts the nodes by keyboard alone, in one act', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open();
  await cluster.show('groups');
  const row = (id: number) => page.getByRole('radiogroup', { name: `Side of node ${id}` });
  const before = await cluster.frame();
  await row(1).focus();
  await page.keyboard.press('ArrowDown');
  await expect(row(2)).toBeFocused();
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('ArrowRight');
  await expect(row(3).getByRole('radio', { name: 'Side C' })).toBeChecked();
  await page.keyboard.press('ArrowLeft');
  await expect(page.getByText('Not applied yet.')).toBeVisible();
  expect(await cluster.frame()).toBe(before);
  await page.keyboard.press('Enter');

  await expect(told(page)).toContainText('Network partition: {1, 4, 5} and {2, 3}.');
  await cluster.settled();
  expect(await cluster.frame()).toBe(before + 1);
  await expect(row(3)).toBeFocused();
  await expect(row(3).getByRole('radio', { name: 'Side B' })).toBeChecked();
  await expect(
    page
      .getByRole('tabpanel')
      .getByRole('row', { name: /^Node 3/ })
      .first(),
  ).toContainText('2 of 5');
  await expect(
    page
      .getByRole('tabpanel')
      .getByRole('row', { name: /^Node 4/ })
      .first(),
  ).toContainText('3 of 5 ✓');
});

test('every shape is in the Partition menu, and the sentence says what comes of it', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open();
  await cluster.button('Partition').click();
  const shape = (name: string) => page.getByRole('dialog').getByRole('button', { name, exact: true });
  await expect(shape('Isolate the leader')).toBeDisabled();
  await expect(cluster.button('Ring: only neighbours are linked')).toBeEnabled();
  await page.keyboard.press('Escape');
  await cluster.elect();
  const leader = await cluster.leaderId();
  const shapes = [
    ['Isolate the leader', new RegExp(`Network partition: \\{${leader}\\} and`), /Only nodes/],
    ['Leader in the minority', /Network partition: \{\d, \d\} and/, /Only nodes \d, \d and \d can reach a majority/],
    ['Leader in the majority', /Network partition: \{\d, \d, \d\} and/, new RegExp(`Only nodes .*${leader}.* can reach a majority`)],
    ['Leader can send but not receive', new RegExp(`Node ${leader} can send but not receive`), /Only nodes/],
    [
      'Bridge: one node on both sides',
      /Only the links \d ⇄ \d, \d ⇄ \d, \d ⇄ \d and \d ⇄ \d are cut/,
      /The cluster is still connected; every node/,
    ],
    ['Hub: only one node reaches the others', /Only node \d reaches the others/, /only node \d can reach a majority/],
    ['Chain: each node reaches the next', /The links form a chain: 1 ⇄ 2 ⇄ 3 ⇄ 4 ⇄ 5/, /only nodes 2, 3 and 4 can reach a majority/],
    ['Ring: only neighbours are linked', /The links form a ring/, /The cluster is still connected; every node can reach a majority/],
  ] as const;
  for (const [name, what, so] of shapes) {
    await cluster.partition(name);
    await cluster.settled();
    await expect(told(page), name).toContainText(what);
    await expect(told(page), name).toContainText(so);
  }
  await cluster.button('Heal').first().click();
  await expect(told(page)).toContainText('The network heals.');
});

test('a link’s menu opens by the right button and by Enter, cuts one way, and makes the link slow, lossy and out of order, with a sign for each', async ({
  page,
}) => {
  const cluster = new ClusterPage(page);
  await cluster.open();
  const [a, b] = [await middle(cluster, 3), await middle(cluster, 4)];
  await page.mouse.click((a.x + b.x) / 2, (a.y + b.y) / 2);
  const menu = page.getByRole('menu', { name: 'Link 3 – 4' });
  await expect(link(page, 3, 4)).toHaveAttribute('data-selected', 'true');
  await expect(menu).toHaveCount(0);
  await page.mouse.click((a.x + b.x) / 2, (a.y + b.y) / 2, { button: 'right' });
  await expect(menu.getByRole('menuitem', { name: 'Cut both directions' })).toBeFocused();
  await menu.getByRole('menuitem', { name: 'Cut 3 → 4' }).click();
  await expect(menu).toHaveCount(0);
  await expect(link(page, 3, 4)).toHaveAccessibleName('Link between nodes 3 and 4, cut');

  await link(page, 3, 4).focus();
  await page.keyboard.press('Enter');
  await menu.getByRole('menuitem', { name: 'Heal both directions' }).click();
  const choose = async (name: RegExp, option: string) => {
    await link(page, 3, 4).focus();
    await page.keyboard.press('Enter');
    await menu.getByRole('menuitem', { name }).focus();
    await page.keyboard.press('ArrowRight');
    await menu.getByRole('menuitemradio', { name: option, exact: true }).focus();
    await page.keyboard.press('Enter');
    await expect(menu).toHaveCount(0);
    await expect(link(page, 3, 4)).toBeFocused();
    await cluster.settled();
  };
  await choose(/^Latency/, '120 ms');
  await choose(/^Jitter/, '40 ms');
  await choose(/^Loss/, '20 %');
  await choose(/^Duplicates/, '50 %');
  await page.keyboard.press('Enter');
  await menu.getByRole('menuitemcheckbox', { name: 'Reorder' }).click();
  await expect(link(page, 3, 4)).toHaveAccessibleName(
    'Link between nodes 3 and 4, changed latency, loses or duplicates messages, reorders messages',
  );

  await page.keyboard.press('Shift+X');
  await expect(link(page, 3, 4)).toHaveAccessibleName('Link between nodes 3 and 4');
  await link(page, 3, 4).focus();
  await page.keyboard.press('ArrowRight');
  await expect(link(page, 3, 5)).toBeFocused();
});

test('a node’s menu opens by the right button and by Shift+F10, and does what it says', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open();
  await cluster.elect();
  const leader = await cluster.leaderId();
  const other = leader === 1 ? 2 : 1;
  await cluster.node(other).click({ button: 'right', position: { x: 40, y: 40 } });
  const menu = page.getByRole('menu', { name: `Node ${other}` });
  await expect(menu.getByRole('menuitem').first()).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(menu).toHaveCount(0);
  await expect(cluster.node(other)).toBeFocused();

  const choose = async (item: string) => {
    await cluster.node(other).focus();
    await page.keyboard.press('Shift+F10');
    await menu.getByRole('menuitem', { name: item }).click();
    await cluster.settled();
  };
  await choose('Pause');
  await expect(cluster.node(other)).toHaveAccessibleName(/paused/);
  await choose('Resume');
  await choose('Isolate');
  await expect(told(page)).toContainText(new RegExp(`Network partition: \\{${other}\\} and`));
  await choose('Reconnect');
  await expect(told(page)).toContainText('The network heals.');
  await choose('Make it the hub');
  await expect(told(page)).toContainText(`Only node ${other} reaches the others.`);
  await page.keyboard.press('Control+z');
  await expect(page.locator('[data-cut="both"]')).toHaveCount(0);
  await choose('Crash (loses volatile state)');
  await expect(cluster.node(other)).toHaveAccessibleName(/crashed/);
  await choose('Restart');
  await choose('Trigger election timeout');
  await expect(cluster.node(other)).toHaveAccessibleName(/candidate/);
});

test.describe('with a finger', () => {
  test.use({ hasTouch: true, viewport: { width: 390, height: 844 } });

  test('the tool parts, and a long press opens the menu', async ({ page }) => {
    const cluster = new ClusterPage(page);
    await cluster.open();
    const touch = await page.context().newCDPSession(page);
    const send = (type: 'touchStart' | 'touchMove' | 'touchEnd', spots: readonly Spot[]) =>
      touch.send('Input.dispatchTouchEvent', { type, touchPoints: spots.map(({ x, y }) => ({ x, y })) });
    for (const name of ['More', 'Partition', 'Draw a partition or cut links']) await cluster.button(name).tap();
    const line = await lineDown(cluster);
    const [first, ...rest] = line;
    if (first === undefined) throw new Error('a line has points');
    await send('touchStart', [first]);
    for (const spot of rest) await send('touchMove', [spot]);
    await send('touchEnd', []);
    await expect(told(page)).toContainText('Network partition: {1, 2, 3} and {4, 5}.');

    // The nodes glide into their bands, and a finger would miss one that is still moving.
    await expect(page.locator('[data-mark="wall"]')).toBeAttached();
    await cluster.settled();
    await expect.poll(() => cluster.node(2).evaluate((node) => node.ownerSVGElement.getAnimations({ subtree: true }).length)).toBe(0);
    const place = await middle(cluster, 2);
    await send('touchStart', [place]);
    await expect(page.getByRole('menu', { name: 'Node 2' })).toBeVisible();
    await send('touchEnd', []);
    await page.getByRole('menuitem', { name: 'Pause' }).tap();
    await expect(cluster.node(2)).toHaveAccessibleName(/paused/);
  });
});

test('in rows the user picks the nodes of a side, each band holds its nodes and their logs, and the wall heals', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const cluster = new ClusterPage(page);
  await cluster.open('#figure-7?step=400', 'learn');
  await page.keyboard.press('x');
  await expect(page.getByText('Choose the nodes of one side.')).toBeVisible();
  for (const id of [2, 5]) await cluster.node(id).locator('circle').first().click();
  await cluster.button('Separate').click();
  const lower = page.locator('[data-part="band"]').nth(1);
  const isInLower = async (part) => (await part.boundingBox()).y > (await lower.boundingBox()).y - 5;
  const sides = (partOf) => Promise.all([1, 2, 3, 5, 7].map((id) => isInLower(partOf(id))));
  await expect.poll(() => sides((id) => cluster.node(id).locator('circle').first())).toEqual([false, true, false, true, false]);
  await expect.poll(() => sides((id) => page.locator(`[data-of="${id}"]`))).toEqual([false, true, false, true, false]);
  await cluster.button('Heal the partition').click();
  await expect(page.locator('[data-mark="wall"]')).toHaveCount(0);
});

test('groups, inboxes and menus are within reach of assistive technology', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open();
  await cluster.elect();
  const look = (state: string) => expectNoViolation(page, ['light'], state);
  await cluster.show('groups');
  await cluster.partition('Leader in the minority');
  await cluster.settled();
  await look('groups');
  await cluster.show('network');
  const messages = page.getByRole('region', { name: /^Messages to node/ }).getByRole('button', { expanded: false });
  for (let i = 0; i < 20 && (await messages.count()) === 0; i++) {
    await cluster.button('Step: next event').click();
    await cluster.settled();
  }
  await messages.filter({ hasText: 'from' }).first().click();
  await page.getByRole('button', { name: /^What if/ }).click();
  await expect(page.getByText(/^Processing time/)).toBeVisible();
  await look('an inbox');
  await link(page, 1, 2).focus();
  await page.keyboard.press('Enter');
  await page.getByRole('menuitem', { name: /^Loss/ }).click();
  await look('the menu of a link');
});

test('the panel says why a majority cannot commit, and a partition names the crashed node that it lacks', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open();
  await cluster.elect();
  const leader = await cluster.leaderId();
  const forecast = page.getByRole('region', { name: 'If nothing else changes' });
  for (let i = 0; i < 12; i++) await cluster.button('Step: next event').click();
  await cluster.show('groups');
  await cluster.partition('Leader can send but not receive');
  await expect(forecast).toContainText(`4 of 5: cannot commit. Node ${leader} cannot commit, and no other node can be elected.`);

  await cluster.partition('Leader in the majority');
  await expect(forecast).toContainText('3 of 5: can elect and commit.');
  await cluster.node(leader).focus();
  await page.keyboard.press('Shift+F10');
  await page.getByRole('menuitem', { name: /^Crash/ }).click();
  await cluster.show('groups');
  await expect(forecast).toContainText(`2 of 5: cannot commit. Node ${leader} is down.`);
});
