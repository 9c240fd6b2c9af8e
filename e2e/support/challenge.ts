import type { Locator, Page } from 'playwright/test';
import { expect } from './expect.ts';

/** Waits until the open challenge has counted this many commands. The page shows the number only after a solution. */
export async function expectCommands(within: Page | Locator, count: number): Promise<void> {
  const page = 'page' in within ? within.page() : within;
  await expect(page.locator('[data-command-count]')).toHaveAttribute('data-command-count', `${count}`);
}
