/** Compare: the same commands with one change, on slides and in the laboratory. */
import { readFileSync } from 'node:fs';
import { NETWORKS } from '#testkit/ui/course/lesson/from-run/networks';
import { layoutFaults } from '#testkit/ui/stage/fit/layout-faults';
import { expectCommands } from '../support/challenge.ts';
import { ClusterPage } from '../support/cluster-page.ts';
import { chooseExport, header, presenter, teach } from '../support/controls.ts';
import { expect, test } from '../support/test.ts';

const slide = (item) => `#?screen=present&from=lecture&unit=safety&item=${item}`;
const side = (page, position) => page.locator(`[data-part="picture"] div[data-side="${position}"]`).first();
const words = (page) => page.locator('[data-part="compared-words"]');
const headline = (page) => words(page).getByRole('heading');
const captions = (page) => page.locator('[data-part="compared-captions"]');
const headlines = (page) => captions(page).getByRole('heading');
const nodeOn = (page, position, id) => side(page, position).locator(`[data-mark="node"][data-node="${id}"]`);

async function open(page, address) {
  const cluster = new ClusterPage(page);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(`./${address}`);
  if (address.startsWith('#?')) await expect(page.locator('[data-stop]')).toBeVisible();
  if (address.includes('versus=')) await expect(side(page, 1)).toBeVisible();
  await cluster.settled();
  return cluster;
}

async function choose(cluster, change) {
  await cluster.button('Compare').first().click();
  await cluster.page.getByRole('dialog').getByRole('button', { name: change }).first().click();
  await expect(side(cluster.page, 1)).toBeVisible();
  await cluster.settled();
}

async function showOutcomes(cluster) {
  await cluster.button('Outcome').click();
  await expect(captions(cluster.page).locator('[data-result]').first()).toBeVisible();
  await cluster.settled();
}

async function inFreshProfile(browser, address, check) {
  const page = await browser.newPage({ serviceWorkers: 'block', reducedMotion: 'reduce' });
  await page.goto(address);
  await check(page);
  await page.close();
}

test.describe('a change of a slide’s run shows both outcomes', () => {
  test.use({ viewport: { width: 1280, height: 720 } });
  for (const [item, change, expected] of [
    [9, 'Vote without comparing logs', [/./, /Node 5 won without the acknowledged x=5/]],
    [6, /^Without “Crash node 1”/, [/./, /./]],
  ]) {
    test(`${change}`, async ({ page, browser }) => {
      const cluster = await open(page, slide(item));
      await expect(cluster.button('Compare')).toBeVisible();
      await cluster.settled();
      const hash = await cluster.hash();
      await choose(cluster, change);
      await expect(words(page)).toContainText('First difference');
      await showOutcomes(cluster);
      await expect(headlines(page)).toHaveText(expected);
      for (const position of [0, 1]) await expect(headlines(page).nth(position)).toBeInViewport({ ratio: 0.999 });

      // One row is shared. tests/released/comparisons.test.ts opens a link for each kind of change.
      if (item === 9) {
        const shown = await headline(page).allTextContents();
        await page.keyboard.press('q');
        await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
        await cluster.button(/^Copy/).click();
        await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toContain('versus=');
        const link = await page.evaluate(() => navigator.clipboard.readText());
        await inFreshProfile(browser, link, (fresh) => expect(headline(fresh)).toHaveText(shown));
        await page.keyboard.press('Escape');
      }

      await presenter(page).backToSlide.click();
      await expect(cluster.root).toHaveAttribute('data-hash', hash);
      await expect(side(page, 1)).toBeHidden();
    });
  }
});

test('a comparison on a slide survives a reload, and still leads back', async ({ page }) => {
  const cluster = await open(page, slide(6));
  const hash = await cluster.hash();
  await choose(cluster, 'Commit by counting');
  await page.keyboard.press('ArrowRight');
  await cluster.settled();
  const shown = await headlines(page).allTextContents();
  await expect(page).toHaveURL(new RegExp(`versus=.*step=${await cluster.frame()}\\b`));
  await page.reload();
  await expect(headlines(page)).toHaveText(shown);
  await presenter(page).backToSlide.click();
  await expect(cluster.root).toHaveAttribute('data-hash', hash);
});

test('neither side shows the other’s marks or menus', async ({ page }) => {
  const cluster = await open(page, '#leader-crash?versus=preVote+on&step=60');
  const middle = page.viewportSize().width / 2;
  for (const [position, id] of [
    [1, 2],
    [0, 4],
    [1, 5],
    [0, 5],
  ]) {
    await nodeOn(page, position, id).locator('> g[data-role]').first().click();
    await expect(page.locator('[data-mark="node"][aria-pressed="true"]')).toHaveCount(1);
    await expect(nodeOn(page, position, id)).toHaveAttribute('aria-pressed', 'true');
    const crash = cluster.button(`Crash: Node ${id}`);
    await expect(crash).toHaveCount(1);
    const [bar, node] = [await crash.boundingBox(), await nodeOn(page, position, id).boundingBox()];
    expect(Math.abs(bar.x - node.x)).toBeLessThan(middle / 2);
    await page.keyboard.press('Escape');
  }
});

test('a command on the second side goes to both runs, and Undo takes it from both', async ({ page }) => {
  const cluster = await open(page, '#leader-crash?versus=preVote+on&step=60');
  const down = page.locator('[data-mark="node"][data-node="5"][data-role="down"]');
  await nodeOn(page, 1, 5).locator('> g[data-role]').first().click();
  await page.keyboard.press('k');
  await expect(down).toHaveCount(2);
  await page.keyboard.press('Control+z');
  await expect(down).toHaveCount(0);
  // The command has started playback, and Undo has paused it.
  await cluster.settled();
  await expect(side(page, 1)).toBeVisible();
});

test('in Manual, the arrow also delivers what only the second run has sent', async ({ page }) => {
  const cluster = await open(page, '#calm-election?versus=preVote+on&step=5');
  await cluster.button('Manual').click();
  await cluster.settled();
  await nodeOn(page, 0, 1).locator('> g[data-role]').first().click();
  await cluster.button('Time out: Node 1').click();
  const leaders = page.locator('[data-mark="node"][data-node="1"][data-role="leader"]');
  await expect(async () => {
    await page.keyboard.press('ArrowRight');
    await cluster.settled();
    expect(await leaders.count()).toBe(2);
  }).toPass({ intervals: [0], timeout: 40_000 });
  await expect(words(page)).toContainText('Not repeated');
});

test('a rule that makes no difference is not called safe, and offers its harm', async ({ page }) => {
  const cluster = await open(page, '#leader-crash?versus=brokenRules+M01');
  await expect(words(page)).toContainText('No difference in this run.');
  await cluster.button('Show a run where it matters').click();
  await expect(headline(page)).toHaveText('Without this rule, the committed x=1 is overwritten.');
});

test('runs that already differ do not offer a run where the change matters', async ({ page }) => {
  const cluster = await open(page, '#pre-vote-deadlock?versus=checkQuorum+on&step=217');
  await showOutcomes(cluster);
  await expect(cluster.button('Show the rule’s example')).toBeVisible();
  await expect(cluster.button('Show a run where it matters')).toHaveCount(0);
});

test('a long title and a long violation are whole, in a narrow window and on a phone', async ({ page }) => {
  await page.setViewportSize({ width: 956, height: 717 });
  await showOutcomes(await open(page, NETWORKS['changed-rule']));
  const verdict = page.locator('[data-part="picture"] [data-violation="true"]').filter({ hasText: 'Violated: Leader keeps a quorum' });
  const title = page.locator('[data-changed="true"] h2');
  await expect(verdict).toBeVisible();
  expect(await title.evaluate((element) => element.scrollHeight - element.clientHeight)).toBeLessThanOrEqual(1);
  await page.setViewportSize({ width: 390, height: 664 });
  const tab = page.getByRole('group', { name: 'The run that is shown' }).getByRole('button').last();
  expect(await tab.evaluate((element) => element.scrollWidth - element.clientWidth)).toBe(0);
});

test('a change of timing offers an experiment with both variants', async ({ page }) => {
  const cluster = await open(page, '#leader-crash?versus=electionTick+600');
  await showOutcomes(cluster);
  await cluster.button('Run many times').click();
  for (const variant of ['Election timeout from 150 ms', 'Election timeout from 600 ms'])
    await expect(page.getByRole('row', { name: new RegExp(variant) })).toBeVisible();
});

test('the menu leaves timing to the experiments', async ({ page }) => {
  const cluster = await open(page, '#leader-crash?step=60');
  await cluster.button('Compare').first().click();
  await cluster.button(/^Timeouts, latency and disk speed/).click();
  await expect(page).toHaveURL(/#experiment/);
  await expect(page.getByRole('dialog')).toBeHidden();
});

test('on a phone, the caption and the note about added nodes are both in sight before the outcome', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await open(page, '#minority-partition?versus=voters+7');
  await expect(headlines(page)).toBeInViewport({ ratio: 0.95 });
  await expect(captions(page).getByText('also has nodes 6 and 7')).toBeInViewport({ ratio: 0.95 });
});

test('before their first difference, both runs have the same caption', async ({ page }) => {
  const cluster = await open(page, '#rule-serial-numbers?step=10&versus=brokenRules+M06');
  for (let presses = 0; presses < 12; presses += 1) {
    await page.keyboard.press('ArrowRight');
    await cluster.settled();
    const [first, second] = await headlines(page).allTextContents();
    expect(second).toBe(first);
  }
});

test('an added comparison is a slide of a lecture, and a picture of its handout', async ({ page }) => {
  const cluster = await open(page, '#figure-8?versus=brokenRules');
  await showOutcomes(cluster);
  await cluster.button('Add to a lecture').click();
  await cluster.button('Open the lecture').click();
  await cluster.button('Edit the lesson').click();
  await expect(side(page, 1)).toBeVisible();
  await page.goBack();
  await teach(page).openHandout.click();
  const picture = teach(page).handout.getByRole('img', { name: /^With the changed rule, an acknowledged write is lost/ });
  const wordsOfPicture = async () => decodeURIComponent(await picture.getAttribute('src')).replaceAll(/(<[^>]*>|\s)+/g, ' ');
  await expect.poll(wordsOfPicture).toMatch(/Leader completeness.*No violation/s);
  await page.goBack();
  await cluster
    .button(/^Present/)
    .first()
    .click();
  await expect(presenter(page).slide).toContainText('Untitled lecture');
  await page.keyboard.press('ArrowRight');
  await expect(side(page, 1)).toBeVisible();
  await expect(presenter(page).slide).toContainText('Will the two runs end differently?');
  await cluster.settled();
  await page.keyboard.press('ArrowRight');
  // One key plays past the earlier violation, at which node 5 wins without x=1.
  await expect(presenter(page).slide).toContainText('With the changed rule, an acknowledged write is lost', { timeout: 60_000 });
});

test('an image and a file hold both runs', async ({ page }) => {
  const cluster = await open(page, '#figure-8?versus=brokenRules');
  await showOutcomes(cluster);
  await page.keyboard.press('Control+k');
  await page.keyboard.type('Export SVG');
  await page.keyboard.press('Enter');
  const saved = async (name) => {
    const download = page.waitForEvent('download');
    await page.getByRole('dialog').getByRole('button', { name }).first().click();
    return readFileSync(await (await download).path(), 'utf8');
  };
  expect(await saved(/SVG/)).toMatch(/an acknowledged write is lost.*commit by counting.*Raft/s);
  await chooseExport(page, 'file');
  expect(await saved(/^Save|^Download/)).toMatch(/^versus: brokenRules$/m);
});

test('an image of two space-time diagrams holds both, and a key', async ({ page }) => {
  await open(page, '#figure-8?versus=brokenRules&view=space-time');
  for (const position of [0, 1]) await expect(side(page, position).locator('[data-event]').first()).toBeAttached();
  await header(page).export.click();
  const download = page.waitForEvent('download');
  await page.getByRole('dialog').getByRole('button', { name: /SVG/ }).first().click();
  const image = readFileSync(await (await download).path(), 'utf8');
  expect(image).toMatch(/commit by counting.*Raft/s);
  expect(image.match(/>Node 5</g)).toHaveLength(2);
  expect(image).toContain('>first difference<');
});

test('an embed shows both runs', async ({ page }) => {
  await page.goto('./?embed#figure-8?versus=brokenRules');
  await page.getByRole('slider').press('End');
  await expect(headlines(page).first()).toHaveText('An acknowledged write is lost: x=1.');
});

test('a phone shows one side at a time', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const cluster = await open(page, '#figure-8?versus=brokenRules');
  await showOutcomes(cluster);
  await expect(side(page, 0)).toBeHidden();
  await page.getByRole('group', { name: 'The run that is shown' }).getByRole('button').first().click();
  await expect(headlines(page)).toHaveText(['An acknowledged write is lost: x=1.']);
  await expect(side(page, 1)).toBeHidden();
});

test('in Space-time, one diagram stands above the other', async ({ page }) => {
  await open(page, '#leader-crash?versus=preVote+on&view=space-time');
  const [first, second] = [await side(page, 0).boundingBox(), await side(page, 1).boundingBox()];
  expect([first.x === second.x, first.y + first.height <= second.y]).toEqual([true, true]);
});

test('a challenge does not offer Compare', async ({ page }) => {
  const cluster = await open(page, '#calm-election?lesson=challenges/18-a-deleted-prefix');
  await expectCommands(page, 0);
  await expect(cluster.button('Compare')).toHaveCount(0);
  await page.keyboard.press('Shift+F');
  await expect(page.getByRole('dialog')).toHaveText(/cannot be compared\.$/);
});

test('a violation under a rule that both runs have is not blamed on the compared option', async ({ page }) => {
  await showOutcomes(await open(page, '#deaf-leader?versus=checkQuorum+off'));
  await expect(words(page)).toContainText('Both runs have the changed rule.');
});

test('a slide at 1280x720 has room for every lane of two diagrams', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const cluster = await open(page, '#paper-figure-8?versus=change+commit-any-term&view=space-time&screen=present');
  await showOutcomes(cluster);
  for (const position of [0, 1])
    await expect(side(page, position).locator('[data-mark="lane"][data-node="5"]')).toBeInViewport({ ratio: 0.999 });
});

test.describe('on a phone, a chapter’s comparison', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true, reducedMotion: 'reduce' });

  async function openBoth(page, chapter) {
    await page.goto(`./#learn?chapter=${chapter}`);
    await page.locator('[data-pair]').getByRole('link').first().tap();
    await expect(headline(page)).toBeVisible();
    await new ClusterPage(page).settled();
  }

  test('has whole names, and the words of the first difference stay off the button', async ({ page }) => {
    await openBoth(page, 'membership');
    const name = page.locator('b', { hasText: 'several members in one step' });
    expect(await name.evaluate((each) => each.scrollWidth - each.clientWidth)).toBe(0);
    const mark = await page.getByText('first difference', { exact: true }).boundingBox();
    const button = await page.getByRole('button', { name: 'First difference' }).boundingBox();
    expect(mark.x + mark.width).toBeLessThan(button.x - 8);
  });

  test('shows the stale result, and every entry', async ({ page }) => {
    await openBoth(page, 'clients');
    for (const scene of [2, 3]) {
      await page.getByRole('button', { name: 'Next', exact: true }).tap();
      await page.getByText(`${scene} of 3`, { exact: true }).waitFor();
    }
    await expect(side(page, 1).locator('[data-mark="client"] text:visible')).toHaveText(['get x', '→ 1, stale']);
    const cellOf = (index) => side(page, 1).locator(`[data-of="3"] [data-index="${index}"][role="gridcell"]`);
    for (const index of [1, 2, 3, 4]) await expect(cellOf(index)).toBeInViewport({ ratio: 1 });
    await expect(cellOf(4)).toContainText('x=2');
    expect(await page.evaluate(layoutFaults)).toEqual([]);
  });
});

test('a stale result keeps its tag on a narrow ring', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await open(page, '#read-too-early?versus=brokenRules');
  await expect(side(page, 0).locator('[data-mark="client"]')).toHaveText(/get x.*stale/);
});
