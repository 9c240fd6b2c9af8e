/** Exported SVG files, rendered by librsvg, look like the page. */
import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { sampleOf, sampleSize } from '#testkit/sample';
import { ClusterPage } from './support/cluster-page.ts';
import { dialogs } from './support/controls.ts';
import { pictureDifference } from './support/picture-difference.ts';
import { decode } from './support/small-png.ts';
import { expect, type Locator, type Page, test } from './support/test.ts';

const SCALE = 2;
/** The share of differing pixels in a square of 16 by 16 CSS pixels that font rendering may cause. */
const TOLERANCE = 0.12;
const CONTROLS =
  '[data-paper="no"], [data-needs-page], [data-moves-run], button[class*="_button_"], input, select, textarea, label:has(input, select)';
/** Features that browsers understand and other readers do not, and values that went wrong. */
const NOT_PORTABLE = /var\(|color\(|color-mix|rgba?\(|foreignObject|pathLength|paint-order|dominant-baseline|style=|class=|NaN|undefined/;

test.use({ viewport: { width: 1366, height: 768 }, deviceScaleFactor: SCALE, actionTimeout: 30_000 });

test.beforeEach(() => {
  const lacksFont = ['Inter', 'JetBrains Mono'].some((family) => spawnSync('fc-list', ['--quiet', family]).status !== 0);
  const isMissing = lacksFont || spawnSync('rsvg-convert', ['--version']).error !== undefined;
  const message = 'rsvg-convert or a font is not installed (Debian: librsvg2-bin, fonts-inter, fonts-jetbrains-mono).';
  if (isMissing && process.env.CI) throw new Error(message);
  if (isMissing) console.log(`Skipped: ${message}`);
  // biome-ignore lint/suspicious/noSkippedTests: skipped only outside CI, on a machine without the renderer.
  test.skip(isMissing, message);
});

const pictureArea = (page: Page): Locator => page.locator('[data-part="picture"]');

async function openView(page: Page, fragment: string, view: string): Promise<ClusterPage> {
  const cluster = new ClusterPage(page);
  await cluster.open(`${fragment}&view=${view}`, 'learn');
  await expect(page.locator('[data-part="stage"]')).toHaveAttribute('data-view', view);
  if (view !== 'cluster' && view !== 'logs') await expect(page.locator('[data-part="main-view"]')).toContainText(/\d/);
  await page.waitForLoadState('networkidle');
  return cluster;
}

/** Takes a screenshot of the exported area, in which the elements that match `hidden` are invisible. */
async function screenshot(page: Page, hidden: string): Promise<Buffer> {
  const setOpacity = (opacity: string) =>
    pictureArea(page)
      .locator(hidden)
      .evaluateAll((elements: HTMLElement[], value) => {
        for (const element of elements) element.style.opacity = value;
      }, opacity);
  await setOpacity('0');
  // An image adds ticks to committed entries.
  await pictureArea(page).evaluate((area) => area.toggleAttribute('data-exporting', true));
  const clip = await pictureArea(page).boundingBox();
  const png = await page.screenshot({ animations: 'disabled', ...(clip && { clip }) });
  await setOpacity('');
  await pictureArea(page).evaluate((area) => area.removeAttribute('data-exporting'));
  return png;
}

async function exportSvg(cluster: ClusterPage, picture?: string): Promise<{ readonly svg: string; readonly png: Buffer }> {
  const { page } = cluster;
  await cluster.openExport();
  if (picture !== undefined) await dialogs(page).imageOf.selectOption(picture);
  const downloading = page.waitForEvent('download');
  await dialogs(page).saveSvg.click();
  const download = await downloading;
  const path = test.info().outputPath(download.suggestedFilename());
  await download.saveAs(path);
  await page.keyboard.press('Escape');
  await page.mouse.move(0, 0);
  execFileSync('rsvg-convert', ['--zoom', `${SCALE}`, '--output', `${path}.png`, path]);
  return { svg: readFileSync(path, 'utf8'), png: readFileSync(`${path}.png`) };
}

const EACH_VIEW = [
  { view: 'cluster', fragment: '#figure-8?step=150', theme: 'dark', part: '[data-mark="node"][data-node="5"]' },
  { view: 'cluster', fragment: '#three-sites?step=70', theme: 'light', part: '[data-site="West"]' },
  { view: 'logs', fragment: '#figure-7?step=300', theme: 'light', part: '[data-of="2"]' },
  { view: 'etcd', fragment: '#etcd-move-leader?step=300', theme: 'light', part: 'pre' },
  { view: 'regions', fragment: '#machine-gone?step=300', theme: 'light', part: '[data-part="main-view"] button' },
  { view: 'inside', fragment: '#leader-crash?step=60', theme: 'light', part: '[data-part="main-view"] text' },
] as const;
const OTHER_RUNS = [
  { view: 'cluster', fragment: '#twenty-five?step=90', theme: 'light', part: '[data-mark="node"] text' },
  { view: 'cluster', fragment: '#leader-crash?step=60', theme: 'light', part: '[data-node="1"] [class*="_timer_"]' },
  { view: 'regions', fragment: '#machine-gone?step=450', theme: 'dark', part: '[data-part="ring"]' },
] as const;

for (const [position, { view, fragment, theme, part }] of [...EACH_VIEW, ...sampleOf(OTHER_RUNS, 3)].entries()) {
  test(`the ${view} view of ${fragment} in the ${theme} theme looks the same in librsvg`, async ({ page }) => {
    await page.emulateMedia({ colorScheme: theme });
    const cluster = await openView(page, fragment, view);
    const { svg, png } = await exportSvg(cluster);
    const shown = await screenshot(page, CONTROLS);
    writeFileSync(test.info().outputPath('page.png'), shown);
    const { share, x, y } = pictureDifference(shown, png);
    expect(share, `share of differing pixels at ${x / SCALE}, ${y / SCALE}`).toBeLessThan(TOLERANCE);
    expect(decode(png).width).toBeGreaterThanOrEqual(decode(shown).width - SCALE);
    expect(decode(png).height).toBeGreaterThanOrEqual(decode(shown).height - SCALE);
    expect(svg).not.toMatch(NOT_PORTABLE);
    expect(svg.includes('>Deliberate bug: ')).toBe(fragment.startsWith('#figure-8'));
    // The rest checks the comparison itself, which a sample does in every third case.
    if (position % sampleSize(1, 3) !== 0) return;
    const without = pictureDifference(await screenshot(page, `${CONTROLS}, ${part}`), png);
    expect(without.share, `the comparison notices a missing ${part}`).toBeGreaterThan(TOLERANCE);
  });
}

test('the drawings of the whole run look the same in librsvg as in the browser', async ({ page, context }) => {
  const cluster = await openView(page, '#figure-8?step=150', 'cluster');
  const viewer = await context.newPage();
  for (const picture of ['space-time', 'logs', 'timeline', 'calls']) {
    const { svg, png } = await exportSvg(cluster, picture);
    expect(svg).not.toMatch(NOT_PORTABLE);
    expect(svg).toContain('>Deliberate bug: ');
    await viewer.setContent(svg);
    const { share, x, y } = pictureDifference(await viewer.locator('svg').screenshot(), png);
    expect(share, `${picture}: share of differing pixels at ${x / SCALE}, ${y / SCALE}`).toBeLessThan(TOLERANCE);
  }
});
