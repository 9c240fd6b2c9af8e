/** A stock Firefox, driven by Puppeteer over WebDriver BiDi. Playwright sends commands that only its own build of Firefox knows. */
import { type LaunchOptions, launch, type Page } from 'puppeteer-core';
import { expect } from '../support/expect.ts';
import { watchFirefoxPage } from '../support/watch.ts';
import type { Role, Screen } from './engines.ts';
import { CANDIDATES, candidatesOfThisPage, marksOfThisPage, placesInThisPage } from './in-page.ts';

/** Starts a browser with one watched page. The caller closes `page.browser()`. */
export async function launchFirefox(executablePath: string, options: LaunchOptions = {}): Promise<Page> {
  const browser = await launch({ browser: 'firefox', executablePath, defaultViewport: { width: 1280, height: 800 }, ...options });
  const [page] = await browser.pages();
  page.setDefaultTimeout(60_000);
  await watchFirefoxPage(page);
  return page;
}

export function firefoxScreen(page: Page): Screen {
  // Firefox's accessibility tree would slow down every step, so the page finds the controls.
  const control = async (role: Role, name: RegExp) => {
    const candidates = await page.evaluateHandle(candidatesOfThisPage, CANDIDATES[role], name.source);
    return (await candidates.getProperty('0')).asElement();
  };
  return {
    goto: async (address) => void (await page.goto(address)),
    places: (wanted) => page.evaluate(placesInThisPage, wanted),
    press: (key) => page.keyboard.press(key),
    marks: () => page.evaluate(marksOfThisPage),
    nameOf: async (role, name) => (await control(role, name))?.evaluate((found) => found.ariaLabel ?? found.innerText.trim()),
    // React may replace a control before the click.
    click: (role, name) => expect(async () => (await control(role, name)).click()).toPass({ timeout: 60_000 }),
    drag: async ([first, ...others]) => {
      await page.mouse.move(first.x, first.y);
      await page.mouse.down();
      for (const { x, y } of others) await page.mouse.move(x, y);
      await page.mouse.up();
    },
    evaluate: (inPage, argument) => page.evaluate(inPage, argument),
    resize: (width, height) => page.setViewport({ width, height }),
    valueOf: async (name) => (await control('textbox', name)).evaluate(({ value }) => value),
    // The page is watched, and support/test.ts fails the test.
    breaches: async () => [],
    close: () => page.browser().close(),
  };
}
