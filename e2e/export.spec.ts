/** Traces, texts, pictures and films out of the page; a trace back into it, verified. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ClusterPage } from './support/cluster-page.ts';
import { chooseExport, dialogs } from './support/controls.ts';
import { expect, type Page, test } from './support/test.ts';

let folder: string;
test.beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'flotilla-export-'));
});
test.afterEach(() => rmSync(folder, { recursive: true, force: true }));

async function openExport(page: Page, fragment: string): Promise<ClusterPage> {
  const cluster = new ClusterPage(page);
  await cluster.open(fragment);
  await cluster.openExport();
  await expect(dialogs(page).export).toBeVisible();
  return cluster;
}

/** Presses the button and gives the file that comes. */
async function take(
  cluster: ClusterPage,
  button: string,
): Promise<{ readonly path: string; readonly name: string; readonly bytes: Buffer }> {
  const downloading = cluster.page.waitForEvent('download');
  await cluster.button(button).click();
  const name = (await downloading).suggestedFilename();
  const path = join(folder, name);
  await (await downloading).saveAs(path);
  return { path, name, bytes: readFileSync(path) };
}

async function openTrace(cluster: ClusterPage, path: string): Promise<void> {
  const choosing = cluster.page.waitForEvent('filechooser');
  await cluster.button('Open a trace…').click();
  await (await choosing).setFiles(path);
}

const said = (page: Page) => page.getByRole('region', { name: 'Trace' }).getByRole('status');

test('a trace is verified and opened, unless it was changed', async ({ page }) => {
  const cluster = await openExport(page, '#leader-crash?step=60');
  await chooseExport(page, 'trace');
  const head = await cluster.head();
  const { path, name, bytes } = await take(cluster, 'Download the trace');
  expect(name).toBe('leader-crash.trace.json');
  const trace = JSON.parse(bytes.toString());
  expect(trace.frames).toHaveLength(head + 1);
  expect(trace.frames[60].hash).toBe((await cluster.hash()).padStart(14, '0'));

  await openTrace(cluster, path);
  await expect(said(page)).toHaveText(`The trace is verified: all ${head} steps are identical. The run is open at its last step.`);
  await cluster.settled();
  expect(await cluster.frame()).toBe(head);

  await page.keyboard.press('Escape');
  await openExport(page, '#calm-election');
  await chooseExport(page, 'trace');
  trace.frames[57].time += 1;
  const changed = join(folder, 'changed.json');
  writeFileSync(changed, JSON.stringify(trace));
  await openTrace(cluster, changed);
  await expect(said(page)).toContainText('The trace does not match the run: it differs at step 57.');
  await openTrace(cluster, join(import.meta.dirname, 'export.spec.ts'));
  await expect(said(page)).toHaveText('This is not a Flotilla trace.');
  await expect(cluster.button(/^Scenario: Leader election/)).toHaveCount(1);
});

test('texts and tables of some steps', async ({ page }) => {
  const cluster = await openExport(page, '#leader-crash?step=60');
  const region = dialogs(page).export;
  await chooseExport(page, 'mermaid');
  await region.getByRole('spinbutton', { name: 'From step' }).fill('10');
  await region.getByRole('spinbutton', { name: 'To step' }).fill('30');
  const mermaid = await take(cluster, 'Download');
  expect(mermaid.name).toBe('leader-crash-10-30.mmd');
  expect(mermaid.bytes.toString()).toMatch(/^sequenceDiagram\n/);
  await chooseExport(page, 'shiviz');
  expect((await take(cluster, 'Download')).bytes.toString().split('\n')).toHaveLength(2 + 2 * 21 + 1);
  await chooseExport(page, 'tables');
  expect((await take(cluster, 'Download the steps')).bytes.toString().trimEnd().split('\n')).toHaveLength(22);
  expect((await take(cluster, 'Download the calls')).bytes.toString()).toMatch(/^\ufeffcall,node,op,/);
});

/** A view, and what its picture says. */
const VIEWS = [
  ['Space-time diagram of several steps', 'Space-time diagram, steps 20 to 60'],
  ['Complete logs', 'Logs, step 60'],
  ['Timeline', 'Faults'],
  ['Calls', 'x: Linearizable'],
] as const;

test('the dialog names the current view, and a video keeps that view from its first frame to its last', async ({ page }) => {
  const cluster = await openExport(page, '#figure-7?step=352&view=space-time');
  const region = dialogs(page).export;
  await expect(dialogs(region).imageOf.locator('option:checked')).toHaveText('Current view: Space-time');
  expect((await take(cluster, 'Download SVG')).name).toBe('figure-7-space-time-view-352.svg');
  const stage = page.locator('[data-part="stage"]');
  await stage.evaluate((element: HTMLElement) => {
    const record = () => element.setAttribute('data-view-changed', '');
    new MutationObserver(record).observe(element, { attributeFilter: ['data-view'] });
  });
  await chooseExport(page, 'video');
  await region.getByRole('spinbutton', { name: 'From step' }).fill('1');
  await region.getByRole('spinbutton', { name: 'To step' }).fill('3');
  await take(cluster, 'Download WebM');
  await expect(stage).not.toHaveAttribute('data-view-changed');
  expect(await cluster.frame()).toBe(352);
});

test('the stage and every other view as pictures of their own, and a film', { tag: '@long' }, async ({ page }) => {
  const cluster = await openExport(page, '#leader-crash?step=60');
  const svg = (await take(cluster, 'Download SVG')).bytes.toString();
  expect(svg).toContain('xmlns="http://www.w3.org/2000/svg"');
  expect(svg).toContain('>leader<');
  expect(svg).not.toMatch(/class=|var\(--|style=/);
  expect((await take(cluster, 'Download PNG')).bytes.subarray(1, 4).toString()).toBe('PNG');

  const region = dialogs(page).export;
  const choice = dialogs(region).imageOf;
  await expect(choice.locator('option:checked')).toHaveText('Current view: Cluster');
  for (const [view, said] of VIEWS) {
    await choice.selectOption(view);
    const { name, bytes } = await take(cluster, 'Download SVG');
    await expect(region.getByRole('img')).toHaveJSProperty('naturalWidth', Number(/ width="(\d+)"/.exec(bytes.toString())[1]));
    expect(name).toMatch(/^leader-crash-[a-z-]+-[\d-]+\.svg$/);
    expect(bytes.toString()).toMatch(/^<svg [^>]*width="\d+" height="\d+"/);
    expect(bytes.toString()).toContain(`>${said}</`);
    expect(bytes.toString()).not.toMatch(/var\(--|style=|href=|NaN|undefined/);
    expect((await take(cluster, 'Download PNG')).bytes.subarray(1, 4).toString()).toBe('PNG');
  }
  await chooseExport(page, 'video');
  const film = dialogs(page).saveVideo;
  if ((await film.count()) === 0) return expect(region.getByText('This browser cannot record videos.')).toBeVisible();
  await region.getByRole('spinbutton', { name: 'From step' }).fill('58');
  await region.getByRole('spinbutton', { name: 'To step' }).fill('60');
  expect((await take(cluster, 'Download WebM')).bytes.subarray(0, 4)).toEqual(Buffer.from([0x1a, 0x45, 0xdf, 0xa3]));
  expect((await take(cluster, 'Download MP4')).bytes.toString('latin1', 4, 8)).toBe('ftyp');
  expect(await cluster.frame()).toBe(60);
});

test('a step of the range can be emptied and typed again', async ({ page }) => {
  await openExport(page, '#leader-crash?step=60');
  await chooseExport(page, 'video');
  const from = dialogs(page).export.getByRole('spinbutton', { name: 'From step' });
  await from.clear();
  await expect(from).toHaveValue('');
  await from.pressSequentially('15');
  await expect(from).toHaveValue('15');
  await from.clear();
  await from.blur();
  await expect(from).toHaveValue('');
  await expect(dialogs(page).export.getByRole('alert')).toContainText('From step: enter a whole number from 0 to ');
});
