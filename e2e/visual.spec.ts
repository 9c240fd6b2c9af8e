/**
 * Compares paused screens with the reference pictures in `screens/`. Differences are counted in small squares, so one missing label fails
 * while other anti-aliasing does not. After an intended change, take the references again and look at each of them:
 *
 *   npm run build && npx playwright test -c e2e e2e/visual.spec.ts --update-snapshots
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { ClusterPage } from './support/cluster-page.ts';
import { clusterOf, momentOf, momentOfPreset, oneCrashed, twoLeadersApart, votesFly } from './support/moments.ts';
import { pictureDifference } from './support/picture-difference.ts';
import { smallPng } from './support/small-png.ts';
import { expect, type Page, test } from './support/test.ts';

/** The share of a square's pixels that may differ. */
const TOLERANCE = 0.02;

const LAPTOP = { width: 1366, height: 768 };
const PHONE = { width: 390, height: 844 };
const PROJECTOR = { width: 1280, height: 720 };

const election = () => momentOfPreset('calm-election', votesFly);
const partition = () => momentOfPreset('minority-partition', twoLeadersApart);

const PICTURES = {
  election: { moment: election },
  'election-phone': { moment: election, size: PHONE },
  'partition-dark': { moment: partition, colorScheme: 'dark' },
  'crash-phone-dark': { moment: () => momentOfPreset('leader-crash', oneCrashed), size: PHONE, colorScheme: 'dark' },
  present: { moment: () => '#leader-crash?screen=present', size: PROJECTOR },
  logs: { moment: () => '#figure-7?step=300&view=logs' },
  'space-time': { moment: () => '#leader-crash?step=118&view=space-time' },
  inside: { moment: () => '#leader-crash?step=60&view=inside' },
  'etcd-dark': { moment: () => '#etcd-put?step=300&view=etcd', colorScheme: 'dark' },
  regions: { moment: () => '#machine-gone?step=450&view=regions' },
  'many-nodes': { moment: () => momentOf(clusterOf(25), ({ nodes }) => nodes.some(({ commit }) => commit > 0)) },
  violation: { moment: () => momentOfPreset('lying-disk', ({ violations }) => violations.length > 0), layout: 'lab' },
};

// Font hinting makes the width of a text depend on the browser's build and the machine.
test.beforeEach(async ({ page }) => {
  await page.addInitScript(() => {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync('* { text-rendering: geometricPrecision !important }');
    document.adoptedStyleSheets = [sheet];
  });
});

async function show(page: Page, { moment, size = LAPTOP, colorScheme = 'light', layout = 'learn' }): Promise<void> {
  await page.setViewportSize(size);
  await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
  await new ClusterPage(page).open(await moment(), layout);
  await page.waitForLoadState('networkidle');
}

async function screenshot(page: Page): Promise<Buffer> {
  await page.evaluate(() => {
    // Symbols that the bundled fonts lack would be drawn in a font of the machine.
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    while (walker.nextNode()) walker.currentNode.data = walker.currentNode.data.replace(/[\u2070-\uffff]/g, '*');
  });
  return page.screenshot({ animations: 'disabled' });
}

const referencePath = (name: string): string => test.info().snapshotPath(`${name}.png`);
const differenceFrom = (name: string, picture: Buffer) => pictureDifference(readFileSync(referencePath(name)), picture);

/** Retries, because a view may still be loading. The last screenshot stays in the test's output folder. */
async function expectReference(page: Page, name: string): Promise<void> {
  await expect(async () => {
    const [picture, path] = [await screenshot(page), test.info().outputPath(`${name}.png`)];
    writeFileSync(path, picture);
    const { share, x, y } = differenceFrom(name, picture);
    expect(share, `${path} differs from its reference near x=${x}, y=${y}`).toBeLessThanOrEqual(TOLERANCE);
  }).toPass({ timeout: 15_000 });
}

async function updateReference(page: Page, name: string): Promise<void> {
  // Present hides its controls after a few seconds.
  await page.waitForTimeout(4_000);
  const picture = await screenshot(page);
  if (!existsSync(referencePath(name)) || differenceFrom(name, picture).share > 0) writeFileSync(referencePath(name), smallPng(picture));
}

test('each screen looks like its reference picture', async ({ page, firstVisit }, { config }) => {
  for (const [name, picture] of Object.entries(PICTURES)) {
    await firstVisit(name, async () => {
      await show(page, picture);
      if (['all', 'changed'].includes(config.updateSnapshots)) await updateReference(page, name);
      await expectReference(page, name);
    });
  }
});

test('a moved node, a missing message and clipped text each fail the comparison', async ({ page }) => {
  await show(page, PICTURES.election);
  for (const [fault, selector, style] of [
    ['a moved node', '[data-mark="node"]', { translate: '6px' }],
    ['a missing message', '[data-message][data-status="flying"]', { opacity: 0 }],
    ['clipped text', '[data-part="sentence"] :is(h1, h2, h3)', { clipPath: 'inset(0 0 40% 0)' }],
  ]) {
    await expectReference(page, 'election');
    const element = page.locator(selector).first();
    const before = await element.evaluate((target) => target.style.cssText);
    await element.evaluate((target, changes) => void Object.assign(target.style, changes), style);
    const { share } = differenceFrom('election', await screenshot(page));
    expect(share, fault).toBeGreaterThan(TOLERANCE);
    await element.evaluate((target, cssText) => void Object.assign(target.style, { cssText }), before);
  }
});
