/** An outage while a run opens loses nothing. src/session/opening/outage.test.ts has the cases that need no browser. */
import { encodeLink, presetScenario } from '#scenario';
import { EN } from '#view/text';
import { ClusterPage } from '../support/cluster-page.ts';
import { header, learn } from '../support/controls.ts';
import { expect, type Page, test } from '../support/test.ts';

/** Refuses some files while `meanwhile` runs. The probe of the server fails too, so that the page does not reload itself. */
async function duringOutage(page: Page, files: RegExp, meanwhile: () => Promise<unknown>): Promise<void> {
  const isRefused = (url: URL) => files.test(url.pathname) || url.searchParams.has('probe');
  await page.route(isRefused, (route) => route.abort());
  await meanwhile();
  await page.unroute(isRefused);
  await page.evaluate(() => dispatchEvent(new Event('online')));
}

test('a reload in an outage keeps the run and its branches, whichever download fails, and also in a challenge', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#minority-partition?step=40');
  // After a step by hand, a command starts no playback.
  for (const key of ['ArrowRight', '3', 'k', 'Home', '1', 'k']) {
    await page.keyboard.press(key);
    await cluster.settled();
  }
  const own = await cluster.hash();
  const failure = page.getByRole('alert').filter({ hasText: EN.screen.notLoaded.run });

  async function reloadInOutage(): Promise<void> {
    await page.reload();
    await expect(failure).toBeVisible();
  }

  async function expectOwnRun(): Promise<void> {
    await expect(cluster.root).toHaveAttribute('data-hash', own);
    await expect(cluster.root).toHaveAttribute('data-can-undo', 'false');
    await expect(failure).toBeHidden();
    await cluster.show('time');
    await expect(page.getByRole('button', { name: EN.time.branches.switchOf('') })).toHaveCount(2);
  }

  // One branch is the unchanged scenario, so it needs that scenario's file.
  for (const files of [/assets\/(?!first-|index-|rolldown-)/, /packed-links-/, /(minority-partition|library)-/]) {
    await test.step(`${files}`, async () => {
      await duringOutage(page, files, () => reloadInOutage().then(reloadInOutage));
      await expectOwnRun();
    });
  }
  await test.step('Laboratory during the outage of a challenge', async () => {
    await page.evaluate(() => location.assign('#?lesson=challenges/21-split-vote-by-hand'));
    await expect(learn(page).hint).toBeVisible();
    await expect(cluster.root).not.toHaveAttribute('data-hash', own);
    await cluster.settled();
    await duringOutage(page, /packed-links-/, async () => {
      await reloadInOutage();
      await header(page).laboratory.click();
      await reloadInOutage();
    });
    await expectOwnRun();
  });
});

test('a changed scenario is saved while its file cannot be downloaded, and gets its scenes afterwards', async ({ page }) => {
  const scenario = presetScenario('leader-crash', undefined);
  const cluster = new ClusterPage(page);
  // The library holds every scenario too.
  await duringOutage(page, /(leader-crash|library)-/, async () => {
    await cluster.open(await encodeLink({ scenario, step: 150 }, () => undefined));
    for (const key of ['ArrowRight', '5', 'k']) {
      await page.keyboard.press(key);
      await cluster.settled();
    }
    await expect(cluster.node(5)).toHaveAccessibleName(/crashed/);
    await expect(page).toHaveURL(new RegExp(`step=${await cluster.frame()}$`));
    await page.reload();
    await expect(cluster.node(5)).toHaveAccessibleName(/crashed/);
    await cluster.settled();
    await expect(header(page).scenario).not.toContainText('(changed)');
  });
  await expect(header(page).scenario).toContainText('(changed)');
});
