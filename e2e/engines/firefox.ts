/** A stock Firefox, driven by Puppeteer over WebDriver BiDi. Playwright sends commands that only its own build of Firefox knows. */
import { type LaunchOptions, launch, type Page } from 'puppeteer-core';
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

/** The selector of an element with this role and exactly this name, as Firefox computes them. */
export const byRole = (role: string, name: string): string => `aria/[name="${name}"][role="${role}"]`;

export function firefoxScreen(page: Page): Screen {
  const nameOf = async (role: Role, name: RegExp): Promise<string | undefined> => {
    const candidates = await page.evaluateHandle(candidatesOfThisPage, CANDIDATES[role], name.source);
    const found = await candidates.evaluate(([first]) => first && (first.ariaLabel ?? first.innerText.trim()));
    return found !== undefined && (await page.$(byRole(role, found))) !== null ? found : undefined;
  };
  const control = async (role: Role, name: RegExp) => page.locator(byRole(role, await nameOf(role, name)));
  return {
    goto: async (address) => void (await page.goto(address)),
    places: (wanted) => page.evaluate(placesInThisPage, wanted),
    press: (key) => page.keyboard.press(key),
    marks: () => page.evaluate(marksOfThisPage),
    nameOf,
    click: async (role, name) => (await control(role, name)).click(),
    drag: async ([first, ...others]) => {
      await page.mouse.move(first.x, first.y);
      await page.mouse.down();
      for (const { x, y } of others) await page.mouse.move(x, y);
      await page.mouse.up();
    },
    evaluate: (inPage, argument) => page.evaluate(inPage, argument),
    resize: (width, height) => page.setViewport({ width, height }),
    valueOf: async (name) => (await control('textbox', name)).map(({ value }) => value).wait(),
    // The page is watched, and support/test.ts fails the test.
    breaches: async () => [],
    close: () => page.browser().close(),
  };
}
