/** Each documented parameter of an embed has its effect, and leaves nothing covered or clipped. */
import { layoutFaults } from '#testkit/ui/stage/fit/layout-faults';
import { ClusterPage } from '../support/cluster-page.ts';
import { expect, type Page, test } from '../support/test.ts';

const view = (name: string) => (page: Page) => page.locator(`[data-part="stage"][data-view="${name}"]`);
const role = (type, name) => (page: Page) => page.getByRole(type, { name, exact: typeof name === 'string' }).first();

/** The query and link, what must be in sight, and what must be absent. */
const CASES = [
  [
    '#leader-crash',
    [role('grid', /^Logs/), role('heading', /^A leader/), (page) => page.getByText('Scene 1/8', { exact: true }), role('combobox', /./)],
    [role('button', /^(Share|Start|Next scene|Why\?)$/)],
  ],
  ['#figure-7', [view('logs'), role('slider', /./)], []],
  ['&view=space-time#figure-7', [view('space-time')], []],
  ['&view=etcd#figure-7', [view('logs'), (page) => page.getByRole('alert').filter({ hasText: 'no view “etcd”' })], []],
  ['&controls=play#leader-crash', [role('button', 'Play')], [role('slider', /./), role('button', 'Step: next event')]],
  ['&controls=none#leader-crash', [view('cluster')], [role('button', 'Play'), role('combobox', /./)]],
  ['&views=off#leader-crash', [role('button', 'Play')], [role('combobox', /./)]],
  ['&from=50&to=40#leader-crash', [(page) => page.getByRole('alert').filter({ hasText: 'to=40' })], []],
  ['&lang=zh#leader-crash', [role('button', '播放')], []],
  ['&lesson=lessons/04-log', [view('logs'), role('button', 'Start')], [role('slider', /./)]],
  ['&layout=learn#leader-crash?step=30', [role('button', 'Write a value'), role('grid', /^Logs/)], []],
  ['&layout=lab&tab=leader#leader-crash?step=30', [role('region', /^Follower progress/), view('cluster')], []],
  ['&layout=debug#leader-crash?step=30', [role('button', 'Write a value'), view('cluster')], []],
];

const SIZES = [
  { width: 1200, height: 700 },
  { width: 800, height: 480 },
];

test('each parameter has its effect in a large and in a small frame', { tag: '@long' }, async ({ page, firstVisit }) => {
  for (const [i, [address, shown, absent]] of CASES.entries()) {
    await firstVisit(`embed=1${address}`, async () => {
      // Each case loads at one size and is then resized to the other.
      const sizes = i % 2 === 0 ? SIZES : SIZES.toReversed();
      await page.emulateMedia({ reducedMotion: 'reduce' });
      await page.setViewportSize(sizes[0]);
      await page.goto(`./?embed=1${address}`);
      await new ClusterPage(page).settled();
      for (const size of sizes) {
        await page.setViewportSize(size);
        for (const part of [...shown, role('button', /Flotilla/)]) await expect(part(page)).toBeInViewport();
        for (const part of absent) await expect(part(page)).toHaveCount(0);
        for (const node of await page.locator('[data-mark="node"] > :first-child').all()) await expect(node).toBeInViewport({ ratio: 0.7 });
        await expect.poll(() => page.evaluate(layoutFaults), `${size.width} pixels wide`).toEqual([]);
      }
    });
  }
});

test('height=N makes an embed that high, with every node in it', async ({ page, firstVisit }) => {
  for (const height of [160, 300, 600]) {
    await firstVisit(`height=${height}`, async () => {
      await page.goto(`./?embed=1&height=${height}#leader-crash`);
      const cluster = new ClusterPage(page);
      await cluster.settled();
      expect((await cluster.root.boundingBox()).height).toBe(height);
      await expect(page.locator('[data-mark="node"]')).toHaveCount(5);
      await expect.poll(() => page.evaluate(layoutFaults)).toEqual([]);
    });
  }
});
