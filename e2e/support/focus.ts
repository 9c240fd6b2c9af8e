/** Using the page by keyboard alone, while checking that the focus can be seen. */
import { expect, type Locator, type Page } from './test.ts';

/** Fails if the middle of the focused element is off the screen or covered. Of a large element or a shape, any part may show. */
export async function expectFocusUncovered(page: Page): Promise<void> {
  const fault = (): string => {
    const focused = document.activeElement as Element;
    const { x, y, width, height } = focused.getBoundingClientRect();
    const shape = focused.closest('svg');
    const shares = shape !== null || height > 60 ? [0.01, 0.25, 0.5, 0.75, 0.99] : [0.5];
    const hits = shares.map((share) => document.elementFromPoint(x + width / 2, y + height * share));
    const owner = shape?.parentElement ?? focused.closest('label') ?? focused;
    return hits.some((hit) => owner.contains(hit)) ? '' : `${focused.outerHTML.slice(0, 200)} at ${y}, under ${hits[0]?.className}`;
  };
  await expect.poll(() => page.evaluate(fault)).toBe('');
}

export async function tabTo(target: Locator, key: string = 'Tab'): Promise<void> {
  for (let presses = 0; presses < 150 && !(await target.evaluate((element) => element === document.activeElement)); presses++) {
    await target.page().keyboard.press(key);
    await expectFocusUncovered(target.page());
  }
  await expect(target).toBeFocused();
}
