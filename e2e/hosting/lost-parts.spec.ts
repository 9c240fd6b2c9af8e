/** A part of the page that cannot be fetched costs that part alone, and comes when the network is back. */
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { EXAMPLE_INCIDENTS } from '../../src/features/server-logs/examples/names.ts';
import { ClusterPage } from '../support/cluster-page.ts';
import { transport } from '../support/controls.ts';
import { chromium, expect, OFTEN, type Page, test } from '../support/test.ts';

test.use({ savesData: false });

const ASSETS = join(resolve(import.meta.dirname, '../..', process.env.E2E_DIST ?? 'dist'), 'assets');

/** The workers' scripts and the chunks that they import, directly or not. The page shares no chunk with a worker. */
function workerFiles(files: readonly string[]): ReadonlySet<string> {
  const found = new Set(files.filter((file) => /(^|-)worker-.{8}\.js$/.test(file)));
  for (const file of found) {
    const source = readFileSync(join(ASSETS, file), 'utf8');
    for (const other of files) if (other.endsWith('.js') && source.includes(other)) found.add(other);
  }
  return found;
}

/**
 * Every file that the build has made for later: all but what the page names itself, other pages, workers, the languages not read here, what writes films,
 * pictures and slides, and what only clusters of another kind need (many Raft groups, etcd servers and their logs, Raft programs and their sandbox),
 * and the runs of built-in links. The tools' examples are fetched only when one is opened.
 */
async function laterParts(page: Page): Promise<readonly string[]> {
  const html = await (await page.request.get('./')).text();
  const files = readdirSync(ASSETS);
  const ofWorkers = workerFiles(files);
  return files.filter(
    (file) =>
      /\.(js|css)$/.test(file) &&
      !/^(embed-app|speaker-app|next-picture|embedded-fonts|write-pptx|__vite-browser-external|zh|src|rule-preset|multi-raft-engine|machine|program|raft|log-link|(changed-)?algorithm|emscripten|ffi|module)-/.test(
        file,
      ) &&
      ![...EXAMPLE_INCIDENTS, 'example-directory'].some((name) => file.startsWith(`${name}-`)) &&
      !ofWorkers.has(file) &&
      !html.includes(file),
  );
}

test('each part that comes later is refused once: the run goes on, and the second try works', { tag: '@long' }, async ({ page }) => {
  const parts = await laterParts(page);
  expect(parts.length).toBeGreaterThan(50);
  const asked = new Map<string, number>();
  await page.route('**/assets/*', (route) => {
    const file = basename(new URL(route.request().url()).pathname);
    const times = (asked.get(file) ?? 0) + 1;
    asked.set(file, times);
    return times === 1 && parts.includes(file) ? route.abort() : route.continue();
  });
  const cluster = new ClusterPage(page);
  await cluster.open();
  await cluster.playToLeader();
  await expect.poll(() => parts.filter((file) => (asked.get(file) ?? 0) < 2), { ...OFTEN, timeout: 40_000 }).toEqual([]);
  await expect(cluster.leader()).toBeVisible();
  await cluster.show('why');
  await expect(page.locator('#why-heading')).toBeVisible();
  await cluster.show('disk');
  await expect(cluster.button('Download data directory')).toBeVisible();
  await cluster.button('Space-time view').click();
  await expect(page.getByRole('region', { name: 'Space-time diagram' })).toBeVisible();
  await expect(page.getByText('could not be loaded')).toBeHidden();
});

test('what only some runs need is refused once, too: another language, many groups, etcd servers; they open all the same', async ({
  page,
}) => {
  const asked = new Map<string, number>();
  await page.route(/\/assets\/(zh|multi-raft-engine|machine|program)-/, (route) => {
    const file = basename(new URL(route.request().url()).pathname);
    const times = (asked.get(file) ?? 0) + 1;
    asked.set(file, times);
    return times === 1 ? route.abort() : route.continue();
  });
  const cluster = new ClusterPage(page);
  await page.goto('./?layout=lab&lang=zh#region-split');
  await expect(page.locator('html')).toHaveAttribute('lang', /^zh/);
  await expect(page.locator('[data-head="142"]')).toBeVisible();
  await page.goto('./?layout=lab&lang=en#etcd-put');
  await cluster.settled();
  await expect(page.getByText('could not be loaded')).toBeHidden();
  // By file: another part may begin with the same word.
  const cameAgain = [...asked].flatMap(([file, times]) => (times > 1 ? [file.replace(/-.{8}\.js$/, '')] : []));
  expect(cameAgain).toEqual(expect.arrayContaining(['multi-raft-engine', 'program', 'zh']));
});

test('without a network a panel says so in its place, the run goes on, and a button fetches it when the network is back', {
  tag: '@long',
}, async ({ page }) => {
  const files = /\/assets\/|\?probe=/;
  await page.route(files, (route) => (/(index|runtime|first)-[^/]*$/.test(route.request().url()) ? route.continue() : route.abort()));
  const cluster = new ClusterPage(page);
  await cluster.open();
  await cluster.show('rules');
  const said = page.getByRole('alert').filter({ hasText: 'could not be loaded' });
  await expect(said.first()).toBeVisible();
  await transport(page).play.click();
  await expect(cluster.leader()).toBeVisible();
  await page.unroute(files);
  await said.first().getByRole('button', { name: 'Try again' }).click();
  await expect(
    page
      .getByRole('tabpanel')
      .getByRole('button', { name: /counterexample/i })
      .first(),
  ).toBeVisible();
});

test('a browser that remembers failed imports reloads when the network is back, and asks first if that would lose something', async ({
  launchOptions,
  baseURL,
}) => {
  const feature = 'ModuleMapDoNotCacheFailedFetch';
  const args = launchOptions.args.map((arg) => (arg.startsWith('--disable-features=') ? `${arg},${feature}` : arg));
  const browser = await chromium.launch({ ...launchOptions, args: [...args, `--disable-blink-features=${feature}`] });
  try {
    for (const hasUndo of [false, true]) {
      const context = await browser.newContext({ baseURL, serviceWorkers: 'block' });
      await context.addInitScript(() => Object.defineProperty(navigator, 'connection', { value: { saveData: true } }));
      const page = await context.newPage();
      const cluster = new ClusterPage(page);
      await cluster.open('#leader-crash?step=30');
      if (hasUndo) {
        await page.keyboard.press('1');
        await page.keyboard.press('k');
        await expect(cluster.node(1)).toHaveAccessibleName(/crashed/);
        await cluster.settled();
      }
      const hash = await cluster.hash();
      await context.setOffline(true);
      await page.getByText('Teach', { exact: true }).click();
      await expect(page.getByText('It will load when the network is back.').first()).toBeVisible();
      const reloaded = page.waitForEvent('load');
      await context.setOffline(false);
      if (hasUndo) await cluster.button('Reload the page').last().click();
      await reloaded;
      await expect(page.getByText('New assignment')).toBeVisible();
      await page.goBack();
      await expect.poll(() => cluster.hash()).toBe(hash);
      await context.close();
    }
  } finally {
    await browser.close();
  }
});
