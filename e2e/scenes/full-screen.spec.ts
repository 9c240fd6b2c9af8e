/** Present in a real window with real key presses. In full screen the browser handles Esc itself, which synthetic key events do not show. */
import { execFileSync } from 'node:child_process';
import { EN } from '#view/text';
// biome-ignore lint/correctness/useImportExtensions: the extension is right; its types are in a .d.mts file.
import { launchOptions, onPath } from '../../scripts/testing/find-browser.mjs';
// biome-ignore lint/correctness/useImportExtensions: the extension is right; its types are in a .d.mts file.
import { findFirefox } from '../../scripts/testing/find-engines.mjs';
import { launchFirefox } from '../engines/firefox.ts';
import { ClusterPage } from '../support/cluster-page.ts';
import { presenter } from '../support/controls.ts';
import { chromium, expect, test } from '../support/test.ts';
import { startXServer, tied } from '../support/x-server.ts';

const [XVFB, OPENBOX, XDOTOOL] = ['Xvfb', 'openbox', 'xdotool'].map((name) => onPath([name]));

/** Imitates a browser that has no Keyboard Lock API, and rejects the option that replaces it. */
function removeKeyboardLock(): void {
  Object.defineProperty(navigator, 'keyboard', { value: undefined });
  const { requestFullscreen } = Element.prototype;
  Element.prototype.requestFullscreen = function (options) {
    return options?.keyboardLock ? Promise.reject(new DOMException('No lock', 'NotSupportedError')) : requestFullscreen.call(this);
  };
}

for (const hasKeyboardLock of [true, false]) {
  test(`a presentation outlasts full screen, ${hasKeyboardLock ? 'with' : 'without'} the keyboard lock`, async ({ baseURL }) => {
    // biome-ignore lint/suspicious/noSkippedTests: only where the programs are missing. CI installs them.
    test.skip([XVFB, OPENBOX, XDOTOOL].includes(undefined), 'Needs Xvfb, openbox and xdotool on PATH.');
    const server = await startXServer(XVFB);
    const env = { ...process.env, DISPLAY: server.display, WAYLAND_DISPLAY: '' };
    const windowManager = tied(OPENBOX, [], env);
    const browser = await chromium.launch({ ...launchOptions(), headless: false, env });
    try {
      const context = await browser.newContext({ baseURL, viewport: null, serviceWorkers: 'block' });
      if (!hasKeyboardLock) await context.addInitScript(removeKeyboardLock);
      const page = await context.newPage();
      await new ClusterPage(page).open('#figure-7', 'learn');
      // A synchronous call that waits forever would also stop the test's own timeout.
      const xdotool = (...args) => execFileSync(XDOTOOL, args, { env, timeout: 30_000 });
      // A new window has its focus in the address bar, so the page is clicked, at its left edge.
      const focus = () => {
        const window = `${xdotool('search', '--sync', '--onlyvisible', '--name', '^(Present · )?Flotilla')}`.split('\n')[0];
        xdotool('windowactivate', '--sync', window, 'mousemove', '--window', window, '8', '600', 'click', '1');
      };
      const press = (key) => xdotool('key', key);
      const isFullScreen = () => page.evaluate(() => document.fullscreenElement !== null);
      const presentation = presenter(page).slide;
      const black = presenter(page).blackScreen;
      focus();

      // The buttons of a presenter remote.
      press('F5');
      await expect(presentation).toContainText('Scene 1/8');
      await expect.poll(isFullScreen).toBe(true);
      press('Next');
      await expect(presentation).toContainText('Scene 2/8');
      press('b');
      await expect(black).toBeVisible();
      press('b');
      await expect(black).toHaveCount(0);

      press('q');
      await expect(page.getByRole('dialog')).toBeVisible();
      press('Escape');
      await expect(page.getByRole('dialog')).toHaveCount(0);
      await expect.poll(isFullScreen).toBe(hasKeyboardLock);
      await expect(presentation).toContainText('Scene 2/8');
      if (!hasKeyboardLock) press('f');
      await expect.poll(isFullScreen).toBe(true);

      const opened = context.waitForEvent('page');
      press('n');
      const speaker = await opened;
      await presenter(speaker).nextScene.click();
      await expect(presentation).toContainText('Scene 3/8');

      // The speaker window notices the end of the presentation, and joins the next one.
      await page.evaluate(() => document.fullscreenElement && document.exitFullscreen());
      await expect.poll(isFullScreen).toBe(false);
      await expect(presentation).toBeVisible();
      focus();
      press('Escape');
      await expect(presentation).toHaveCount(0);
      await expect(speaker.getByText(/Press P/)).toBeVisible();
      press('p');
      await presenter(speaker).nextScene.click();
      await expect(presentation).toContainText('Scene 4/8');
    } finally {
      await browser.close();
      await windowManager.end();
      await server.end();
    }
  });
}

test('Firefox stays in full screen when progress is saved and when Esc closes a dialog', async ({ baseURL }) => {
  const executablePath = findFirefox();
  // biome-ignore lint/suspicious/noSkippedTests: only where the programs are missing. CI installs them.
  test.skip([XVFB, OPENBOX, XDOTOOL, executablePath].includes(undefined), 'Needs Firefox, Xvfb, openbox and xdotool on PATH.');
  const server = await startXServer(XVFB);
  const env = { ...process.env, DISPLAY: server.display, WAYLAND_DISPLAY: '' };
  const windowManager = tied(OPENBOX, [], env);
  const page = await launchFirefox(executablePath, { headless: false, defaultViewport: null, env });
  try {
    await page.goto(`${baseURL}#?lesson=lessons/02-election`);
    await page.waitForSelector('[data-settled="true"]', { visible: true });
    await page.evaluate(() => {
      const persist = navigator.storage.persist.bind(navigator.storage);
      navigator.storage.persist = () => Object.assign(window, { hasAsked: true }) && persist();
      addEventListener('click', () => Object.assign(window, { wasClicked: true }), true);
    });
    const xdotool = (...args) => execFileSync(XDOTOOL, args, { env, timeout: 30_000 });
    const state = () => page.evaluate(() => ({ isFullScreen: document.fullscreenElement !== null, hasAsked: 'hasAsked' in window }));
    const progress = () => page.evaluate(() => localStorage.getItem('flotilla/course'));
    const id = `${xdotool('search', '--sync', '--onlyvisible', '--name', 'Flotilla')}`.split('\n')[0];
    xdotool('windowactivate', '--sync', id, 'mousemove', '--window', id, '8', '600', 'click', '1');
    // Until the page has taken the focus, a key goes to the address bar.
    await expect.poll(() => page.evaluate(() => 'wasClicked' in window && document.hasFocus())).toBe(true);

    xdotool('key', 'p');
    await expect.poll(state).toEqual({ isFullScreen: true, hasAsked: false });
    await page.waitForSelector(`[aria-label="${EN.present.label}"]`, { visible: true });
    const before = await progress();
    xdotool('key', 'Next');
    await expect.poll(progress).not.toBe(before);
    xdotool('key', 'q');
    await page.waitForSelector('[role=dialog]', { visible: true });
    xdotool('key', 'Escape');
    await page.waitForSelector('[role=dialog]', { hidden: true });
    expect(await state()).toEqual({ isFullScreen: true, hasAsked: false });

    xdotool('key', 'Escape');
    await expect.poll(state).toEqual({ isFullScreen: false, hasAsked: true });
  } finally {
    await page.browser().close();
    await windowManager.end();
    await server.end();
  }
});
