/** The user's commands move neither the stage nor the controls around it. */

import { sampleOf, sampleSize } from '#testkit/sample';
import { movedBetween, readPlaces } from '#testkit/ui/stage/fit/places';
import { ClusterPage } from './support/cluster-page.ts';
import { presenter, transport } from './support/controls.ts';
import { expect, type Page, test } from './support/test.ts';

const SCREENS = [
  { name: 'a laptop', viewport: { width: 1366, height: 768 }, parameters: '', key: 'ArrowRight' },
  { name: 'a projector', viewport: { width: 1024, height: 768 }, parameters: '&screen=present', key: 'ArrowDown' },
  { name: 'a phone', viewport: { width: 390, height: 664 }, parameters: '', key: 'ArrowRight' },
];

/** Gives each input, and returns which of the parts that should stand still have moved. */
async function movesDuring(page: Page, inputs: readonly (string | (() => Promise<void>))[], still: RegExp): Promise<string[]> {
  const cluster = new ClusterPage(page);
  const faults: string[] = [];
  let before = await page.evaluate(readPlaces);
  for (const [position, input] of inputs.entries()) {
    await (typeof input === 'string' ? page.keyboard.press(input) : input());
    await cluster.settled();
    const places = await page.evaluate(readPlaces);
    const moved = movedBetween(before, places).filter((name) => still.test(name));
    if (moved.length > 0) faults.push(`input ${position + 1} moves ${moved.join(', ')}`);
    before = places;
  }
  return faults;
}

const COMMANDS = 'button (Write a value|Client|Crash the leader|Partition|Faults|Compare)';

for (const { name, viewport, parameters, key } of sampleOf(SCREENS, 2)) {
  test.describe(`on ${name}`, () => {
    test.use({ viewport });

    test('the narration of each step moves neither the ring nor a button', async ({ page }) => {
      const cluster = new ClusterPage(page);
      await page.emulateMedia({ reducedMotion: 'reduce' });
      await cluster.open(`#leader-crash?step=60${parameters}`, 'learn');
      await page.waitForLoadState('networkidle');
      expect(await movesDuring(page, Array(sampleSize(30, 8)).fill(key), /^(node|row|button)/)).toEqual([]);
      await expect(cluster.root).not.toHaveAttribute('data-frame', '60');
    });

    test('delivering and dropping messages moves no node, row or command', async ({ page }) => {
      const cluster = new ClusterPage(page);
      await cluster.open(`#calm-election?step=60${parameters}`, 'learn');
      for (const each of ['Shift+M', '3', 'k', '2', 't', '5', 't', 'Escape']) {
        await page.keyboard.press(each);
        await cluster.settled();
      }
      const waiting = page.locator('[data-status="offered"]');
      await expect(waiting).toHaveCount(9);
      const deliverOldest = () => waiting.first().press('Enter');
      const write = () => cluster.button('Write a value').click();
      const inputs = [deliverOldest, deliverOldest, 'j', 'd', '1', 't', deliverOldest, write, deliverOldest, deliverOldest, 'Control+z'];
      expect(await movesDuring(page, inputs, new RegExp(`^(node|row|${COMMANDS})`))).toEqual([]);
      expect(await waiting.count()).toBeGreaterThan(4);
    });

    test('steady writes and random faults move neither the ring nor the commands, once the chart has its strip', { tag: '@long' }, async ({
      page,
    }) => {
      test.slow();
      const cluster = new ClusterPage(page);
      await cluster.open(`#calm-election?step=60${parameters}`, 'learn');
      // In Present, a command does not start playback.
      if (name !== 'a projector') await cluster.stayPaused();
      expect(await movesDuring(page, [() => cluster.choose('client', 'Steady writes')], new RegExp(`^(${COMMANDS})`))).toEqual([]);
      const switchOn = async () => {
        await cluster.choose('faults', 'Random faults');
        await (name === 'a projector' ? presenter(page) : transport(page)).play.click();
        await expect(page.locator('[data-lane="faults"] [data-look]').first()).toBeAttached({ timeout: 120_000 });
        await page.keyboard.press('Space');
      };
      expect(await movesDuring(page, [switchOn], new RegExp(`^(node|${COMMANDS})`))).toEqual([]);
      await expect(page.locator('[data-part="run-status"]')).toContainText(/Acknowledged: [1-9]/);
      // Under the chart, a phone's rows scroll to the step's node.
      const rows = name === 'a phone' ? '' : 'row|';
      expect(await movesDuring(page, Array(10).fill(key), new RegExp(`^(node|${rows}${COMMANDS})`))).toEqual([]);
    });
  });
}

const PROJECTORS = [
  { width: 1024, height: 768 },
  { width: 1280, height: 720 },
];

for (const viewport of PROJECTORS) {
  test(`commands on a slide without logs do not move the ring at ${viewport.width} pixels`, async ({ page }) => {
    const cluster = new ClusterPage(page);
    await page.setViewportSize(viewport);
    await page.goto('./#?screen=present&from=lecture&unit=elections&item=7');
    await expect(cluster.node(1)).toBeVisible();
    await page.waitForLoadState('networkidle');
    await expect(page.getByRole('grid')).toHaveCount(0);
    const inputs = ['2', 'k', 'ArrowRight', 'Shift+M', '3', 't'];
    expect(await movesDuring(page, inputs, /^(node|button (Write a value|Faults))/)).toEqual([]);
    const startDrawing = () => cluster.choose('partition', 'Draw a partition or cut links');
    expect(await movesDuring(page, [startDrawing, () => cluster.button('Done').click()], /^node/)).toEqual([]);
    await cluster.button('Show the logs').click();
    await expect(page.getByRole('grid')).toBeVisible();
    await cluster.button('Back to the slide').click();
    await expect(page.getByRole('grid')).toHaveCount(0);
  });
}
