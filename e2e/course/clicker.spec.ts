/** A lecturer gives the second lecture with only the keys of a clicker. */
import { ruleById, scenesOfRule } from '#scenario';
import { expect, test } from '../support/test.ts';

test.use({ reducedMotion: 'reduce', viewport: { width: 1280, height: 720 } });

const LAST_PART = 16;
const RULES_BY_PART = {
  2: ['consistency-check', 'conflicts-only', 'append-only'],
  4: ['election-restriction', 'last-term'],
  7: ['own-term-commit'],
  11: ['saved-term', 'saved-vote'],
  13: ['fsync'],
};

const openPart = (page, part) => page.goto(`./#?screen=present&from=lecture&unit=safety&item=${part}`);
const partNumber = (page, part) => page.getByText(`Part ${part} of ${LAST_PART}`);
const headline = (page) => page.locator('[data-part="compared-words"]').getByRole('heading');
const expectSituation = (page, id) => expect(headline(page)).toHaveText(scenesOfRule(ruleById(id))[0].en.headline);

/** Describes the stop of a lesson or a text slide, once the run has come to rest there. */
async function shownStop(page) {
  await expect(page.locator('[data-stop], [data-slide]').first()).toBeVisible();
  await expect(page.locator('[data-settled="false"]')).toHaveCount(0, { timeout: 30_000 });
  return page
    .locator('[data-stop], [data-slide] h2, [data-slide] [aria-current="true"], [data-slide] strong')
    .evaluateAll((all) => all.map((element) => element.dataset.stop ?? element.textContent).join());
}

test('Page Down alone gives the lecture, and shows each of its rules on the way', async ({ page }) => {
  test.setTimeout(600_000);
  await openPart(page, 0);
  await expect(page.getByRole('heading', { name: /^Raft 2/ })).toBeVisible();
  for (let part = 1; part <= LAST_PART; part++) {
    while (!(await partNumber(page, part).isVisible())) {
      const before = await shownStop(page);
      await page.keyboard.press('PageDown');
      await expect.poll(() => shownStop(page), { timeout: 40_000, intervals: [100] }).not.toBe(before);
    }
    for (const id of RULES_BY_PART[part] ?? []) {
      for (const scene of scenesOfRule(ruleById(id))) {
        await page.keyboard.press('PageDown');
        await expect(headline(page)).toHaveText(scene.en.headline);
      }
      await page.keyboard.press('PageDown');
      await expect(partNumber(page, part)).toBeVisible();
    }
  }
  await expect(page.getByRole('heading', { name: 'Summary' })).toBeVisible();
});

test('a lecturer skips one story or all the others, also after a reload', async ({ page }) => {
  await openPart(page, 2);
  await expect(partNumber(page, 2)).toBeVisible();
  for (const id of RULES_BY_PART[2].slice(0, 2)) {
    await page.keyboard.press('ArrowRight');
    await expectSituation(page, id);
    await page.reload();
    await expectSituation(page, id);
    await page.keyboard.press('PageUp');
    await expect(partNumber(page, 2)).toBeVisible();
  }
  for (const [key, part] of [
    ['ArrowDown', 3],
    ['PageUp', 2],
    ['PageDown', 3],
  ]) {
    await page.keyboard.press(key);
    await expect(partNumber(page, part)).toBeVisible();
  }
});

test('↓ skips to the next proof, and from the last one to the next part', async ({ page }) => {
  await openPart(page, 10);
  for (const name of [/overlap/, 'Election Safety', 'Log Matching', 'Leader Completeness', 'State Machine Safety']) {
    await expect(page.getByRole('heading', { name })).toBeVisible();
    await page.keyboard.press('ArrowDown');
  }
  await expect(partNumber(page, 11)).toBeVisible();
});
