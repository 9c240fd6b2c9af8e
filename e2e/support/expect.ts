/** Playwright's `expect` with the same verdicts, and less work while it waits. */
import { expect as base, errors, type Locator } from 'playwright/test';

/** For `expect.poll`, which by itself soon looks only once a second, while the page plays on. Milliseconds. */
export const OFTEN = { intervals: [20, 50, 50, 50, 100] };

export const expect = base.extend({
  /** Playwright's own describes the whole page at every look that comes too early, 50 ms each time. A journey that fails still gets that description. */
  async toBeVisible(locator: Locator, options: { readonly timeout?: number } = {}) {
    const timeout = options.timeout ?? this.timeout;
    try {
      await locator.waitFor({ state: this.isNot ? 'hidden' : 'visible', timeout });
      return { pass: !this.isNot, message: () => '' };
    } catch (error) {
      if (!(error instanceof errors.TimeoutError)) throw error;
      return { pass: this.isNot, message: () => error.message };
    }
  },
});
