/** A terminal's output scrolls under its command. */
import { expect, test } from '../support/test.ts';

test('in Present, output that scrolls shows only whole lines', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto('./#etcd-registry?step=564&screen=present');
  const output = page.getByRole('log').locator('div[tabindex]').filter({ hasText: 'keepalived' });
  const lines = (box: Element) => box.clientHeight / Number.parseFloat(getComputedStyle(box).lineHeight);
  await expect.poll(() => output.evaluate((box) => box.scrollHeight > box.clientHeight)).toBe(true);
  await expect.poll(async () => (await output.evaluate(lines)) % 1).toBe(0);
});
