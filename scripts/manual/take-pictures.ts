/** `npm run pictures [-- NAME…]`: takes the pictures of the manual and the README from the built page, into docs/pictures. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { resolve } from 'node:path';
import { chromium, type Page } from 'playwright';
import sirv from 'sirv';
import { windowlessOptions } from '../testing/find-browser.mjs';
import { ANIMATION } from './animation.ts';
import { type AnimationFrame, animatedGif, palettePng } from './encode-pictures.ts';
import { PICTURES, settled } from './picture-list.ts';

const FOLDER = resolve('docs/pictures');
const names = process.argv.slice(2);
const known = [...Object.keys(PICTURES), ANIMATION.name];
const unknown = names.find((name) => !known.includes(name));
if (unknown !== undefined) throw new Error(`There is no picture "${unknown}". The pictures are: ${known.join(', ')}.`);
const isWanted = (name: string): boolean => names.length === 0 || names.includes(name);

const server = createServer(sirv(resolve('dist')));
await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
const browser = await chromium.launch(windowlessOptions());

/** Opens an address in a fresh profile. */
async function open(address: string, width: number, height: number): Promise<Page> {
  const page = await browser.newPage({ viewport: { width, height }, reducedMotion: 'reduce', serviceWorkers: 'block' });
  await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/${address}`);
  await settled(page);
  return page;
}

function save(file: string, bytes: Uint8Array): void {
  writeFileSync(resolve(FOLDER, file), bytes);
  console.log(`${file}: ${Math.round(bytes.length / 1_000)} kB`);
}

try {
  mkdirSync(FOLDER, { recursive: true });
  for (const [name, { address, crop, window, prepare }] of Object.entries(PICTURES).filter(([name]) => isWanted(name))) {
    const [width, height] = window ?? (address.startsWith('?embed') ? [760, 520] : [1366, 768]);
    const page = await open(address, width, height);
    await prepare?.(page);
    await page.mouse.move(0, 0);
    await settled(page);
    // Panels load after the click that opens them.
    await page.waitForTimeout(2_000);
    const subject = crop === undefined ? page : page.locator(crop).first();
    save(`${name}.png`, palettePng(await subject.screenshot()));
    await page.close();
  }
  if (isWanted(ANIMATION.name)) {
    const page = await open(ANIMATION.address, ANIMATION.width, ANIMATION.height);
    const frames: AnimationFrame[] = [];
    await ANIMATION.play(page, async (millis) => void frames.push({ png: await page.screenshot(), millis }));
    save(`${ANIMATION.name}.gif`, animatedGif(frames));
  }
} finally {
  await browser.close();
  server.close();
}
