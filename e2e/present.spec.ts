/** A demonstration in front of an audience: scenes, a clicker, drawing, the speaker's window, and the way back after a detour. */
import type { BrowserContext } from 'playwright/test';
import { decodeLink, presetScenario } from '#scenario';
import { EN } from '#view/text';
import { ClusterPage } from './support/cluster-page.ts';
import { header, presenter, scenarioNamed, transport } from './support/controls.ts';
import { letFall, readQr } from './support/handing.ts';
import { expect, type Page, test } from './support/test.ts';

const LINK = '#calm-election?step=5&mark=20:The%20vote%20%7C%20Ask%20who%20wins&mark=60:A%20leader&mark=90:Calm';

async function presenting(page: Page, fragment = LINK): Promise<ClusterPage> {
  const cluster = new ClusterPage(page);
  await cluster.open(fragment);
  await page.keyboard.press('p');
  await expect(presenter(page).slide).toBeVisible();
  return cluster;
}

/** What a lecturer writes beforehand. */
const LECTURE = `scenario: A lecture
seed: 7
show: 5
steps:
  step 20: beat "The vote": Ask who wins
  step 60: beat "A leader"
  step 90: beat "Calm"
`;

const shows = (page: Page, step: number) => expect(page.locator('[data-settled]')).toHaveAttribute('data-frame', String(step));

const scene = (page: Page, place: string, title: string) =>
  expect(transport(page).narration).toContainText(new RegExp(`^${title}.*${place}`));

test('a clicker goes through the beats, blanks the screen, and starts anew', async ({ page }) => {
  await presenting(page);
  await page.keyboard.press('PageDown');
  await shows(page, 20);
  await scene(page, 'Scene 1/3', 'The vote');
  await expect(page.getByRole('paragraph').filter({ hasText: 'Ask who wins' }).first()).toBeVisible();
  await page.keyboard.press('PageDown');
  await shows(page, 60);
  await page.keyboard.press('ArrowDown');
  await shows(page, 61);
  await page.keyboard.press('.');
  await expect(presenter(page).blackScreen).toBeVisible();
  await page.keyboard.press('PageUp');
  await shows(page, 60);
  await expect(presenter(page).blackScreen).toHaveCount(0);
  await page.keyboard.press('F5');
  await shows(page, 20);
  await page.keyboard.press('Escape');
  await expect(presenter(page).slide).toHaveCount(0);
  await expect(header(page).share).toBeVisible();
});

test('keys that follow each other at once are all heeded, in their order', async ({ page }) => {
  await presenting(page);
  for (const key of ['ArrowRight', 'ArrowRight', 'ArrowRight', 'ArrowLeft']) await page.keyboard.press(key);
  await scene(page, 'Scene 2/3', 'A leader');
  await shows(page, 60);
  for (const key of ['.', '.', 'ArrowRight', '.']) await page.keyboard.press(key);
  await shows(page, 90);
  await expect(presenter(page).blackScreen).toBeVisible();
});

/** A run that is no preset, without bookmarks. */
const NOBODYS = 'scenario: Mine\nseed: 11\nshow: 5\nsteps:\n  step 4: link 1 -> 2 latency 9ms\n';

test('without bookmarks and lesson the slides are the key events', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open();
  await letFall(page, 'mine.raft', NOBODYS);
  await expect(scenarioNamed(page, 'Mine')).toBeVisible();
  await page.keyboard.press('p');
  await expect(presenter(page).slide).toBeVisible();
  // The last node starts, and then one times out.
  for (let presses = 0; presses < 2; presses += 1) await page.keyboard.press('ArrowRight');
  await expect(page.getByRole('button', { name: /^Node \d, candidate/ })).toBeVisible();
  // Four nodes vote, and the candidate counts two of the votes.
  for (let presses = 0; presses < 6; presses += 1) await page.keyboard.press('ArrowRight');
  await expect(cluster.leader()).toBeVisible();
});

test('a preset opened by its name is told by the beats of its own file, which return after free play', async ({ page }) => {
  const cluster = await presenting(page, '#figure-8');
  await scene(page, 'Scene 1/6', '\\(a\\) An entry on two of five');
  await cluster.settled();
  const first = await cluster.frame();
  await page.keyboard.press('PageDown');
  await scene(page, 'Scene 2/6', '\\(b\\) Node 5 is elected');
  await page.keyboard.press('PageUp');
  await shows(page, first);
  await page.keyboard.press('2');
  await page.keyboard.press('k');
  await expect(page.getByRole('button', { name: /^Node 2, crashed/ })).toBeVisible();
  await expect(presenter(page).backToSlide).toBeVisible();
  await cluster.settled();
  await page.keyboard.press('PageUp');
  await shows(page, first);
  await scene(page, 'Scene 1/6', '\\(a\\) An entry on two of five');
  await page.keyboard.press('Escape');
  expect(await cluster.share()).not.toMatch(/mark=|beats=/);
});

test('reset brings the beat back as it was, whatever has been done to the cluster since', async ({ page }) => {
  const cluster = await presenting(page);
  await page.keyboard.press('PageDown');
  await shows(page, 20);
  await cluster.settled();
  const hash = await cluster.hash();
  await page.keyboard.press('1');
  await page.keyboard.press('k');
  await expect(page.getByRole('button', { name: /^Node 1, crashed/ })).toBeVisible();
  await cluster.settled();
  await page.keyboard.press('r');
  await shows(page, 20);
  await cluster.settled();
  expect(await cluster.hash()).toBe(hash);
  await expect(page.getByRole('button', { name: /^Node 1, crashed/ })).toHaveCount(0);
});

test('words are large, the logs are there, and the controls cover nothing', { tag: '@windows' }, async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await presenting(page);
  await page.keyboard.press('PageDown');
  await scene(page, 'Scene 1/3', 'The vote');
  const region = presenter(page).slide;
  const words = transport(page).narration.getByRole('paragraph');
  const sizeOf = (at: number) => words.nth(at).evaluate((element) => Number.parseFloat(getComputedStyle(element).fontSize));
  expect(await sizeOf(0)).toBeCloseTo(38.1, 1);
  expect(await sizeOf(1)).toBeCloseTo(23, 1);
  await expect(region.getByRole('grid', { name: 'Logs of all nodes by index' })).toBeVisible();
  const sizes = await region.getByRole('button', { name: /^Node / }).evaluateAll((nodes) =>
    nodes.flatMap((node) =>
      [...node.querySelectorAll('text')].map((text) => {
        const { a } = (text as SVGTextElement).getScreenCTM() ?? { a: 0 };
        return Number.parseFloat(getComputedStyle(text).fontSize) * a;
      }),
    ),
  );
  expect(sizes.length).toBeGreaterThan(10);
  for (const size of sizes) expect(Math.round(size * 10) / 10).toBeGreaterThanOrEqual(20);
  const tools = presenter(page).controls;
  await expect(tools).toBeVisible();

  // They cover no node and no word, on the room's screen, on one of twice the zoom, and on one that stands.
  for (const [width, height] of [
    [1280, 720],
    [640, 400],
    [390, 844],
  ] as const) {
    await page.setViewportSize({ width, height });
    await expect(async () => {
      const bar = await tools.boundingBox();
      const parts = [...(await region.getByRole('button', { name: /^Node / }).all()), ...(await words.all())];
      const boxes = await Promise.all(parts.map((part) => part.boundingBox()));
      if (bar === null) throw new Error('no controls');
      const covered = boxes.filter((box) => box === null || overlap(box, bar));
      expect([boxes.length, covered]).toEqual([8, []]);
    }).toPass();
  }
});

interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

function overlap(a: Box, b: Box): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}

test('ink stays until the next beat, Ctrl points, Q shows a code that opens the moment', async ({ page }) => {
  await presenting(page);
  await page.keyboard.press('i');
  const ink = page.getByRole('img', { name: 'Drawing on the screen' });
  await page.mouse.move(400, 300);
  await page.mouse.down();
  await page.mouse.move(500, 360, { steps: 4 });
  await page.mouse.up();
  await expect(ink.locator('polyline')).toHaveCount(1);
  await page.keyboard.press('PageDown');
  await shows(page, 20);
  await expect(ink.locator('polyline')).toHaveCount(0);
  await page.keyboard.down('Control');
  await page.mouse.move(600, 300);
  await expect(page.locator('[data-laser]')).toBeVisible();
  await page.keyboard.up('Control');
  await expect(page.locator('[data-laser]')).toHaveCount(0);
  await page.keyboard.press('q');
  await expect(presenter(page).qrCode).toBeVisible();
  await expect(page.getByText('step=20')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(presenter(page).qrCode).toHaveCount(0);
  await expect(presenter(page).slide).toBeVisible();
});

test('the speaker has notes, the next beat and a clock, and moves the show', { tag: '@windows' }, async ({
  page,
  context,
}: {
  page: Page;
  context: BrowserContext;
}) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#leader-crash');
  await letFall(page, 'lecture.raft', LECTURE);
  await expect(scenarioNamed(page, 'A lecture')).toBeVisible();
  await cluster.show('time');
  await cluster.button(/^Step 20 The vote/).click();
  await page.getByLabel('Name', { exact: true }).fill('The vote | Wait for hands');
  await cluster.button('Bookmark step 20').click();
  await page.keyboard.press('Home');
  await page.keyboard.press('p');
  await expect(presenter(page).slide).toBeVisible();
  await page.mouse.move(300, 300);
  const opened = context.waitForEvent('page');
  await page.keyboard.press('n');
  const speaker = await opened;
  await expect(speaker.getByText('The vote', { exact: true })).toBeVisible();
  await presenter(speaker).nextScene.click();
  await shows(page, 20);
  await expect(speaker.getByText('Wait for hands')).toBeVisible();
  await expect(page.getByText('Wait for hands')).toHaveCount(0);
  await expect(transport(page).narration).toContainText('Ask who wins');
  await expect(speaker.getByText('A leader', { exact: true })).toBeVisible();
  await expect(speaker.getByText(/^\d+:\d\d$/)).toHaveCount(2);
  await speaker.keyboard.press('.');
  await expect(presenter(page).blackScreen).toBeVisible();
  expect(speaker.workers()).toHaveLength(0);
  await page.keyboard.press('Escape');
  await page.keyboard.press('q');
  const students = await readQr(presenter(page).qrCode);
  const [first] = decodeLink(new URL(students).hash, presetScenario).value.bookmarks;
  expect(first).toEqual({ frame: 20, name: 'The vote', note: 'Ask who wins' });
  const usualSize = page.viewportSize();
  await page.setViewportSize({ width: 1024, height: 600 });
  const copyButton = await page.getByRole('button', { name: EN.share.copy }).boundingBox();
  expect(copyButton.y + copyButton.height).toBeLessThanOrEqual((await page.getByRole('slider').last().boundingBox()).y);
  await page.setViewportSize(usualSize);
  await page.keyboard.press('Escape');
  await page.keyboard.press('Escape');
  await page.reload();
  await expect(cluster.root).toHaveAttribute('data-frame', '20');
  expect(await cluster.share()).toMatch(/step=20&beats=/);

  // During playback the window has the slide's headline, and its own button pauses.
  await cluster.open('#calm-election?step=60&screen=present', 'learn');
  await page.locator('[data-act="write"]').press('Enter');
  const { play, pause } = EN.present.window.buttons;
  await speaker.getByRole('button', { name: play, exact: true }).click();
  await expect(transport(page).narration).toContainText(/^Node \d appends x=7/);
  await speaker.getByRole('button', { name: pause, exact: true }).click();
  await cluster.settled();
  const title = await transport(page).narration.locator('p').first().innerText();
  await expect(speaker.getByText(title, { exact: true })).toBeVisible();
});

test('a slide shows what its scene is about, and the ring keeps its place', async ({ page }) => {
  await new ClusterPage(page).open('#unreachable', 'learn');
  await page.keyboard.press('p');
  await scene(page, 'Scene 1/5', 'Normal replication');
  const ring = () => page.locator('[data-part="ring"]').boundingBox();
  const stage = await page.locator('[data-part="stage"]').boundingBox();
  await expect.poll(async () => (await ring()).width).toBeCloseTo(stage.width * 0.46, -1);
  const first = await ring();
  const progress = page.getByRole('gridcell', { name: /nextIndex/ });
  await expect(progress).toHaveCount(0);
  for (const key of ['PageDown', 'PageDown']) await page.keyboard.press(key);
  await expect(page.getByRole('grid').getByText('probe')).toBeVisible();
  expect(await ring()).toEqual(first);
  await expect(page.getByText(/older term|from term 2/)).toHaveCount(0);

  await page.goto('about:blank');
  await new ClusterPage(page).open('#paper-figure-8', 'learn');
  await page.keyboard.press('p');
  await scene(page, 'Scene 1/4', '\\(a\\)');
  for (const key of ['PageDown', 'PageDown']) await page.keyboard.press(key);
  await expect(page.locator('[data-copies-of="2"]').getByText(/older term|from term 2/)).toBeVisible();
});

test('the controls take the footer’s place for the pointer, the focus and a changed run, and never move the picture', async ({ page }) => {
  await new ClusterPage(page).open('#leader-crash?screen=present', 'learn');
  const row = presenter(page).controls.locator('..');
  const footer = presenter(page).slide.getByText('Leader crash', { exact: true });
  const stage = page.locator('[data-part="stage"]');
  await expect(row).toHaveCSS('opacity', '0');
  await expect(footer).toHaveCSS('opacity', '1');
  const box = await stage.boundingBox();
  await page.mouse.move(9, 300);
  await expect(footer).toHaveCSS('opacity', '0');
  expect(await stage.boundingBox()).toEqual(box);

  await expect(row).toHaveCSS('opacity', '0');
  const write = row.getByRole('button', { name: /^Write/ });
  await write.focus();
  await expect(row).toHaveCSS('opacity', '1');
  await write.press('Enter');
  await write.blur();
  await expect(presenter(page).backToSlide).toBeVisible();
  await expect(row).toHaveCSS('opacity', '1');

  // A press of Back to the slide by mistake can be undone.
  await presenter(page).backToSlide.click();
  await expect(presenter(page).backToSlide).toBeHidden();
  await row.getByRole('button', { name: EN.screen.transport.undo }).click();
  await expect(presenter(page).backToSlide).toBeVisible();
});

/** Node 1 has missed three writes, and its rejection has just reached the new leader. */
const REPAIR =
  '#v1/rZDLCsIwEEX_5a7jIhSr5ldCF0MctNimMUmLJeTfTREfIN11NzPncoaZBAsFQ12_445NbAcLgQAlpYCBSlmAoLSu9rVIiLPjJe8pXEvODufSytwILb_U833kED-8EhhcUb25Gxd247nUj1JN1I3L_IC8kem4men0MtWrx1d_i0IkH1efY6h31F7sb6DJTw?step=460&screen=present';

test('an improvised slide shows the progress of a repaired or selected follower, and has the divider and Add a new server', async ({
  page,
}) => {
  const cluster = new ClusterPage(page);
  const states = page.locator('[role="row"][data-of]').filter({ has: page.locator('[data-column="state"]') });
  const followers = () => states.evaluateAll((rows) => rows.map((row) => Number(row.dataset.of)));
  const cells = () => page.getByRole('gridcell').evaluateAll((all) => all.map((cell) => JSON.stringify(cell.getBoundingClientRect())));
  await page.setViewportSize({ width: 1024, height: 768 });
  await cluster.open(REPAIR, 'learn');
  await expect.poll(followers).toEqual([1]);
  await expect(states).toContainText('probe');
  const before = await cells();
  await page.keyboard.press('4');
  await expect.poll(followers).toEqual([1, 4]);
  expect(await cells()).toEqual(before);
  await page.keyboard.press('Escape');
  await page.keyboard.press('ArrowDown');
  await expect.poll(followers).toEqual([]);

  const divider = page.getByRole('separator', { name: EN.views.divider.label });
  await expect(divider).toHaveCSS('color', 'rgba(0, 0, 0, 0)');
  await divider.hover();
  await expect(divider).not.toHaveCSS('color', 'rgba(0, 0, 0, 0)');
  const [share, step] = [Number(await divider.getAttribute('aria-valuenow')), await cluster.frame()];
  await divider.press('ArrowLeft');
  await expect(divider).toHaveAttribute('aria-valuenow', `${share - 2}`);
  expect(await cluster.frame()).toBe(step);

  await cluster.button(EN.present.more).click();
  await cluster.button(EN.top.command.addServer).click();
  await expect(cluster.node(6)).toBeVisible();

  await cluster.open(REPAIR, 'lab');
  await expect.poll(followers).toEqual([1, 3, 4, 5]);
});
