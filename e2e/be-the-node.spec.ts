/** A student decides for a node: in a round, on a slide, and as homework. */

import { sampleOf } from '#testkit/sample';
import { draftLink, lessonArea, pick } from './support/authoring.ts';
import { expectNoViolation } from './support/axe.ts';
import { card, header, learn, presenter, teach } from './support/controls.ts';
import { expect, type Locator, type Page, test } from './support/test.ts';

test.use({ viewport: { width: 390, height: 844 }, reducedMotion: 'reduce' });

const button = (within: Page | Locator, name: string | RegExp) => within.getByRole('button', { name, exact: true });

test('a correct first try sends the reply, and Learn ticks its kind', async ({ page }) => {
  await page.goto('./#learn?part=practice');
  await page.getByRole('link', { name: /^Be the node: a voter/ }).click();
  await expect(lessonArea(page)).toContainText('The run stops 3 times');
  await button(lessonArea(page), 'Start').click();
  await button(page, 'Raise term').click();
  await expect(page.locator('[data-mark="node"]')).toHaveCount(0);
  await page.getByText('The rules of Figure 2', { exact: true }).click();
  await expect(lessonArea(page).getByRole('heading', { name: 'Leaders' })).toBeVisible();
  await button(page, 'Grant').click();
  await expect(lessonArea(page)).toContainText('Correct. Grant: you have not voted for another node in term');
  // The reply, and the copy of the request that the next decision is about.
  await expect(page.locator('[data-message][data-status="flying"][data-arrived="false"]')).toHaveCount(2);
  await page.goBack();
  await expect(page.locator('[data-mastered="true"]')).toHaveText(['Grant a vote']);
  await page.reload();
  await card(page, 'a voter').filter({ hasText: 'Continue the round that you began' }).click();
  await button(lessonArea(page), 'Next').click();
  await expect(page.getByRole('region', { name: 'Decision 2 of 3' })).toBeVisible();
});

test('a mistake gets its rule and its harm, and Back returns to the question', async ({ page }) => {
  await page.goto('./#?lesson=decide/2');
  await button(page, 'Step 10 of 10').click();
  await button(page, /^Delete entry 7/).click();
  await button(page, 'Reply success').click();
  await expect(lessonArea(page)).toContainText('Not quite. Keep your whole log, including entry 7');
  await expect(page.locator('[data-part="decision"] [data-broken="true"]')).toHaveAccessibleName(/entry 7/);
  await expectNoViolation(page, ['light', 'dark'], 'a wrong decision', 'main');
  await button(page, 'Show a run where this mistake does harm').click();
  await button(page, 'Step 4 of 4').click();
  await expect(lessonArea(page)).toContainText('This violates Leader Completeness.');
  await page.goBack();
  await button(page, 'Reply success').click();
  await learn(page).next.click();
  await expect(lessonArea(page)).toContainText('Right at the first try: 0 of 10.');
});

test('a decision is spoken, and made by keyboard at 200% zoom', async ({ page }) => {
  await page.setViewportSize({ width: 683, height: 330 });
  await page.goto('./#?lesson=decide/1');
  await expect(button(lessonArea(page), 'Start')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(lessonArea(page).getByRole('status').first()).toContainText('Your log has entry 1 of term 2. RequestVote from node 1.');
  for (const key of ['Tab', 'ArrowUp', 'Tab', 'Tab', 'Tab', 'Tab']) {
    await page.keyboard.press(key);
    await expect(page.locator(':focus')).toBeInViewport({ ratio: 0.9 });
  }
  await page.keyboard.press('Enter');
  await expect(lessonArea(page)).toContainText('Correct. Grant');
});

test('a slide shows only the deciding node, with four choices', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto('./#?screen=present&from=lesson&lesson=decide/1');
  const slide = presenter(page).slide;
  await expect(slide).toContainText('Be the node: a voter');
  await page.keyboard.press('PageDown');
  await expect(slide).toContainText('The run stops');
  await page.keyboard.press('PageDown');
  await expect(slide.getByRole('listitem')).toHaveText([/Deny, term 2/, /Grant, term 3/, /Grant, term 2/, /Deny, term 3/]);
  await expect(slide.locator('[data-mark="node"]')).toHaveCount(0);
});

test('a decision in homework keeps its first answer after a reload', async ({ page }) => {
  await page.goto('./#assignment');
  await pick(page, /^Be the node: a leader/);
  await page.goto(await draftLink(page));
  await page.getByRole('textbox', { name: 'Student id' }).fill('1001');
  await page.getByRole('textbox', { name: 'Name' }).fill('Ada');
  await button(page, 'Begin').click();
  await button(page, 'Practise first').click();
  await button(page.getByRole('region', { name: 'Practice decision' }), 'Reply success').click();
  await expect(button(page, 'Try again')).toBeVisible();
  await expect(page.getByText('0 of 6 answered')).toBeInViewport();
  const timeout = page.getByRole('region', { name: /^Decision \d of 6/ }).filter({ hasText: 'Your election timeout elapses' });
  const [you] = /node \d/.exec(await timeout.innerText());
  for (const name of ['Raise term', 'candidate', you, 'Done']) await button(timeout, name).click();
  await page.reload();
  await expect(timeout).toContainText('Start an election');
  await expect(page.getByRole('region', { name: 'Hand in' })).toContainText('Your score: 1 of 6.');
});

test('Practice offers one generated question after another', async ({ page }) => {
  await page.goto('./#learn?part=practice');
  await page.getByRole('link', { name: /^Can these logs occur/ }).click();
  await page.getByRole('radio').first().check();
  await learn(page).submit.click();
  await expect(page.getByRole('radio').first()).toBeDisabled();
  await button(page, 'Another question').click();
  await expect(page.getByRole('radio').first()).toBeEnabled();
});

test('on a small phone, a decision opens at its top, and its focus has a name', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 568 });
  await page.goto('./#?lesson=decide/2');
  await button(page, 'Step 10 of 10').click();
  const decision = page.getByRole('region', { name: 'Decision 10 of 10' });
  const expectTop = async (): Promise<void> => {
    await expect(decision).toBeFocused();
    await expect(decision.getByText('Decision 10 of 10')).toBeInViewport({ ratio: 0.9 });
  };
  await expectTop();
  await button(page, /^Delete entry 7/).click();
  await button(page, 'Reply success').click();
  await button(page, 'Try again').click();
  await expectTop();
});

test('a leader’s rows on a slide are large, and fit in the picture', async ({ page }) => {
  await page.goto('./#?screen=present&from=lesson&lesson=lessons/unit-figure-8e');
  const row = page.locator('[data-sender]').last();
  await expect(async () => {
    await page.keyboard.press('PageDown');
    await expect(row).toBeVisible({ timeout: 2_000 });
  }).toPass();
  for (const size of [
    { width: 1280, height: 720 },
    { width: 1024, height: 768 },
  ]) {
    await page.setViewportSize(size);
    await expect.poll(async () => (await row.boundingBox()).height).toBeGreaterThan(40);
    await expect(row.getByText('next')).toBeInViewport({ ratio: 1 });
  }
});

test('on a phone, the label of the previous entry is whole beside a long log', async ({ page }) => {
  await page.goto('./#?lesson=lessons/unit-repair');
  await button(page, /^Step 2 of/).click();
  const label = page.getByText('prev', { exact: true });
  await expect(label).toBeInViewport({ ratio: 1 });
  expect(await label.evaluate((element) => element.scrollWidth - element.clientWidth)).toBe(0);
});

const secondDecision = (page: Page) => page.getByRole('region', { name: 'Decision 2 of 3' });

async function missFirstDecision(page: Page): Promise<void> {
  await page.goto('./#learn?part=practice');
  await page.getByRole('link', { name: /^Be the node: a voter/ }).click();
  for (const name of ['Start', 'Deny', 'Continue', 'Next']) await button(lessonArea(page), name).click();
  await expect(secondDecision(page)).toBeVisible();
}

async function finishFromLearn(page: Page): Promise<void> {
  await card(page, 'a voter').filter({ hasText: 'Continue the round that you began' }).click();
  await expect(secondDecision(page)).toBeVisible();
  for (const name of ['Grant', 'Next', 'Deny', 'Next']) await button(lessonArea(page), name).click();
  await expect(lessonArea(page)).toContainText('Right at the first try: 2 of 3.');
}

test('a half-done round continues after a reload, after Back, and in a second tab', async ({ page, context }) => {
  await missFirstDecision(page);
  await page.reload();
  await expect(secondDecision(page)).toBeVisible();
  await page.goBack();
  await expect(page.getByText('Continue the round that you began')).toBeVisible();
  await page.goForward();
  await expect(secondDecision(page)).toBeVisible();
  const other = await context.newPage();
  await other.goto('./#learn?part=practice');
  await finishFromLearn(other);
});

test('a backup takes a half-done round to a new profile', async ({ page, browser }) => {
  await missFirstDecision(page);
  await page.goBack();
  await header(page).learn.click();
  await page.getByText('Keep a backup.').click();
  const [file] = await Promise.all([page.waitForEvent('download'), teach(page).downloadAll.click()]);
  const other = await browser.newPage({ reducedMotion: 'reduce', serviceWorkers: 'block' });
  await other.goto(new URL('#learn', page.url()).href);
  await other.getByText('Keep a backup.').click();
  await other.locator('details input[type="file"]').setInputFiles(await file.path());
  await card(other, 'Practice').click();
  await finishFromLearn(other);
  await other.close();
});

test('on a phone, each decision shows all its controls, under no cut header', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  for (const [round, count] of sampleOf(Object.entries({ 'replication-1': 4, 'terms-1': 7 }), 2)) {
    await page.goto(`./#?lesson=decide/${round}`);
    for (let place = 1; place <= count; place += 1) {
      await button(page, new RegExp(`^Step ${place} of ${count}`)).click();
      const decision = page.getByRole('region', { name: `Decision ${place} of ${count}` });
      await expect(decision).toBeFocused();
      await expect(decision.getByRole('group').first()).toBeInViewport({ ratio: 0.999 });
      const headers = await page.locator('main header').evaluateAll((all) => all.map((each) => each.getBoundingClientRect().toJSON()));
      expect(headers.filter(({ top, bottom }) => top < 0 && bottom > 0)).toEqual([]);
    }
  }
});

test('a round’s summary names the part that was wrong', async ({ page }) => {
  await page.goto('./#?lesson=decide/terms-1');
  await button(lessonArea(page), 'Start').click();
  await button(page, /^Store entry 3/).click();
  await page.getByRole('spinbutton', { name: 'commit index' }).fill('4');
  await button(page, 'Reply success').click();
  await button(page, 'Step 7 of 7').click();
  await page.getByRole('spinbutton', { name: 'term' }).fill('0');
  await button(page, 'Done').click();
  await learn(page).continue.click();
  await expect(lessonArea(page)).toContainText('The right action');
  await learn(page).next.click();
  await expect(lessonArea(page)).toContainText('Decisions with a mistake: Append entries (wrong commit index);');
});

test('the term of a replaced entry stands in a badge on the corner of its cell', async ({ page }) => {
  await page.goto('./#?lesson=decide/repair-1');
  await button(page, /^Step 3 of/).click();
  await button(page, /^Store entry 4/).click();
  const badge = page.locator('[data-part="decision"] del').first();
  await expect(badge).toHaveText('3');
  const corner = await badge.boundingBox();
  const cell = await badge.locator('..').boundingBox();
  expect(corner.y).toBeLessThan(cell.y);
  expect(corner.x + corner.width).toBeGreaterThan(cell.x + cell.width);
});
