/** The second visit needs no network; a newer build is told of and waits; pages inside other pages keep nothing. */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ClusterPage } from '../support/cluster-page.ts';
import { DIST, StaticSite } from '../support/static-site.ts';
import { type BrowserContext, expect, OFTEN, type Page, test } from '../support/test.ts';

test.use({ serviceWorkers: 'allow', savesData: false });

let site: StaticSite;
test.beforeEach(async () => {
  site = await StaticSite.open('/lab/');
});
test.afterEach(() => site.close());

/** The page's own words set its title, so the builds are told apart by a mark on their documents. */
const nextBuild = (page: Page) => page.locator('html[data-next-build]');

/** The first visit's page, when all files are kept and this page is served from them. */
async function visit(page: Page): Promise<ClusterPage> {
  const cluster = new ClusterPage(page);
  await page.goto(`${site.url}?layout=lab`);
  await cluster.settled();
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
  return cluster;
}

const sha256 = (text: string) => createHash('sha256').update(text).digest('hex');
const next = (html: string) => html.replace('<html', '<html data-next-build');

/** From now on the site serves a later build. */
function publish(): void {
  const html = readFileSync(join(DIST, 'index.html'), 'utf8');
  site.edit = (file, text) => {
    if (file === 'index.html') return next(text);
    if (file !== 'service-worker.js') return text;
    return text.replace(sha256(html), sha256(next(html))).replace(/[`"'][0-9a-f]{16}[`"']/, '"the-next-build"');
  };
}

/** After one visit the host goes away, and the network with it. */
async function visitAndReloadOffline(page: Page, context: BrowserContext): Promise<ClusterPage> {
  await visit(page);
  await site.close();
  await context.setOffline(true);
  await page.reload();
  const cluster = new ClusterPage(page);
  await cluster.settled();
  return cluster;
}

test('after one visit the page opens without a network, elects a leader on its workers and shows panels never opened before', async ({
  page,
  context,
}) => {
  const cluster = await visitAndReloadOffline(page, context);
  await cluster.elect();
  expect(page.workers().length).toBeGreaterThanOrEqual(5);
  for (const name of ['Why', 'Disk', 'Space-time']) {
    await page.getByRole('tab', { name, exact: true }).click();
    await expect(page.getByRole('tabpanel', { name, exact: true })).not.toBeEmpty();
  }
  await page.keyboard.press('?');
  await expect(page.getByRole('dialog')).toBeVisible();
  // Lessons were never opened before, either.
  await page.goto(`${site.url}?lesson=lessons/01-why-replicate`);
  await page.getByRole('region', { name: 'Lesson', exact: true }).getByRole('button', { name: 'Start', exact: true }).click();
  await expect(page.getByRole('group', { name: 'When the server restarts, will it still have x?' })).toBeVisible();
});

test('a newer build is told of, changes nothing by itself, and is loaded by its button, at the same frame', async ({ page, context }) => {
  const cluster = await visit(page);
  await cluster.elect();
  publish();
  const other = await context.newPage();
  await other.goto(site.url);
  const notice = page.getByRole('status').filter({ hasText: 'A new version is available.' });
  await expect(notice).toBeVisible();

  // Here and in a page that is opened now the older build goes on. Whoever does not want to know of it puts the notice away.
  await other.getByRole('button', { name: 'Not now' }).click();
  await expect(other.getByText('A new version is available.')).toHaveCount(0);
  await expect(nextBuild(page)).toHaveCount(0);
  await expect(nextBuild(other)).toHaveCount(0);
  await page.keyboard.press('1');
  await page.keyboard.press('k');
  await expect(cluster.node(1)).toHaveAccessibleName(/crashed/);
  await cluster.settled();
  const before = [await cluster.frame(), await cluster.hash(), await cluster.head()];

  await notice.getByRole('button', { name: 'Load the new version' }).click();
  await expect(nextBuild(page)).toHaveCount(1);
  await cluster.settled();
  expect([await cluster.frame(), await cluster.hash(), await cluster.head()]).toEqual(before);
  await expect(notice).toHaveCount(0);

  // The page beside it was left alone, and still finds its own files with the site gone.
  await expect(nextBuild(other)).toHaveCount(0);
  await site.close();
  await other.keyboard.press('?');
  await expect(other.getByRole('dialog')).toBeVisible();
});

test('a page inside another one keeps nothing', async ({ page, context }) => {
  const asked: string[] = [];
  site.edit = (file, text) => {
    asked.push(file);
    return text;
  };
  await page.goto(`${site.url}?embed=1`);
  await expect(page.getByRole('button', { name: /^Node 1, / })).toBeVisible();
  await page.waitForLoadState('networkidle');
  expect(asked).toContain('index.html');
  expect(asked).not.toContain('service-worker.js');
  expect(context.serviceWorkers()).toEqual([]);
});

test('what is told to the browser makes the page an application that can be installed', { tag: '@windows' }, async ({ page, request }) => {
  await page.goto(site.url);
  const address = new URL((await page.locator('link[rel=manifest]').getAttribute('href')) ?? '', site.url);
  const manifest = await (await request.get(address.href)).json();
  expect(new URL(manifest.start_url, address).href).toBe(site.url);
  expect(manifest).toMatchObject({ short_name: 'Flotilla', display: 'standalone' });
  for (const { src, sizes } of manifest.icons) {
    const icon = await request.get(new URL(src, address).href);
    expect(icon.ok(), src).toBe(true);
    // A PNG says its width at byte 16.
    if (src.endsWith('.png')) expect(`${(await icon.body()).readUInt32BE(16)}x${(await icon.body()).readUInt32BE(20)}`).toBe(sizes);
  }
  const client = await page.context().newCDPSession(page);
  const { installabilityErrors } = await client.send('Page.getInstallabilityErrors');
  // The only thing in the way is that tests run in private windows.
  expect(installabilityErrors.map(({ errorId }) => errorId)).toEqual(['in-incognito']);
});

/** A panel that the first picture does not need, and the main script. */
const PANEL = /^assets\/share-dialog-.*\.js$/;
const MAIN = /^assets\/index-.*\.js$/;

/** The worker has tried to keep a copy, and none is there. */
async function copyFailed(page: Page): Promise<void> {
  // Before it has begun there is none either. The first page is asked for by the tab, and then by the worker.
  await expect.poll(() => site.asked.filter((file) => file === 'index.html').length, OFTEN).toBeGreaterThan(1);
  await expect
    .poll(() =>
      page.evaluate(async () => {
        const registration = await navigator.serviceWorker.getRegistration();
        return registration === undefined && (await caches.keys()).length === 0;
      }),
    )
    .toBe(true);
}

const FAULTS: readonly (readonly [string, () => void])[] = [
  [
    'answers a missing file with its first page and 200',
    () => {
      const html = readFileSync(join(DIST, 'index.html'), 'utf8');
      site.edit = (file, text) => (PANEL.test(file) ? html : text);
    },
  ],
  ['breaks off', () => (site.breaksOff = (file) => PANEL.test(file))],
  ['changes between two files', () => (site.edit = (file, text) => (PANEL.test(file) ? `${text}\n// the next build` : text))],
];

test('a host that breaks a file gets no copy kept; the next visit keeps a whole one', async ({ page, context }) => {
  for (const [fault, begin] of FAULTS) {
    await test.step(`it ${fault}`, async () => {
      begin();
      site.asked.length = 0;
      await page.goto(`${site.url}?layout=lab`);
      await new ClusterPage(page).settled();
      await expect.poll(() => page.evaluate(() => navigator.serviceWorker.controller)).toBeNull();
      await copyFailed(page);
      site.edit = (_file, text) => text;
      site.breaksOff = () => false;
    });
  }

  const cluster = await visitAndReloadOffline(page, context);
  await cluster.button('Share').click();
  await expect(page.getByRole('dialog').or(page.getByRole('menu')).first()).toBeVisible();
});

test('a page that does not start from the copy finds a way out by itself at the next load', async ({ page }) => {
  await visit(page);
  const main = readdirSync(join(DIST, 'assets')).find((file) => MAIN.test(`assets/${file}`)) ?? '';
  await page.evaluate(async (file) => {
    const [name = ''] = await caches.keys();
    const broken = new Response('<!doctype html>', { headers: { 'content-type': 'text/html' } });
    await (await caches.open(name)).put(new URL(`assets/${file}`, document.baseURI).href, broken);
  }, main);
  await page.reload();
  await expect(page.locator('[data-settled]')).toHaveCount(0);
  await page.reload();
  await new ClusterPage(page).settled();
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
});
