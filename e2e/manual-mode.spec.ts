/** Staging an answer by hand: manual mode, the actions on the picture, and free play on a slide. */
import { ClusterPage } from './support/cluster-page.ts';
import { dialogs, presenter, transport, unfoldOptions } from './support/controls.ts';
import { expect, test } from './support/test.ts';

/** A user who counts inputs. `way` is `click` or `tap`. */
function userOf(page, way = 'click') {
  const cluster = new ClusterPage(page);
  const input = async (locator) => {
    user.inputs += 1;
    await locator[way]();
  };
  const command = async (locator) => {
    const before = await cluster.hash();
    await input(locator);
    await expect(cluster.root).not.toHaveAttribute('data-hash', before);
    await cluster.settled();
  };
  const message = (from, to) =>
    page
      .locator('[data-status="offered"]')
      .and(page.getByLabel(new RegExp(`from node ${from} to node ${to}`)))
      .last();
  const user = {
    cluster,
    inputs: 0,
    press: (name) => command(cluster.button(new RegExp(`^${name}`)).first()),
    async node(id, action) {
      await input(cluster.node(id).locator('> g[data-role]').first());
      await command(cluster.button(`${action}: Node ${id}`));
    },
    choose: (from, to) => input(message(from, to).locator('> g:visible').first()),
    deliver: (from, to) => command(message(from, to).locator('> g:visible').first()),
  };
  return user;
}

const cellsAt = (page, index) => page.locator(`[data-part="logs"] [data-state][data-index="${index}"]`);
const narration = (page) => transport(page).narration;

async function expectSameInFreshProfile(page, browser) {
  const cluster = new ClusterPage(page);
  await expect(page).toHaveURL(new RegExp(`step=${await cluster.frame()}\\b`));
  const other = await browser.newPage({ serviceWorkers: 'block' });
  await other.goto(page.url());
  await expect(new ClusterPage(other).root).toHaveAttribute('data-hash', await cluster.hash());
  await other.close();
}

/** Opens a cluster with a leader, and switches to Manual. Returns the leader and its followers. */
async function openManual(user, parameters = '') {
  await user.cluster.open(`#calm-election?step=60${parameters}`, 'learn');
  await user.press('Manual');
  user.inputs = 0;
  const leader = await user.cluster.leaderId();
  return [leader, ...[1, 2, 3, 4, 5].filter((id) => id !== leader)];
}

test('in Present, an entry reaches one follower before the leader crashes', async ({ page, browser }) => {
  const user = userOf(page);
  const [leader, follower] = await openManual(user, '&screen=present');
  await user.press('Write');
  await user.deliver(leader, follower);
  await expect(narration(page)).toContainText(`Node ${follower} appends`);
  await user.press('Drop all');
  await user.node(leader, 'Crash');
  await expect(cellsAt(page, 2)).toHaveCount(2);
  expect(user.inputs).toBeLessThanOrEqual(6);
  await expectSameInFreshProfile(page, browser);
});

test('a new cluster can begin in Manual', async ({ page }) => {
  const user = userOf(page);
  await user.cluster.open('#calm-election', 'learn');
  await page.keyboard.press('a');
  await dialogs(user.cluster.page).openNewCluster.click();
  await unfoldOptions(page);
  await page.getByRole('checkbox', { name: /^Manual/ }).check();
  await page.getByRole('spinbutton', { name: 'Seed' }).fill('8');
  await user.press('Create');
  await user.node(1, 'Time out');
  await user.press('Deliver all');
  expect(await user.cluster.leaderId()).toBe(1);
  await user.node(5, 'Crash');
  await user.node(5, 'Restart');
  await expect(user.cluster.node(5)).toHaveAccessibleName(/follower/);
});

test('a double click delivers one message, although the next one takes its place', async ({ page }) => {
  const user = userOf(page);
  const [leader, follower] = await openManual(user);
  await user.press('Deliver all');
  for (let writes = 0; writes < 3; writes += 1) await user.press('Write');
  const waiting = page.locator('[data-status="offered"]').and(page.getByLabel(new RegExp(`from node ${leader} to node ${follower}`)));
  await expect(waiting).toHaveText([/x=7/, /x=8/, /x=9/]);
  await waiting.first().locator('> g:visible').first().click();
  await expect(waiting).toHaveCount(2);
  await user.cluster.settled();
  const hash = await user.cluster.hash();
  await waiting.first().dispatchEvent('click', { detail: 2 });
  await user.cluster.settled();
  await expect(user.cluster.root).toHaveAttribute('data-hash', hash);
  await expect(waiting).toHaveText([/x=8/, /x=9/]);
});

test('by keyboard, the arrow delivers the oldest message', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=60', 'learn');
  const leader = await cluster.leaderId();
  const [a, , , d] = [1, 2, 3, 4, 5].filter((id) => id !== leader);
  // Each group of keys gives one command. Shift+J selects the newest message, which is the second candidate's last request.
  for (const keys of ['Shift+M', 'Shift+L', `${leader} k`, `${a} t`, `${d} t`, 'Shift+J e', 'ArrowRight', 'Shift+E']) {
    const before = await cluster.hash();
    for (const key of keys.split(' ')) await page.keyboard.press(key);
    await expect(cluster.root).not.toHaveAttribute('data-hash', before);
    await cluster.settled();
  }
  await expect(cluster.button(/^Node \d, candidate, term 2/)).toHaveCount(2);
  await expect(cluster.button(/^Deliver all/)).toBeDisabled();
});

test.describe('by touch', () => {
  test.use({ hasTouch: true, isMobile: true, viewport: { width: 390, height: 664 } });

  test('a tap chooses a message, and only then shows Deliver and Drop', async ({ page }) => {
    const user = userOf(page, 'tap');
    await user.cluster.open('#you-are-the-network', 'learn');
    await user.node(1, 'Time out');
    await user.press('Deliver all');
    await user.press('Write a');
    await expect(page.locator('[data-drops]:visible')).toHaveCount(0);
    await user.choose(1, 3);
    await expect(page.locator('[data-status="offered"]')).toHaveCount(4);
    for (const name of [/^Deliver: /, /^Drop: /]) {
      const { width, height } = await user.cluster.button(name).boundingBox();
      expect(Math.round(Math.min(width, height))).toBeGreaterThanOrEqual(44);
    }
    await user.press('Drop: ');
    await expect(page.locator('[data-status="offered"]')).toHaveCount(3);
    await user.choose(1, 2);
    await user.press('Deliver: ');
    await user.cluster.button('More').tap();
    await user.press('Drop all');
    await user.node(1, 'Crash');
    await expect(cellsAt(page, 1)).toHaveCount(2);
  });
});

test('in Timed, Deliver shows what the receiver did', async ({ page }) => {
  const user = userOf(page);
  await user.cluster.open('#calm-election?step=7', 'learn');
  await page.keyboard.press('j');
  await user.press('Deliver: ');
  await expect(narration(page)).toContainText(/Node \d (votes for|grants)/);
});

test.describe('a changed slide', () => {
  const crashed = (page) => page.locator('[data-mark="node"][data-node="2"][data-role="down"]');

  async function change(page, address) {
    const user = userOf(page);
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.goto(`./${address}`);
    await expect(page.locator(address.startsWith('#?') ? '[data-stop]' : '[data-narrates]')).toBeVisible();
    await user.cluster.settled();
    const slide = await user.cluster.hash();
    await user.node(2, 'Crash');
    await expect(presenter(user.cluster.page).backToSlide).toBeVisible();
    return { cluster: user.cluster, slide };
  }

  const LECTURE = '#?screen=present&from=lecture&unit=elections&item=7';
  for (const address of [LECTURE, '#log-replication?screen=present', '#?lesson=lessons/04-log']) {
    test(`continues with →, and returns with ←: ${address}`, async ({ page }) => {
      const { cluster, slide } = await change(page, address);
      const changed = await cluster.hash();
      await page.keyboard.press('ArrowRight');
      await expect(cluster.root).not.toHaveAttribute('data-hash', changed);
      await expect(crashed(page)).toBeVisible();
      if (address === LECTURE) await presenter(cluster.page).showLogs.click();
      await expect(page.locator('[data-part="logs"]')).toBeVisible();
      await page.keyboard.press('ArrowLeft');
      await expect(cluster.root).toHaveAttribute('data-hash', changed);
      await page.keyboard.press('ArrowLeft');
      await expect(presenter(cluster.page).backToSlide).toBeHidden();
      await expect(cluster.root).toHaveAttribute('data-hash', slide);
    });
  }

  test('skips to its outcome', async ({ page }) => {
    const { cluster } = await change(page, LECTURE);
    await cluster.button('Skip to the outcome').click();
    await expect(presenter(page).slide).toContainText('can get acknowledgements from 4 of 5 voters');
    await expect(crashed(page)).toBeVisible();
  });

  test('survives leaving Present and a reload', async ({ page }) => {
    const { cluster, slide } = await change(page, LECTURE);
    await page.keyboard.press('Escape');
    await expect(page.locator('#transport')).toBeVisible();
    await page.reload();
    await expect(crashed(page)).toBeVisible();
    await presenter(cluster.page).backToSlide.click();
    await expect(cluster.root).toHaveAttribute('data-hash', slide);
  });
});

test('the tour’s “what if” keeps or loses the write, depending on who times out', async ({ page }) => {
  const user = userOf(page);
  await user.cluster.open('#calm-election?step=58', 'learn');
  for (const name of ['Manual', 'Write a value']) await user.press(name);
  await user.deliver(3, 1);
  for (const name of ['Drop all', 'Crash the leader']) await user.press(name);
  const crashed = await user.cluster.hash();
  const copies = cellsAt(page, 2).filter({ hasText: 'x=' });
  await user.node(1, 'Time out');
  await user.press('Deliver all');
  await expect(copies).toHaveCount(5);
  for (const key of ['Control+z', 'Control+z']) await page.keyboard.press(key);
  await expect(user.cluster.root).toHaveAttribute('data-hash', crashed);
  await user.node(2, 'Time out');
  await user.press('Deliver all');
  await expect(copies).toHaveCount(1);
});

/** A log repair whose messages were delivered by hand. */
const REPAIR =
  '#v1/tVPLTsMwEPwVtGcjJSWh4HMFn8AhysFqlmDVj2A7gSryv7NJKxVBJZsDt8nOY6XxZgYDHJ7lhOZG2d4DAw-8ZLAHPsNkAzr6vmMQ5P7gX4QMT9btpD8AD25EBv1iBd7MgCY4iX7FZNNkiy07w5qtYcALirZay7DCzn6Q-VUoj5Fdj2BXYPVfwfWfgkkrVG-dDG9kgEEM6CDSkPY0xRJ6HCgAtDCjUFStNafayNlUFz5IjXYMJDC2w1NvzebCd6ioZUe8Ru9FT7MyLdmkJRmLqrSkTkvu05JtWvKQljxmVFdkaDL6LTMKLnOe8mfFDt9H9N_OgQ5nWH7HMz-sp3LAI-FPQpNQ4zLfQlySyl_bboVSENs2fgE?step=4';
/** Two vote requests wait at the end of the run. */
const WAITING =
  '#v1/tZCxCoMwFEX_5c5vqFiXN5f-QgdxCPpqgyaR5Gkpkn8vtYUuLh26HbhwLpwVHow4exASuCC04BVLUIkJXBLUtkO6GKvnEE82DWCNsxDM2Ido9ebAmMwkEYTeLuLB9QrxGq2kjVWiA5e5oQ9WtB2AD4Q2OGd1wy7cPfhqxiSZ9hW0g8d_iaufxE0mGHBdly_BYxIwnPGzGUEI_p0tN1QX312tkzArCD50sjVq8hM?step=6';

test('Play at the end of the run says what to do instead, until the user does it', async ({ page }) => {
  const cluster = new ClusterPage(page);
  const notice = page.locator('[data-code="manual-waits"]');
  await cluster.open(WAITING, 'learn');
  await page.locator('[data-part="play"]').click();
  await expect(notice).toHaveText('In Manual, nothing happens by itself. Deliver a message, time out a node, or choose Timed.');
  await page.getByRole('button', { name: 'Deliver all', exact: true }).click();
  await expect(notice).toHaveCount(0);
});

test.describe('on a phone', () => {
  test.use({ hasTouch: true, isMobile: true, viewport: { width: 390, height: 664 } });

  test('a replay can be paused and resumed, also after a step, and Deliver all returns after the last command', { tag: '@long' }, async ({
    page,
  }) => {
    const cluster = new ClusterPage(page);
    const play = page.locator('[data-part="play"]');
    const deliverAll = page.getByRole('button', { name: 'Deliver all', exact: true });
    await cluster.open(REPAIR, 'learn');
    await cluster.button(/^Start/).tap();
    await expect(play).toHaveAccessibleName('Pause');
    await expect(deliverAll).toHaveCount(0);
    await play.tap();
    await expect(play).toHaveAccessibleName('Play');
    await play.tap();
    await expect(play).toHaveAccessibleName('Pause');
    await play.tap();
    const step = page.locator('[data-part="play"] + button');
    const place = await step.boundingBox();
    await step.tap();
    await cluster.settled();
    await expect(play).toHaveAccessibleName('Play');
    await expect(deliverAll).toHaveCount(0);
    await play.tap();
    await expect(deliverAll).toBeVisible({ timeout: 120_000 });
    expect(await step.boundingBox()).toEqual(place);
    await expect(play).toBeHidden();
  });
});
