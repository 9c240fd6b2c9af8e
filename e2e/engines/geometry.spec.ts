/** Every engine draws the same picture on a projector, and WebKit also under the browser's own zoom. */

import { decode } from 'fast-png';
import { chromium } from 'playwright/test';
import { expect, test } from '../support/test.ts';
import { ENGINES, type Engine, type Screen } from './engines.ts';
import { Journey, LOOKS } from './journey.ts';
import { imageBox, linksAcrossPartition, nodeCentres, ringFaults } from './measure.ts';
import { openPlaywright } from './playwright.ts';

const CHROMIUM: Engine = {
  name: 'Chromium',
  open: async () => openPlaywright(await chromium.launch(test.info().project.use.launchOptions)),
};

const WINDOWS = [
  ...[CHROMIUM, ...ENGINES].map((engine) => ({ engine, width: 1920, height: 1080, isZoomed: false })),
  ...ENGINES.filter(({ name }) => name === 'WebKit').map((engine) => ({ engine, width: 1440, height: 790, isZoomed: true })),
];

/** Each use has its own step, because a tab restores its changed run when the same address is opened again. */
const RUN = '#calm-election?step=60';
const STAGES = { 'the laboratory': '#calm-election?step=70', Present: '#calm-election?step=80&screen=present' };
const SLIDE = '#?screen=present&from=lecture&unit=elections&item=5';

/** The share of a picture's ink that may lie elsewhere than in Chromium, because the engines draw letters differently. */
const TOLERANCE = 0.12;

const CELLS = 12;

/** Shares a pixel between its two nearest cells, so that a line on their border does not jump from one to the other. */
function nearestCells(position: number): [cell: number, share: number][] {
  const exact = position * (CELLS - 1);
  const cell = Math.floor(exact);
  return [
    [cell, cell + 1 - exact],
    [cell + 1, exact - cell],
  ];
}

/** Returns how dark each cell of a coarse grid over an image is on the screen. */
async function inkOf(screen: Screen, selector: string): Promise<number[]> {
  await expect.poll(() => screen.evaluate(imageBox, selector), { ...LOOKS, timeout: 60_000 }).not.toBeNull();
  await screen.evaluate(() => new Promise((painted) => requestAnimationFrame(() => requestAnimationFrame(painted))));
  const box = await screen.evaluate(imageBox, selector);
  const shot = decode(await screen.screenshot());
  const [left, top, width, height] = [box.x, box.y, box.width, box.height].map((share) => Math.round(share * shot.width));
  const ink = Array.from({ length: CELLS * CELLS }, () => 0);
  for (let y = 0; y < height; y++) {
    for (let x = 0; x < width; x++) {
      const green = shot.data[((top + y) * shot.width + left + x) * shot.channels + 1];
      if (green === 255) continue;
      for (const [row, rowShare] of nearestCells(y / height)) {
        for (const [column, share] of nearestCells(x / width))
          ink[row * CELLS + column] += (rowShare * share * (255 - green)) / (width * height);
      }
    }
  }
  return ink;
}

async function pictures(screen: Screen) {
  const journey = new Journey(screen);
  await journey.open(RUN, '');
  await journey.click('button', /^Export$/);
  const exported = await inkOf(screen, 'dialog img');
  await journey.open(SLIDE, '');
  const diagram = await inkOf(screen, '[data-slide] figure img');
  const fit = await screen.evaluate(() => Number(document.querySelector<HTMLElement>('[data-slide]').style.getPropertyValue('--fit')));
  return { exported, diagram, fit };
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

function displacedShare(ink: number[], expected: number[]): number {
  const sum = (values: number[]) => values.reduce((a, b) => a + b);
  return sum(ink.map((value, at) => Math.abs(value - expected[at]))) / sum(expected);
}

for (const { engine, width, height, isZoomed } of WINDOWS) {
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

    test('an export and a slide look as they do in Chromium', async ({ expectError }) => {
      // Playwright inserts a style element to take a screenshot in Firefox.
      if (engine.name === 'Firefox') expectError('style-src-elem');
      const drawn = await pictures(screen);
      const expected = await reference(await screen.evaluate(() => [innerWidth, innerHeight]));
      expect.soft(displacedShare(drawn.exported, expected.exported), 'the export').toBeLessThan(TOLERANCE);
      expect.soft(displacedShare(drawn.diagram, expected.diagram), 'the diagram').toBeLessThan(TOLERANCE);
      expect(drawn.fit / expected.fit, 'the size of the slide’s text').toBeGreaterThan(0.85);
    });
  });
}
