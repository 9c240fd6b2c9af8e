/** A lecturer gives the second lecture with only the keys of a clicker. */
import { ruleById, scenesOfRule } from '#scenario';
import { IS_WHOLE, sampleOf, sampleSize } from '#testkit/sample';
import { presentOwnLecture } from '../support/own-lecture.ts';
import { shownText } from '../support/shown-text.ts';
import { expect, test } from '../support/test.ts';

test.use({ reducedMotion: 'reduce', viewport: { width: 1280, height: 720 } });

/** A sample ends after the first story. stories.test.ts checks which story follows each part. */
const LAST_PART = sampleSize(16, 4);
const STORY_AFTER_PART = { 3: 'consistency-check', 5: 'election-restriction', 8: 'no-op', 14: 'fsync' };

const openPart = (page, part, unit = 'safety') => page.goto(`./#?screen=present&from=lecture&unit=${unit}&item=${part}`);
const partNumber = (page, part) => page.getByText(`Part ${part} of `);
const restartQuestion = (page) => shownText(page, 'What is its value of x just after a restart?');
const headline = (page) => page.locator('[data-part="compared-words"]').getByRole('heading');
// The lecture has stated the rule.
const headlineOf = ({ kind, en }) => (kind === 'question' ? en.whatIf : en.headline);
const expectSituation = (page, id) => expect(headline(page)).toHaveText(scenesOfRule(ruleById(id))[0].en.headline);

/** Describes the stop of a lesson or a text slide, once the run has come to rest there. */
async function shownStop(page) {
  await expect(page.locator('[data-stop], [data-slide], [data-part="compared-words"]').filter({ visible: true }).first()).toBeVisible();
  await expect(page.locator('[data-settled="false"]')).toHaveCount(0, { timeout: 30_000 });
  if (page.url().includes('#rule-')) return 'a story';
  return page
    .locator('[data-stop], [data-slide] h2, [data-slide] [aria-current="true"], [data-slide] strong')
    .evaluateAll((all) => all.map((element) => element.dataset.stop ?? element.textContent).join());
}

async function pageThroughStory(page, id) {
  for (const scene of scenesOfRule(ruleById(id))) {
    await expect(headline(page)).toHaveText(headlineOf(scene));
    await page.keyboard.press('PageDown');
  }
}

test('a demonstration ends with its story, and Page Up takes back one press too many', async ({ page }) => {
  await openPart(page, 14);
  for (const scene of ['Written, but not yet safe', 'The power fails', 'First fsync, then the reply']) {
    await expect(page.getByText(scene).first()).toBeVisible();
    await shownStop(page);
    await page.keyboard.press('PageDown');
  }
  await pageThroughStory(page, 'fsync');
  await expect(partNumber(page, 15)).toBeVisible();
  await page.keyboard.press('PageUp');
  await expect(headline(page)).toHaveText(scenesOfRule(ruleById('fsync')).at(-1).en.headline);
  await page.reload();
  await expect(headline(page)).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(partNumber(page, 15)).toBeVisible();
});

test('a question keeps the cluster in sight, and its plain wording after Present is left', async ({ page }) => {
  await openPart(page, 12);
  const question = restartQuestion(page);
  await expect(question).toBeVisible();
  await expect(page.locator('[data-part="stage"] [data-node]').first()).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page).not.toHaveURL(/screen=present/);
  await expect(page.getByRole('button', { name: 'It has none yet' })).toBeVisible();
  await expect(question).toBeVisible();
});

test('a built-in slide shows its picture before its story, which Esc skips', async ({ page }) => {
  await openPart(page, 10, 'practice');
  await expect(page.locator('[data-picture="confirmed-read"]')).toBeVisible();
  await page.keyboard.press('PageDown');
  await expectSituation(page, 'commit-before-read');
  await page.keyboard.press('Escape');
  await expect(partNumber(page, 10)).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(partNumber(page, 11)).toBeVisible();
});

test('Page Down alone gives the lecture, and shows each of its rules on the way', async ({ page }) => {
  test.setTimeout(600_000);
  await openPart(page, 0);
  await expect(page.getByRole('heading', { name: /^Raft 2/ })).toBeVisible();
  const told = {};
  for (let part = 1; part <= LAST_PART; part++) {
    while (!(await partNumber(page, part).isVisible())) {
      const before = await shownStop(page);
      await page.keyboard.press('PageDown');
      await expect.poll(() => shownStop(page), { timeout: 40_000, intervals: [100] }).not.toBe(before);
      const id = /#rule-([a-z-]+)/.exec(page.url())?.[1];
      if (id === undefined) continue;
      told[part - 1] = id;
      await pageThroughStory(page, id);
      await expect(partNumber(page, part)).toBeVisible();
    }
  }
  expect(Object.entries(told)).toEqual(Object.entries(STORY_AFTER_PART).filter(([part]) => Number(part) < LAST_PART));
  if (IS_WHOLE) await expect(page.getByRole('heading', { name: 'Summary' })).toBeVisible();
});

test('a lecturer skips one story or all the others, also after a reload', async ({ page }) => {
  await presentOwnLecture(page, 2);
  for (const id of ['step-down', 'lower-term']) {
    await page.keyboard.press('ArrowRight');
    await expectSituation(page, id);
    await page.reload();
    await expectSituation(page, id);
    await page.keyboard.press('Escape');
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
  for (const name of ['Why a committed entry survives', 'Leader Completeness', 'State Machine Safety']) {
    await expect(page.getByRole('heading', { name })).toBeVisible();
    await page.keyboard.press('ArrowDown');
  }
  await expect(partNumber(page, 11)).toBeVisible();
});

test('a picture that answers a story appears after that story, or when ↓ skips it', async ({ page }) => {
  const picture = page.locator('[data-picture="without-election-restriction"]');
  await presentOwnLecture(page, 1);
  await expect(picture).toBeHidden();
  await page.keyboard.press('PageDown');
  await expectSituation(page, 'election-restriction');
  await page.keyboard.press('Escape');
  await expect(picture).toBeVisible();

  await page.reload();
  await expect(partNumber(page, 1)).toBeVisible();
  await expect(picture).toBeHidden();
  await page.keyboard.press('ArrowDown');
  await expect(picture).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(partNumber(page, 2)).toBeVisible();

  await page.goto(`./#lecture?${/lecture=[^&]+/.exec(page.url())[0]}&item=1`);
  await expect(picture).toBeVisible();
});

test('a slide’s picture is drawn while the previous slide is shown', async ({ page }) => {
  await openPart(page, 0, 'elections');
  await page.waitForFunction(() => document.querySelector('[data-part="easel"]') !== null);
  await expect(page.locator('[data-part="easel"]')).toHaveCount(0);
  const firstState = page.waitForFunction(() => document.querySelector('[data-picture]')?.getAttribute('aria-busy'));
  await page.keyboard.press('PageDown');
  expect(await (await firstState).jsonValue()).toBe('false');
  await expect(page.locator('[data-picture="silence"] img')).toBeVisible();
});

test('a student who reads a lecture’s run is offered its rules at the end, and returns there', async ({ page }) => {
  await page.goto('./#lecture?unit=safety&item=9');
  for (const scene of ['Node 1 creates entry 2', 'Node 5 lacks entry 2', 'so every later leader has it']) {
    await expect(page.locator('[data-part="sentence"]')).toContainText(scene);
    await expect(page.locator('[data-settled="false"]')).toHaveCount(0);
    await page.keyboard.press('ArrowRight');
  }
  const menu = page.getByRole('button', { name: 'Why is it needed?' });
  await menu.click();
  await page.getByRole('button', { name: ruleById('election-restriction').en.title }).click();
  await expectSituation(page, 'election-restriction');
  await page.reload();
  await page.getByRole('button', { name: /^Back to/ }).click();
  await expect(menu).toBeVisible();
});

test('a presented run offers its rules under More, in which a command can be undone', async ({ page }) => {
  await openPart(page, 6);
  await shownStop(page);
  await page.getByRole('button', { name: /^More/ }).first().click();
  await page.getByRole('button', { name: ruleById('own-term-commit').en.title }).click();
  await expectSituation(page, 'own-term-commit');
  await page.keyboard.press('End');
  await expect(headline(page)).toContainText('Without this rule');
  await page.getByRole('button', { name: /^Write/ }).click();
  await expect(headline(page)).not.toContainText('Without this rule');
  await page.getByRole('button', { name: /^Undo/ }).first().click();
  await expect(headline(page)).toContainText('Without this rule');
  await page.keyboard.press('Escape');
  await expect(partNumber(page, 6)).toBeVisible();
});

test('Page Up takes back one press too many, into a story and out of it', async ({ page }) => {
  const scenes = scenesOfRule(ruleById('election-restriction'));
  await presentOwnLecture(page, 1);
  await page.keyboard.press('PageDown');
  await expectSituation(page, 'election-restriction');
  await page.keyboard.press('PageUp');
  await expect(partNumber(page, 1)).toBeVisible();
  await expect(page.locator('[data-picture]')).toHaveCount(0);
  for (const scene of scenes) {
    await page.keyboard.press('PageDown');
    await expect(headline(page)).toHaveText(scene.en.headline);
  }
  await page.keyboard.press('PageDown');
  await expect(page.locator('[data-picture]')).toHaveCount(2);
  for (const scene of scenes.toReversed()) {
    await page.keyboard.press('PageUp');
    await expect(headline(page)).toHaveText(scene.en.headline);
  }
  await page.keyboard.press('PageUp');
  await expect(partNumber(page, 1)).toBeVisible();
  await page.keyboard.press('PageUp');
  await expect(page.getByRole('heading', { name: 'Voting' })).toBeVisible();
});

test('a proof keeps its line under a rule, also after a reload', async ({ page }) => {
  await openPart(page, 10);
  await expect(partNumber(page, 10)).toBeVisible();
  await page.getByRole('button', { name: 'Proof: Election Safety' }).click();
  await expect(page.getByRole('heading', { name: 'Election Safety' })).toBeVisible();
  const before = await shownStop(page);
  await page.getByRole('button', { name: 'Why is it needed?' }).click();
  await page.getByRole('button', { name: ruleById('one-vote').en.title }).click();
  await expectSituation(page, 'one-vote');
  await page.reload();
  await expectSituation(page, 'one-vote');
  await page.keyboard.press('Escape');
  await expect(partNumber(page, 10)).toBeVisible();
  expect(await shownStop(page)).toBe(before);
});

for (const [unit, parts] of Object.entries({
  elections: [1, 2, 4, 5, 6, 10, 13, 14],
  safety: [2, 4, 7, 11],
  practice: [1, 3, 5, 10],
})) {
  test(`the text of the lecture on ${unit} stays legible beside its pictures`, async ({ page }) => {
    for (const part of sampleOf(parts, 2)) {
      await openPart(page, part, unit);
      await expect(partNumber(page, part)).toBeVisible();
      await expect(page.locator('[data-picture]').first()).toBeVisible();
      const size = await page.locator('[data-slide="slide"]').evaluate((slide) => Number.parseFloat(getComputedStyle(slide).fontSize));
      expect.soft(size, `part ${part}`).toBeGreaterThanOrEqual(20);
    }
  });
}

test('Page Up neither opens a skipped story nor skips one that is due', async ({ page }) => {
  await presentOwnLecture(page, 1);
  await page.getByRole('link', { name: 'later term wins' }).click();
  await expectSituation(page, 'last-term');
  await page.keyboard.press('PageUp');
  await expect(partNumber(page, 1)).toBeVisible();
  await page.keyboard.press('PageDown');
  await expectSituation(page, 'election-restriction');
  await page.keyboard.press('Escape');
  await expect(partNumber(page, 1)).toBeVisible();
  await page.keyboard.press('PageUp');
  await expect(page.getByRole('heading', { name: 'Voting' })).toBeVisible();
});
