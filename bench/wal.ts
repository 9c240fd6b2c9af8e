/** Measures WAL appends in a real browser, beside plain IndexedDB transactions. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium } from 'playwright';
import type { Harness } from '../e2e/harness/harness.ts';
import { serveHarness } from '../e2e/harness/serve.ts';
import { launchOptions } from '../scripts/testing/find-browser.mjs';
import { type Context, type Figure, figure } from './benchmark.ts';

declare global {
  interface Window {
    harness: Harness;
  }
}

/** In a profile on the disk: a default context would keep IndexedDB in memory, where nothing is flushed. */
export async function measureAppends(rounds = 12): Promise<Awaited<ReturnType<Harness['measureAppends']>>> {
  const served = await serveHarness();
  const profile = mkdtempSync(join(tmpdir(), 'flotilla-bench-'));
  const context = await chromium.launchPersistentContext(profile, launchOptions());
  try {
    const page = await context.newPage();
    await page.goto(served.url);
    await page.evaluate(() => window.harness.measureAppends(50, 1));
    return await page.evaluate((count) => window.harness.measureAppends(100, count), rounds);
  } finally {
    await context.close();
    await served.close();
    rmSync(profile, { recursive: true, force: true, maxRetries: 5 });
  }
}

export async function benchmark({ isSmoke }: Context): Promise<readonly Figure[]> {
  const { wal, bare, records, bytesPerEntry } = await measureAppends(isSmoke ? 1 : undefined);
  return [
    figure('WAL appends, each flushed', wal, '/s'),
    figure('plain IndexedDB transactions of the same bytes', bare, '/s'),
    figure('plain IndexedDB transactions of 160 bytes', records, '/s'),
    figure('WAL relative to plain transactions of the same bytes', wal / bare, 'times'),
    figure('log size per entry of 100 bytes, with its hard state', bytesPerEntry, 'B'),
  ];
}
