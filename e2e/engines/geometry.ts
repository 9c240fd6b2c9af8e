/** Every engine draws the same picture on a projector, and WebKit also under the browser's own zoom. */

import { chromium } from 'playwright/test';
import { expect, test } from '../support/test.ts';
import { ENGINES, type Engine, type Screen } from './engines.ts';
import { Journey, LOOKS } from './journey.ts';
import { displacedShare, imageData, keepBlobs, linksAcrossPartition, nodeCentres, ringFaults } from './measure.ts';
import { openPlaywright } from './playwright.ts';

const CHROMIUM: Engine = {
  name: 'Chromium',
  open: async () => openPlaywright(await chromium.launch(test.info().project.use.launchOptions)),
};

export const WINDOWS = [
  ...[CHROMIUM, ...ENGINES].map((engine) => ({ engine, width: 1920, height: 1080, isZoomed: false })),
  ...ENGINES.filter(({ name }) => name === 'WebKit').map((engine) => ({ engine, width: 1440, height: 790, isZoomed: true })),
];

/** Each use has its own step, because a tab restores its changed run when the same address is opened again. */
const RUN = '#calm-election?step=60';
const STAGES = { 'the laboratory': '#calm-election?step=70', Present: '#calm-election?step=80&screen=present' };
const SLIDE = '#?screen=present&from=lecture&unit=elections&item=5';

/** The share of a picture's ink that may lie elsewhere than in Chromium, because the engines draw letters differently. */
const TOLERANCE = 0.12;

async function loadedImage(screen: Screen, selector: string): Promise<string> {
  let data = '';
  await expect(async () => {
    data = await screen.evaluate(imageData, selector);
    expect(data).not.toBe('');
  }).toPass({ ...LOOKS, timeout: 60_000 });
  return data;
}

const pageSize = (screen: Screen) => screen.evaluate(() => [innerWidth, innerHeight]);

async function pictures(screen: Screen) {
  const journey = new Journey(screen);
  await journey.open(RUN, '');
  await expect.poll(() => screen.evaluate(ringFaults), LOOKS).toEqual({ links: 10, faults: [] });
  const size = await pageSize(screen);
  await screen.evaluate(keepBlobs);
  await journey.click('button', /^Export$/);
  const exported = await loadedImage(screen, 'dialog img');
  await journey.open(SLIDE, '');
  const diagram = await loadedImage(screen, '[data-slide] figure img');
  const fit = await screen.evaluate(() => Number(document.querySelector<HTMLElement>('[data-slide]').style.getPropertyValue('--fit')));
  expect(await pageSize(screen), 'both pictures are taken at the same size').toEqual(size);
  return { size, exported, diagram, fit };
}

const references = new Map();

/** Returns Chromium's pictures for a page of this size. */
async function reference([width, height]: number[]) {
  const key = `${width}x${height}`;
  if (references.has(key)) return references.get(key);
  const screen = await CHROMIUM.open();
  await screen.resize(width, height);
  references.set(key, await pictures(screen).finally(() => screen.close()));
  return references.get(key);
}

export function testGeometry({ engine, width, height, isZoomed }: (typeof WINDOWS)[number]): void {
  test.describe(`${engine.name} at ${width}x${height}${isZoomed ? ', zoomed in' : ''}`, () => {
    let screen: Screen;
    test.beforeAll(async () => {
      screen = await engine.open();
      await screen.resize(width, height);
      await expect.poll(() => screen.evaluate(() => innerWidth)).toBe(width);
      if (isZoomed) await screen.zoomIn();
    });
    test.afterAll(() => screen?.close());

    for (const [name, fragment] of Object.entries(STAGES)) {
      test(`in ${name}, the ring is whole and a line cuts where it is drawn`, async () => {
        await new Journey(screen).open(fragment, '');
        await expect.poll(() => screen.evaluate(nodeCentres), LOOKS).toHaveLength(5);
        await expect.poll(() => screen.evaluate(ringFaults), LOOKS).toEqual({ links: 10, faults: [] });
        const [first, , third, fourth, fifth] = await screen.evaluate(nodeCentres);
        const top = { x: (first.x + fifth.x) / 2, y: first.y };
        const bottom = { x: (third.x + fourth.x) / 2, y: fourth.y + 30 };
        await screen.press('x');
        await screen.drag([top, { x: (top.x + bottom.x) / 2, y: (top.y + bottom.y) / 2 }, bottom]);
        await expect.poll(() => screen.evaluate(linksAcrossPartition), LOOKS).toEqual(['1-4', '1-5', '2-4', '2-5', '3-4', '3-5']);
        expect(await screen.breaches()).toEqual([]);
      });
    }

    if (engine === CHROMIUM) return;

    test('an export and a slide look as they do in Chromium', { tag: '@long' }, async ({ page }) => {
      const drawn = await pictures(screen);
      const expected = await reference(drawn.size);
      for (const name of ['exported', 'diagram']) {
        expect.soft(await page.evaluate(displacedShare, [expected[name], drawn[name]]), name).toBeLessThan(TOLERANCE);
      }
      expect(drawn.fit / expected.fit, 'the size of the slide’s text').toBeGreaterThan(0.85);
    });
  });
}
