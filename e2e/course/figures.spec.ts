/** Proofs, runs and pairs play in their chapter, one at a time, and the page keeps its height. */
import { expect, test } from '../support/test.ts';

const button = (parent, name) => parent.getByRole('button', { name, exact: true });
const pageHeight = (page) => page.getByRole('main').evaluate((main) => main.scrollHeight);

test('a proof and a run are finished in their chapter, with mistakes', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./#learn?chapter=consensus');
  const proof = page.getByRole('figure', { name: 'Step 1 of 5' });
  await button(proof, 'Next').click();
  const height = await pageHeight(page);
  await page.keyboard.press('ArrowRight');
  await button(proof, 'Crashed nodes do not count').click();
  await expect(proof).toContainText('Not quite. They do count.');
  await button(proof, 'Each has more than half').click();
  await expect(button(proof, 'Replay')).toBeFocused();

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
  await button(page, 'Back to the chapter').click();
  await expect(button(proof, 'Replay')).toBeInViewport();
  await page.getByRole('link', { name: 'All chapters' }).click();
  await expect(page.getByRole('link', { name: /Why replicate.*2 of 4/ })).toBeVisible();
});

test('Back passes a question without answering it', async ({ page }) => {
  await page.goto('./#learn?chapter=consensus');
  const proof = page.getByRole('figure', { name: 'Step 1 of 5' });
  for (const name of ['Next', 'Next', 'Each has more than half']) await button(proof, name).click();
  await button(proof, 'Back').dblclick();
  await expect(proof).toContainText('2 of 4');
  await expect(button(proof, 'Back')).toBeFocused();
});

test('a chapter keeps its place across a reload and a generated question', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('./#learn?chapter=commit-rule');
  const link = page.getByRole('link', { name: 'whether an entry can still be overwritten' });
  await link.click();
  await page
    .getByRole('main')
    .getByRole('button', { name: /^Another/ })
    .click();
  await page.getByRole('button', { name: /^Back to/ }).click();
  await expect(link).toBeInViewport();
  await page.reload();
  await expect(link).toBeInViewport();
});

test('a pair plays to its pictures, and then stops', async ({ page }) => {
  await page.goto('./#learn?chapter=commit-rule');
  // This run's first scene has rows with empty labels, which must not count as loading.
  await expect(page.locator('[data-figure="unit-figure-8"] img')).toBeAttached({ timeout: 20_000 });
  const pair = page.locator('[data-pair="commit-rule"]');
  await button(pair, 'Play both runs').click();
  await expect(pair.locator('[data-live]')).toHaveCount(2);
  await expect(pair.getByText('Violated:')).toBeHidden();
  await expect(page.locator('[data-live]')).toHaveCount(0, { timeout: 30_000 });
  await expect(pair.getByText('node 5 has applied')).toBeVisible();
  await expect(pair.getByText('Violated:')).toBeVisible();
});

test('the presenter’s keys go through the proof before they leave its slide', async ({ page }) => {
  await page.goto('./#?screen=present&from=lecture&unit=safety&item=11');
  await expect(page.getByText('Part 11 of')).toBeVisible();
  await page.keyboard.press('ArrowLeft');
  await expect(page.getByRole('heading', { name: 'Step 5 of 5: State Machine Safety 5 of 5' })).toBeVisible();
  await page.keyboard.press('ArrowLeft');
  await expect(page.locator('[data-slide]')).toContainText('The answer is “Leader Completeness”.');
});
