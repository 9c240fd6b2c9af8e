/** A step shows its cause before its effect. */

import { ClusterPage } from '../support/cluster-page.ts';
import { plainElection } from '../support/plain-election.ts';
import { expect, test } from '../support/test.ts';

test('the deciding vote arrives before its receiver becomes leader, and stays as the amber arrow', async ({ browser }) => {
  const page = await (await browser.newContext()).newPage();
  await page.clock.install();
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=17', 'learn');
  const arrow = page.locator('[data-cause-arrow]');
  await expect(arrow).toHaveAttribute('data-cause-arrow', '1-3');
  await page.keyboard.press('ArrowLeft');
  await expect(arrow).toHaveAttribute('data-cause-arrow', '2-3');

  await page.clock.pauseAt(await page.evaluate(() => Date.now() + 10_000));
  await page.keyboard.press('ArrowRight');
  await expect(cluster.root).toHaveAttribute('data-frame', '17');
  await page.clock.runFor(200);
  await expect(cluster.node(3)).toHaveAttribute('data-role', 'candidate');
  await page.clock.runFor(1_000);
  await expect(cluster.node(3)).toHaveAttribute('data-role', 'leader');
  await expect(arrow).toHaveAttribute('data-cause-arrow', '1-3');
  await page.clock.resume();
  await expect(page.locator('[data-names]')).toHaveText(['vote granted', /^AppendEntries/]);
});

test('in a comparison, a request arrives on both sides before their nodes decide', async ({ browser }) => {
  const page = await (await browser.newContext()).newPage();
  await page.clock.install();
  const cluster = new ClusterPage(page);
  await cluster.open('#rule-election-restriction', 'learn');
  await cluster.button('From the start').click();
  await page.keyboard.press('ArrowRight');
  const voters = page.locator('[data-mark="node"][data-node="2"]');
  const arrows = page.locator('[data-cause-arrow="3-2"]');
  await expect(page.getByRole('heading', { name: /^Should node 2/ })).toBeVisible();
  await cluster.settled();

  await page.clock.pauseAt(await page.evaluate(() => Date.now() + 10_000));
  await page.keyboard.press('.');
  await expect(cluster.root).toHaveAttribute('data-frame', '16');
  await page.clock.runFor(200);
  await expect(voters).toHaveText([/t1/, /t1/]);
  await expect(arrows).toHaveCount(0);
  await page.clock.runFor(1_000);
  await expect(voters).toHaveText([/denies 3/, /voted for 3/]);
  await expect(arrows).toHaveCount(2);
});

test('in a first visit, a full tally lasts as long as its headline, and no headline returns', { tag: '@long' }, async ({ page }) => {
  await page.goto('./');
  await expect(page.getByText('is its election timer').first()).toBeVisible();
  const seen = await page.evaluateHandle(() => {
    const headlines = [];
    const look = () => {
      const text = document.querySelector('[data-part="sentence"] h2').textContent;
      if (headlines.at(-1)?.text !== text) headlines.push({ text, frames: 0, withMajority: 0 });
      headlines.at(-1).frames += 1;
      headlines.at(-1).withMajority += Number(/3 votes|[345] copies/.test(document.querySelector('[data-part="board"]').textContent));
      requestAnimationFrame(look);
    };
    look();
    return headlines;
  });
  await expect(page.getByText('Raft keeps the same log').first()).toBeVisible({ timeout: 60_000 });
  await expect(page.getByText('Try crashing it.').first()).toBeVisible({ timeout: 60_000 });
  await page.getByRole('button', { name: 'Write a value' }).click();
  const afterCommit = (headlines) => headlines[headlines.findIndex(({ text }) => /^x=\d+ is committed$/.test(text)) + 1 || -1]?.frames ?? 0;
  await expect.poll(() => seen.evaluate(afterCommit), { timeout: 60_000 }).toBeGreaterThan(40);

  const aboutMajority = (await seen.jsonValue()).filter(({ text }) => /wins and leads|^x=\d+ is committed$/.test(text));
  expect(aboutMajority).toHaveLength(2);
  for (const { frames, withMajority } of aboutMajority) expect(withMajority).toBeGreaterThanOrEqual(frames - 1);
});

test('with reduced motion, a first visit says what Raft is for before it plays', async ({ browser, baseURL }) => {
  const page = await (await browser.newContext({ reducedMotion: 'reduce' })).newPage();
  await page.goto(baseURL);
  await expect(page.getByText('Raft keeps the same log').first()).toBeVisible();
});

test('a story’s question emphasises the message that it asks about, and does not call a leader stale', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#rule-lower-term', 'learn');
  await cluster.button('From the start').click();
  await expect(page.getByText('1 of 4')).toBeVisible();
  await page.keyboard.press('ArrowRight');
  await expect(page.getByText('2 of 4')).toBeVisible();
  await expect(page.locator('[data-message][data-dimmed="false"]')).toHaveAccessibleName(/AppendEntries.* 1 to (node )?3/);
  await expect(page.locator('[data-part="board"]')).not.toContainText('stale');
});

test('during playback, an amber arrow is that of the step drawn, and its hold repaints nothing once it has settled', async ({
  browser,
}) => {
  const page = await (await browser.newContext()).newPage();
  await page.clock.install();
  const cluster = new ClusterPage(page);
  await cluster.open(await plainElection(7), 'learn');
  const seen = await page.evaluateHandle(() => {
    const state = { arrows: new Set(), changes: 0 };
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = function (...message) {
      state.changes += 1;
      postMessage.apply(this, message);
    };
    const root = document.querySelector('[data-frame]');
    new MutationObserver((records) => {
      state.changes += records.length;
      const arrow = document.querySelector('[data-cause-arrow]');
      if (arrow !== null) state.arrows.add(`${root.dataset.frame}: ${arrow.dataset.causeArrow}`);
    }).observe(root, { subtree: true, childList: true, attributes: true, characterData: true });
    return state;
  });
  await page.keyboard.press('Space');
  await page.clock.pauseAt(await page.evaluate(() => Date.now() + 1_000));
  const winning = page.locator('[data-cause-arrow="1-3"]');
  for (let waited = 0; waited < 60_000 && (await winning.count()) === 0; waited += 100) await page.clock.runFor(100);
  await page.clock.runFor(400);
  const settled = await seen.evaluate(({ changes }) => changes);
  await page.clock.runFor(900);
  await expect(winning).toHaveCount(1);
  expect(await seen.evaluate(({ changes }) => changes)).toBe(settled);

  await page.clock.runFor(500);
  await expect(winning).toHaveCount(0);
  expect(await seen.evaluate(({ arrows }) => [...arrows])).toEqual(['11: 3-2', '17: 1-3']);
});

test('Play holds at a scene with its note and its paused picture, and Pause stays there', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#read-index?step=52', 'learn');
  await expect(page.getByText('Scene 1/6')).toBeVisible();
  await page.keyboard.press('Space');
  const countdown = page.getByRole('img', { name: 'Playback continues shortly' });
  await expect(countdown).toBeVisible();
  await expect(page.getByRole('heading', { name: 'Confirmed by a majority', exact: true })).toBeVisible();
  await expect(page.locator('[data-cause-arrow]')).toHaveCount(1);
  await page.keyboard.press('Space');
  await expect(countdown).toBeHidden();
  await expect(page.locator('[data-frame]')).toHaveAttribute('data-frame', '53');
});
