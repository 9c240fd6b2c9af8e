/** During playback, messages and timers move on a canvas. The ring's elements change only with events. */

import { ClusterPage } from './support/cluster-page.ts';
import { transport } from './support/controls.ts';
import { plainElection } from './support/plain-election.ts';
import { expect, type Page, test } from './support/test.ts';

const OVERLAY = 'canvas[data-part="moving"]';

/** Four RequestVote messages have just left node 3. */
async function openElection(page: Page): Promise<ClusterPage> {
  const cluster = new ClusterPage(page);
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await cluster.open(await plainElection(7), 'learn');
  return cluster;
}

test('an animation frame without an event does not change the ring’s elements', async ({ page }) => {
  const cluster = await openElection(page);
  await transport(page).play.click();
  await expect(page.locator(OVERLAY)).toBeVisible();
  // The elements move until the worker's first picture is on the screen.
  await expect(page.locator('[data-message][opacity^="1"]')).toHaveCount(0);
  const { quiet, changed, pictures } = await page.evaluate(async (overlay) => {
    const canvas = document.querySelector(overlay) as HTMLCanvasElement;
    const step = () => document.querySelector('[data-frame]')?.getAttribute('data-frame');
    const seen = { quiet: 0, changed: [] as string[], pictures: new Set<string>() };
    let changes: string[] = [];
    const observer = new MutationObserver((records) =>
      changes.push(...records.map((each) => `${each.target.nodeName} ${each.attributeName}`)),
    );
    observer.observe(canvas.parentElement as Element, { subtree: true, attributes: true, childList: true, characterData: true });
    // An event's own changes may come in the animation frames just after it.
    for (let [last, since] = [step(), 0]; seen.quiet < 60 && canvas.isConnected; last = step()) {
      await new Promise(requestAnimationFrame);
      since = step() === last ? since + 1 : 0;
      if (since > 2) {
        seen.quiet += 1;
        seen.changed.push(...changes);
        if (seen.pictures.size < 3) seen.pictures.add(canvas.toDataURL());
      }
      changes = [];
    }
    return { ...seen, pictures: seen.pictures.size };
  }, OVERLAY);
  expect({ quiet, changed, pictures }).toEqual({ quiet: 60, changed: [], pictures: 3 });
  await cluster.pause();
  await expect(page.locator(OVERLAY)).toHaveCount(0);
});

test('playback starts with each message where it was, and a click near a moving message selects it', async ({ page }) => {
  await openElection(page);
  const message = page.locator('[data-message]').first();
  const id = await message.getAttribute('data-message');
  await expect(message).toHaveAttribute('opacity', '1');
  const box = await message.boundingBox();
  if (box === null) throw new Error('The message is not drawn.');
  const point = { x: box.x + box.width / 2, y: box.y + box.height / 2 };
  // From here on, every animation frame has the same time, so the message stays under the pointer.
  await page.evaluate(() => {
    const request = requestAnimationFrame;
    window.requestAnimationFrame = (callback) => request(() => callback(0));
  });
  await transport(page).play.click();
  const opacityAt = (canvas: HTMLCanvasElement, { x, y }: typeof point) => {
    const { left, top, width } = canvas.getBoundingClientRect();
    const scale = canvas.width / width;
    // The worker owns the canvas, so its picture is read from a copy.
    const copy = new OffscreenCanvas(canvas.width, canvas.height).getContext('2d');
    copy?.drawImage(canvas, 0, 0);
    return copy?.getImageData((x - left) * scale, (y - top) * scale, 1, 1).data[3];
  };
  await expect.poll(() => page.locator(OVERLAY).evaluate(opacityAt, point)).toBe(255);
  await expect(message).toHaveAttribute('opacity', '0');
  // The box includes the arrowhead, so its top is already outside the label.
  await page.mouse.click(point.x, box.y - 1);
  await expect(transport(page).play).toBeVisible();
  await expect(page.locator(`[data-message="${id}"]`)).toHaveAttribute('aria-pressed', 'true');
});

test('each message is shown once: while the worker starts, at a new pixel ratio, and without the worker', async ({ page }) => {
  const cluster = await openElection(page);
  const doubled = await page.evaluateHandle((overlay) => {
    const seen = { frames: 0 };
    const look = () => {
      const isPainted = document.querySelector(overlay)?.checkVisibility({ opacityProperty: true });
      if (isPainted && document.querySelector('[data-message][opacity^="1"]')) seen.frames += 1;
      requestAnimationFrame(look);
    };
    look();
    return seen;
  }, OVERLAY);
  await transport(page).play.click();
  await expect(page.locator(OVERLAY)).toHaveCSS('opacity', '1');
  await page.evaluate(() => Object.assign(window, { devicePixelRatio: 2 }));
  await expect.poll(() => page.locator(OVERLAY).evaluate((canvas) => Math.round(canvas.width / canvas.clientWidth))).toBe(2);
  await page.route(/overlay-worker/, (route) => route.abort());
  await page
    .workers()
    .find((worker) => worker.url().includes('overlay-worker'))
    .evaluate(() => void setTimeout(() => close()));
  await expect(page.locator(OVERLAY)).toHaveCount(0);
  expect(await doubled.jsonValue()).toEqual({ frames: 0 });

  await page.getByRole('slider').first().fill('7');
  await cluster.settled();
  const message = page.locator('[data-message]').first();
  const before = await message.getAttribute('transform');
  await transport(page).play.click();
  await expect(message).not.toHaveAttribute('transform', before);
  await expect(page.locator('[data-message][opacity^="1"]').first()).toBeAttached();
  await expect(page.locator(OVERLAY)).toHaveCount(0);
});

test('a step moves the delivered message to its receiver, and a step back returns it to its place', async ({ page }) => {
  await page.clock.install();
  const cluster = await openElection(page);
  const places = () =>
    page
      .locator('[data-mark^="message"]:not([opacity="0"])')
      .evaluateAll((marks) => Object.fromEntries(marks.map((mark) => [mark.dataset.mark, mark.getAttribute('transform')])));
  await page.clock.pauseAt(Date.now() + 60_000);
  const placesAfter = (millis) => page.clock.runFor(millis).then(places);
  const before = await placesAfter(1_000);
  await page.keyboard.press('.');
  await expect.poll(() => cluster.frame()).toBe(8);
  const [during, after] = [await placesAfter(150), await placesAfter(1_000)];
  const [delivered] = Object.keys(before).filter((mark) => !(mark in after));
  expect([undefined, before[delivered]]).not.toContain(during[delivered]);
  await page.keyboard.press(',');
  await expect.poll(() => cluster.frame()).toBe(7);
  expect([undefined, before[delivered]]).not.toContain((await placesAfter(150))[delivered]);
  expect(await placesAfter(1_000)).toEqual(before);
});
