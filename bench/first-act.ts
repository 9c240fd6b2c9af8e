/** How long the first act on a page takes to be answered, against those after it: nothing may still have to be started for it. */
import type { Browser } from 'playwright';
import { type Context, type Figure, figure } from './benchmark.ts';
import { inBrowser, median } from './in-browser.ts';

export interface ActTimes {
  /** Milliseconds from the key to the next step on the page, medians of the visits. */
  readonly first: number;
  readonly later: number;
}

const VISITS = 7;
const NODES = ['1', '2', '3'];

export async function measureActs(root: string, dist: string, count = VISITS): Promise<ActTimes> {
  return inBrowser(root, dist, async (browser, address) => {
    const visits: (readonly number[])[] = [];
    for (let i = 0; i < count; i++) visits.push(await visit(browser, `${address}#calm-election?step=60`));
    return { first: median(visits.map(([first = 0]) => first)), later: median(visits.flatMap((times) => times.slice(1))) };
  });
}

/** Crashes one node after another; each time from the key to the answer. */
async function visit(browser: Browser, address: string): Promise<readonly number[]> {
  const page = await browser.newPage();
  await page.goto(address);
  const settled = () => page.locator('[data-settled="true"]').waitFor();
  await settled();
  const times: number[] = [];
  for (const node of NODES) {
    await page.keyboard.press(node);
    await page.evaluate(listen);
    await page.keyboard.press('k');
    times.push(await page.evaluate(() => (window as unknown as { answered: Promise<number> }).answered));
    // The first command starts playback. After Pause, further commands leave the run paused.
    if (times.length === 1) await page.keyboard.press('Space');
    await settled();
  }
  await page.close();
  return times;
}

/** Runs in the page: from the next key to the next step, in milliseconds. */
function listen(): void {
  const root = document.querySelector<HTMLElement>('[data-head]');
  const head = root?.dataset.head;
  const answered = new Promise<number>((resolve) => {
    const pressed = () => {
      const began = performance.now();
      const look = () => {
        if (root?.dataset.head === head) requestAnimationFrame(look);
        else resolve(performance.now() - began);
      };
      requestAnimationFrame(look);
    };
    window.addEventListener('keydown', pressed, { capture: true, once: true });
  });
  Object.assign(window, { answered });
}

export async function benchmark({ root, dist, isSmoke }: Context): Promise<readonly Figure[]> {
  const { first, later } = await measureActs(root, dist, isSmoke ? 1 : VISITS);
  return [figure('first command', first, 'ms'), figure('later commands', later, 'ms')];
}
