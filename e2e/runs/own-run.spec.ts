/** Whichever screen has used the stage, Laboratory returns the user's own run, and Undo takes back the user's own command. */
import { LEADER_KILLED } from '#testkit/features/server-logs/core/incident';
import { EN } from '#view/text';
import * as FEATURES from '../../src/features/list.ts';
import { OWN_EN } from '../../src/features/own-raft/text/en.ts';
import { LESSON_SCREEN } from '../../src/ui/app/screens/own-screens.ts';
import { ClusterPage } from '../support/cluster-page.ts';
import { header, learn, presenter, teach, transport } from '../support/controls.ts';
import { duplicate } from '../support/duplicate-tab.ts';
import { letAllFall } from '../support/handing.ts';
import { expect, type Page, test } from '../support/test.ts';

test.use({ reducedMotion: 'reduce' });

const follow = (page: Page, fragment: string) => page.evaluate((link) => location.assign(link), fragment);
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

/** Waits until the stage shows another run than the one with this hash. */
async function otherRun(cluster: ClusterPage, own: string): Promise<void> {
  await expect(cluster.root).toHaveAttribute('data-hash', new RegExp(`^(?!${own}$).`));
  await cluster.settled();
}

async function crash(cluster: ClusterPage, node: number): Promise<void> {
  await cluster.page.evaluate(() => (document.activeElement as HTMLElement).blur());
  await cluster.page.keyboard.press(`${node}`);
  await cluster.page.keyboard.press('k');
  await expect(cluster.page.getByRole('button', { name: new RegExp(`^Node ${node}, crashed`) })).toBeVisible();
  await cluster.settled();
}

async function openChallenge(cluster: ClusterPage, own: string): Promise<void> {
  const { page } = cluster;
  await header(page).learn.click();
  await page.locator('a[href*="chapter=elections"]').first().click();
  await page.locator('a[href*="challenges/"]').first().click();
  await expect(learn(page).hint).toBeVisible();
  await otherRun(cluster, own);
}

/** Each visit begins in the laboratory, and ends on a page whose header has Laboratory. `own` is the hash of the user's run. */
const VISITS: Record<string, (cluster: ClusterPage, own: string) => Promise<void>> = {
  async lesson(cluster, own) {
    const { page } = cluster;
    await header(page).teach.click();
    await teach(page).tryAsStudent.first().click();
    await page.getByRole('textbox', { name: 'Student id' }).fill('7');
    await page.getByRole('textbox', { name: 'Name' }).fill('Ada');
    await page.keyboard.press('Enter');
    await page.getByRole('region', { name: 'Overwrite an entry' }).getByRole('button', { name: 'Start' }).click();
    await otherRun(cluster, own);
    const graded = await cluster.hash();
    await button(page, 'Back to the assignment').click();
    await openChallenge(cluster, graded);
    await expect(cluster.root, 'Undo in a challenge does not lead to the graded run').toHaveAttribute('data-can-undo', 'false');
  },
  async create(cluster, own) {
    await header(cluster.page).teach.click();
    await teach(cluster.page).newLesson.click();
    await teach(cluster.page).etcdLesson.click();
    await otherRun(cluster, own);
  },
  async code(cluster, own) {
    const { page } = cluster;
    await follow(page, '#?screen=code&exercise=two-votes');
    await button(page, OWN_EN.panel.run).click();
    await transport(page).pause.click();
    await otherRun(cluster, own);
    await crash(cluster, 1);
  },
  async present(cluster, own) {
    const { page } = cluster;
    await follow(page, '#lecture?unit=elections');
    await teach(page).presentFromHere.or(header(page).present).first().click();
    await expect(presenter(page).controls).toBeAttached();
    await expect(async () => {
      await page.keyboard.press('PageDown');
      await expect(page).toHaveURL(/from=lesson/, { timeout: 500 });
    }).toPass();
    await otherRun(cluster, own);
    await page.keyboard.press('PageDown');
    while (page.url().includes('screen=present')) await page.keyboard.press('Escape');
  },
  async 'incident-replay'(cluster, own) {
    await letAllFall(cluster.page, Object.fromEntries(Object.entries(LEADER_KILLED).map(([name, lines]) => [name, lines.join('\n')])));
    await button(cluster.page, 'Replay in the simulator').click();
    await transport(cluster.page).pause.click();
    await otherRun(cluster, own);
  },
};

test('after every screen that shows a run, Laboratory has the user’s run, and Undo takes back their command', async ({ page }) => {
  const screens = [LESSON_SCREEN, ...Object.values(FEATURES).flatMap((feature) => feature.screens ?? [])].filter(
    ({ showsRun }) => showsRun,
  );
  expect(Object.keys(VISITS).sort(), 'every such screen has a visit').toEqual(screens.map(({ name }) => name).sort());
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=60');
  const start = await cluster.hash();
  const undo = page.locator('button:not([role])', { hasText: EN.screen.transport.undo }).filter({ visible: true });
  for (const [screen, visit] of Object.entries(VISITS)) {
    await test.step(screen, async () => {
      await crash(cluster, 2);
      const own = await cluster.hash();
      await visit(cluster, own);
      await header(page).laboratory.click();
      await expect(cluster.root).toHaveAttribute('data-hash', own);
      await expect(button(page, EN.scenes.replay)).toHaveCount(0);
      await undo.click();
      await expect(cluster.root).toHaveAttribute('data-hash', start);
      await expect(cluster.root, 'no other run is left to undo').toHaveAttribute('data-can-undo', 'false');
    });
  }

  await crash(cluster, 2);
  const own = await cluster.hash();
  await test.step('Back', async () => {
    await follow(page, '#?lesson=lessons/04-log');
    await otherRun(cluster, own);
    await page.goBack();
    await expect(cluster.root).toHaveAttribute('data-hash', own);
    await page.keyboard.press('Control+z');
    await expect(cluster.root).toHaveAttribute('data-hash', start);
    await page.keyboard.press('Control+y');
    await expect(cluster.root).toHaveAttribute('data-hash', own);
  });
  await test.step('a reload', async () => {
    await openChallenge(cluster, own);
    await page.reload();
    await otherRun(cluster, own);
    await header(page).laboratory.click();
    await expect(cluster.root).toHaveAttribute('data-hash', own);
    await expect(cluster.root).toHaveAttribute('data-can-undo', 'false');
  });
  await test.step('a duplicated tab', async () => {
    await openChallenge(cluster, own);
    const second = await duplicate(page.context(), page);
    await header(second.page).laboratory.click();
    await expect(second.root).toHaveAttribute('data-hash', own);
    await page.close();
    await expect(second.page.getByText('The other tab was closed')).toBeVisible({ timeout: 30_000 });
    await expect(second.root).toHaveAttribute('data-hash', own);
  });
});
