/** A key that is pressed while a scenario opens on a slow computer must not cut it short. */
import { sampleOf } from '#testkit/sample';
import { ClusterPage } from './support/cluster-page.ts';
import { expect, test } from './support/test.ts';

for (const [preset, scenes] of sampleOf(Object.entries({ fifty: 4, 'leader-crash': 8 }), 2)) {
  test(`→ while ${preset} opens slowly loses no scene`, async ({ page }) => {
    test.slow();
    const cluster = new ClusterPage(page);
    const devtools = await page.context().newCDPSession(page);
    await devtools.send('Emulation.setCPUThrottlingRate', { rate: 6 });
    try {
      await page.goto(`./?layout=learn#${preset}`, { waitUntil: 'commit' });
      await page.locator('[data-settled]').waitFor();
      await page.keyboard.press('ArrowRight');
      // A fast computer may finish before the progress bar appears.
      await page.locator('progress, [data-settled="true"]').first().waitFor();
      await page.keyboard.press('ArrowRight');
      await page.locator('[data-settled="true"]').waitFor();
    } finally {
      await devtools.send('Emulation.setCPUThrottlingRate', { rate: 1 });
    }
    const caption = page.locator('[data-part="sentence"]');
    const seen = new Set<string>();
    for (let press = 0; press < 300 && !seen.has(`Scene ${scenes}/${scenes}`); press++) {
      const before = await cluster.frame();
      // The first two presses take back those during the opening.
      await page.keyboard.press(press < 2 ? 'ArrowLeft' : 'ArrowRight');
      // Waiting until the page has settled would include the start of fifty workers.
      if (press >= 2 || before > 0) await page.locator(`[data-settled]:not([data-frame="${before}"])`).waitFor();
      for (const label of (await caption.innerText()).match(/Scene \d+\/\d+/) ?? []) seen.add(label);
    }
    expect([...seen].sort()).toEqual(Array.from({ length: scenes }, (_, at) => `Scene ${at + 1}/${scenes}`));
    await expect(page).toHaveURL(new RegExp(`#${preset}`));
  });
}
