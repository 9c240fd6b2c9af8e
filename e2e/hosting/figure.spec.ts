/** An embedded run as a figure in an article: its reader, its author, and the page around it. */
import type { FrameLocator, Page } from 'playwright/test';
import { EN } from '#view/text';
import { SANDBOX } from '../../src/ui/files/share/embed-html.ts';
import { ClusterPage } from '../support/cluster-page.ts';
import { dialogs, header, transport } from '../support/controls.ts';
import { expect, test } from '../support/test.ts';

const { frame: words, figure: choices } = EN.share;
const root = (figure: FrameLocator) => figure.locator('[data-settled]');
const button = (scope: FrameLocator | Page, name: string | RegExp) => scope.getByRole('button', { name, exact: true });

async function settledStep(figure: FrameLocator): Promise<number> {
  await expect(root(figure)).toHaveAttribute('data-settled', 'true', { timeout: 40_000 });
  return Number(await root(figure).getAttribute('data-frame'));
}

/** Opens an article with a focused field above its figures. It keeps their messages in `told`. */
async function article(page: Page, addresses: readonly string[], gap = 0): Promise<readonly FrameLocator[]> {
  await page.goto('./embed-example.html');
  await page.evaluate(
    ({ addresses, gap, sandbox }) => {
      const field = document.createElement('input');
      const frames = addresses.map((address) => {
        const frame = Object.assign(document.createElement('iframe'), { src: `./?embed=1${address}`, sandbox, width: '100%', height: 480 });
        Object.assign(frame.style, { border: '0', marginTop: `${gap}px` });
        return frame;
      });
      window.told = [];
      addEventListener('message', ({ data }) => window.told.push(data));
      document.body.style.margin = '0';
      document.body.replaceChildren(field, ...frames);
      field.focus();
    },
    { addresses, gap, sandbox: SANDBOX },
  );
  return addresses.map((_, position) => page.frameLocator('iframe').nth(position));
}

test.describe('on a phone', () => {
  test.use({ viewport: { width: 360, height: 640 }, hasTouch: true });

  test('a reader tries a command by touch, sees its outcome, and returns', { tag: '@long' }, async ({ page }) => {
    const [figure] = await article(page, ['&controls=step,scrub,play,act#leader-crash']);
    const start = await settledStep(figure);
    const picture = figure.locator('[data-part="picture"]');
    const box = await picture.boundingBox();
    expect(box.height / 480).toBeGreaterThan(0.6);
    const slider = figure.getByRole('slider');
    const { width, height } = await slider.boundingBox();
    await slider.tap({ position: { x: width - 2, y: height / 2 } });
    await expect(transport(figure).narration).toContainText(words.tryIt);
    const end = await settledStep(figure);
    expect(await picture.boundingBox()).toEqual(box);
    await button(figure, /^Node 4, leader/)
      .getByText('4', { exact: true })
      .tap({ force: true });
    await expect(button(figure, /^Details/)).toHaveCount(0);
    await button(figure, /^Crash/).tap();
    await expect(transport(figure).pause).toBeVisible();
    expect(await settledStep(figure)).toBeGreaterThan(end);
    await expect(transport(figure).narration).toContainText(/Crash node 4.*has taken over/s);
    await button(figure, words.reset).tap();
    await expect(button(figure, words.reset)).toHaveCount(0);
    expect(await settledStep(figure)).toBe(end);
    await button(figure, EN.scenes.replay).tap();
    await expect(root(figure)).toHaveAttribute('data-frame', `${start}`);
    await expect(transport(figure).narration.getByRole('img', { name: EN.story.state.continues })).toBeVisible();
  });

  test('a reader crashes a site by touch or by keyboard, and returns', async ({ page }) => {
    const [figure] = await article(page, ['&controls=act#three-sites']);
    const start = await settledStep(figure);
    const crash = figure.getByRole('menuitem', { name: 'Crash the site' });
    // A phone draws the nodes as rows, which have no room for a site's own button.
    const openByTouch = async () => {
      await button(figure, /^Node 2, /)
        .getByText('2', { exact: true })
        .first()
        .tap({ force: true });
      await button(figure, new RegExp(`^${EN.network.menu.short.more}`)).tap();
      await figure.getByRole('menuitem', { name: /East/ }).tap();
    };
    const openByKeyboard = async () => {
      await page.setViewportSize({ width: 680, height: 640 });
      await button(figure, EN.sites.site('East')).press('Enter');
    };
    for (const [open, choose] of [
      [openByTouch, () => crash.tap()],
      [openByKeyboard, () => page.keyboard.press('Enter')],
    ]) {
      await open();
      await expect(crash).toBeFocused();
      await choose();
      await expect(button(figure, /^Node [345], leader/)).toBeVisible();
      await button(figure, words.reset).click();
      await expect(button(figure, /^Node 1, leader/)).toBeVisible();
      expect(await settledStep(figure)).toBe(start);
    }
  });
});

test('the keyboard stops at the end, keeps its focus there, and goes by scenes', async ({ page }) => {
  const [figure] = await article(page, ['&controls=step,scrub,play,act&from=40&to=90#leader-crash?step=86']);
  await settledStep(figure);
  const { step, play, narration } = transport(figure);
  await play.press('Space');
  await expect(button(figure, EN.scenes.replay)).toBeFocused({ timeout: 20_000 });
  await step.focus();
  for (const key of ['Enter', 'ArrowRight', '.', ']']) {
    await page.keyboard.press(key);
    expect(await settledStep(figure), key).toBe(90);
  }
  await expect(step).toBeFocused();
  await expect(step).toHaveAttribute('aria-disabled', 'true');
  await figure.getByRole('slider').press('PageDown');
  await expect(figure.getByRole('slider')).toHaveAttribute('aria-valuetext', `Step ${await settledStep(figure)} of 90`);
  await expect(narration).toContainText('Scene');
  const scene = await settledStep(figure);
  await button(figure, /^Node 1, /).press('Enter');
  await button(figure, /^Crash/).press('Enter');
  await button(figure, words.reset).press('Enter');
  await expect(button(figure, words.reset)).toHaveCount(0);
  expect(await settledStep(figure)).toBe(scene);
  await expect(figure.locator('footer :focus')).toHaveCount(1);
});

test('Manual lets the reader act without `act`, and Step delivers beyond the last scene', async ({ page }) => {
  const [figure] = await article(page, ['#you-are-the-network']);
  await settledStep(figure);
  await figure.getByRole('slider').press('End');
  const end = await settledStep(figure);
  await button(figure, /^Node 1, /).press('Enter');
  await button(figure, /^(Time out|Heartbeat)/).click();
  await expect(button(figure, words.reset)).toBeVisible();
  const sent = await settledStep(figure);
  await transport(figure).step.click();
  await expect.poll(() => settledStep(figure)).toBeGreaterThan(sent);
  await button(figure, words.reset).click();
  await expect.poll(() => settledStep(figure)).toBe(end);
});

test('no embed takes the focus or scrolls its article, and a form works inside one', async ({ page }) => {
  const figures = await article(page, ['#raftexample', '&lesson=lessons/04-log', '&layout=lab&tab=leader#etcd-put', '#inside-write']);
  for (const figure of figures) await settledStep(figure);
  await expect(page.getByRole('textbox')).toBeFocused();
  expect(await page.evaluate(() => scrollY)).toBe(0);
  await button(figures[0], 'Send').click();
  await expect(button(figures[0], words.reset)).toBeVisible();
});

test('a figure out of sight draws no picture, but answers its host, and is printed', async ({ page }) => {
  const [figure] = await article(page, ['#leader-crash?step=60'], 3_000);
  const told = (type: string) => page.evaluate((type) => window.told.filter((each) => each.type === type), type);
  await expect.poll(() => told('ready')).toMatchObject([{ step: 60, from: 39, to: 178 }]);
  await page.evaluate(() => frames[0].postMessage({ flotilla: 1, type: 'seek', step: 400, id: 'far' }, '*'));
  await expect.poll(() => told('done')).toHaveLength(1);
  expect((await told('frame')).map(({ step }) => step)).toEqual(expect.arrayContaining([60, 400]));
  await expect(figure.getByRole('slider')).toHaveAttribute('aria-valuetext', 'Step 400 of 400');
  await expect(figure.locator('[data-part="stage"]')).toHaveCount(0);
  await page.pdf();
  await expect(figure.locator('[data-mark="node"]')).toHaveCount(5);
});

test('Share previews the embed whose code it gives', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#leader-crash?step=116&view=space-time', 'learn');
  await cluster.button(EN.spaceTime.trueTime).click();
  await header(page).share.click();
  await cluster.button(EN.share.embed).click();
  const preview = page.frameLocator('dialog iframe');
  expect(await settledStep(preview)).toBe(116);
  await expect(button(preview, EN.spaceTime.trueTime)).toHaveAttribute('aria-pressed', 'true');
  await expect(preview.getByRole('combobox')).toHaveCount(0);
  await expect(page.getByRole('spinbutton', { name: choices.to })).toHaveAttribute('placeholder', /\d+/);
  await page.getByRole('spinbutton', { name: choices.from }).fill('80');
  await page.getByRole('spinbutton', { name: choices.to }).fill('130');
  await page.getByRole('radio', { name: choices.opens.atStart }).check();
  await cluster.button(choices.phone).click();
  await expect(preview.getByRole('slider')).toHaveAttribute('aria-valuetext', 'Step 80 of 130');
  expect((await page.locator('dialog iframe').boundingBox()).width).toBe(360);
  await expect(dialogs(page).embedCode).toHaveValue(
    /act&amp;views=off&amp;from=80&amp;to=130#leader-crash\?step=80&amp;view=space-time&amp;axis=time"/,
  );
  await cluster.button(EN.share.link).click();
  await expect(dialogs(page).link).toHaveValue(/\/#leader-crash\?step=116&view=space-time&axis=time$/);
});

test('an embed opens at its first step although that was chosen before the preview was ready', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#leader-crash?step=116', 'learn');
  const chosen = Promise.withResolvers();
  await page.route(/embed=1/, (route) => chosen.promise.then(() => route.continue()));
  await header(page).share.click();
  await cluster.button(EN.share.embed).click();
  await page.getByRole('radio', { name: choices.opens.atStart }).check();
  chosen.resolve();
  await expect(dialogs(page).embedCode).toHaveValue(/#leader-crash\?step=39"/);
});
