/** Learn offers the section that was read last. */
import { expect, test } from '../support/test.ts';

test('the place that a reader reached from a link is offered after the browser’s restart', async ({ page, context }) => {
  await page.goto('./#learn?chapter=elections&section=heartbeats');
  await expect(page.locator('[data-section="heartbeats"]')).toBeFocused();
  const first = page.locator('[data-section]').first();
  const title = await first.getByRole('heading').first().innerText();
  await first.evaluate((section) => section.scrollIntoView());
  // A new tab, like a restarted browser, has none of this tab's own storage.
  const later = await context.newPage();
  await later.goto('./#learn');
  await expect(later.getByRole('heading', { name: 'Continue reading' }).locator('xpath=ancestor::section[1]')).toContainText(title);
  await later.close();
});
