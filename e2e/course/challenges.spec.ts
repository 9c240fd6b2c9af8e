/** Each chapter's challenge is solved as its hint says, through the page's controls; a lost attempt says so. */
import { sampleOf } from '#testkit/sample';
import { expectCommands } from '../support/challenge.ts';
import { ClusterPage } from '../support/cluster-page.ts';
import { learn, transport } from '../support/controls.ts';
import { holdRequests } from '../support/hold-requests.ts';
import { expect, test } from '../support/test.ts';

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' });

async function playerOf(page, id) {
  await page.goto(`./#?lesson=challenges/${id}`);
  const cluster = new ClusterPage(page);
  const area = learn(page).lesson;
  const button = (name) => area.getByRole('button', { name, exact: true });
  await learn(area).hint.waitFor();
  await cluster.settled();
  const command = async (locator) => {
    const before = await area.getAttribute('data-command-count');
    await locator.click();
    await expect(area).not.toHaveAttribute('data-command-count', before);
  };
  const message = (from, to) => page.locator('[data-status="offered"]').and(page.getByLabel(new RegExp(`from node ${from} to node ${to}`)));
  return {
    area,
    cluster,
    button,
    command,
    async press(name) {
      await command(cluster.button(new RegExp(`^${name}`)).first());
      // Write goes to the leader that the page shows, which the deliveries may change.
      if (name === 'Deliver all') await cluster.settled();
    },
    async node(node, action) {
      await cluster.node(node).locator('> g[data-role]').first().click();
      await command(cluster.button(`${action}: Node ${node}`));
    },
    async deliver(...links) {
      for (const [from, to] of links) {
        await cluster.settled();
        await command(message(from, to).last().locator('> g:visible').first());
      }
    },
  };
}

/** Chooses the highest tempo. */
async function hurry(page) {
  for (const key of '++') await page.keyboard.press(key);
}

const SLOW = { timeout: 60_000 };
const requestsAndReplies = (...nodes) => [...nodes.map((node) => [1, node]), ...nodes.map((node) => [node, 1])];

/** Each hint, and what it tells the player to do. */
const HINTS = {
  '20-two-nodes-down': [
    'Crash first, then write.',
    async (player) => {
      for (const node of [4, 5]) await player.node(node, 'Crash');
      await player.press('Write');
    },
  ],
  '21-split-vote-by-hand': [
    'Time out two nodes. Then deliver one vote request from each candidate, each to a different follower.',
    async (player) => {
      for (const node of [1, 2]) await player.node(node, 'Time out');
      await player.deliver([1, 4], [2, 3]);
    },
  ],
  '22-commit-by-hand': [
    'Write a value. Deliver the requests to nodes 2 and 3, and then their replies.',
    async (player) => {
      await player.press('Write');
      await player.deliver(...requestsAndReplies(2, 3));
    },
  ],
  '23-overwrite-by-hand': [
    'While node 1 leads, write a new value and drop its messages. Then elect another node, and write again.',
    async (player) => {
      for (const name of ['Write', 'Drop all']) await player.press(name);
      await player.node(2, 'Time out');
      for (const name of ['Deliver all', 'Write', 'Deliver all']) await player.press(name);
    },
  ],
  '24-elect-a-short-log': [
    'Compare the terms of the last entries first',
    async (player) => {
      await player.node(4, 'Time out');
      await player.press('Deliver all');
    },
  ],
  '25-figure-8-by-hand': [
    'Keep node 5 down while node 1 leads. Then restart node 5, and time it out twice to reach a new term.',
    async (player) => {
      await player.node(5, 'Crash');
      await player.node(1, 'Time out');
      for (const name of ['Deliver all', 'Restart']) await player.press(name);
      for (const node of [5, 5]) await player.node(node, 'Time out');
      await player.press('Deliver all');
    },
  ],
  '26-catch-up-by-snapshot': [
    'Choose a follower to crash. Restart it once the leader no longer has the entries that it missed.',
    async (player) => {
      await player.node(3, 'Crash');
      for (const name of ['Write', 'Write']) await player.press(name);
      await expect(player.area).toContainText('Met: A node has a snapshot', SLOW);
      await player.press('Restart');
    },
  ],
  '27-commit-a-write-twice': [
    'At the start, the entry is in flight to the followers. Crash node 1 before it can respond.',
    (player) => player.node(1, 'Crash'),
  ],
  '28-commit-a-joint-entry': [
    'Deliver the entry to it and to one new member, and then their replies.',
    (player) => player.deliver(...requestsAndReplies(3, 5)),
  ],
  '11-replace-a-member': [
    'Under Details → Nodes and options, add a node and make it a voter. Wait until it has caught up. Then remove node 3.',
    async ({ area, cluster, command }) => {
      const box = (node) => cluster.page.getByRole('checkbox', { name: `Select node ${node}` });
      await cluster.button('Details').click();
      await cluster.button(/^Nodes and options/).click();
      await command(cluster.button('Add a node'));
      await box(4).check();
      await command(cluster.button('Promote to voter'));
      await expect(area).toContainText('Met: Node 4 is a voter', SLOW);
      await box(4).uncheck();
      await box(3).check();
      await command(cluster.button(/^Remove/));
    },
  ],
};

/** These use every control that a hint names. The others repeat them, and course.test.ts replays every solution. */
const EVERY_CONTROL = ['22-commit-by-hand', '23-overwrite-by-hand', '26-catch-up-by-snapshot', '11-replace-a-member'];
const OTHERS = Object.keys(HINTS).filter((id) => !EVERY_CONTROL.includes(id));

for (const id of [...EVERY_CONTROL, ...sampleOf(OTHERS, 6)]) {
  const [hint, follow] = HINTS[id];
  test(`${id} is solved by its hint, with the best known number of commands`, async ({ page }) => {
    const player = await playerOf(page, id);
    await hurry(page);
    await learn(player.area).hint.click();
    await expect(player.area).toContainText(hint);
    await follow(player);
    await expect(player.area).toContainText('Solved.', SLOW);
    await expect(player.area).toContainText(/Your commands: (\d+) \(best\sknown:\s\1\)/);
  });
}

test('a lost attempt says so and has no tick, also after a reload, until Undo', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const player = await playerOf(page, '25-figure-8-by-hand');
  const { area, button } = player;
  await expect(button('Undo')).toBeDisabled();
  await player.node(1, 'Time out');
  await player.press('Deliver all');
  const verdict = area.getByRole('paragraph').filter({ hasText: 'This attempt is lost. No log has x = 3 any more.' }).first();
  for (const part of [verdict, button('Undo'), area.getByRole('heading', { name: /x=3/ })]) await expect(part).toBeInViewport();
  await expect(area.getByRole('listitem')).toHaveCount(0);
  await expect(page).toHaveURL(new RegExp(`step=${await player.cluster.frame()}\\b`));
  await page.reload();
  await expect(verdict).toBeVisible();
  for (const left of [1, 0]) {
    await button('Undo').click();
    await expectCommands(area, left);
  }
  await expect(area.getByRole('listitem')).toHaveText([/^Not met/, /^Not met/]);
});

test('an attempt that is lost by waiting begins again', async ({ page }) => {
  const { area, button, cluster } = await playerOf(page, '27-commit-a-write-twice');
  await transport(cluster.page).play.click();
  await expect(area).toContainText('This attempt is lost. The client has its response', SLOW);
  await button('Start again').click();
  await expect(area).not.toContainText('This attempt is lost.');
});

const cardOf = (page, id) => page.locator(`a[href*="challenges/${id}"]`);
const tickOf = (page, id) =>
  page
    .getByRole('listitem')
    .filter({ has: cardOf(page, id) })
    .getByRole('img');

test('a solution counts if the page is reloaded between its last command and the goal', async ({ page }) => {
  const { area, cluster, command } = await playerOf(page, '27-commit-a-write-twice');
  await cluster.node(1).locator('> g[data-role]').first().click();
  await command(cluster.button('Crash: Node 1'));
  await transport(cluster.page).pause.click();
  await expect(page).toHaveURL(new RegExp(`step=${await cluster.frame()}\\b`));
  await page.reload();
  await expect(area).toContainText('Not met: Both entries are committed');
  await transport(cluster.page).play.click();
  await hurry(page);
  await area.getByRole('button', { name: /^Continue/ }).click(SLOW);
  await expect(tickOf(page, '27')).toBeVisible();
});

test('a card resumes an unfinished attempt, and begins a solved challenge again', async ({ page }) => {
  const { area, button, node, press } = await playerOf(page, '24-elect-a-short-log');
  await button('Back to the chapter').click();
  await cardOf(page, '24').click();
  await node(4, 'Time out');
  await page.goBack();
  await cardOf(page, '24').click();
  await expectCommands(area, 1);
  await press('Deliver all');
  await area.getByRole('button', { name: /^Continue/ }).click();
  await expect(tickOf(page, '24')).toBeVisible();
  await cardOf(page, '24').click();
  await expectCommands(area, 0);
});

test('an unfinished attempt outlives a round and its tab, and both return to their chapter', async ({ page, context }) => {
  const { area, button, node } = await playerOf(page, '24-elect-a-short-log');
  await node(4, 'Time out');
  await button('Back to the chapter').click();
  const round = page.locator('a[href*="decide/restriction-1"]');
  await round.click();
  await button('Back to the chapter').click();
  await expect(round).toBeInViewport();
  await cardOf(page, '24').click();
  await expectCommands(area, 1);

  const other = await playerOf(await context.newPage(), '24-elect-a-short-log');
  await expectCommands(other.area, 1);
  await other.button('Undo').click();
  await expectCommands(other.area, 0);
});

test('an attempt whose page is closed during playback reopens after its last command', async ({ page, context }) => {
  const first = await playerOf(page, '20-two-nodes-down');
  for (const node of [4, 5, 3]) await first.node(node, 'Crash');
  const before = await first.cluster.frame();
  await first.press('Write');
  await expect.poll(() => first.cluster.frame()).toBeGreaterThan(before + 3);
  await expect(transport(page).pause).toBeVisible();
  await page.close();

  const second = await playerOf(await context.newPage(), '20-two-nodes-down');
  await second.node(3, 'Restart');
  await expectCommands(second.area, 5);
});

test('a challenge offers no command while it is loading', async ({ page }) => {
  const release = await holdRequests(page, /\/lesson-[0-9a-f]{8}\.js$/);
  await page.goto('./#?lesson=challenges/22-commit-by-hand');
  const cluster = new ClusterPage(page);
  await expect(cluster.button('Details')).toBeVisible();
  for (const name of [/^Write/, /^Crash/, /^Partition/]) await expect(cluster.button(name)).toHaveCount(0);
  release();
  await expect(cluster.button(/^Write/)).toBeVisible();
});

for (const [id, firstCommand] of [
  ['20-two-nodes-down', 'Crash'],
  ['21-split-vote-by-hand', 'Time out'],
]) {
  test(`on a phone, ${id} opens with its task and a way to act, and its picture stays whole and still`, async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 664 });
    const player = await playerOf(page, id);
    await expect(player.area.getByRole('heading')).toHaveText([/Crash two followers|Make two candidates tie/]);
    await expect(player.area).toContainText(`a node to see its commands, such as “${firstCommand}”.`);
    await expect(player.area).not.toContainText('Your commands');
    const stage = page.locator('[data-part="stage"]');
    const sizes = await stage.evaluateHandle((element) => {
      const heights = new Set();
      new ResizeObserver(() => heights.add(element.clientHeight)).observe(element);
      return heights;
    });
    const before = await stage.boundingBox();
    await hurry(page);
    await HINTS[id][1](player);
    await expect(player.area).toContainText('Your commands', SLOW);
    await expect(player.area.getByRole('heading', { name: /Crash two followers|Make two candidates tie/ })).toBeInViewport({ ratio: 1 });
    expect(await stage.boundingBox()).toEqual(before);
    expect(await sizes.evaluate((heights) => heights.size)).toBe(1);
  });
}

test.describe('on a touch screen', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });

  test('a challenge says what has happened, and its tallies keep their order', async ({ page }) => {
    const player = await playerOf(page, '21-split-vote-by-hand');
    for (const node of [1, 2]) await player.node(node, 'Time out');
    await expect(player.area.getByRole('heading', { name: /^Node 2 becomes a candidate/ })).toBeInViewport({ ratio: 1 });
    await expect(player.area.getByText('Why?')).toBeInViewport();
    await expect(page.locator('[data-part="tallies"]')).toHaveText(/Node 1 has.*Node 2 has/);
    await expect(player.area.getByText('A tap on a message')).toHaveCount(1);
    await player.deliver([1, 4]);
    await expect(player.area).toContainText('the two followers must vote for different candidates');
    await expect(player.area).not.toContainText('A tap on a message');
    await player.deliver([2, 3]);
    await expect(player.area).toContainText('The tallies do not yet include the votes that are in flight.', SLOW);
  });
});
