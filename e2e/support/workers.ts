import type { Page, Worker } from 'playwright/test';

/** Returns the page's workers without the one that paints playback, which runs no node. */
export function nodeWorkers(page: Page): readonly Worker[] {
  return page.workers().filter((worker) => !worker.url().includes('overlay-worker'));
}
