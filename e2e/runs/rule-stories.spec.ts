/** A rule opens over a run, a slide or a chapter, tells its story, and returns to what was open. */
import { readFileSync } from 'node:fs';
import { presetWords, ruleById, scenesOfRule } from '#scenario';
import { ClusterPage } from '../support/cluster-page.ts';
import { header, presenter, scenarioNamed, teach, transport } from '../support/controls.ts';
import { presentOwnLecture } from '../support/own-lecture.ts';
import { expect, test } from '../support/test.ts';
import { nodeWorkers } from '../support/workers.ts';

test.use({ reducedMotion: 'reduce' });

const RULE = ruleById('election-restriction');
const headline = (page) => page.locator('[data-part="compared-words"]').getByRole('heading');

async function openRule(page, rule = RULE) {
  await page.keyboard.press('Shift+F');
  await page.getByRole('dialog').getByRole('button', { name: rule.en.title }).click();
  await expect(page).toHaveURL(new RegExp(`#rule-${rule.id}`));
  await expect(headline(page)).toBeVisible();
}

async function press(cluster, page, keys) {
  await cluster.stayPaused();
  for (const key of keys) {
    const before = await cluster.hash();
    await page.keyboard.press(key);
    // A digit only selects a node. Any other key changes the run, which may begin after the page last settled.
    if (!/^\d$/.test(key)) await expect(cluster.root).not.toHaveAttribute('data-hash', before);
    await cluster.settled();
  }
}

test('over a text slide, a clicker goes through the scenes and back to the slide', async ({ page }) => {
  await page.goto('./#?screen=present&from=lecture&unit=safety&item=4');
  const slide = page.getByRole('heading', { name: 'The election restriction' });
  await expect(slide).toBeVisible();
  await openRule(page);
  for (const { en, isShared, kind } of scenesOfRule(RULE)) {
    // The slide has stated the rule.
    await expect(headline(page)).toHaveText(kind === 'question' ? en.whatIf : en.headline);
    await expect(page.locator('[data-part="picture"] section > div[data-side]')).toHaveCount(isShared ? 1 : 2);
    await page.keyboard.press('PageDown');
  }
  await expect(slide).toBeVisible();
  await page.keyboard.press('ArrowDown');
  await expect(page).toHaveURL(/item=5/);
});

test('a presented lesson returns to its stop, also after a reload', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await page.goto('./#?screen=present&from=lecture&unit=safety&item=6');
  const stop = page.locator('[data-stop]');
  await expect(stop).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(stop).toHaveAttribute('data-stop', '1 false');
  await cluster.settled();
  const hash = await cluster.hash();
  for (const reloads of [false, true]) {
    await openRule(page);
    if (reloads) await page.reload();
    await expect(headline(page)).toHaveText(scenesOfRule(RULE)[0].en.headline);
    await page.keyboard.press('Escape');
    await expect(stop).toHaveAttribute('data-stop', '1 false');
    await expect(cluster.root).toHaveAttribute('data-hash', hash);
  }
});

test('a run keeps its branch under a rule and a reload', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=60', 'learn');
  await press(cluster, page, ['2', 'k', 'Control+z', '3', 'k']);
  const hash = await cluster.hash();
  await openRule(page);
  await page.reload();
  await header(page).backToRun.click();
  await expect(cluster.root).toHaveAttribute('data-hash', hash);
  await page.keyboard.press('Shift+F');
  await expect(page.getByRole('dialog').getByRole('button', { name: /branch/i })).toHaveCount(1);
});

test('another rule takes the place of a changed one, which stays in the browser’s history', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=60', 'learn');
  const ownRun = await cluster.hash();
  await openRule(page);
  await page.locator('[data-closes]').last().click();
  await expect(headline(page)).toBeHidden();
  await press(cluster, page, ['2', 'k']);
  const work = await cluster.hash();
  await openRule(page, ruleById('one-vote'));
  await expect(page.getByText('Back button returns to that work')).toBeVisible();
  await page.reload();
  await header(page).backToRun.click();
  await expect(cluster.root).toHaveAttribute('data-hash', ownRun);
  await page.goBack();
  await page.goBack();
  await expect(cluster.root).toHaveAttribute('data-hash', work);
});

test('a scenario closes a rule, gets its workers, and outlasts Teach', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=60', 'learn');
  await openRule(page);
  await page.keyboard.press('a');
  await cluster.button(/^Leader crash/).click();
  await expect(page).toHaveURL(/#leader-crash/);
  await cluster.settled();
  await press(cluster, page, ['2', 'k', 'u']);
  expect(nodeWorkers(page), 'a worker for each running node').toHaveLength(4);
  await expect(header(page).learn).toBeVisible();
  await expect(cluster.button('Edit these logs')).toBeVisible();
  const work = await cluster.hash();
  await header(page).teach.click();
  await header(page).laboratory.click();
  await expect(cluster.root).toHaveAttribute('data-hash', work);
});

test('given logs close a rule, and open in their editor', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=60', 'learn');
  await openRule(page);
  await page.keyboard.press('a');
  await cluster.button('Given logs').click();
  await expect(cluster.button('Start cluster')).toBeVisible();
});

test('a file closes a rule, and keeps its scenes', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=60', 'learn');
  await openRule(page);
  await page.keyboard.press('a');
  const source = readFileSync(new URL('../../src/scenario/presets/leader-crash.raft', import.meta.url));
  await page.locator('dialog input[type="file"]').first().setInputFiles({ name: 'mine.raft', mimeType: 'text/plain', buffer: source });
  await expect(page).toHaveURL(/#leader-crash.*beats=/);
  await expect(header(page).learn).toBeVisible();
});

test('an old entry of a rule does not replace later work', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=60', 'learn');
  await openRule(page);
  await header(page).backToRun.click();
  await expect(header(page).learn).toBeVisible();
  await press(cluster, page, ['2', 'k', 'u', '3', 'k', 'u']);
  const work = await cluster.hash();
  await page.goBack();
  await expect(headline(page)).toBeVisible();
  await page.reload();
  await header(page).backToRun.click();
  await expect(cluster.root).toHaveAttribute('data-hash', work);
});

test('a second rule returns to the run, also after an undone command in the first', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=60', 'learn');
  await openRule(page);
  await press(cluster, page, ['2', 'k', 'Control+z']);
  await openRule(page, ruleById('one-vote'));
  await header(page).backToRun.click();
  await expect(page).toHaveURL(/#calm-election/);
});

test('each story of a slide begins with nothing to undo', async ({ page }) => {
  await presentOwnLecture(page, 1);
  const slide = page.getByRole('heading', { name: 'The election restriction' });
  await expect(slide).toBeVisible();
  await page.keyboard.press('ArrowRight');
  const first = await headline(page).textContent();
  await page.keyboard.press('Escape');
  await expect(slide).toBeVisible();
  await page.keyboard.press('ArrowRight');
  const second = await headline(page).textContent();
  expect(second).not.toBe(first);
  await expect(page.locator('[data-settled="true"]')).toHaveAttribute('data-can-undo', 'false');
  await page.keyboard.press('Control+z');
  await new ClusterPage(page).settled();
  await expect(headline(page)).toHaveText(second);
});

test('a tab of release 1.5.0 opens each run of its stack', async ({ page }) => {
  const golden = new URL('../../src/session/keep/golden/stacked-rules-1.5.0.json', import.meta.url);
  const { hashes, entries, storage } = JSON.parse(readFileSync(golden, 'utf8'));
  await page.route('**/?stored', (route) => route.fulfill({ contentType: 'text/html', body: '<title>Empty</title>' }), { times: 1 });
  await page.goto('./?stored');
  await page.evaluate(
    (tab) => {
      Object.assign(sessionStorage, tab.storage);
      for (const { state, fragment } of tab.entries) history.pushState(state, '', `./${fragment}`);
    },
    { entries, storage },
  );
  await page.reload();
  const cluster = new ClusterPage(page);
  for (const hash of hashes.toReversed()) {
    await expect(cluster.root).toHaveAttribute('data-hash', hash);
    if (hash !== hashes[0]) await header(page).backToRun.click();
  }
  await expect(header(page).learn).toBeVisible();
});

test('keys do not change the run behind a text slide', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await page.goto('./#calm-election?step=60&screen=present&from=lecture&unit=safety&item=4');
  await expect(page.getByRole('heading', { name: 'The election restriction' })).toBeVisible();
  await cluster.settled();
  const hash = await cluster.hash();
  for (const key of ['2', 'k', '}', '?']) await page.keyboard.press(key);
  await expect(page.getByRole('dialog')).toBeVisible();
  await cluster.settled();
  expect(await cluster.hash()).toBe(hash);
});

test('a scenario over a slide moves to the page’s own session when Present ends', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await page.goto('./#?screen=present&from=lecture&unit=safety&item=4');
  await expect(page.getByRole('heading', { name: 'The election restriction' })).toBeVisible();
  await page.keyboard.press('a');
  await cluster.button(/^Leader crash/).click();
  await expect(presenter(page).backToSlide).toBeVisible();
  await page.getByRole('button', { name: /^More/ }).click();
  await presenter(page).exit.click();
  await expect(scenarioNamed(page, 'Leader crash')).toBeVisible();
  await expect(header(page).learn).toBeVisible();
  await cluster.settled();
  await press(cluster, page, ['2', 'k']);
  expect(nodeWorkers(page), 'a worker for each running node').toHaveLength(4);
});

test('Present lists the parts of a lecture, and a slide offers its rules', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await page.goto('./#?screen=present&from=lecture&unit=safety&item=0');
  await page.getByRole('button', { name: /^More/ }).click();
  await cluster.button('4. The election restriction').click();
  await cluster.button('Why is it needed?').click();
  await cluster.button(RULE.en.title).click();
  await expect(headline(page)).toHaveText(scenesOfRule(RULE)[0].en.headline);
});

for (const key of ['Shift+F', 'Control+k']) {
  test(`${key} finds a scenario, which opens over the slide`, async ({ page }) => {
    await page.goto('./#?screen=present&from=lecture&unit=safety&item=4');
    const slide = page.getByRole('heading', { name: 'The election restriction' });
    await expect(slide).toBeVisible();
    await page.keyboard.press(key);
    await page.getByRole('dialog').locator('input').fill('clock skew');
    await page.getByRole('dialog').getByText(presetWords('lease-drift', 'en').title).first().click();
    await expect(page).toHaveURL(/#lease-drift/);
    await presenter(page).backToSlide.click();
    await expect(slide).toBeVisible();
  });
}

test('a lecturer adds a rule as a part, whose link opens it within Present', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await page.goto('./#teach');
  await teach(page).newLecture.click();
  await teach(page).addPart.click();
  await page.getByRole('searchbox').fill('stale candidate');
  await page.getByRole('dialog').getByRole('button', { name: RULE.en.title }).click();
  await teach(page).presentFromHere.click();
  await expect(cluster.button('Compare')).toBeVisible();
  const link = page.getByRole('link', { name: 'Why is this rule needed?' });
  await link.click();
  await expect(headline(page)).toHaveText(scenesOfRule(RULE)[0].en.headline);
  await page.goBack();
  await expect(link).toBeVisible();
});

test('Play stops at the question, Next plays on, and only the harm has verdicts', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.setViewportSize({ width: 390, height: 664 });
  const cluster = new ClusterPage(page);
  await cluster.open('#rule-lower-term', 'learn');
  const [, question, decision, harm] = scenesOfRule(ruleById('lower-term'));
  const verdicts = page.locator('[data-part="picture"] [data-violation]').filter({ hasText: /No violation|Violated/ });
  const next = page.getByRole('button', { name: 'Next', exact: true });
  await cluster.button('From the start').click();
  await transport(page).play.click();
  await expect(headline(page)).toHaveText(question.en.headline);
  await expect(transport(page).play).toBeVisible();
  await expect(page.getByText('2 of 4')).toBeVisible();
  await next.click();
  await expect(headline(page)).toHaveText(decision.en.headline);
  await expect(verdicts).toHaveCount(0);
  await next.dblclick();
  await expect(headline(page)).toHaveText(harm.en.headline);
  await expect(verdicts).toHaveCount(2);
  await expect(page.locator('[data-part="compared-words"]').getByText(decision.en.headline)).toBeVisible();
});

test('on a phone held sideways, a rule shows all its nodes', async ({ page }) => {
  await page.setViewportSize({ width: 750, height: 340 });
  await page.goto('./#rule-own-term-commit');
  for (const node of [1, 2, 3]) await expect(page.locator(`[data-mark="node"][data-node="${node}"]`)).toBeInViewport({ ratio: 0.9 });
});

test('closing a rule says how to return only if it holds work', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=60', 'learn');
  for (const keys of [[], ['2', 'k']]) {
    await openRule(page);
    await press(cluster, page, keys);
    await header(page).backToRun.click();
    await expect(page).toHaveURL(/#calm-election/);
    await expect(page.getByText('Back button returns to that work')).toHaveCount(keys.length === 0 ? 0 : 1);
  }
});

test('on a phone, the nodes stay in sight above the inspector', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const cluster = new ClusterPage(page);
  await cluster.open('#rule-step-down', 'learn');
  await press(cluster, page, ['ArrowLeft', '2']);
  await cluster.button(/^Details: /).click();
  await expect(page.getByRole('tabpanel')).toBeVisible();
  for (const id of [1, 2, 3]) {
    await expect(page.locator(`[data-mark="node"][data-node="${id}"] g[data-role]`)).toBeInViewport({ ratio: 0.95 });
  }
});

for (const query of ['', '?screen=present']) {
  test(`#rule-one-vote${query} does not show its first run alone while its story loads`, async ({ page }) => {
    await page.addInitScript(() => {
      const noteLoneRun = () => {
        // Until any run is open, the stage shows an empty cluster.
        if (document.body?.textContent.includes('Opening the run…')) return;
        const nodes = [...document.querySelectorAll('[data-mark="node"]')];
        if (nodes.some((node) => !node.closest('[data-compared], #first-picture'))) document.documentElement.dataset.loneRun = '';
      };
      new MutationObserver(noteLoneRun).observe(document, { childList: true, subtree: true });
    });
    await page.goto(`./#rule-one-vote${query}`);
    await expect(headline(page)).toContainText('Without this rule');
    await expect(page.locator('[data-compared] [data-mark="node"]').first()).toBeVisible();
    await expect(page.locator('html')).not.toHaveAttribute('data-lone-run');
  });
}
