/** The page never replaces a user's run without saying so. */
import { ClusterPage } from '../support/cluster-page.ts';
import { presenter } from '../support/controls.ts';
import { expect, test } from '../support/test.ts';

/** The address bar of 1.2.0 after node 2 was crashed in the lesson on Figure 8, whose script has changed since. */
const CHANGED_IN_1_2_0 =
  '#v1/3ZLBTsMwDIZfpfLZh7ZbAfWMkLhP4lD1ELWmy9YmJXHHpqnvjpMxBkJocOUSOc6fz_7jHMFACQ-6mxwld5ioZFAb6zQfEu0TYzkhY6duDQgeygyhgfII1FPD2pqVbrZQ5mmaIrDE_klpfrDuXnvJs5sIYaOZyUEpEtV3Ab0epOSoRskidHpH0kIlUMNOk4-x3BBRNtf4HuZSnxWTX8XtCb2zTBHc2GHQHMPWvgruWfVeBD2pNtQ-gqE9P5qW9rKZEQbFzfq8hzw6W8R1GdciFJ9nvN7VlR7-D6KWZ1Nyu0oFxoeR4hAd6_ARwiCdncaArzLMa6wWuMSirqVGlV9uOHqZyLPojW0pvrUdwwzOxCmcbekg8V6ineqnkM9hDqTbC6lxyq8vnBnDN0xFk33SqGFUujMfsiJAimsGikjJUSycDGQ_Gyh-aWBxMpD9rTYWN99NfTGezyJ7Aw?step=19&lesson=lessons/unit-figure-8';

test.use({ reducedMotion: 'reduce', viewport: { width: 1366, height: 768 } });

test('a run that no longer fits its lesson or challenge opens, and offers it', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await page.goto(`./${CHANGED_IN_1_2_0}`);
  await expect(page.getByRole('alert')).toContainText('This run differs from the current version of its lesson.');
  await expect(cluster.node(2)).toHaveAttribute('data-role', 'down');
  await expect(cluster.root).toHaveAttribute('data-frame', '19');
  const hash = await cluster.hash();
  await page.reload();
  await expect(presenter(page).backToSlide).toBeVisible();
  await expect(cluster.root).toHaveAttribute('data-hash', hash);
  await presenter(page).backToSlide.click();
  await expect(page.locator('[data-stop]')).toBeVisible();

  await cluster.follow(CHANGED_IN_1_2_0.replace('lessons/unit-figure-8', 'challenges/06-standstill'));
  await expect(page.getByText('This run does not begin with the challenge’s setup.').first()).toBeVisible();
  await expect(cluster.root).toHaveAttribute('data-hash', hash);
  await cluster.button('Start again').click();
  await expect(cluster.root).toHaveAttribute('data-frame', '36');
});

test('every screen counts the replaced commands and offers Undo, beside a picture that stays in place', async ({ page }) => {
  const cluster = new ClusterPage(page);
  const notice = page.getByRole('alert').filter({ hasText: /^Replaced (\d+|the) later command/ });
  const picture = page.locator('[data-part="picture"] [data-part="ring"]').last();
  for (const [address, width, height] of [
    ['#leader-crash?step=41', 1366, 768],
    ['#leader-crash?step=41', 390, 664],
    ['#leader-crash?step=41&versus=preVote+on', 1366, 768],
    ['#leader-crash?step=41&screen=present', 1280, 720],
    ['#leader-crash?step=41&screen=present', 390, 664],
    ['?embed=1&layout=learn#leader-crash?step=41', 1000, 720],
  ] as const) {
    await page.goto('about:blank');
    await page.setViewportSize({ width, height });
    await page.goto(`./${address}`);
    await expect(page.locator('[data-part="ring"]')).toHaveCount(address.includes('versus') ? 2 : 1);
    await cluster.settled();
    await page.keyboard.press('4');
    const [hash, box] = [await cluster.hash(), await picture.boundingBox()];
    await page.keyboard.press('k');
    await expect(notice, address).toBeInViewport({ ratio: 1 });
    expect(await picture.boundingBox(), address).toEqual(box);
    const { y, height: noticeHeight } = await notice.boundingBox();
    expect(Math.max(y - (box.y + box.height), box.y - (y + noticeHeight)), address).toBeGreaterThan(-1);
    await notice.getByRole('button', { name: 'Undo' }).click();
    await expect(cluster.root).toHaveAttribute('data-hash', hash);
    await expect(notice).toBeHidden();
  }
});

test('leaving Present discards the keys that still wait', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#leader-crash?step=150&screen=present', 'learn');
  await expect(page.locator('[data-narrates]')).toBeVisible();
  for (const key of ['ArrowRight', 'ArrowRight', 'ArrowRight', 'ArrowRight', 'Escape']) await page.keyboard.press(key);
  await expect(page.locator('#transport')).toBeVisible();
  await cluster.settled();
  const frame = await cluster.frame();
  // The absence of a change has no event to wait for. Keys are 340 ms apart.
  await page.waitForTimeout(800);
  expect(await cluster.frame()).toBe(frame);
});
