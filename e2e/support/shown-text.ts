/** Finds a sentence that is also announced to screen readers. Its hidden copy arrives a moment later, and `getByText` would match both. */
import type { Locator, Page } from './test.ts';

export function shownText(page: Page, text: string): Locator {
  return page.getByText(text).and(page.locator(':not(.hidden-text)'));
}
