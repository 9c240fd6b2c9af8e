/** The Events panel renders only the visible rows, so its scroll position and its rows must agree. */
import { ClusterPage } from './support/cluster-page.ts';
import { transport } from './support/controls.ts';
import { expect, test } from './support/test.ts';

test('the Events panel follows the current event, and can be scrolled away from it', async ({ page }) => {
  await page.goto('./?layout=lab&tab=events#twenty-five?step=300');
  await page.waitForSelector('[data-settled="true"]');
  const events = page.getByRole('region', { name: 'Events', exact: true });
  const current = events.locator('[aria-current="step"]');
  const slider = page.locator('#transport input[type="range"]').first();
  await expect(current).toBeInViewport({ ratio: 1 });
  // The list has a row for the current step, whether or not that is a key event.
  for (const step of [5, 301, 302]) {
    await slider.fill(`${step}`);
    await expect(current.locator('span').first()).toHaveText(`${step}`);
  }

  await events.hover();
  await page.mouse.wheel(0, -100_000);
  await expect(events.getByRole('listitem').first()).toBeInViewport({ ratio: 1 });
  await expect(current).toHaveCount(0);

  await events.getByRole('checkbox', { name: 'All events' }).check();
  for (const step of [400, 100]) {
    await slider.fill(`${step}`);
    await expect(current).toContainText(`${step}`);
    await expect(current).toBeInViewport({ ratio: 1 });
  }

  // Beyond the end of the known run, the list grows with every event.
  await new ClusterPage(page).inTimeMenu('Go to the latest step');
  const root = page.locator('[data-frame]');
  const head = Number(await root.getAttribute('data-head'));
  await transport(page).play.click();
  await expect.poll(async () => Number(await root.getAttribute('data-frame'))).toBeGreaterThan(head + 20);
  await transport(page).pause.click();
  await expect(current).toBeInViewport({ ratio: 1 });
});
