/** Any browser API may be absent, throw, reject or never answer. An election still plays, and the page says what it lacks. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
// biome-ignore lint/correctness/useImportExtensions: the extension is right; its types stand beside it in a .d.mts.
import { launchOptions, shortLived } from '../../scripts/testing/find-browser.mjs';
import { ClusterPage } from '../support/cluster-page.ts';
import { dialogs, header, transport } from '../support/controls.ts';
import { DIST, StaticSite } from '../support/static-site.ts';
import { chromium, expect, type Page, test } from '../support/test.ts';

test.use({ serviceWorkers: 'allow' });

let site: StaticSite;
test.beforeEach(async () => {
  site = await StaticSite.open('/lab/');
});
test.afterEach(() => site.close());

const FAILURES = ['is absent', 'throws', 'rejects', 'never answers'] as const;
type Failure = (typeof FAILURES)[number];

/** Runs in the page or in the service worker. Replaces the object or function at `path`, such as `navigator.locks`. */
function breakApi([path, failure]: readonly [string, Failure]): void {
  const names = path.split('.');
  const name = names.pop() ?? '';
  const owner = names.reduce((parent, each) => Reflect.get(parent, each), globalThis);
  const error = new DOMException('Refused', 'SecurityError');
  const call = () => {
    if (name !== 'indexedDB') return failure === 'rejects' ? Promise.reject(error) : new Promise(() => {});
    const request: Promise<never> & { onerror?: () => void } = new Promise(() => {});
    if (failure === 'rejects') setTimeout(() => request.onerror?.());
    return request;
  };
  const get = () => {
    if (failure === 'throws') throw error;
    return failure === 'is absent' ? undefined : new Proxy(call, { get: () => call });
  };
  Object.defineProperty(owner, name, { get, configurable: true });
}

interface Api {
  readonly path: string;
  /** It returns no promise, so it cannot reject or stay silent. */
  readonly isSynchronous?: true;
  readonly inServiceWorker?: true;
  /** Checks what the page says, or that it does without. It runs after the election. */
  readonly check: (cluster: ClusterPage, failure: string) => Promise<void>;
}

const says = (text: string) => (cluster: ClusterPage) => expect(cluster.page.getByText(text).first()).toBeVisible({ timeout: 30_000 });

async function inShare(cluster: ClusterPage, check: () => Promise<void>): Promise<void> {
  await header(cluster.page).share.click();
  await expect(dialogs(cluster.page).link).toHaveValue(/#/);
  await check();
  await cluster.page.keyboard.press('Escape');
}

async function reloadsAsOwner(cluster: ClusterPage): Promise<void> {
  const hash = await cluster.hash();
  await cluster.page.reload();
  await expect(cluster.root).toHaveAttribute('data-hash', hash, { timeout: 30_000 });
  await cluster.page.keyboard.press('1');
  await cluster.page.keyboard.press('k');
  await expect(cluster.node(1)).toHaveAccessibleName(/crashed/, { timeout: 30_000 });
}

/** The APIs of one group fail together, which saves page loads. Their messages do not replace each other. */
const GROUPS: readonly (readonly Api[])[] = [
  [
    {
      path: 'indexedDB',
      // Silence is no refusal, so the notice must not blame a private window for it.
      check: (cluster, failure) => says(failure === 'never answers' ? 'databases did not open' : 'IndexedDB is not available')(cluster),
    },
    // Without the Clipboard API, the older copy command may still succeed.
    {
      path: 'navigator.clipboard',
      check: (cluster) => inShare(cluster, () => expect(cluster.page.locator('[data-said]')).toHaveText(/^Cop/)),
    },
    { path: 'navigator.serviceWorker', check: (cluster) => cluster.expectInHelp('Not available offline. The browser has blocked') },
  ],
  [
    { path: 'localStorage', isSynchronous: true, check: says('The browser’s local storage is full or blocked.') },
    { path: 'caches', inServiceWorker: true, check: says('Not available offline. The browser’s storage is full or blocked.') },
    {
      path: 'Element.prototype.requestFullscreen',
      check: async (cluster) => {
        await cluster.page.keyboard.press('p');
        // The message is among the controls, which show only while the pointer moves.
        await expect(async () => {
          await cluster.page.mouse.move(10, 10);
          await cluster.page.mouse.move(20, 20);
          await expect(cluster.page.getByText('The browser did not allow full screen.')).toBeVisible({ timeout: 1_000 });
        }).toPass({ timeout: 30_000 });
        await cluster.page.keyboard.press('Escape');
      },
    },
    { path: 'navigator.locks', check: reloadsAsOwner },
  ],
  [
    { path: 'sessionStorage', isSynchronous: true, check: says('The browser does not store data for this tab') },
    {
      path: 'URL.createObjectURL',
      isSynchronous: true,
      check: async (cluster) => {
        await inShare(cluster, async () => {
          await cluster.page.getByText('More options').click();
          await cluster.button(/^Save/).click();
        });
        await says('The browser does not allow this page to save files.')(cluster);
      },
    },
    { path: 'BroadcastChannel', isSynchronous: true, check: reloadsAsOwner },
  ],
];

async function playElection(page: Page): Promise<ClusterPage> {
  const cluster = new ClusterPage(page);
  await page.goto(`${site.url}?layout=lab`);
  await expect(page.locator('[data-settled="true"]')).toBeVisible({ timeout: 60_000 });
  await cluster.faster();
  await transport(page).play.click();
  await expect(cluster.leader().first()).toBeVisible({ timeout: 60_000 });
  await cluster.pause();
  return cluster;
}

for (const failure of FAILURES) {
  for (const group of GROUPS) {
    const apis = group.filter(({ isSynchronous }) => !isSynchronous || failure === 'is absent' || failure === 'throws');
    if (apis.length === 0) continue;
    test(`each of these ${failure}: ${apis.map(({ path }) => path).join(', ')}`, async ({ page }) => {
      for (const { path, inServiceWorker } of apis) {
        const prelude = `(${breakApi})(${JSON.stringify([path, failure])});`;
        if (inServiceWorker) site.edit = (file, text) => (file === 'service-worker.js' ? prelude + text : text);
        else await page.addInitScript(prelude);
      }
      const cluster = await playElection(page);
      for (const { path, check } of apis) await test.step(path, () => check(cluster, failure));
    });
  }
}

test('with the browser’s setting that blocks all site data, the lab runs in memory', { tag: '@windows' }, async () => {
  const profile = test.info().outputPath('profile');
  mkdirSync(join(profile, 'Default'), { recursive: true });
  writeFileSync(join(profile, 'Default', 'Preferences'), '{"profile":{"default_content_setting_values":{"cookies":2}}}');
  const context = await chromium.launchPersistentContext(profile, shortLived(launchOptions()));
  const page = await context.newPage();
  await page.goto(`${site.url}#leader-crash?step=60`);
  await expect(page.locator('[data-frame="60"][data-settled="true"]')).toBeVisible();
  await expect(page.getByText('The browser blocks site data, so the lab runs in memory.')).toBeVisible();
  const cluster = await playElection(page);
  await says('The browser blocks site data, so the lab runs in memory.')(cluster);
  await cluster.expectInHelp('Not available offline.');
  await context.close();
});

test('a chapter says that answers are not kept if the browser blocks site data', async ({ page }) => {
  await page.addInitScript(() => {
    const block = () => {
      throw new DOMException('blocked', 'SecurityError');
    };
    for (const name of ['localStorage', 'sessionStorage']) Object.defineProperty(window, name, { get: block });
  });
  await page.goto(`${site.url}#learn?chapter=commit-rule`);
  await page.locator('article [data-section]').last().scrollIntoViewIfNeeded();
  await expect(page.getByRole('alert').filter({ hasText: 'course progress and your work are not kept' })).toBeInViewport();
});

test('where the script cannot run, the HTML says what to do; a sandbox with CORS runs the lab', async ({ page }) => {
  const advice = 'It needs a web server and cannot be opened as a file';
  await page.goto(pathToFileURL(join(DIST, 'index.html')).href);
  await expect(page.getByText(advice)).toBeInViewport({ timeout: 5_000 });

  const frame = page.frameLocator('iframe');
  const embed = async (sandbox: string) => {
    site.edit = (file, text) =>
      file === 'embed-example.html' ? `<iframe src="./?layout=lab" sandbox="${sandbox}" width="1200" height="760"></iframe>` : text;
    await page.goto(`${site.url}embed-example.html`);
  };
  for (const sandbox of ['', 'allow-scripts']) {
    await embed(sandbox);
    await expect(frame.getByText(advice)).toBeInViewport({ timeout: 5_000 });
  }
  site.allowsAnyOrigin = true;
  await embed('allow-scripts');
  await transport(frame).play.click();
  await expect(frame.getByRole('button', { name: /^Node \d+, leader, / })).toBeVisible({ timeout: 40_000 });
  await expect(frame.getByText(advice)).toHaveCount(0);
});
