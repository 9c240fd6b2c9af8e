/** "Why is this rule needed?": the ways to a rule, and from it. scenes/rules.spec.ts walks their scenes. */
import { readFileSync } from 'node:fs';
import { RULE_CATALOGUE, ruleAddress } from '#scenario';
import { ClusterPage } from '../support/cluster-page.ts';
import { dialogs, header, presenter, teach } from '../support/controls.ts';
import { expect, test } from '../support/test.ts';

test.use({ reducedMotion: 'reduce' });

const headline = (page) => page.locator('[data-part="compared-words"]').getByRole('heading');
const harmedSide = (page) => page.locator('[data-part="picture"] div[data-side="1"]');

test('from a slide, two inputs open a rule, which can be kept and left', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await page.goto('./#?screen=present&from=lecture&unit=safety&item=6');
  await expect(page.locator('[data-stop]')).toBeVisible();
  await cluster.settled();
  const hash = await cluster.hash();
  await cluster.button('Compare').click();
  await cluster.button(/^CheckQuorum: /).click();
  await expect(headline(page)).toHaveText(/^From now on/);
  await page.keyboard.press('End');
  await expect(headline(page)).toHaveText(/^Without CheckQuorum/);
  await cluster.button('Add to a lecture').click();
  await expect(page.getByText(/^Added as part 1 /)).toBeVisible();
  await cluster.button('Done').click();
  await presenter(page).backToSlide.click();
  await expect(cluster.root).toHaveAttribute('data-hash', hash);
});

/** Runs in the page. Returns the words that are spread over two lines, or reach beyond their cell. */
function brokenWords(cells) {
  return cells.flatMap((cell) =>
    [...cell.textContent.matchAll(/\w+/g)].flatMap(({ 0: word, index }) => {
      const range = new Range();
      range.setStart(cell.firstChild, index);
      range.setEnd(cell.firstChild, index + word.length);
      const [line, ...further] = range.getClientRects();
      return further.length > 0 || line.right > cell.getBoundingClientRect().right ? word : [];
    }),
  );
}

test('a question finds its rule, which is then tried on the open run', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await page.goto('./#leader-crash?step=60');
  await cluster.button('Compare').first().click();
  await page.getByRole('searchbox').fill('Why does votedFor have to be persisted?');
  await page.keyboard.press('Enter');
  await expect(headline(page)).toHaveText('Without this rule, a restart gives term 1 two leaders.');
  await cluster.button('Full summaries').click();
  await expect(page.getByRole('dialog').getByRole('row', { name: /^Safety/ })).toContainText('No violation.Violated: Election safety');
  const size = page.viewportSize();
  await page.setViewportSize({ width: 390, height: 664 });
  expect(await page.getByRole('dialog').getByRole('rowheader').evaluateAll(brokenWords)).toEqual([]);
  await page.setViewportSize(size);
  await page.keyboard.press('Escape');
  await cluster.button('Try it on my run').click();
  await expect(page).toHaveURL(/#leader-crash\?.*versus=brokenRules\+M02/);
});

const TWO_LEADERS = 'Without this rule, a restart gives term 1 two leaders.';
const savedVote = RULE_CATALOGUE.find(({ en }) => en.consequence === TWO_LEADERS);

test('a rule is found by Ctrl+K, and opens from its shared link and in an embed', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#leader-crash?step=60', 'learn');
  await page.keyboard.press('Control+k');
  await page.keyboard.type(savedVote.en.title);
  await page.getByRole('option', { name: savedVote.en.title }).first().click();
  await expect(headline(page)).toHaveText(TWO_LEADERS);
  await header(page).share.click();
  const link = dialogs(page).link;
  await expect(link).toHaveValue(/#rule-/);
  const shared = await link.inputValue();
  for (const address of [shared, `./?embed=1${new URL(shared).hash}`]) {
    await page.goto('about:blank');
    await page.goto(address);
    await expect(headline(page), address).toHaveText(TWO_LEADERS);
    await expect(harmedSide(page).locator('[data-mark="node"][data-role="leader"][data-violating="true"]'), address).toHaveCount(2);
  }
});

test('a rule states its harm in an image and in the handout', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await page.goto(`./${ruleAddress(savedVote)}`);
  await expect(headline(page)).toHaveText(TWO_LEADERS);
  await header(page).export.click();
  const download = page.waitForEvent('download');
  await page.getByRole('dialog').getByRole('button', { name: /SVG/ }).first().click();
  expect(readFileSync(await (await download).path(), 'utf8')).toContain(TWO_LEADERS);
  await page.keyboard.press('Escape');

  await cluster.button('Add to a lecture').click();
  await cluster.button('Open the lecture').click();
  await teach(page).openHandout.click();
  const story = page.locator(`[data-story="${savedVote.id}"]`);
  await expect(story).toContainText('Violated: Election safety');
  await expect(story.locator('img')).toHaveCount(2);
  await expect(teach(page).handout.getByText(savedVote.en.situation)).toHaveCount(1);
});

test('the rulebook leads to a rule at its harm', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open();
  await cluster.show('rules');
  await page.getByRole('heading', { name: 'A node votes once in a term' }).click();
  await cluster.button('Why is it needed?').first().click();
  await expect(page).toHaveURL(/#rule-/);
  await expect(headline(page)).toHaveText(/^Without/);
});
