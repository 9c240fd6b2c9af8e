/** Tests Play with the scenes of a run that has changed, its conclusion, and the subject of a headline. */
import { ClusterPage } from '../support/cluster-page.ts';
import { scenarioNamed, transport } from '../support/controls.ts';
import { letFall } from '../support/handing.ts';
import { expect, type Page, test } from '../support/test.ts';

const PLAYED = { timeout: 90_000 };

const NOTES = `scenario: The leader crashes
seed: 7
show: 31
cluster:
  voters: 3
steps:
  when established: let old = leader
  put x = 1 at old
  expect value x = 1 on all within 1s
  scene "A committed write": All three nodes have applied x = 1.
  crash old
  expect established not old within 2s
  scene "A new leader": The other two nodes are still a majority.
`;

const writes = (from: number): string => Array.from({ length: 20 }, (_, offset) => `  put x = ${from + offset} at leader`).join('\n');

/** The discarded write is in the middle of a log that scrolls. */
const LONG_LOG = `scenario: A long log
seed: 7
cluster:
  voters: 3
steps:
  when established: let old = leader
${writes(1)}
  expect value x = 20 on all within 1s
  partition old | rest
  put x = 99 at old
  expect established not old within 2s
${writes(21)}
${writes(41)}
  expect value x = 60 on leader within 1s
  heal-all
`;

async function openFile(page: Page, source: string, title: string): Promise<ClusterPage> {
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election', 'learn');
  await letFall(page, 'run.raft', source);
  await expect(scenarioNamed(page, title)).toBeVisible();
  await cluster.settled();
  return cluster;
}

test('a file’s later scene is not told after a command, and after Undo, Play ends on it', { tag: '@long' }, async ({ page }) => {
  const cluster = await openFile(page, NOTES, 'The leader crashes');
  const { narration, play } = transport(page);
  await cluster.button('Write a value').click();
  await expect(narration).toContainText(/x=\d is committed\./, PLAYED);
  await expect(cluster.button('Next scene')).toBeDisabled();
  await cluster.pause();
  await page.keyboard.press('Control+z');
  await expect(narration).toContainText('Scene 1/2');
  await play.click();
  await expect(narration).toContainText('Scene 2/2 · End of the scenario', PLAYED);
  await expect(narration.getByRole('heading')).toHaveText('A new leader');
  await expect(play).toBeVisible();
});

test('a bookmark without a note leaves the scenes of a built-in scenario in place', async ({ page }) => {
  await new ClusterPage(page).open('#read-index', 'learn');
  await page.keyboard.press('F2');
  await expect(page).toHaveURL(/mark=/);
  await expect(transport(page).narration).toContainText('Scene 1/6');
});

test('a discarded write is whole and in sight under its headline, in a long log', { tag: '@long' }, async ({ page }) => {
  await openFile(page, LONG_LOG, 'A long log');
  await page.keyboard.press('End');
  await transport(page).play.click();
  await expect(transport(page).narration.getByRole('heading')).toHaveText(/x=99 (is|was) discarded/, PLAYED);
  await expect(page.locator('[data-lost]').getByText('x=99')).toBeInViewport({ ratio: 1 });
});

test('a dropped message stands out under its headline', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#log-replication', 'learn');
  await page.locator('[data-message]').filter({ hasText: 'x=7' }).last().locator('> g:visible').first().click();
  await page.getByText('Drop', { exact: true }).click();
  await cluster.settled();
  await page.keyboard.press('Escape');
  const standsOut = page.waitForSelector('body:has([data-playing="true"]) [data-message][data-status="lost"][data-dimmed="false"]', {
    state: 'attached',
  });
  await transport(page).play.click();
  expect(await standsOut).not.toBeNull();
});
