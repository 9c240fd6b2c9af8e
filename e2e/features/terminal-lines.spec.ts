/** A terminal's output scrolls under its command. */
import { transport } from '../support/controls.ts';
import { expect, test } from '../support/test.ts';

test('in Present, output that scrolls shows only whole lines', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto('./#etcd-registry?step=564&screen=present');
  const output = page.getByRole('log').locator('div[tabindex]').filter({ hasText: 'keepalived' });
  const lines = (box: Element) => box.clientHeight / Number.parseFloat(getComputedStyle(box).lineHeight);
  await expect.poll(() => output.evaluate((box) => box.scrollHeight > box.clientHeight)).toBe(true);
  await expect.poll(async () => (await output.evaluate(lines)) % 1).toBe(0);
});

test('a half-typed line outlasts a look at earlier commands, and a pasted command replaces the selection', async ({ page }) => {
  await page.goto('./#etcd-put');
  const input = page.getByRole('textbox', { name: /^Command on n/ });
  await input.fill('etcdctl put a 1');
  await input.press('Enter');
  await expect(page.getByRole('log').filter({ hasText: 'etcdctl put a 1' })).toBeVisible();
  await input.fill('etcdctl del b');
  await input.press('ArrowUp');
  await expect(input).toHaveValue('etcdctl put a 1');
  await input.press('ArrowDown');
  await expect(input).toHaveValue('etcdctl del b');

  await input.fill('date; ls; date');
  await input.evaluate((field: HTMLTextAreaElement) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', '$ etcdctl get a');
    field.setSelectionRange(6, 8);
    field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  });
  await input.pressSequentially('b');
  await expect(input).toHaveValue('date; etcdctl get ab; date');
});

test('the terminal of a stopped member says that its command waits for Play', async ({ page }) => {
  await page.goto('./#etcd-put');
  const input = page.getByRole('textbox', { name: /^Command on n/ });
  const terminal = page.locator('section[data-chosen="true"]');
  await input.fill('pkill etcd');
  await input.press('Enter');
  await expect(terminal).toContainText(/^n\d stopped/);
  await input.fill('sleep 500');
  await input.press('Enter');
  await expect(terminal).toContainText('sleep 500');
  await transport(page).pause.click();
  await expect(terminal).toContainText(/^n\d stopped · waits for Play/);
});

test('on a phone, the user’s own command gets the whole width, and a long one leaves its output in view', { tag: '@long' }, async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('./#etcd-watch');
  await page.getByRole('radio', { name: 'n3' }).check({ force: true });
  const input = page.getByRole('textbox', { name: /^Command on n/ });
  await input.fill(`etcdctl --endpoints=http://n3:2379 --command-timeout=5s put ${'long-key/'.repeat(30)} 1`);
  await input.press('Enter');
  const terminal = page.getByRole('log').filter({ hasText: 'long-key' });
  await expect(terminal.getByText('OK', { exact: true })).toBeInViewport({ ratio: 0.9 });
  await expect(page.getByRole('log')).toHaveCount(1);
});

test('on a phone, a chapter’s figure shows a watch beside the put that it reports', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./#learn?chapter=server&section=revisions');
  const figure = page.locator('[data-figure*="etcd-watch"]');
  await expect(async () => {
    await figure
      .getByRole('button', { name: /^(Next|Start|Play)/ })
      .first()
      .click();
    await expect(figure.getByRole('log')).toHaveCount(2, { timeout: 3_000 });
  }).toPass({ timeout: 30_000 });
});
