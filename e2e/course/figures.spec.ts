/** Proofs, runs, pairs and generated questions are taken in their chapter. */
import { expectNoViolation } from '../support/axe.ts';
import { expectCommands } from '../support/challenge.ts';
import { card, header, learn } from '../support/controls.ts';
import { expect, test } from '../support/test.ts';

const button = (parent, name) => parent.getByRole('button', { name, exact: true });
const line = (parent, number) => parent.getByRole('button', { name: new RegExp(`^Line ${number} `) });
const colorOf = (locator) => locator.evaluate((element) => getComputedStyle(element).color);
const pageHeight = (page) => page.getByRole('main').evaluate((main) => main.scrollHeight);

test('a proof and a run are finished in their chapter, with mistakes', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./#learn?chapter=consensus');
  const proof = page.getByRole('figure', { name: 'Proof: Majorities overlap' });
  await line(proof, 1).click();
  await expect(proof).toContainText('Not quite. Line 1 is not affected.');
  await line(proof, 2).click();
  await expect(proof.getByRole('img', { name: 'done, but not all at the first try' })).toBeVisible();
  const height = await pageHeight(page);

  const run = page.getByRole('figure', { name: 'Watch: How many nodes are enough?' });
  for (const name of ['Start', 'Next', 'Yes', 'Next', 'Next', 'Yes']) await button(run, name).click();
  const clipped = await run.getByText('Not quite.').evaluate(({ parentElement: text }) => text.scrollHeight - text.clientHeight);
  expect(clipped).toBeLessThanOrEqual(1);
  for (const name of ['Only once another node is back', 'Next']) await button(run, name).click();
  await expect(run).toContainText('Node 3 restarts');
  expect(await pageHeight(page)).toBe(height);
  await proof.getByRole('link').scrollIntoViewIfNeeded();
  await expect(page.locator('[data-live]')).toHaveCount(0);

  await proof.getByRole('link').click();
  await expect(page).toHaveURL(/#rule-majority/);
  await expect(proof).toBeHidden();
  await page.goBack();
  await expect(proof.getByRole('link')).toBeInViewport();
  await learn(page).allChapters.click();
  await expect(card(page, 'Why replicate')).toContainText(/first try: 1\/3.*2 of 4/);
});

test('on a phone, the schematic covers no line until one is selected, and then stays in sight', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('./#learn?chapter=commit-rule');
  const proof = page.getByRole('figure', { name: 'Proof: Leader Completeness' });
  const log = proof.locator('[data-log="L"]');
  await expect(log).toHaveText('L’s log????');
  const line = proof.getByRole('button', { name: /In the second case/ });
  await line.evaluate((element) => element.scrollIntoView());
  await expect(log).not.toBeInViewport();
  await line.click();
  await expect(log).toHaveText('L’s log…E…Z');
  await expect(log).toBeInViewport({ ratio: 1 });
  await expect(proof.getByRole('listitem')).toHaveCount(8);
  await expectNoViolation(page, ['light', 'dark'], 'a proof', '[data-kind="proof"]');
});

test('a run asks over its own picture, and neither Next nor Back picks an answer', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./#learn?chapter=commit-rule');
  const run = page.getByRole('figure', { name: 'Watch: Figure 8, the other ending' });
  for (const name of ['Start', 'Next']) await button(run, name).click();
  const choices = run.getByRole('group', { name: /Which entries can node 1 now commit/ });
  await choices.waitFor();
  const parts = [run.locator('[data-part="stage"]'), choices, button(run, 'Next')];
  const [picture, answers, next] = await Promise.all(parts.map((part) => part.boundingBox()));
  expect(picture.y + picture.height).toBeLessThanOrEqual(answers.y);
  expect(answers.y + answers.height).toBeLessThanOrEqual(next.y);
  await expect(button(run, 'Next')).toBeDisabled();
  await button(run, 'Neither entry').click();
  await expect(button(run, 'Next')).toBeFocused();
  await button(run, 'Back').dblclick();
  await expect(run.getByText('1 of 4', { exact: true })).toBeVisible();
  await expect(button(run, 'Back')).toBeFocused();
});

test('a generated question is answered in its chapter, which keeps its place across a reload', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('./#learn?chapter=commit-rule&after=entry');
  const practice = page.locator('[data-figure="entry"]');
  await expect(practice).toBeInViewport();
  await page.reload();
  await expect(practice).toBeInViewport();
  await practice.getByText('Practice: what becomes').click();
  await practice.getByRole('radio').first().check();
  await learn(practice).submit.click();
  await expect(practice.getByRole('status')).not.toBeEmpty();
  await button(practice, 'Another question').click();
  await expect(practice.getByRole('status')).toBeEmpty();
  await expect(practice).toBeInViewport({ ratio: 0.95 });
});

test('a reload keeps the reader’s place below an open practice question', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('./#learn?chapter=repair');
  await page.getByText('Practice: how many').click();
  await page.getByRole('heading', { name: 'Question 1' }).waitFor();
  const run = page.locator('[data-figure="unit-partition"]');
  await run.evaluate((figure) => figure.scrollIntoView());
  await page.reload();
  await expect(run).toBeInViewport({ ratio: 0.9 });
});

test('a proof’s question at the bottom of the screen shows its feedback, and marks a wrong line', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('./#learn?chapter=consensus');
  const question = page.getByRole('group', { name: /Which is the first line/ });
  await question.evaluate((group) => group.scrollIntoView({ block: 'end' }));
  await line(question, 1).click();
  const mistake = question.getByText('Not quite.');
  await expect(mistake).toBeInViewport({ ratio: 1 });
  await expect(line(question, 1)).toHaveCSS('border-color', await colorOf(mistake));
  await line(question, 2).click();
  await expect(question.getByRole('link')).toBeInViewport({ ratio: 1 });
});

test('a double click on the last Next does not replay the run', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./#learn?chapter=consensus');
  const run = page.locator('[data-figure="paper-figure-1"]');
  for (const name of ['Start', 'Next', 'Next']) await button(run, name).click();
  await button(run, 'Next').dblclick({ delay: 150 });
  await expect(run).toContainText('4 of 4');
  await learn(run).replay.click();
  await expect(run).toContainText('1 of 4');
});

test('a proof asks one question at a time, whose choices quote its lines', async ({ page }) => {
  await page.goto('./#learn?chapter=commit-rule');
  const questions = page.getByRole('figure', { name: 'Proof: Leader Completeness' }).getByRole('group');
  await expect(questions).toHaveCount(1);
  await expect(line(questions, 5)).toContainText('By the election restriction');
  await line(questions, 5).dblclick({ delay: 150 });
  await expect(questions).toHaveCount(2);
  await expect(questions.first().getByRole('button')).toHaveCount(1);
  await expect(questions.last().getByRole('button', { pressed: false })).toHaveCount(8);
});

test('practice keeps its question and its answer under a rule and across a reload', async ({ page }) => {
  await page.goto('./#learn?chapter=restriction');
  const practice = page.locator('[data-figure="possible"]');
  await practice.getByText('Practice: can these').click();
  await button(practice, 'Another question').click();
  await practice.getByRole('radio').first().check();
  await learn(practice).submit.click();
  const expectPlace = async () => {
    await expect(practice.getByRole('heading', { name: 'Question 2' })).toBeVisible();
    await expect(practice.getByRole('radio').first()).toBeChecked();
  };
  await page.locator('a[href="#rule-last-term"]').click();
  await header(page).backToChapter.click();
  await expectPlace();
  await page.reload();
  await expectPlace();
  await practice.getByText('Practice: can these').click();
  await expect(practice.getByRole('heading')).toBeHidden();
  await page.reload();
  await expect(practice).toHaveJSProperty('open', false);
});

test('Figure 8 strikes out the overwritten copies in both runs', async ({ page }) => {
  await page.goto('./#learn?chapter=commit-rule&picture=commit-rule');
  for (const name of ['commit-rule', 'commit-rule-counted'])
    await expect(page.locator(`[data-picture="${name}"] img`)).toHaveAttribute('src', /%3Elost%3C/, { timeout: 30_000 });
});

test('the first challenge has no button that crashes the leader', async ({ page }) => {
  await page.goto('./#?lesson=challenges/20-two-nodes-down');
  await expectCommands(page, 0);
  await expect(page.locator('[data-act="write"]')).toBeEnabled();
  await expect(page.locator('[data-act="crash"]')).toBeHidden();
});

test('a pair tells its story in place, and has one link', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./#learn?chapter=elections');
  const pair = page.locator('[data-pair="with-one-vote"]');
  await button(pair, 'Step by step').click();
  await expect(pair).toContainText('Node 1 has won term 1 with node 2’s vote.');
  await expect(pair).toBeInViewport({ ratio: 0.99 });
  // A phone shows the two decisions of scene 3 one after the other.
  for (const scene of [2, 3, 3, 4]) {
    await button(pair, 'Next').click();
    await expect(pair).toContainText(`${scene} of 4`);
  }
  await expect(pair).toContainText('Without this rule, term 1 has two leaders.');
  await expect(pair.getByRole('link')).toHaveCount(1);
  await expect(page).toHaveURL(/#learn\?chapter=elections$/);
  await expectNoViolation(page, ['light', 'dark'], 'a story in its chapter', '[data-pair="with-one-vote"]');
  await button(pair, 'Show how both runs end').click();
  await expect(pair.getByText('The same run, if a node could vote twice.')).toBeVisible();
  await expect(pair.getByRole('link')).toHaveAttribute('href', '#rule-one-vote');
});

test('Figure 8 has a story, which a double click opens, → turns and Esc closes', async ({ page }) => {
  await page.goto('./#learn?chapter=commit-rule&picture=commit-rule');
  const pair = page.locator('[data-pair="commit-rule"]');
  await button(pair, 'Step by step').dblclick();
  await expect(pair).toContainText('1 of 4');
  expect(await page.evaluate(() => getSelection().toString())).toBe('');
  await expect(pair.getByRole('link')).toHaveAttribute('href', '#rule-own-term-commit');
  await page.keyboard.press('ArrowRight');
  await expect(pair).toContainText('2 of 4');
  await page.keyboard.press('Escape');
  await expect(button(pair, 'Step by step')).toBeFocused();
  await expect(pair.locator('[data-picture="commit-rule-counted"]')).toBeVisible();
});

test('a chapter keeps an unsubmitted answer and the scene of its story under a rule', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./#learn?chapter=restriction');
  const practice = page.locator('[data-figure="possible"]');
  await practice.getByText('Practice: can these').click();
  await practice.getByRole('radio').first().check();
  const pair = page.locator('[data-pair="with-last-term"]');
  await button(pair, 'Step by step').click();
  await button(pair, 'Next').click();
  await expect(pair).toContainText('2 of 4');
  for (const goBack of [() => header(page).backToChapter.click(), () => page.goBack()]) {
    await pair.getByRole('link').click();
    await expect(pair).toBeHidden();
    await expect(page.locator('[data-settled="true"]')).toHaveCount(1);
    await goBack();
    await expect(pair.getByText('2 of 4')).toBeVisible();
    await expect(pair).toBeInViewport({ ratio: 0.9 });
    await expect(practice.getByRole('radio').first()).toBeChecked();
  }
});

test('the presenter’s keys go through the proof before they leave its slide', async ({ page }) => {
  await page.goto('./#?screen=present&from=lecture&unit=safety&item=11');
  await expect(page.getByText('Part 11 of')).toBeVisible();
  await page.keyboard.press('ArrowLeft');
  const selected = page.locator('[data-slide] [aria-current="true"]');
  await expect(page.getByRole('heading', { name: 'State Machine Safety' })).toBeVisible();
  await expect(selected).toContainText('2. Nodes apply only');
  await page.keyboard.press('ArrowLeft');
  await expect(page.locator('[data-slide]')).toContainText('Which is the first line');
  await expect(selected).toHaveCount(0);
});

test('while its entry is applied, a put still waits in the API, and the Ready names it in full', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./#learn?chapter=server&after=etcd-put');
  const run = page.locator('[data-figure="etcd-put"]');
  for (const name of ['Start', 'Next', 'Next']) await button(run, name).click();
  await expect(run.locator('[data-field="CommittedEntries"]')).toContainText('city=Berlin');
  await expect(run.locator('[data-live] svg text', { hasText: 'put city Berlin' })).toBeVisible();
});
