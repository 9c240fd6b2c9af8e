/** Present is fetched when it first opens, and a presenter may use the remote before it has arrived. */
import { ClusterPage } from '../support/cluster-page.ts';
import { presenter } from '../support/controls.ts';
import { holdRequests } from '../support/hold-requests.ts';
import { expect, type Page, test } from '../support/test.ts';

const PRESENT_SCRIPT = /\/assets\/present-[^/]*\.js$/;

/** Presses P and then `keys` while Present is still loading. Returns the function that lets it arrive. */
async function presentSlowly(page: Page, fragment: string, keys: readonly string[]): Promise<() => void> {
  const release = await holdRequests(page, PRESENT_SCRIPT);
  await new ClusterPage(page).open(fragment, 'learn');
  await Promise.all([page.waitForRequest(PRESENT_SCRIPT), page.keyboard.press('p')]);
  for (const key of keys) await page.keyboard.press(key);
  return release;
}

test('the keys that turn the scenes wait for Present', async ({ page }) => {
  const release = await presentSlowly(page, '#figure-7', ['PageDown', 'ArrowRight']);
  release();
  await expect(presenter(page).slide).toContainText('Scene 3/8');
});

test('an early Page Down begins a lesson and saves its progress', async ({ page }) => {
  const release = await presentSlowly(page, '#?lesson=lessons/02-election', ['PageDown']);
  release();
  await expect.poll(() => page.evaluate(() => localStorage.getItem('flotilla/course'))).toContain('02-election');
});

test('leaving before Present has arrived forgets the keys', async ({ page }) => {
  const release = await presentSlowly(page, '#figure-7', ['PageDown', 'PageDown']);
  await page.goBack();
  release();
  await page.keyboard.press('p');
  await expect(presenter(page).slide).toContainText('Scene 1/8');
  // B waits in the same queue, so every earlier move has been made when the screen turns black.
  await page.keyboard.press('b');
  await expect(presenter(page).blackScreen).toBeVisible();
  await expect(presenter(page).slide).toContainText('Scene 1/8');
});
