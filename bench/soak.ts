/** What a page costs that is never closed: one run after another at the highest speed, with clients and faults. `npm run bench -- --soak MINUTES`. */
import type { CDPSession, Page } from 'playwright';
import { type Context, type Figure, figure } from './benchmark.ts';
import { inBrowser } from './in-browser.ts';

export interface PageState {
  /** Of the page after its garbage is collected, MiB. */
  readonly heap: number;
  /** Of the document. */
  readonly elements: number;
  /** Milliseconds from one picture to the next. */
  readonly picture: number;
  /** Of the page's databases, MiB. */
  readonly stored: number;
  /** Steps of all runs so far. */
  readonly steps: number;
}

/** Milliseconds between two acts of the person. */
const ACT_EVERY = 1_500;
/** Runs one after another. */
const RUNS = 6;
/** Steps after which the next one is opened, though its time is not over. */
const LONG = 60_000;
const PICTURES = 120;

/** Tells what the page costs at the end of each run, and first and last what it costs with the same run at rest: what differs there is kept for nothing. */
export async function soak(
  root: string,
  dist: string,
  minutes: number,
  told: (when: 'playing' | 'at rest', state: PageState) => void,
  runs = RUNS,
): Promise<void> {
  await inBrowser(root, dist, async (browser, address) => {
    const page = await browser.newPage();
    const devtools = await page.context().newCDPSession(page);
    let steps = 0;
    const atRest = async () => {
      await open(page, `${address}?layout=lab#calm-election`);
      told('at rest', await look(page, devtools, steps));
    };
    await atRest();
    for (let run = 1; run <= runs; run++) {
      steps += await playOne(page, `${address}?layout=lab#calm-election?seed=${run}`, (minutes * 60_000) / runs);
      told('playing', await look(page, devtools, steps));
    }
    await atRest();
  });
}

/** In the page that is there. */
async function open(page: Page, address: string): Promise<void> {
  await page.goto(address);
  await page.locator('[data-settled="true"]').waitFor();
}

/** Opens and plays it for so long, and gives how many steps it came to. The speed stays the highest. */
async function playOne(page: Page, address: string, millis: number): Promise<number> {
  const end = performance.now() + millis;
  await open(page, address);
  for (let i = 0; i < 12; i++) await page.keyboard.press('+');
  await page.keyboard.press('Space');
  const root = page.locator('[data-head]');
  for (let act = 0; ; act++) {
    await page.waitForTimeout(ACT_EVERY);
    const head = Number(await root.getAttribute('data-head'));
    if (head >= LONG || performance.now() > end) return head;
    // One node crashes, or starts again, and a client writes.
    await page.keyboard.press(String(1 + (Math.floor(act / 2) % 5)));
    await page.keyboard.press('k');
    await page.keyboard.press('c');
    await page.keyboard.press('Enter');
    await page.keyboard.press('Escape');
    if (await page.getByRole('button', { name: 'Play', exact: true }).isVisible()) await page.keyboard.press('Space');
  }
}

async function look(page: Page, devtools: CDPSession, steps: number): Promise<PageState> {
  const picture = await page.evaluate(
    (pictures) =>
      new Promise<number>((resolve) => {
        const began = performance.now();
        let drawn = 0;
        const draw = () => {
          drawn += 1;
          if (drawn < pictures) requestAnimationFrame(draw);
          else resolve((performance.now() - began) / drawn);
        };
        requestAnimationFrame(draw);
      }),
    PICTURES,
  );
  await devtools.send('HeapProfiler.collectGarbage');
  const { usedSize } = await devtools.send('Runtime.getHeapUsage');
  const [elements, stored] = await page.evaluate(async () => [
    document.querySelectorAll('*').length,
    (await navigator.storage.estimate()).usage ?? 0,
  ]);
  return { heap: usedSize / 2 ** 20, elements: elements ?? 0, picture, stored: (stored ?? 0) / 2 ** 20, steps };
}

export async function benchmark({ root, dist, isSmoke, soakMinutes }: Context): Promise<readonly Figure[]> {
  const samples: (readonly Figure[])[] = [];
  const record = (when: string, { steps, heap, elements, picture, stored }: PageState): void => {
    const label = `sample ${samples.length + 1}, ${when}`;
    console.log(`  ${label}: ${heap.toFixed(1)} MiB`);
    samples.push([
      figure(`${label}: events so far`, steps),
      figure(`${label}: heap`, heap, 'MiB'),
      figure(`${label}: DOM elements`, elements),
      figure(`${label}: animation frame`, picture, 'ms'),
      figure(`${label}: databases`, stored, 'MiB'),
    ]);
  };
  await soak(root, dist, isSmoke ? 0.04 : soakMinutes, record, isSmoke ? 1 : RUNS);
  return samples.flat();
}
