/** Elapsed time from a user's action to its picture: opening a link, a step's first movement, the step after a command, and the browser's Back. */

import { readdirSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { type Browser, chromium, type Page } from 'playwright';
import { launchOptions } from '../scripts/testing/find-browser.mjs';
import { type Context, type Figure, figure } from './benchmark.ts';
import { median } from './in-browser.ts';
import { measureOpenings } from './link-opening.ts';

const LINK = '#leader-crash?step=116';
const CONTENT_TYPES: Readonly<Record<string, string>> = { '.html': 'text/html', '.js': 'text/javascript', '.css': 'text/css' };

export async function benchmark({ dist, isSmoke }: Context): Promise<readonly Figure[]> {
  const files = readdirSync(dist, { recursive: true, withFileTypes: true }).filter(
    (entry) => entry.isFile() && !entry.name.endsWith('.map'),
  );
  const paths = files.map(({ parentPath, name }) => join(parentPath, name));
  const compressed = new Map(paths.map((path) => [path, gzipSync(readFileSync(path))]));
  const server = createServer((request, response) => {
    const path = join(dist, new URL(request.url ?? '/', 'http://127.0.0.1').pathname.replace(/\/$/, '/index.html'));
    if (!compressed.has(path)) return void response.writeHead(404).end();
    const headers = { 'content-encoding': 'gzip', 'content-type': CONTENT_TYPES[extname(path)] ?? 'application/octet-stream' };
    response.writeHead(200, headers).end(compressed.get(path));
  });
  await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
  const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  const browser = await chromium.launch(launchOptions());
  try {
    return [
      ...(await measureOpenings(browser, address)),
      figure('From a key to the first movement', await inNewProfile(browser, (page) => firstMovement(page, address)), 'ms'),
      figure('The step after a command, 50 nodes', await inNewProfile(browser, (page) => stepAfterCommand(page, address)), 'ms'),
      figure('Back to a long run', await inNewProfile(browser, (page) => goBack(page, address, isSmoke ? 200 : 20_000)), 'ms'),
    ];
  } finally {
    await browser.close();
    server.close();
  }
}

async function inNewProfile<Result>(browser: Browser, measure: (page: Page) => Promise<Result>): Promise<Result> {
  const page = await browser.newPage({ viewport: { width: 1_366, height: 768 }, locale: 'en-US' });
  return measure(page).finally(() => page.close());
}

/** Runs in the page. Performs the action, and resolves to the milliseconds from it to the step's picture and headline. */
function untilShown({ step, action }: { readonly step: number; readonly action?: 'step' | 'back' }): Promise<number> {
  const start = performance.now();
  if (action === 'back') history.back();
  if (action === 'step') document.body.dispatchEvent(new KeyboardEvent('keydown', { key: '.', bubbles: true }));
  return new Promise((resolve) => {
    const look = (): void => {
      const root = document.querySelector(`[data-frame="${step}"]`);
      const isShown = root?.querySelector('[data-node]') && root.querySelector('[data-part="sentence"] h2')?.textContent;
      if (isShown) setTimeout(() => resolve(performance.now() - start));
      else requestAnimationFrame(look);
    };
    requestAnimationFrame(look);
  });
}

/** Runs in the page. Presses →, and resolves to the milliseconds until the first picture in which a message has moved. */
function untilMoved(): Promise<number> {
  const start = performance.now();
  return new Promise((resolve) => {
    const observer = new MutationObserver((changes) => {
      if (!changes.some(({ target, oldValue }) => oldValue !== null && (target as Element).hasAttribute('data-look'))) return;
      observer.disconnect();
      setTimeout(() => resolve(performance.now() - start));
    });
    observer.observe(document, { subtree: true, attributeFilter: ['transform'], attributeOldValue: true });
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }));
  });
}

/** Returns the median of the steps in which the followers receive a write. Each begins at rest. */
async function firstMovement(page: Page, address: string): Promise<number> {
  await page.goto(`${address}#log-replication?step=49`);
  await page.waitForSelector('[data-settled="true"]');
  const times: number[] = [];
  while (times.length < 5) {
    await page.waitForTimeout(1_200);
    times.push(await page.evaluate(untilMoved));
  }
  return median(times);
}

async function stepAfterCommand(page: Page, address: string): Promise<number> {
  await page.goto(`${address}?layout=lab#fifty?step=600`);
  await page.waitForSelector('[data-settled="true"]');
  await page.getByRole('button', { name: 'Write a value' }).click();
  await page.evaluate(untilShown, { step: 601 });
  return page.evaluate(untilShown, { step: 602, action: 'step' } as const);
}

async function goBack(page: Page, address: string, step: number): Promise<number> {
  await page.goto(`${address}#calm-election?step=${step}`);
  await page.waitForSelector(`[data-settled="true"][data-frame="${step}"]`);
  await page.goto(address + LINK);
  await page.waitForSelector('[data-settled="true"][data-frame="116"]');
  return page.evaluate(untilShown, { step, action: 'back' } as const);
}
