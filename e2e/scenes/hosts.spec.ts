/** Each screen that hosts a stage gives it enough room. What the stage draws in that room is tested in src/ui/stage/fit. */
import { LEADER_CRASHED } from '#testkit/features/server-logs/core/read/trace';
import { layoutFaults } from '#testkit/ui/stage/fit/layout-faults';
import { EMBED, LAPTOP, NARROW_PROJECTOR, PHONE, PROJECTOR, type Screen, sideMargin } from '#testkit/ui/stage/fit/screens';
import { ClusterPage } from '../support/cluster-page.ts';
import { letAllFall } from '../support/handing.ts';
import { expect, type Page, test } from '../support/test.ts';

test.use({ viewport: PHONE.viewport, reducedMotion: 'reduce' });

async function open(page: Page, address: string): Promise<void> {
  await page.goto(`./${address}`);
  await new ClusterPage(page).settled();
}

async function expectFit(page: Page, { viewport, name }: Screen, nodeCount: number): Promise<void> {
  await page.setViewportSize(viewport);
  const nodes = page.locator('[data-mark="node"] > g[data-role], [data-live] [data-figure-node]').filter({ visible: true });
  await expect(nodes).toHaveCount(nodeCount);
  for (const node of await nodes.all()) await expect(node).toBeInViewport({ ratio: 0.99 });
  await expect.poll(() => page.evaluate(layoutFaults), name).toEqual([]);
}

/** The stage has the box in which the browser tests mount it. */
async function expectBox(page: Page, screen: Screen, kind: 'run' | 'lesson'): Promise<void> {
  const { viewport, stageHeight, name } = screen;
  const size = async (): Promise<number[]> => {
    const { width, height } = await page.locator('[data-part="stage"]').boundingBox();
    return [width, height].map(Math.round);
  };
  await expect
    .poll(size, `${name} in screens.testkit.ts`)
    .toEqual([Math.round(viewport.width - 2 * sideMargin(screen)), Math.round(stageHeight[kind])]);
}

test('the stage fits in the laboratory', async ({ page }) => {
  await open(page, '#leader-crash?step=116');
  for (const screen of [PHONE, LAPTOP]) {
    await expectFit(page, screen, 5);
    await expectBox(page, screen, 'run');
  }
});

test('the stage fits in a lesson', async ({ page }) => {
  await open(page, '?lesson=lessons/07-majority-is-not-enough');
  for (const screen of [PHONE, LAPTOP]) {
    await expectFit(page, screen, 5);
    await expectBox(page, screen, 'lesson');
  }
});

test('the stage fits in Present', async ({ page }) => {
  await open(page, '#leader-crash?step=116&screen=present');
  await expectFit(page, PHONE, 5);
  for (const screen of [PROJECTOR, NARROW_PROJECTOR]) {
    await expectFit(page, screen, 5);
    await expectBox(page, screen, 'run');
  }
});

test('the stage fits in an embed', async ({ page }) => {
  await open(page, '?embed=1#leader-crash');
  await expectFit(page, PHONE, 5);
  await expectFit(page, EMBED, 5);
  await expectBox(page, EMBED, 'run');
});

test('the stages fit in a comparison', async ({ page }) => {
  await open(page, '#leader-crash?versus=preVote+on');
  await expect(page.getByRole('group', { name: 'The run that is shown' })).toBeVisible();
  await expectFit(page, PHONE, 5);
  await expectFit(page, LAPTOP, 10);
});

test('the stage fits in a chapter’s figure', async ({ page }) => {
  await page.goto('./#learn?chapter=consensus');
  const figure = page.getByRole('figure', { name: 'Watch: How many nodes are enough?' });
  await figure.getByRole('button', { name: 'Start', exact: true }).click();
  await figure.locator('[data-part="stage"]').scrollIntoViewIfNeeded();
  await expectFit(page, PHONE, 3);
});

test('the stage fits in a recording', async ({ page }) => {
  await open(page, '');
  await letAllFall(page, { 'trace.ndjson': LEADER_CRASHED.join('\n') });
  const times = page.getByRole('main', { name: 'Log analysis' }).getByRole('button', { name: /^\d\d:\d\d:\d\d/ });
  await times.first().press('Enter');
  await expect(page.getByRole('main', { name: 'The real cluster, reconstructed from its logs' })).toBeVisible();
  // On a phone, the stage is under the timeline and the caption.
  await page.locator('[data-part="ring"]').evaluate((ring) => ring.scrollIntoView({ block: 'center' }));
  for (const screen of [PHONE, LAPTOP]) await expectFit(page, screen, 3);
});
