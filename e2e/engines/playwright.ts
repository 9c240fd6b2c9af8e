/** A screen in a browser that Playwright drives. */
import type { Browser } from 'playwright/test';
import type { Role, Screen } from './engines.ts';
import { marksOfThisPage, placesInThisPage } from './in-page.ts';

export async function openPlaywright(browser: Browser): Promise<Screen> {
  const context = await browser.newContext({ viewport: { width: 1280, height: 800 } });
  const page = await context.newPage();
  const control = (role: Role, name: RegExp) => page.getByRole(role, { name, disabled: false }).filter({ visible: true }).first();
  return {
    goto: async (address) => void (await page.goto(address)),
    places: (wanted) => page.evaluate(placesInThisPage, wanted),
    press: (key) => page.keyboard.press(key),
    marks: () => page.evaluate(marksOfThisPage),
    nameOf: async (role, name) => {
      const found = control(role, name);
      return (await found.count()) === 0 ? undefined : ((await found.getAttribute('aria-label')) ?? (await found.innerText()));
    },
    click: (role, name) => control(role, name).click(),
    drag: async ([first, ...others]) => {
      await page.mouse.move(first.x, first.y);
      await page.mouse.down();
      for (const { x, y } of others) await page.mouse.move(x, y);
      await page.mouse.up();
    },
    evaluate: (inPage, argument) => page.evaluate(inPage, argument),
    resize: (width, height) => page.setViewportSize({ width, height }),
    valueOf: (name) => control('textbox', name).inputValue(),
    // support/test.ts watches every browser that Playwright drives.
    breaches: async () => [],
    close: () => browser.close(),
  };
}
