/** The pictures of chapters and slides are drawn and open their runs; the summary prints on one page. */
import { sampleOf } from '#testkit/sample';
import { expectNoViolation } from '../support/axe.ts';
import { ClusterPage } from '../support/cluster-page.ts';
import { card, header, learn } from '../support/controls.ts';
import { presentOwnLecture } from '../support/own-lecture.ts';
import { expect, test } from '../support/test.ts';

test.use({ reducedMotion: 'reduce' });

const CHAPTERS = ['consensus', 'elections', 'replication', 'repair', 'restriction', 'commit-rule', 'persistence', 'membership', 'clients'];

async function expectDrawn(page) {
  await expect(page.locator('figure[data-picture]').first()).toBeVisible();
  await expect(page.locator('figure[aria-busy="true"]')).toHaveCount(0, { timeout: 60_000 });
  const blank = (figures) => figures.filter((each) => !each.querySelector('img')?.naturalWidth).map(({ dataset }) => dataset.picture);
  await expect.poll(() => page.locator('figure[data-picture]').evaluateAll(blank)).toEqual([]);
}

test('every picture of a chapter is drawn, and fits a phone', async ({ page }) => {
  test.slow();
  await page.setViewportSize({ width: 390, height: 664 });
  for (const [at, id] of sampleOf([...CHAPTERS.entries()], 5)) {
    await page.goto(`./#learn?chapter=${id}`);
    await expect(page.getByText(`Chapter ${at + 1} · `)).toBeVisible();
    await expectDrawn(page);
    expect(await page.getByRole('main').evaluate((main) => main.scrollWidth - main.clientWidth), id).toBe(0);
  }
});

test('Inside etcd plays a scenario in its view, and an exercise returns to its chapter', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('./#learn?part=etcd');
  await page.getByRole('link', { name: /The etcd server/ }).click();
  const figure = page.locator('[data-figure="etcd-put"]');
  await learn(figure).start.click();
  await expect(figure.locator('[data-live] [data-part="stage"]')).toHaveAttribute('data-view', 'inside');
  expect(await page.getByRole('main').evaluate((main) => main.scrollWidth - main.clientWidth)).toBe(0);
  const exercise = page.getByRole('link', { name: /Lease-based reads/ });
  await exercise.click();
  await header(page).backToChapter.click();
  await expect(exercise).toBeInViewport();
  await learn(page).allChapters.click();
  await expect(page.getByRole('heading', { name: 'Inside etcd' })).toBeVisible();
});

test('on a phone, the button for the contents returns when the reader scrolls up', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('./#learn?chapter=progress&section=inflights');
  await expect(page.getByRole('heading', { name: 'Flow control', exact: true })).toBeInViewport();
  await page.mouse.move(200, 300);
  await page.mouse.wheel(0, -60);
  await expect(page.getByRole('button', { name: 'Contents' })).toBeInViewport();
});

test('a figure stops at the substeps that its chapter names', async ({ page }) => {
  await page.goto('./#learn?chapter=library');
  const figure = page.locator('[data-figure="inside-write"]');
  await learn(figure).start.click();
  for (const channel of ['propc', 'readyc', 'advancec']) {
    if (channel !== 'propc') await figure.getByRole('button', { name: 'Next' }).click();
    await expect(figure.locator(`[data-live] [data-channel="${channel}"]`)).toHaveAttribute('data-lit', 'true');
  }
  await expect(figure.locator('[data-live]')).not.toContainText(/step \d/i);
});

test('a scenario that a section links to leads back to that section', async ({ page }) => {
  await page.goto('./#learn?chapter=server&section=bootstrap');
  await page.getByRole('link', { name: 'static bootstrap' }).click();
  await page.getByRole('button', { name: /^Back to/ }).click();
  await expect(page.getByRole('heading', { name: 'Bootstrapping and sizing a cluster' })).toBeInViewport();
});

test('on a phone, the figure of raftexample fits the window, and its curl line is plain text', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('./#learn?chapter=transport');
  const figure = page.locator('[data-figure="inside-raftexample"]');
  await learn(figure).start.click();
  await figure.getByRole('button', { name: 'Next' }).click();
  await expect(figure.locator('[data-live] code')).toContainText('curl');
  await expect(figure.locator('[data-live] textarea')).toHaveCount(0);
  await expect(figure.locator('[data-live] svg').getByText('WAL', { exact: true })).toBeInViewport({ ratio: 0.99 });
  expect((await figure.boundingBox()).height).toBeLessThanOrEqual((await page.getByRole('main').boundingBox()).height);
});

test('on a phone, an etcd figure shows its logs and both watches', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./#learn?chapter=server');
  const figure = page.locator('[data-figure="etcd-watch"]');
  for (const scene of [1, 2, 3, 4, 5]) {
    await figure.getByRole('button', { name: scene === 1 ? 'Start' : 'Next' }).click();
    await expect(figure).toContainText(`${scene} of 5`);
  }
  await expect(figure.locator('[data-live] [role="row"][data-of="3"] [role="rowheader"]')).toBeInViewport({ ratio: 0.99 });
  await expect(figure.getByText('n3 watches from revision 4: too old', { exact: true })).toBeInViewport({ ratio: 0.99 });
});

const SIZES = [
  [390, 664],
  [1366, 768],
];

for (const [width, height] of sampleOf(SIZES, 2)) {
  test(`a picture opens its story or its run, and leads back to the picture after a reload, at ${width} pixels`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await page.goto('./#learn?chapter=clients');
    const picture = page.locator('[data-pair="with-read-index"]').getByRole('link');
    await picture.evaluate((link) => link.scrollIntoView({ block: 'center' }));
    await picture.click();
    await expect(page.getByRole('main')).toContainText('Node 1 has committed x=1, and is then cut off.');
    await new ClusterPage(page).settled();
    await page.reload();
    await header(page).backToChapter.click();
    await expect(picture).toBeInViewport({ ratio: 1 });

    const other = page.locator('[data-picture="find-leader"]');
    await other.getByRole('link').click();
    await new ClusterPage(page).settled();
    await page.goBack();
    await expect(other).toBeInViewport();
    await other.getByRole('link').click();
    await new ClusterPage(page).settled();
    await page.reload();
    await header(page).backToChapter.click();
    await expect(other).toBeInViewport({ ratio: 1 });
  });
}

test('the palette finds why a new leader appends a no-op', async ({ page }) => {
  await page.goto('./#calm-election');
  await new ClusterPage(page).settled();
  await page.keyboard.press('Control+k');
  await page.getByRole('combobox').fill('no-op');
  await page.getByRole('option', { name: /^Course: Why a new leader/ }).click();
  await expect(page.getByRole('heading', { name: 'Why a new leader appends a no-op' })).toBeInViewport();
  await expect(page.locator('[data-picture="no-op"] img')).toBeInViewport();
});

test('a deleted entry does not stand beside the request that deleted it', async ({ page }) => {
  await page.goto('./#?screen=present&from=lecture&unit=safety&item=15');
  await expect(page.getByText('The rules for a vote').first()).toBeVisible();
  await new ClusterPage(page).settled();
  await page.keyboard.press('ArrowRight');
  await expect(page.locator('[data-of="2"] [data-lost="2"]')).toBeVisible();
  await expect(page.locator('[data-of="2"] [data-check="passed"]')).toBeVisible();
  await expect(page.locator('[data-of="2"] [data-previous]')).toHaveCount(0);
});

test('both pictures of a comparison show what their captions name', async ({ page }) => {
  await page.goto('./#learn?chapter=restriction');
  await expect(page.locator('[data-picture="with-election-restriction"] img')).toHaveAttribute('src', /denies%203/);
  await expect(page.locator('[data-picture="without-election-restriction"] img')).toHaveAttribute('src', /x%3D2/);
});

test('a user’s slide shows its rule beside both runs', async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  await presentOwnLecture(page, 1);
  await page.keyboard.press('ArrowDown');
  await expectDrawn(page);
  const captions = page.locator('[data-slide] figcaption');
  await expect(captions).toHaveText([/denies its vote/, /has won/]);
  for (const caption of await captions.all()) await expect(caption).toBeInViewport({ ratio: 1 });
});

test('the last chapter leads to the summary, which prints on one page with its links', async ({ page }) => {
  await page.goto('./#learn?chapter=clients');
  await page.getByRole('main').getByRole('link', { name: 'Raft on one page' }).click();
  await expect(page.getByRole('heading', { name: 'Why Raft is safe' })).toBeVisible();
  await expectNoViolation(page, ['light', 'dark'], 'the summary', 'main');
  for (const format of ['A4', 'Letter']) {
    const pdf = (await page.pdf({ format })).toString('latin1');
    expect(pdf.match(/\/Type \/Page\b/g), format).toHaveLength(1);
    expect(pdf).toContain('#rule-one-vote');
  }
  await page
    .getByRole('row', { name: /votes once in a term/ })
    .getByRole('link')
    .click();
  await expect(page.getByRole('heading', { name: 'Node 1 has won term 1 with node 2’s vote.' })).toBeVisible();
});

test('Back to the lesson returns to the end of a finished lesson', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./#?lesson=lessons/unit-retry');
  const lesson = learn(page).lesson;
  await learn(lesson).start.click();
  await lesson.getByRole('button', { name: 'x = 1' }).click();
  await learn(lesson).next.click();
  await learn(lesson).explore.click();
  await learn(page).backToLesson.click();
  await expect(lesson).toContainText('Lesson complete. Correct answers: 0 of 1.');
});

test('repeating a chapter’s run in the laboratory does not improve its first answer', async ({ page }) => {
  await page.goto('./#?lesson=lessons/unit-retry');
  const lesson = learn(page).lesson;
  for (const name of ['Start', 'x = 1', 'Step 2 of', 'x = 2', 'Next']) await lesson.getByRole('button', { name }).click();
  await page.goto('./#learn');
  await expect(card(page, 'Clients and reads')).toContainText('Right at the first try: 0/1.');
});

test('Back returns to a picture above the activity from which the reader had continued', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('./#learn?chapter=membership&after=12-restored-backup');
  await expect(page.locator('a[href$="/12-restored-backup"]')).toBeInViewport();
  await expectDrawn(page);
  const link = page.locator('[data-pair]').getByRole('link');
  await link.click();
  await expect(page).toHaveURL(/versus=/);
  await page.goBack();
  await expectDrawn(page);
  await expect(link).toBeInViewport();
});

test('the contents lead to a section, and Back and a reload return to the reader’s place after it', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('./#learn?chapter=elections');
  await learn(page).openContents.click();
  await learn(page).contents.getByRole('link', { name: 'Heartbeats' }).click();
  await expect(page).toHaveURL(/section=heartbeats/);
  await expect(page.getByRole('heading', { name: 'Heartbeats' })).toBeInViewport();
  const later = page.getByRole('heading', { name: 'Choosing the timeout' });
  await later.evaluate((heading) => heading.scrollIntoView());
  await header(page).laboratory.click();
  await page.goBack();
  await expect(later).toBeInViewport();
  await page.reload();
  await expect(later).toBeInViewport();
  await page.setViewportSize({ width: 844, height: 390 });
  await expect(later).toBeInViewport();
  await page.goBack();
  await expect(page.getByRole('heading', { level: 1 })).toBeInViewport();
});

test('the tables of Inside etcd’s first chapter fit 320 pixels', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 568 });
  await page.goto('./#learn?chapter=library');
  await expect(page.getByRole('cell', { name: 'readStateC' })).toBeAttached();
  const excess = (tables) => Math.max(...tables.map((table) => table.offsetWidth - table.parentElement.clientWidth));
  await expect.poll(() => page.getByRole('table').evaluateAll(excess)).toBeLessThanOrEqual(0);
});
