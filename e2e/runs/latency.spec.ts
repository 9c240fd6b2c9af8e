/** Latencies and outages in the page: the chart, Why?, the Text view, and a question that must not be given away. */

import { encodeLink, readScenarioFile, runScenarioFile } from '#scenario';
import { encodeLessonLink } from '../../src/scenario/link/lesson-link.ts';
import { ClusterPage } from '../support/cluster-page.ts';
import { expect, test } from '../support/test.ts';

const strip = (page) => page.locator('[data-part="run-status"]');
const chart = (page) => page.locator('[data-part="writes-chart"]');

test('a failover under steady writes has its outage in the chart, the caption, Why? and the Text view', async ({ page }) => {
  const cluster = new ClusterPage(page);
  const { scenario } = runScenarioFile(
    readScenarioFile('scenario: Failover\nsteps:\n  when agreed: write-every 50ms\n  after 1s: crash leader').file,
  );
  await cluster.open(await encodeLink({ scenario, step: scenario.acts[1].after + 1 }, () => undefined), 'learn');
  await page.keyboard.press('u');
  const caption = page.getByText(/The outage lasted \d+ ms: /).first();
  const [length] = /\d+ ms/.exec(await caption.innerText());
  await expect(strip(page)).toContainText(`Outage: ${length}`);
  await expect(chart(page)).toContainText(length);
  await cluster.show('text');
  await expect(page.getByRole('article')).toContainText(`and lasted ${length}.`);
  await page.getByText('Why?', { exact: true }).first().click();
  await expect(page.locator('[data-part="time-bar"]')).toContainText(`The outage lasted ${length}`);
});

test('only a run with steady writes loads the chart', async ({ page }) => {
  const cluster = new ClusterPage(page);
  const loaded = () => page.evaluate(() => performance.getEntriesByType('resource').some(({ name }) => name.includes('writes-chart')));
  await cluster.open('#leader-crash', 'learn');
  expect(await loaded()).toBe(false);
  await cluster.open('#rolling-restart', 'learn');
  await expect(chart(page)).toBeVisible();
  expect(await loaded()).toBe(true);
});

test('while a question is open, neither the chart nor the client’s mark gives a time', async ({ page }) => {
  const steps = [
    'when agreed: write-every 100ms',
    'past 500ms: write-every off',
    'put x = 1 at leader',
    'when value x = 1 on all: scene "Asked"',
  ];
  const question = ['ask "How long did it take?"', 'choice "A round trip" correct', 'choice "A timeout" wrong', 'past 1ms: scene "Told"'];
  await new ClusterPage(page).open(
    await encodeLessonLink(['scenario: Time', 'steps:', ...steps, ...question].join('\n  ').replace('  steps', 'steps')),
  );
  const picture = page.locator('[data-part="picture"]');
  await expect(page.getByText('How long did it take?').first()).toBeVisible();
  await expect(strip(page)).toContainText('Acknowledged');
  await expect(picture).toContainText('→ ok');
  await expect(picture).not.toContainText(/\d ms/);
  await page.getByRole('button', { name: 'A round trip' }).click();
  await expect(chart(page)).toBeVisible();
  await expect(strip(page)).toContainText('Latency');
});

test('a second press of Next scene skips the steady writes on the way', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#slow-leader-disk', 'learn');
  await cluster.button('Next scene').dblclick();
  await expect(page.getByRole('heading', { name: 'A slow follower', exact: true })).toBeVisible({ timeout: 10_000 });
  await expect(cluster.button('Play')).toBeVisible();
});
