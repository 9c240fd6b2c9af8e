/** Keyboards, input methods and browser features that the test machine lacks, imitated in Chromium. */

import { readFile } from 'node:fs/promises';
import { sampleOf } from '#testkit/sample';
import { ClusterPage } from './support/cluster-page.ts';
import { chooseExport, dialogs, header, learn, teach } from './support/controls.ts';
import { expect, type Locator, type Page, test } from './support/test.ts';
import { nodeWorkers } from './support/workers.ts';

/** Replaces every text node with `<font>` elements, as Chrome's translator does, but keeps the words. */
function translate(page: Page): Promise<number> {
  return page.evaluate(() => {
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    const texts: Text[] = [];
    while (walker.nextNode()) texts.push(walker.currentNode as Text);
    const untranslated = texts.filter((text) => text.data.trim() !== '' && text.parentElement?.closest('font, svg, textarea') === null);
    for (const text of untranslated) {
      const font = document.createElement('font');
      font.appendChild(document.createElement('font')).textContent = text.data;
      text.before(font);
      text.remove();
    }
    return untranslated.length;
  });
}

for (const layout of sampleOf(['debug', 'learn', 'lab'] as const, 3)) {
  test(`a translated page shows the same text as an untranslated one: ${layout}`, async ({ page, context }) => {
    const [translated, plain] = [new ClusterPage(page), new ClusterPage(await context.newPage())];
    for (const cluster of [translated, plain]) {
      await cluster.page.emulateMedia({ reducedMotion: 'reduce' });
      await cluster.open('#leader-crash?step=60', layout);
      await cluster.stayPaused();
    }
    const texts = ({ page }: ClusterPage) => page.locator('h1, h2, h3, button, td, dd').allTextContents();
    for (const key of ['1', '3', 'z', 'z', 'ArrowRight', 'k', 'Home']) {
      expect(await translate(page), 'text that changed is translated again').toBeGreaterThan(0);
      for (const cluster of [translated, plain]) {
        await cluster.page.keyboard.press(key);
        await cluster.settled();
      }
      await expect(async () => expect(await texts(translated), key).toEqual(await texts(plain))).toPass({ timeout: 15_000 });
    }
  });
}

/** Returns false if the page prevented the key's default action. */
function keyDown(target: Locator, init: KeyboardEventInit): Promise<boolean> {
  return target.evaluate(
    (element, given) => element.dispatchEvent(new KeyboardEvent('keydown', { ...given, bubbles: true, cancelable: true })),
    init,
  );
}

test('Option types its character in a text field, and keys of an input method run nothing', async ({ page }) => {
  await new ClusterPage(page).open('#leader-crash?step=60');
  await keyDown(page.locator('body'), { key: 'л', code: 'KeyK', ctrlKey: true });
  const palette = dialogs(page).search;
  const field = palette.locator('input');
  expect(await keyDown(field, { key: '|', code: 'KeyL', altKey: true, shiftKey: true }), 'French').toBe(true);
  expect(await keyDown(field, { key: '#', code: 'Digit3', altKey: true }), 'British').toBe(true);
  expect(await keyDown(field, { key: 'Enter', isComposing: true }), 'Chromium').toBe(true);
  expect(await keyDown(field, { key: 'Enter', keyCode: 229 }), 'Safari').toBe(true);
  expect(await keyDown(field, { key: 'ArrowDown', isComposing: true })).toBe(true);
  await expect(palette.getByRole('option').first()).toBeVisible();
  await expect(field).toHaveValue('');
  // The first real Enter chooses an example query, and the second its first result.
  await keyDown(field, { key: 'Enter' });
  await expect(field).toHaveValue('quorum');
  await keyDown(field, { key: 'Enter' });
  await expect(palette).toBeHidden();
});

test('without a clipboard the link is selected', async ({ page }) => {
  await new ClusterPage(page).open('#leader-crash?step=60');
  await page.evaluate(() => Object.defineProperty(navigator, 'clipboard', { value: undefined }));
  await header(page).share.click();
  const selected = (input: HTMLInputElement) => input.value.slice(input.selectionStart ?? 0, input.selectionEnd ?? 0);
  await expect.poll(() => page.getByRole('dialog').locator('input[readonly]').evaluate(selected)).toContain('#leader-crash');
});

test('exports mark CSV as UTF-8, report a lost video library, and offer a tab of their own in a frame', async ({ page }) => {
  await new ClusterPage(page).open('#leader-crash?step=60');
  await page.evaluate(() => Object.defineProperty(window, 'parent', { value: {} }));
  await new ClusterPage(page).openExport();
  const download = page.waitForEvent('download');
  await chooseExport(page, 'tables');
  await page.getByRole('button', { name: 'Download the steps' }).click();
  expect(await readFile(await (await download).path(), 'utf8')).toMatch(/^\uFEFFframe,/);
  await expect(page.getByText(/^Asked the browser to save/)).toBeVisible();
  await expect(page.getByRole('link', { name: 'Open in a new tab' })).toHaveAttribute('href', /#leader-crash/);
  await page.route('**/assets/*.js', (route) => route.abort());
  await chooseExport(page, 'video');
  await dialogs(page).saveVideo.click();
  await expect(page.getByText('The video encoder could not be loaded.')).toBeVisible();
});

test('without URL.parse, nodes run in workers and an embed talks to its page', async ({ page }) => {
  await page.addInitScript(() => Reflect.deleteProperty(URL, 'parse'));
  const cluster = new ClusterPage(page);
  await cluster.open();
  await cluster.elect();
  await expect.poll(() => nodeWorkers(page).length).toBeGreaterThanOrEqual(5);
  await page.addInitScript(() => addEventListener('message', () => Object.assign(window, { hasMessage: true })));
  await page.goto('./embed-example.html');
  await page.waitForFunction(() => 'hasMessage' in window);
});

test('the first click on a translated word counts', async ({ page }) => {
  await page.goto('./#?lesson=lessons/unit-repair');
  await expect(learn(page).start).toBeVisible();
  await translate(page);
  await learn(page).start.click({ delay: 100 });
  await expect(learn(page).start).toBeHidden();
});

/** Safari focuses a clicked button or link only if it has a `tabindex`, and otherwise the nearest ancestor that has one. */
function imitateSafariFocus(): void {
  addEventListener('mousedown', (event) => {
    const control = (event.target as Element).closest('button, a');
    if (control === null) return;
    event.preventDefault();
    const focused = control.closest<HTMLElement>('[tabindex]');
    if (focused === null) (document.activeElement as HTMLElement).blur();
    else focused.focus({ preventScroll: true });
  });
}

test('with Safari’s rule for the focus, menus open, close and take a choice', async ({ page }) => {
  await page.goto('./#teach');
  await page.evaluate(imitateSafariFocus);
  await teach(page).newLesson.click();
  await teach(page).newLesson.click();
  await expect(teach(page).etcdLesson).toBeHidden();
  await teach(page).newLesson.click();
  await teach(page).etcdLesson.click();
  await expect(teach(page).lessonTitle).toBeVisible();
  await header(page).tools.click();
  await header(page).logAnalysis.click();
  await expect(page).toHaveURL(/#log-analysis/);
});

test.describe('on a touch screen', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true });

  test('no field is small enough to make Safari zoom in', async ({ page }) => {
    await page.goto('./#etcd-put');
    await expect(page.locator('textarea')).toHaveCSS('font-size', '16px');
    await header(page).scenario.click();
    await expect(dialogs(page).scenarios.locator('input').first()).toHaveCSS('font-size', '16px');
  });
});
