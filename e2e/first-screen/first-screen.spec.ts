/** The first screen, and the places of the commands and the panels. */
import { sampleOf } from '#testkit/sample';
import { ClusterPage } from '../support/cluster-page.ts';
import { header, transport } from '../support/controls.ts';
import { expect, test } from '../support/test.ts';

const LAPTOP = { width: 1366, height: 768 };
const PHONE = { width: 390, height: 664 };
const narration = (page) => transport(page).narration;
const commands = (page) => page.getByRole('group', { name: 'Actions' }).getByRole('button');
const namesOf = (locator) => locator.evaluateAll((all) => all.map((each) => each.ariaLabel ?? each.textContent));

/** No row of the five logs is scrolled away, or covered by the tally or a panel. */
async function expectWholeLogs(page) {
  const names = page.locator('[data-part="logs"]').getByRole('rowheader');
  await expect(names).toHaveCount(5);
  const isOnTop = (name) => {
    const { left, top, bottom } = name.getBoundingClientRect();
    // Beside a node that is the row's head, the name is so narrow that the point lies on the row's first cell.
    const isInRow = (element) => element.closest('[role="rowheader"]') !== null || name.closest('[role="row"]').contains(element);
    return [top + 2, bottom - 2].every((y) => isInRow(document.elementFromPoint(left + 8, y)));
  };
  for (const name of await names.all()) await expect.poll(() => name.evaluate(isOnTop)).toBe(true);
}

test.use({ viewport: LAPTOP });

test('the first screen has 34 controls outside the picture', async ({ page }) => {
  await new ClusterPage(page).open('', 'remembered');
  const controls = page.locator(':is(button, a, input, select, summary, [role="slider"]):visible:not([data-part="picture"] *)');
  await expect(controls).toHaveCount(34);
});

for (const viewport of [LAPTOP, PHONE]) {
  test(`at ${viewport.width} pixels, the first screen names Raft and the logs`, async ({ page }) => {
    await page.setViewportSize(viewport);
    await new ClusterPage(page).open('', 'remembered');
    await expect(page.locator('header small:not(.hidden-text *):visible')).toHaveText('Raft, step by step');
    await expect(page.locator('[data-part="logs"]').getByText('Logs', { exact: true }).filter({ visible: true })).toBeInViewport();
    // The progress states wait for the browser's second visit.
    const progress = page.locator('[data-part="logs"]').getByText(/^(progress|Leader \d’s view)$/);
    await expect(progress).toHaveCount(0);
    await page.reload();
    await expect(progress).toBeInViewport();
  });

  test(`at ${viewport.width} pixels, stepping through the first election ends with two invitations`, async ({ page }) => {
    await page.setViewportSize(viewport);
    const cluster = new ClusterPage(page);
    await cluster.open('#calm-election?step=30', 'learn');
    const next = await cluster.button('Next scene').boundingBox();
    for (let press = 0; press < 12 && (await narration(page).getByRole('heading').textContent()) !== 'Steady state'; press++) {
      const before = await cluster.frame();
      await page.keyboard.press('ArrowRight');
      await expect.poll(() => cluster.frame()).toBeGreaterThan(before);
      await cluster.settled();
    }
    const crash = narration(page).getByRole('button', { name: 'Crash the leader' });
    await expect(crash).toBeInViewport({ ratio: 1 });
    expect(await cluster.button('Next scene').boundingBox(), 'a further click on Next scene crashes nothing').toEqual(next);
    await cluster.button('Start the course').click();
    await expect(page.getByRole('heading', { level: 1, name: 'Raft, step by step', exact: true })).toBeVisible();
  });

  test(`at ${viewport.width} pixels, Rules opens with a rule in sight`, async ({ page }) => {
    await page.setViewportSize(viewport);
    const cluster = new ClusterPage(page);
    await cluster.open('#calm-election?step=30', 'learn');
    await cluster.choose('details', 'Rules');
    await expect(page.getByRole('heading', { name: 'Majority quorums' })).toBeInViewport({ ratio: 1 });
    // Only a laptop has room for the logs beside the panel.
    await expect(page.getByRole('grid')).toHaveCount(viewport === PHONE ? 0 : 1);
  });
}

test('playback states the rule at work, Pause keeps it, and a step shows its own reason', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=60', 'learn');
  await cluster.button('Crash the leader').first().click();
  await expect(narration(page).getByRole('heading')).toHaveText('The leader, node 3, crashes');
  const reason = narration(page).locator('h2 + p > span');
  await expect(reason).toHaveText(/election timers run down/);
  await transport(page).pause.click();
  await cluster.settled();
  await expect(reason).toHaveText(/election timers run down/);
  await page.getByRole('slider').first().fill('60');
  await page.keyboard.press('Escape');
  await cluster.button('Step: next event').click();
  await expect(reason).toHaveText(/safe on disk/);
});

test('the laboratory and Present have the same commands, with Restart and Heal only while they apply', async ({ page }) => {
  const cluster = new ClusterPage(page);
  const always = ['Write a value', 'Client', 'Crash the leader', 'Partition', 'Faults'];
  const menus = [];
  for (const screen of ['', '&screen=present']) {
    await page.goto('about:blank');
    await cluster.open(`#calm-election?step=60${screen}`, 'lab');
    await expect.poll(() => namesOf(commands(page))).toEqual(always);
    for (const menu of ['client', 'faults']) {
      const items = (await cluster.menu(menu)).getByRole('button');
      await expect(items.last()).toHaveText(/^(Steady writes|Random faults)/);
      menus.push(await namesOf(items));
      await page.keyboard.press('Escape');
    }
    await cluster.choose('faults', 'Crash a follower');
    await cluster.choose('faults', 'Isolate the leader');
    await expect.poll(() => namesOf(commands(page))).toEqual(['Restart node 5', 'Heal', ...always]);
    for (const name of ['Restart node 5', 'Heal']) await commands(page).and(cluster.button(name)).click();
    await expect.poll(() => namesOf(commands(page))).toEqual(always);
  }
  expect(menus.slice(2)).toEqual(menus.slice(0, 2));
});

test('Faults pauses the leader, and leads to the faults of a link and of a disk', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=60', 'learn');
  await page.keyboard.press('ArrowRight');
  await cluster.choose('faults', 'Pause the leader');
  await expect(cluster.node(3)).toHaveAccessibleName(/paused/);
  await cluster.choose('faults', 'Resume node 3');
  await expect(cluster.node(3)).not.toHaveAccessibleName(/paused/);
  await cluster.choose('faults', 'Lose or delay messages…');
  await expect(page.getByRole('spinbutton', { name: /^Loss/ })).toBeInViewport();
  await cluster.choose('faults', 'Disk and clock faults…');
  await expect(page.getByRole('tabpanel').getByRole('combobox').first()).toBeInViewport();
  await expect(page.getByRole('grid')).toBeInViewport();
});

for (const width of sampleOf([920, 1366], 2)) {
  test(`at ${width} pixels, the header’s items keep their places on every screen`, async ({ page }) => {
    await page.setViewportSize({ width, height: 768 });
    const places = new Map();
    const runs = ['#leader-crash', '#paper-figure-8?versus=change+commit-any-term', '#?lesson=lessons/unit-election'];
    for (const address of [...runs, ...['learn', 'teach', 'code', 'log-analysis'].map((screen) => `#?screen=${screen}`)]) {
      await page.goto('about:blank');
      await page.goto(`./${address}`);
      const controls = header(page.locator('header').first());
      await expect(controls.tools).toBeVisible();
      await page.waitForLoadState('networkidle');
      for (const name of ['learn', 'teach', 'tools', 'present', 'export', 'share', 'settings']) {
        for (const button of await controls[name].all()) {
          const { x } = await button.boundingBox();
          if (!places.has(name)) places.set(name, x);
          expect(x, `${name} in ${address}`).toBeCloseTo(places.get(name), 0);
        }
      }
    }
    expect(places.size).toBe(7);
  });
}

for (const viewport of [{ width: 1280, height: 720 }, PHONE]) {
  test(`in Present at ${viewport.width} pixels, the answer to What would happen opens in sight`, async ({ page }) => {
    await page.setViewportSize(viewport);
    const cluster = new ClusterPage(page);
    await cluster.open('#leader-crash?step=113&screen=present', 'learn');
    await page.getByRole('button', { name: /^AppendEntries from node 4 to node 1/ }).press('Enter');
    await cluster.button(/^Details: /).click();
    await cluster.button(/^What would happen/).click();
    await expect(page.getByRole('heading', { name: 'If node 1 received it now' })).toBeInViewport({ ratio: 0.99 });
    await expect(
      page
        .getByRole('region', { name: /^What would happen/ })
        .getByRole('listitem')
        .first(),
    ).toBeInViewport();
    const ring = await page.locator('[data-part="ring"]').boundingBox();
    expect(Math.min(ring.width, ring.height)).toBeGreaterThan(150);
  });
}

const PROJECTORS = [
  { width: 1024, height: 768 },
  { width: 1280, height: 720 },
];

for (const viewport of sampleOf(PROJECTORS, 2)) {
  for (const [subject, name, fact] of [
    ['message', /^AppendEntries from node 4 to node 1/, 'prevLogIndex'],
    ['node', /^Node 1, /, 'Term'],
  ]) {
    test(`in Present at ${viewport.width} pixels, a ${subject}’s details leave the logs in sight`, async ({ page }) => {
      await page.setViewportSize(viewport);
      const cluster = new ClusterPage(page);
      await cluster.open('#leader-crash?step=113&screen=present', 'learn');
      await page.getByRole('button', { name }).press('Enter');
      await cluster.button(/^Details: /).press('Enter');
      await expect(page.getByRole('tabpanel').getByText(fact, { exact: true }).first()).toBeInViewport();
      await expectWholeLogs(page);
    });
  }
}

const DISCARDED_WRITE =
  '#v1/TcxBCsMgFATQu_z1F2ISY-NVxIXIpxVMFGNbgnj3Gii0sxzeTIUdFDgbNkaBXPFxB4QDFOcIDlRtCBaU1suAFcqZqPN39oUYvSifHW_e5dgXYuhpBjX_t8nm4r-39xyf6bjeJpwviCMKYxoKKVbOezPOy2_6IBuYDQEacnkT6yS7_QA?step=510';

for (const viewport of [LAPTOP, PHONE]) {
  test(`at ${viewport.width} pixels, a discarded write is drawn whole, and every log is in sight`, async ({ page }) => {
    await page.setViewportSize(viewport);
    await new ClusterPage(page).open(DISCARDED_WRITE, 'learn');
    await expect(narration(page).getByRole('heading')).toHaveText('n=5 is discarded.');
    await expect(page.locator('[data-of="4"] [data-lost="6"]').getByText('n=5')).toBeInViewport({ ratio: 1 });
    await expect(page.locator('[data-of="4"] [data-index="5"][role="gridcell"]')).toHaveAttribute('data-folded', `${viewport === PHONE}`);
    await expectWholeLogs(page);
  });
}

test.describe('on a phone', () => {
  test.use({ viewport: PHONE, hasTouch: true, isMobile: true });
  const waiting = (page) => page.locator('[data-status="offered"]');

  test('the messages of a challenge have labels, and every log is in sight', async ({ page }) => {
    const cluster = new ClusterPage(page);
    await cluster.open('#?lesson=challenges/28-commit-a-joint-entry', 'learn');
    await expect(waiting(page).locator('text:visible')).toHaveText([2, 3, 4, 5].map((id) => `1→${id} joint`));
    await expectWholeLogs(page);
    await page.goto('about:blank');
    await cluster.open('#?lesson=challenges/22-commit-by-hand', 'learn');
    await cluster.button(/^Write/).tap();
    await expect(waiting(page).locator('text:visible')).toHaveText([2, 3, 4, 5].map((id) => `1→${id} x=7`));
    await expectWholeLogs(page);
  });

  test('in a joint configuration, each waiting message stands in its receiver’s row', async ({ page }) => {
    const cluster = new ClusterPage(page);
    await cluster.open('#?lesson=challenges/28-commit-a-joint-entry', 'learn');
    const middleOf = (locator) => locator.boundingBox().then(({ y, height }) => y + height / 2);
    const followers = [2, 3, 4, 5];
    const rows = await Promise.all(followers.map((id) => middleOf(cluster.node(id).getByText(`${id}`, { exact: true }))));
    for (const id of followers) {
      const label = await middleOf(waiting(page).getByText(`1→${id} joint`, { exact: true }));
      const distances = rows.map((row) => Math.abs(row - label));
      expect(followers[distances.indexOf(Math.min(...distances))]).toBe(id);
    }
  });

  test('a violation in a lesson leaves the picture its room', async ({ page }) => {
    const cluster = new ClusterPage(page);
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await cluster.open('#?lesson=lessons/unit-direct-switch', 'learn');
    for (const name of [/^Start/, /Neither/]) await cluster.button(name).tap();
    await expect(page.locator('header').getByText('Violation', { exact: true })).toBeVisible();
    await cluster.settled();
    expect((await page.locator('[data-part="board"]').boundingBox()).height).toBeGreaterThan(200);
  });

  for (const width of sampleOf([360, 390], 2)) {
    test(`${width} pixels wide, More has Manual, and the row then has Deliver all`, async ({ page }) => {
      await page.setViewportSize({ ...PHONE, width });
      const cluster = new ClusterPage(page);
      await cluster.open('#calm-election?step=60', 'learn');
      for (const isManual of [true, false]) {
        for (const name of ['More', isManual ? 'Manual' : 'Timed']) await cluster.button(name).tap();
        await expect(cluster.button(/^Deliver all/)).toHaveCount(Number(isManual));
        for (const name of ['Back: previous event', 'More', /^step /]) await expect(cluster.button(name)).toBeInViewport({ ratio: 1 });
      }
    });
  }
});

test('a vote above a narrow log is joined to its own row', async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  await new ClusterPage(page).open('#vote-not-saved?step=14&screen=present', 'learn');
  const rows = page.getByRole('row').filter({ has: page.locator('[data-level="lane"]') });
  await expect(rows.first()).toContainText(/vote/);
  for (const row of await rows.all()) {
    const [tag, frame, name] = await Promise.all(
      ['[data-level="lane"]', '[data-part="tag-frame"]', '[role="rowheader"]'].map((part) => row.locator(part).boundingBox()),
    );
    expect(Math.abs(tag.y + tag.height - frame.y)).toBeLessThan(3);
    expect(name.y + name.height / 2).toBeGreaterThan(frame.y);
    expect(name.y + name.height / 2).toBeLessThan(frame.y + frame.height);
  }
});

test('the header’s button says that it leads to a new cluster and to opening a file', async ({ page }) => {
  await new ClusterPage(page).open('#calm-election?step=30', 'learn');
  await page.locator('header').getByText('New / Open…').click();
  await expect(page.getByRole('dialog').getByText(/^New cluster/)).toBeInViewport();
  await expect(page.getByRole('dialog').getByText(/^Open a file/)).toBeInViewport();
});

test('a leader’s details open on its followers’ progress', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=60', 'learn');
  await page.keyboard.press('3');
  await cluster.button(/^Details: /).click();
  await expect(page.locator('[data-part="progress-states"]')).toBeInViewport({ ratio: 0.99 });
});

test('a change of progress is marked with its cause, and a click on it opens the diagram', async ({ page }) => {
  await new ClusterPage(page).open('#flow-control?step=56', 'learn');
  const state = page.locator('[data-of="3"] [data-column="state"]');
  await expect(state).toHaveText(/replicate → probe.*unreachable/);
  await state.click();
  await expect(page.getByRole('img', { name: 'Node 3 from Replicate to Probe: unreachable.' })).toBeInViewport({ ratio: 0.99 });
});

test('a leader that steps down shows its former role and term', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#minority-partition?step=122', 'learn');
  await expect(cluster.node(2)).toContainText('t1→2');
  await expect(cluster.node(2)).toContainText('was leader');
});
