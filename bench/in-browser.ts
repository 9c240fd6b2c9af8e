/** The built page in a real browser, for the figures that need one. */
import { join } from 'node:path';
import { type Browser, chromium } from 'playwright';
import { preview } from 'vite';
import { launchOptions } from '../scripts/testing/find-browser.mjs';

/** `dist`: where the page has been built; `address`: where it is served meanwhile. */
export function inBrowser<T>(root: string, dist: string, measure: (browser: Browser, address: string) => Promise<T>): Promise<T> {
  return whileServed(root, dist, async (address) => {
    const browser = await chromium.launch(launchOptions());
    try {
      return await measure(browser, address);
    } finally {
      await browser.close();
    }
  });
}

/** Serves a build on the first free loopback port from 8391 on. */
export async function whileServed<T>(root: string, dist: string, use: (address: string) => Promise<T>): Promise<T> {
  const server = await preview({
    root,
    configFile: join(root, 'vite.config.ts'),
    logLevel: 'error',
    build: { outDir: dist },
    preview: { host: '127.0.0.1', port: 8391, open: false },
  });
  try {
    return await use(server.resolvedUrls?.local[0] ?? '');
  } finally {
    await server.close();
  }
}

export function median(values: readonly number[]): number {
  return [...values].sort((a, b) => a - b)[values.length >> 1] ?? 0;
}
