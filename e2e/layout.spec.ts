import { sampleOf, sampleSize } from '#testkit/sample';
import { layoutFaults } from '#testkit/ui/stage/fit/layout-faults';
import { ClusterPage } from './support/cluster-page.ts';
import { header, transport } from './support/controls.ts';
import { momentOfPreset, oneCrashed, votesFly } from './support/moments.ts';
import { catalogueOf, type Look, lookAtTheDialogs, lookAtThePanels } from './support/states.ts';
import { expect, type Locator, type Page, test } from './support/test.ts';

test('the page fills the window without scrolling, and nothing on it is covered or clipped', async ({ page, firstVisit }) => {
  for (const [layout, width, height] of [
    ['learn', 390, 844],
    ['learn', 1280, 720],
    ['lab', 1280, 720],
  ] as const) {
    await firstVisit(`${layout} at ${width} pixels`, async () => {
      await page.setViewportSize({ width, height });
      await new ClusterPage(page).open(await momentOfPreset('calm-election', votesFly), layout);
      await expect(page.getByRole('grid').getByRole('rowheader')).toHaveCount(5);
      for (const row of await page.getByRole('grid').getByRole('rowheader').all()) await expect(row).toBeInViewport({ ratio: 1 });
      await expect.poll(() => page.evaluate(layoutFaults)).toEqual([]);
      expect(await page.locator('html').evaluate((root) => [root.scrollWidth, root.scrollHeight])).toEqual([width, height]);
    });
  }
});

test('while a run plays, the stage stays where it is, whatever is said, opened or told', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const cluster = new ClusterPage(page);
  await cluster.open('', 'remembered');
  const stage = page.locator('[data-part="board"]');
  const before = await stage.boundingBox();
  await page.evaluate(() => {
    const box = document.querySelector('[data-part="stage"]');
    const sizes = new Set<string>();
    Object.assign(window, { stageSizes: sizes });
    const look = () => {
      const { left, top, width, height } = box?.getBoundingClientRect() ?? new DOMRect();
      sizes.add([left, top, width, height].join(' '));
      requestAnimationFrame(look);
    };
    look();
  });
  await cluster.playToLeader();
  // Details opens the inspector; a link that cannot be read brings a notice.
  await cluster.leader().click();
  await cluster.button(/^Details: /).click();
  await expect(cluster.button('Node actions')).toBeVisible();
  expect(await stage.boundingBox()).toEqual(before);
  await page.evaluate(() => {
    location.hash = '#v1/broken';
  });
  // The notice takes a row of its own, and gives it back.
  await page.getByRole('alert').getByRole('button').click();
  await expect.poll(() => stage.boundingBox()).toEqual(before);
  const sizes = await page.evaluate(() => [...(window as unknown as { stageSizes: Set<string> }).stageSizes]);
  expect(sizes).toHaveLength(1);
});

test('More detail is off at first and is remembered, and a lesson does not turn it off for good', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('', 'remembered');
  const moreDetail = page.getByRole('checkbox', { name: 'More detail' });
  await cluster.menu('settings');
  await expect(moreDetail).not.toBeChecked();
  await moreDetail.check();
  await cluster.closeMenu();
  expect(await cluster.share()).not.toContain('layout');
  await header(page).learn.click();
  await page
    .getByRole('main')
    .getByRole('link', { name: /^Inside etcd/ })
    .click();
  await page
    .getByRole('main')
    .getByRole('link', { name: /A library that does no I\/O/ })
    .click();
  await page.getByRole('link', { name: /Rejoining with PreVote/ }).click();
  await header(page).backToChapter.click();
  await expect(page.getByRole('heading', { name: /A library that does no I\/O/ })).toBeVisible();
  await page.goto('./#calm-election');
  await page.reload();
  await cluster.menu('settings');
  await expect(moreDetail).toBeChecked();
  await cluster.closeMenu();
  await page.setViewportSize({ width: 1920, height: 1080 });
  await expect(page.getByRole('region', { name: 'Events' })).toBeVisible();
  await expect(page.getByRole('tabpanel', { name: 'Inspector' })).toBeVisible();
});

test('the default screen shows each follower’s progress', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await new ClusterPage(page).open('#leader-crash?step=60', 'remembered');
  await expect(page.getByRole('gridcell', { name: /nextIndex \d+, matchIndex \d+/ })).toHaveCount(4);
});

test('with two leaders, the progress column names its leader', async ({ page }) => {
  await new ClusterPage(page).open('#minority-partition?step=72', 'remembered');
  await expect(page.locator('[data-part="logs"]').getByText(/^(leader 5|Leader 5’s view)$/)).toBeVisible();
});

const heading = (name: string | RegExp) => (page: Page) => page.getByRole('tabpanel').getByRole('heading', { name }).first();
const tool = (name: string | RegExp) => (page: Page) => page.getByRole('tabpanel', { name });

/** Where each value of `tab` from the earlier releases leads. */
const PLACES: Record<string, (page: Page) => Locator> = {
  logs: (page) => page.getByRole('grid', { name: /^Logs/ }),
  leader: heading(/^Follower progress/),
  details: tool('Inspector'),
  disk: (page) => page.getByRole('button', { name: 'Download data directory' }),
  client: (page) => page.getByRole('textbox', { name: 'Key' }),
  calls: tool('Client'),
  legend: tool('Legend'),
  cluster: (page) => page.getByRole('checkbox', { name: 'Select node 1' }),
  why: heading(/^Why/),
  events: (page) => page.getByRole('region', { name: 'Events' }),
  network: (page) => page.getByRole('region', { name: 'Messages to node 1' }),
  groups: (page) => page.getByRole('radiogroup', { name: 'Side of node 1' }),
  time: heading('Breakpoints'),
  rules: tool('Rules'),
  'space-time': (page) => page.getByRole('button', { name: 'Space-time view', pressed: true }),
  text: (page) => page.getByRole('article', { name: 'State as text' }),
  etcd: (page) => page.getByRole('button', { name: 'Open an etcd cluster' }),
  regions: tool('Regions'),
  'inside-node': (page) => page.getByRole('button', { name: 'Inside view', pressed: true }),
  'own-raft': (page) => page.getByRole('textbox', { name: 'Code of your Raft' }),
  'server-logs': (page) => page.getByText('Drop the logs'),
};

for (const [turn, query] of ['', 'layout=debug&', 'embed=1&layout=lab&'].entries()) {
  test(`old values of tab arrive at their new places in ?${query}`, async ({ page }) => {
    for (const [position, [tab, place]] of Object.entries(PLACES).entries()) {
      // A sample opens each value with one of the three queries.
      if ((position + turn) % sampleSize(1, 3) !== 0) continue;
      // Each link has its own step, or the tab would restore the view that the last one chose.
      await page.goto(`./?${query}tab=${tab}#leader-crash?step=${40 + position}`);
      await expect(place(page), tab).toBeVisible();
    }
  });
}

test('the inspector follows the selection, and a message shows the fields of Figure 2', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#leader-crash?step=113', 'remembered');
  const inspector = page.getByRole('tabpanel');
  await cluster.show('events');
  await cluster.button(/^AppendEntries from node 4 to node 1/).focus();
  await page.keyboard.press('Enter');
  await expect(inspector.locator('dl').first()).toHaveText(/term2leaderId4prevLogIndex3prevLogTerm1entriest2no-opleaderCommit2/);
  // The bar of actions leaves the message's receiver in sight.
  await cluster.node(1).click();
  await cluster.actOnNode('Write to this node');
  await page.locator('[data-mark="client"]').click();
  await expect(page.getByRole('tabpanel', { name: 'Client' }).getByRole('listitem').first()).toContainText(/node 1/);
  await cluster.button('Back to Inspector').click();
  await page.keyboard.press('Escape');
  await expect(inspector).toBeHidden();
});

for (const [width, height, address] of [
  [820, 1180, '#leader-crash?step=60'],
  [1280, 720, '#leader-crash?step=60&screen=code'],
  [1280, 720, '#?lesson=lessons/unit-election'],
  [820, 1180, '#?lesson=lessons/unit-election'],
] as const) {
  test(`a panel opens without moving the ring at ${width}x${height} in ${address}`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    const cluster = new ClusterPage(page);
    await cluster.open(address, 'learn');
    if (address.includes('screen=code')) await page.getByText('The run', { exact: true }).click();
    if (address.includes('lesson')) await expect(cluster.button('Show the rules')).toBeVisible();
    await page.waitForLoadState('networkidle');
    const ring = page.locator('[data-part="ring"]');
    const before = await ring.boundingBox();
    // On a tablet, a long panel is a sheet, which takes its height from the whole picture.
    const isShort = width < 900 && !address.includes('lesson');
    await (isShort ? cluster.show('events') : cluster.choose('details', 'Nodes and options'));
    await expect(isShort ? page.getByRole('tabpanel') : page.getByRole('checkbox', { name: 'Select node 1' })).toBeVisible();
    for (const [side, value] of Object.entries(await ring.boundingBox())) expect(value, side).toBeCloseTo(before[side], 0);
  });
}

test('on a laptop, a panel is a column beside the ring and the logs, which keep their height', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#leader-crash?step=60', 'learn');
  const boxOf = (part: string) => page.locator(`[data-part="${part}"]`).boundingBox();
  const before = await boxOf('logs');
  await cluster.choose('details', 'Nodes and options');
  await expect(page.getByRole('checkbox', { name: 'Select node 1' })).toBeVisible();
  const [logs, panel] = [await boxOf('logs'), await boxOf('side')];
  for (const box of [logs, panel]) expect(box.height).toBeCloseTo(before.height, 0);
  expect(panel.x).toBeGreaterThanOrEqual(logs.x + logs.width);
});

test('a click on the name of the amber arrow shows the fields of its message', async ({ page }) => {
  await new ClusterPage(page).open('#log-repair?step=169', 'learn');
  await page.locator('[data-names="cause"]').click();
  await expect(page.getByRole('tabpanel')).toContainText('prevLogIndex');
  await expect(page.getByRole('tabpanel').getByRole('button', { name: 'Drop' })).toHaveCount(0);
});

test('the divider changes the proportion by keyboard and by dragging, and does not step', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=60&view=logs', 'learn');
  const divider = page.getByRole('separator', { name: /share of the stage/ });
  const picture = await page.locator('[data-part="picture"]').boundingBox();
  const share = async () => Math.round((100 * (await page.locator('[data-part="ring"]').boundingBox()).width) / picture.width);
  await expect.poll(share).toBe(46);
  await divider.press('ArrowRight');
  await expect.poll(share).toBe(48);
  await divider.hover();
  await page.mouse.down();
  await page.mouse.move(picture.x + 0.65 * picture.width, 300);
  await page.mouse.up();
  await expect.poll(share).toBe(65);
  await page.keyboard.press('0');
  await expect.poll(share).toBe(46);
  expect(await cluster.frame()).toBe(60);
});

const PHONES = [
  { width: 320, height: 568, locale: 'en-GB' },
  { width: 390, height: 844, locale: 'zh-CN' },
] as const;

for (const { width, height, locale } of sampleOf(PHONES, 2)) {
  test.describe(`a finger on ${width}x${height}`, () => {
    test.use({ locale, viewport: { width, height }, hasTouch: true, isMobile: true });

    test('finds every button large enough and whole, in every panel and dialog', { tag: '@long' }, async ({ page }) => {
      const text = await catalogueOf(locale === 'zh-CN' ? 'zh' : 'en');
      const look: Look = async (state, on) => expect.soft(await hardToTouch(on), state).toEqual([]);
      await lookAtThePanels(page, text, look);
      await lookAtTheDialogs(page, text, look);
    });
  });
}

/**
 * Buttons lower or narrower than 44 pixels, cut off, or beside the screen; and a page that is wider than it. Not those that say that they
 * are low because the same can be done elsewhere, and not those of the picture, which has a size of its own.
 */
function hardToTouch(page: Page): Promise<readonly string[]> {
  return page.evaluate(async () => {
    // A menu whose items have just loaded is moved by its ResizeObserver before the next paint. A newer observer runs after that one.
    await new Promise((resolve) => {
      const observer = new ResizeObserver(() => resolve(observer.disconnect()));
      observer.observe(document.documentElement);
    });
    const front = document.querySelector('dialog[open]') ?? document;
    const wide = document.documentElement.scrollWidth > innerWidth ? ['the page is wider than the screen'] : [];
    const buttons = [...front.querySelectorAll<HTMLElement>('button:not([data-low]), select, summary')];
    return wide.concat(
      buttons
        .filter((button) => button.checkVisibility({ visibilityProperty: true }) && button.closest('svg') === null)
        .flatMap((button) => {
          const { width, height, right } = button.getBoundingClientRect();
          const name = `${button.getAttribute('aria-label') ?? button.textContent} (${Math.round(width)}x${Math.round(height)})`;
          const small = width < 43.5 || height < 43.5;
          const cut = button.tagName === 'BUTTON' && button.scrollWidth > button.clientWidth + 1;
          const beside = right > innerWidth + 1 && button.role !== 'tab';
          return small || cut || beside ? [`${name}${small ? ' small' : ''}${cut ? ' cut' : ''}${beside ? ' beside the screen' : ''}`] : [];
        }),
    );
  });
}

test('a large screen enlarges nodes, logs and words alike, and what is drawn or opened stays under the pointer', async ({ page }) => {
  await page.setViewportSize({ width: 2560, height: 1440 });
  const cluster = new ClusterPage(page);
  await cluster.open('', 'learn');
  const timer = (id: number) => cluster.node(id).locator('[data-mark="timer"]').first();
  const boxOf = async (of: Locator) => (await of.boundingBox()) ?? { x: 0, y: 0, width: 0, height: 0 };
  const nodes = await Promise.all([1, 2, 3, 4, 5].map((id) => boxOf(timer(id))));
  for (const { width } of nodes) expect(width >= 140 && width <= 180).toBe(true);
  const scroll = await page.evaluate(() => [document.documentElement.scrollWidth, document.documentElement.scrollHeight]);
  expect(scroll).toEqual([2560, 1440]);

  // A loop round nodes 2 and 3, with the tool that draws over everything.
  await page.keyboard.press('x');
  const [two, three] = await Promise.all([boxOf(timer(2)), boxOf(timer(3))]);
  const [left, right] = [Math.min(two.x, three.x) - 30, Math.max(two.x, three.x) + two.width + 30];
  const [top, bottom] = [two.y - 30, three.y + three.height + 20];
  await page.mouse.move(left, top);
  await page.mouse.down();
  for (const [x, y] of [
    [right, top],
    [right, bottom],
    [left, bottom],
    [left, top + 5],
  ] as const) {
    await page.mouse.move(x, y, { steps: 4 });
  }
  await page.mouse.up();
  await expect(page.getByText('2 of 5: cannot commit')).toBeVisible();
  const one = await boxOf(timer(1));
  await page.mouse.click(one.x + one.width / 2, one.y + one.height / 2, { button: 'right' });
  const menu = await boxOf(page.getByRole('menu').first());
  expect(Math.abs(menu.x - (one.x + one.width / 2))).toBeLessThan(20);
});

test('who asks for less motion sees nothing move, whatever is done', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const cluster = new ClusterPage(page);
  await cluster.open('#leader-crash?step=60');
  const moving = () =>
    page.evaluate(async () => {
      await new Promise((resolve) => requestAnimationFrame(resolve));
      return document
        .getAnimations()
        .map((each) => `${each.constructor.name} of ${(each.effect as KeyframeEffect | null)?.target?.tagName}`);
    });
  for (const key of ['ArrowRight', 'ArrowLeft', '1', 'k', 'Alt+1', 'Alt+2', 'w', 'Alt+l', '?']) {
    await page.keyboard.press(key);
    expect(await moving(), key).toEqual([]);
    await cluster.settled();
  }
});

test('paper gets the stage, the sentence and the logs, on one page, in the light', async ({ page }) => {
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.setViewportSize({ width: 1440, height: 900 });
  const cluster = new ClusterPage(page);
  await cluster.open(await momentOfPreset('leader-crash', oneCrashed));
  const dark = await page.evaluate(() => getComputedStyle(document.documentElement).getPropertyValue('--surface'));
  await page.emulateMedia({ media: 'print', colorScheme: 'dark' });
  expect(await page.evaluate(() => getComputedStyle(document.documentElement).getPropertyValue('--surface'))).not.toBe(dark);
  await expect(page.getByRole('region', { name: 'Cluster', exact: true })).toBeVisible();
  await expect(transport(page).narration).toBeVisible();
  await expect(page.getByRole('grid')).toBeVisible();
  await expect(transport(page).play).toBeHidden();
  const pdf = (await page.pdf({ format: 'A4' })).toString('latin1');
  expect(pdf.match(/\/Type\s*\/Page\b/g)).toHaveLength(1);
});
