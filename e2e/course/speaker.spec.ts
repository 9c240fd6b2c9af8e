/** The speaker window has the presentation's keys, and no press is lost while a story opens. */
import { ruleById, scenesOfRule } from '#scenario';
import { EN } from '#view/text';
import { presenter, teach } from '../support/controls.ts';
import { pressAsScreenReader } from '../support/screen-reader.ts';
import { expect, test } from '../support/test.ts';

test.use({ reducedMotion: 'reduce' });

const [SITUATION, QUESTION, DECISION, HARM] = scenesOfRule(ruleById('one-vote')).map(({ en }) => en.headline);
const headline = (page) => page.locator('[data-part="compared-words"]').getByRole('heading');
const link = (page) => page.getByRole('link', { name: 'Why?' });

/** Presents a slide whose link is the address that Share gives for a rule. */
async function presentSlide(page) {
  await page.goto('./#teach');
  await teach(page).newLecture.click();
  await teach(page).addPart.click();
  await page.getByRole('searchbox').fill(ruleById('one-vote').en.title);
  await page.getByRole('dialog').getByRole('button', { name: DECISION }).first().click();
  await page.getByLabel('Text of the slide').fill('[Why?](#rule-one-vote?step=13&versus=change+vote-twice)');
  await page.getByLabel('Speaker notes').last().fill('Let the class vote.');
  await teach(page).presentFromHere.click();
  await expect(link(page)).toBeVisible();
}

test('the speaker window tells a story, keeps its notes, and closes it', { tag: ['@windows', '@long'] }, async ({ page, context }) => {
  await presentSlide(page);
  const opened = context.waitForEvent('page');
  await page.keyboard.press('n');
  const speaker = await opened;
  await expect(speaker.getByRole('button', { name: 'Skip ahead' })).toBeVisible();
  for (const [key, shown] of [
    ['Space', SITUATION],
    ['Space', QUESTION],
    ['ArrowDown', DECISION],
    ['ArrowUp', QUESTION],
    ['End', HARM],
  ]) {
    await speaker.keyboard.press(key);
    await expect(headline(page)).toHaveText(shown);
    await expect(speaker.getByRole('main')).toContainText(/Part 1 of 1.*Let the class vote\./s);
  }
  await speaker.keyboard.press('Escape');
  await link(page).click();
  await expect(headline(page)).toHaveText(SITUATION);
  await presenter(speaker).backToSlide.click();
  await expect(link(page)).toBeVisible();
});

test('a button of the speaker window keeps the focus for a screen reader, but not for a mouse', { tag: '@windows' }, async ({
  page,
  context,
}) => {
  await presentSlide(page);
  const opened = context.waitForEvent('page');
  await page.keyboard.press('n');
  const next = (await opened).getByRole('button', { name: EN.present.window.buttons.next, exact: true });
  await pressAsScreenReader(next);
  await expect(headline(page)).toHaveText(SITUATION);
  await expect(next).toBeFocused();
  await next.click();
  await expect(headline(page)).toHaveText(QUESTION);
  await expect(next).not.toBeFocused();
});

test('quick presses open a story and reach its harm', async ({ page }) => {
  await presentSlide(page);
  for (let press = 0; press < 4; press++) await page.keyboard.press('PageDown');
  await expect(headline(page)).toHaveText(HARM);
});
