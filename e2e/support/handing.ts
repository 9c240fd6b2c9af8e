/** What journeys hand to the page: a file let fall on it; and what a phone would read of it: a QR code. */

import jsQR from 'jsqr';
import type { JSHandle } from 'playwright/test';
import { expect, type Locator, type Page } from './test.ts';

/** Drags a file over the page and lets it fall. */
export async function letFall(page: Page, name: string, content: string): Promise<void> {
  await letAllFall(page, { [name]: content });
}

/** Returns what a drag of these files carries. */
export function transferOf(page: Page, files: Readonly<Record<string, string | Uint8Array>>): Promise<JSHandle<DataTransfer>> {
  return page.evaluateHandle((all) => {
    const transfer = new DataTransfer();
    for (const [name, content] of Object.entries(all)) transfer.items.add(new File([content], name));
    return transfer;
  }, files);
}

/** Several at once: their contents by their names. */
export async function letAllFall(page: Page, files: Readonly<Record<string, string | Uint8Array>>): Promise<void> {
  const dataTransfer = await transferOf(page, files);
  await dragUntilSeen(page, async () => {
    await page.dispatchEvent('main', 'dragenter', { dataTransfer });
    await page.dispatchEvent('main', 'dragover', { dataTransfer });
  });
  await page.dispatchEvent('main', 'drop', { dataTransfer });
  await expect(page.getByText(/^Drop a link, scenario or trace file/)).toHaveCount(0);
}

/** Whoever drags a file makes the browser say so several times a second; the page answers as soon as it has what reads files. */
export async function dragUntilSeen(page: Page, drag: () => Promise<void>): Promise<void> {
  await expect(async () => {
    await drag();
    await expect(page.getByText(/^Drop a link, scenario or trace file/)).toBeVisible({ timeout: 250 });
  }).toPass({ timeout: 15_000 });
}

/** Pixels of a square of the code. */
const SQUARE = 4;

/** What is drawn, read as a camera reads it. */
export async function readQr(code: Locator): Promise<string | undefined> {
  const drawn = (await code.locator('path').getAttribute('d')) ?? '';
  const width = SQUARE * Number((await code.getAttribute('viewBox'))?.split(' ')[2]);
  const pixels = new Uint8ClampedArray(4 * width * width).fill(255);
  for (const [, x, y] of drawn.matchAll(/M(\d+) (\d+)h1v1h-1z/g)) {
    for (let row = 0; row < SQUARE; row += 1) {
      const from = 4 * ((Number(y) * SQUARE + row) * width + Number(x) * SQUARE);
      for (let i = 0; i < 4 * SQUARE; i += 1) pixels[from + i] = i % 4 === 3 ? 255 : 0;
    }
  }
  return jsQR(pixels, width, width)?.data;
}
