/** The whole main job with a finger on a phone: every touch is on something that is whole on the screen. */
import { ClusterPage } from './support/cluster-page.ts';
import { clusterOf, momentOf } from './support/moments.ts';
import { expect, type Locator, test } from './support/test.ts';

test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

test('elect, propose, partition, heal, crash and recover, go back, share: by touch alone', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('', 'remembered');
  const panel = page.getByRole('tabpanel');
  /** Plays until it is so, and pauses. After that pause, a command leaves the run paused. */
  const playUntil = async (holds: () => Promise<void>) => {
    await cluster.button('Play').tap();
    await holds();
    await cluster.button('Pause').tap();
    await cluster.settled();
  };
  const shows = (node: Locator, name: RegExp) => () => expect(node).toHaveAccessibleName(name);

  await cluster.button('Play').tap();
  for (const name of ['More', 'Auto speed']) await cluster.button(name).tap();
  for (let i = 0; i < 2; i += 1) await cluster.button('Faster').tap();
  await expect(cluster.leader()).toBeVisible();
  await cluster.button('Pause').tap();
  await cluster.settled();
  const leader = await cluster.leaderId();

  await cluster.tapNode(leader);
  await cluster.button(/^Write: /).tap();
  await playUntil(shows(cluster.node(leader), / 2 committed/));

  const more = page.getByRole('group', { name: 'Actions' }).getByRole('button', { name: 'More', exact: true });
  await more.tap();
  await cluster.button('Partition').tap();
  await page.getByRole('dialog', { name: 'Partition' }).getByRole('button', { name: 'Isolate the leader' }).tap();
  const next = page.getByRole('button', { name: new RegExp(`^Node [^${leader}], leader, `) });
  await playUntil(() => expect(next).toBeVisible());
  await more.tap();
  await page.getByRole('dialog').getByRole('button', { name: 'Heal' }).tap();
  await playUntil(shows(cluster.node(leader), /follower/));

  await cluster.tapNode(leader);
  await cluster.button(/^Details: /).tap();
  await panel.getByRole('button', { name: 'Node actions' }).tap();
  await page.getByRole('menuitem', { name: /^Crash/ }).tap();
  await expect(cluster.node(leader)).toHaveAccessibleName(/crashed/);
  await panel.getByRole('button', { name: /^Restart/ }).tap();
  await playUntil(shows(cluster.node(leader), /follower/));

  await cluster.button('Back: previous event').tap();
  await cluster.settled();
  const [frame, hash] = [await cluster.frame(), await cluster.hash()];
  await cluster.button('Back: previous event').tap();
  await expect.poll(() => cluster.frame()).toBeLessThan(frame);
  await cluster.button('Step: next event').tap();
  await expect.poll(() => cluster.hash()).toBe(hash);

  // After a step by hand, a command leaves the run paused, and can be undone.
  await cluster.button(/^Close/).tap();
  await cluster.button('Write a value').tap();
  const written = page.locator('[role="gridcell"][data-subject="true"]');
  await expect(written.getByText(/^x=/)).toBeInViewport({ ratio: 1 });
  await expect(cluster.button('Play')).toBeVisible();
  await page.keyboard.press('j');
  await expect(cluster.button(/^Drop: /)).toBeInViewport({ ratio: 0.999 });
  await page.locator('#transport').getByRole('button', { name: 'Undo' }).tap();
  await expect.poll(() => cluster.hash()).toBe(hash);

  await cluster.button('Share').tap();
  await expect(page.getByRole('textbox', { name: 'Link' })).toHaveValue(/#v1\//);
  await page.keyboard.press('Escape');

  // The step back may have ended before the node's restart.
  await cluster.button('Step: next event').tap();
  await shows(cluster.node(leader), /follower/)();

  // On its side: the sentence and the panel that a touch opens stand beside the picture, and nothing has to be scrolled to.
  await page.setViewportSize({ width: 844, height: 390 });
  // After a resize, the ring is measured again and its nodes move.
  await page.evaluate(async () => {
    for (let stillFrames = 0; stillFrames < 5; stillFrames = document.getAnimations().length === 0 ? stillFrames + 1 : 0)
      await new Promise(requestAnimationFrame);
  });
  await cluster.tapNode(leader);
  await cluster.button(/^Details: /).tap();
  await expect(panel.getByRole('heading').first()).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole('region', { name: 'What just happened' }).getByRole('heading')).toBeInViewport({ ratio: 1 });
  await expect(cluster.button('Play')).toBeInViewport({ ratio: 1 });
  // The ratio of a fully visible SVG element has a single-precision rounding error.
  for (const node of await page.getByRole('button', { name: /^Node \d, / }).all()) await expect(node).toBeInViewport({ ratio: 1 - 1e-6 });
});

test('a sheet does not outlast its subject', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=5', 'learn');
  await cluster.follow('#leader-crash?step=116');
  await expect(cluster.button('Undo')).toBeDisabled();
  const caption = page.locator('[data-part="sentence"]');
  await expect(caption.getByText(/^Scene \d\/\d$/)).toBeVisible();
  const sheet = page.getByRole('tabpanel');
  await page.keyboard.press('j');
  await cluster.button(/^Details: /).tap();
  await expect(sheet).toBeVisible();
  await cluster.button('Play').tap();
  await expect(sheet).toHaveCount(0);
  await cluster.button('Pause').tap();

  await caption.getByText('Why?').tap();
  await caption.getByText('Show the causes').tap();
  await expect(sheet).toBeVisible();
  await cluster.button('Learn').tap();
  await page.getByRole('link', { name: /Log replication/ }).tap();
  await page
    .getByRole('figure', { name: /One write/ })
    .getByRole('link', { name: 'Open in the laboratory' })
    .tap();
  await expect(page.getByText(/Node 1 appends x\s=\s5 as entry 2/).first()).toBeVisible();
  await expect(sheet).toHaveCount(0);
});

test('the longest narration is whole in a run with notes', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#leader-crash?step=116', 'learn');
  const caption = page.locator('[data-part="sentence"]');
  await expect(caption.getByText('Why?')).toBeVisible();
  const hidden = await caption.evaluate((element) => {
    const words = 'The leader sends AppendEntries. '.repeat(7);
    const pad = (part, length) => part.append(words.slice(0, Math.max(0, length - part.textContent.length)));
    pad(element.querySelector('h2'), 90);
    element.querySelector('h2').dataset.long = 'true';
    pad(element.querySelector('h2 + p > span'), 200);
    return element.scrollHeight - element.clientHeight;
  });
  expect(hidden).toBe(0);
});

test('the picture of a run without notes has two thirds of the screen until a long scene, with Undo and the remedy in sight', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const cluster = new ClusterPage(page);
  await cluster.open(await momentOf(clusterOf(5), ({ nodes }) => nodes.every(({ commit }) => commit > 0)), 'learn');
  const narration = page.getByRole('region', { name: 'What just happened' });
  const picture = page.locator('[data-part="picture"]');
  let place = await picture.boundingBox();
  expect(place.height).toBeGreaterThanOrEqual((664 * 2) / 3);
  const expectInSight = async (...parts: readonly Locator[]) => {
    for (const part of parts) await expect(part).toBeInViewport({ ratio: 1 });
    expect(await picture.boundingBox()).toEqual(place);
  };
  await cluster.button('Step: next event').tap();
  await expectInSight(
    narration.getByRole('heading'),
    narration.locator('h2 + p'),
    ...['Why?', 'Play', 'Write a value', 'Crash the leader', 'More'].map((name) => cluster.button(name)),
  );

  await cluster.choose('faults', 'Isolate the leader');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await cluster.button('Write a value').tap();
  await cluster.inTimeMenu('Skip to the outcome');
  await expect(narration.getByRole('heading')).toHaveText(/has taken over/);
  // The scene needs six lines. The picture gives up the two that the caption lacks, and then stays in place again.
  expect(await narration.locator('[data-whole]').evaluate((text) => text.scrollHeight - text.clientHeight)).toBe(0);
  place = { ...place, y: place.y + 36, height: place.height - 36 };
  await expectInSight(cluster.button('Undo'), narration.getByRole('button', { name: 'Heal' }));
  const lines = page.locator('[data-part="outcome"]');
  await expect(lines).toHaveCount(0);
  await cluster.button('Why?').tap();
  await expectInSight(lines);

  await (await cluster.reach(cluster.button('Manual'))).tap();
  await expectInSight(cluster.button(/^Deliver all/));
});

test('inside a follower, the command that crashes the leader says so', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await page.setViewportSize({ width: 390, height: 664 });
  await cluster.open('#leader-crash?step=60&view=inside:1', 'learn');
  await expect(cluster.button('Crash the leader')).toHaveText('Crash the leader', { useInnerText: true });
});

test('a message’s actions cover neither its sender nor its receiver', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await page.setViewportSize({ width: 390, height: 664 });
  await cluster.open('#calm-election?step=7', 'learn');
  for (const receiver of [1, 2, 4, 5]) {
    await cluster.button(`RequestVote from node 3 to node ${receiver}`).tap();
    const bar = page.getByRole('group', { name: `RequestVote 3 → ${receiver}` });
    await expect(bar).toBeInViewport({ ratio: 1 });
    const box = await bar.boundingBox();
    for (const node of [3, receiver]) {
      const { x, y, width, height } = await page.locator(`[data-mark="node"][data-node="${node}"] g[data-role]`).first().boundingBox();
      const isCovered = x < box.x + box.width && box.x < x + width && y < box.y + box.height && box.y < y + height;
      expect(isCovered, `node ${node}`).toBe(false);
    }
    await page.keyboard.press('Escape');
  }
});

test('a message’s toolbar leaves the narration uncovered', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const cluster = new ClusterPage(page);
  const bar = page.locator('[data-part="actions"][popover]');
  for (const type of ['MsgVote', 'MsgVoteResp']) {
    const isInFlight = ({ flights }) => flights.filter(({ message }) => message.type === type).length === 4;
    await cluster.open(await momentOf(clusterOf(5), isInFlight), 'learn');
    const picture = await page.locator('[data-part="picture"]').boundingBox();
    for (let message = 0; message < 4; message++) {
      await page.keyboard.press('j');
      await bar.hover({ trial: true });
      expect((await bar.boundingBox()).y).toBeGreaterThanOrEqual(picture.y);
    }
  }
});

test('playback shows each note whole, and the picture stays in place', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const cluster = new ClusterPage(page);
  await cluster.open('#minority-partition', 'learn');
  const stage = page.locator('[data-part="stage"]');
  const box = await stage.boundingBox();
  await cluster.button('Play').tap();
  const note = page.locator('[data-whole="true"]', { hasText: 'No heartbeats' }).locator('p');
  await expect(note).toBeInViewport({ ratio: 1, timeout: 60_000 });
  await expect(page.locator('[data-part="board"]')).toHaveAttribute('data-form', 'ring');
  expect(await stage.boundingBox()).toEqual(box);
});

test('a small embed lists its views in its row of controls', async ({ page }) => {
  await page.goto('./?embed=1#leader-crash?step=60');
  await page.locator('footer').getByRole('combobox').selectOption('space-time');
  await expect(page.locator('[data-part="stage"]')).toHaveAttribute('data-view', 'space-time');
});

test('Help begins with buttons, and leads to the Legend, which explains the pause sign', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#leader-crash?step=116', 'remembered');
  await page.keyboard.press('?');
  await expect(page.getByRole('dialog').getByRole('button', { name: 'Log analysis' })).toBeInViewport();
  await cluster.button('What the marks mean').tap();
  await expect(page.getByRole('tabpanel')).toContainText('paused the leader is waiting');
});

test('Help leads to the Legend in a challenge', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await page.goto('./?lesson=challenges/20-two-nodes-down');
  await expect(cluster.button('Hint')).toBeVisible();
  await cluster.settled();
  await page.keyboard.press('?');
  await cluster.button('What the marks mean').tap();
  await expect(page.getByRole('tabpanel').getByText('follower', { exact: true })).toBeInViewport();
  // This challenge hides terms.
  await expect(page.getByRole('tabpanel')).not.toContainText('shows its term');
});

for (const link of ['#figure-7', '#leader-crash?step=178']) {
  test(`the logs of ${link} say that a bare number is a term`, async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 664 });
    await page.goto(`./${link}`);
    await expect(page.getByRole('list', { name: 'Key to the logs' }).getByText('term')).toBeInViewport();
  });
}

test('a double click on Crash in a node’s panel gives one command', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#leader-crash?step=178', 'remembered');
  await cluster.node(1).tap();
  await cluster.button('Details: Node 1').tap();
  const panel = page.getByRole('tabpanel');
  await panel.getByRole('button', { name: 'Crash', exact: true }).tap();
  await panel.getByRole('button', { name: 'Restart', exact: true }).dispatchEvent('click', { detail: 2 });
  await cluster.button('Undo').tap();
  await expect(cluster.button('Undo')).toBeDisabled();
});

test('the programming lab states its first goal, and leads to the whole task', async ({ page }) => {
  await page.goto('./#?screen=code');
  await expect(page.getByText('Stage 1: Elect one leader')).toBeInViewport();
  const link = page.getByRole('button', { name: 'Read the whole task' });
  await expect(link).toBeInViewport();
  await link.tap();
  await expect(page.getByRole('region', { name: 'The task' }).getByRole('listitem').first()).toBeInViewport();
});

test('a link that opens a panel shows the ring above it, and no squeezed logs', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('./?tab=legend#leader-crash?step=116');
  await new ClusterPage(page).settled();
  await expect(page.getByRole('tabpanel')).toContainText('follower');
  await expect(page.locator('g[data-link]')).toHaveCount(10);
  await expect(page.locator('[data-part="stage"]')).not.toContainText('awaits reply');
});

test('the Legend explains a message that waits in manual mode by its kind', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await page.goto('./?lesson=challenges/21-split-vote-by-hand');
  await expect(cluster.button('Hint')).toBeVisible();
  await cluster.settled();
  await cluster.node(1).tap();
  await cluster.button('Time out: Node 1').tap();
  await page.keyboard.press('?');
  await cluster.button('What the marks mean').tap();
  await expect(page.getByRole('tabpanel')).toContainText('RequestVote requests a vote');
  await expect(page.getByRole('tabpanel')).not.toContainText('held');
});

test('the way back to a lesson fits into the caption beside Start', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await page.goto('./#?lesson=challenges/21-split-vote-by-hand');
  await expect(cluster.button('Hint')).toBeVisible();
  await cluster.settled();
  await page.goto('./#figure-7');
  await expect(cluster.button('Start')).toBeVisible();
  const button = await cluster.button('To the lesson').boundingBox();
  const stage = await page.locator('[data-part="stage"]').boundingBox();
  expect(button.y + button.height).toBeLessThanOrEqual(stage.y);
});

test('a problem’s buttons in the programming lab scroll to the run and to the code', async ({ page }) => {
  test.slow();
  const cluster = new ClusterPage(page);
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('./#?screen=code');
  await cluster.button('Check').tap();
  await cluster.button('Step to the mistake').tap({ timeout: 60_000 });
  await expect(page.locator('[data-part="stage"]')).toBeInViewport({ ratio: 0.9 });
  await cluster.button('Show in the code').tap();
  await expect(page.locator('.cm-editor')).toBeInViewport({ ratio: 0.95 });
});

test('the second click on a node’s Crash does not select what lay under the bar', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('./#?lesson=challenges/20-two-nodes-down');
  await expect(cluster.button('Hint')).toBeVisible();
  await cluster.settled();
  await cluster.tapNode(5);
  await cluster.button('Crash: Node 5').dblclick();
  await expect(cluster.node(5)).toHaveAccessibleName(/crashed/);
  await expect(page.locator('[data-part="actions"]')).toHaveCount(0);
});

test('the inspector shows a message from its top after a node was scrolled', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await page.setViewportSize({ width: 390, height: 664 });
  await cluster.open('#leader-crash?step=116', 'learn');
  await cluster.show('leader');
  const body = page.getByRole('tabpanel').locator('> [tabindex="0"]');
  await body.getByRole('button', { name: 'Node actions' }).evaluate((button) => button.scrollIntoView());
  expect(await body.evaluate(({ scrollTop }) => scrollTop)).toBeGreaterThan(0);
  await page.keyboard.press('j');
  await expect(body).toContainText('prevLogIndex');
  expect(await body.evaluate(({ scrollTop }) => scrollTop)).toBe(0);
});

test('the Client panel shows Send without scrolling, for every operation', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const cluster = new ClusterPage(page);
  await cluster.open('?tab=client#leader-crash?step=60');
  const form = page.getByRole('form', { name: 'Client' });
  for (const operation of ['put', 'append', 'get', 'delete', 'cas']) {
    await form.getByText(operation, { exact: true }).tap();
    await expect(form.getByRole('button', { name: 'Send' })).toBeInViewport({ ratio: 1 });
  }
});
