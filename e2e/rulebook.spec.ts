/** The rulebook: what the rules decided, breaking one, and finding what goes wrong without it. */
import type { Page } from 'playwright/test';
import { ClusterPage } from './support/cluster-page.ts';
import { transport } from './support/controls.ts';
import { expect, test } from './support/test.ts';

async function open(page: Page, fragment = ''): Promise<ClusterPage> {
  const cluster = new ClusterPage(page);
  await cluster.open(fragment);
  await cluster.show('rules');
  await expect(page.getByRole('heading', { name: 'Rules', exact: true })).toBeVisible();
  return cluster;
}

const rule = (page: Page, name: string) => page.getByRole('listitem', { name, exact: true });
const openRule = (page: Page, name: string) => rule(page, name).getByRole('heading').click();
const banner = (page: Page) => page.getByRole('region', { name: 'Deliberate bug:' });

async function openSearch(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Find a counterexample' }).click();
  await expect(page.getByRole('form', { name: 'Find a counterexample' })).toBeVisible();
}

/** Searches that end by themselves only much later. */
async function searchForLong(page: Page): Promise<void> {
  await openSearch(page);
  await page.getByRole('combobox', { name: 'At most', exact: true }).selectOption('10,000,000 events');
  await page.getByRole('combobox', { name: 'Time limit', exact: true }).selectOption('5 min');
  await page.getByRole('tabpanel').getByRole('button', { name: 'Search', exact: true }).click();
  await expect(page.getByRole('progressbar', { name: 'Searching' })).toBeVisible();
  await expect(page.getByText(/[1-9]\d* runs?, [\d,]+ events, [\d,]+ per second/)).toBeVisible();
}

test('a rule shows its purpose, its count and its last effect, and is found by a word', async ({ page }) => {
  const cluster = await open(page, '#split-vote?step=40');
  const vote = rule(page, 'A node votes once in a term');
  await expect(vote.getByText(/^Each node votes/)).toBeHidden();
  await openRule(page, 'A node votes once in a term');
  await expect(vote.getByText(/^Each node votes/)).toBeVisible();
  await expect(vote).toContainText('Each node votes for at most one candidate in a given term, first-come-first-served.');
  await expect(vote).toContainText('paper §5.2');
  await expect(vote).toContainText('Real-world case: CCF, and Xraft with two leaders in one term.');
  await expect(vote).toContainText(/Evaluated \d+ times up to step 40\. It took effect \d+ times?/);
  const jump = vote.getByRole('button', { name: /^Show step \d+: A node votes once in a term$/ });
  const last = Number(/\d+/.exec((await jump.getAttribute('aria-label')) ?? '')?.[0]);
  await jump.click();
  await cluster.settled();
  expect(await cluster.frame()).toBe(last);
  await expect(vote).toContainText(`up to step ${last}.`);
  await transport(page).back.click();
  await expect(vote).toContainText(`up to step ${last - 1}.`);
  await expect(vote.getByRole('button', { name: `Show step ${last}: A node votes once in a term` })).toHaveCount(0);

  const find = page.getByRole('searchbox', { name: 'Find a rule' });
  await find.fill('M35');
  await expect(page.getByRole('listitem', { name: 'CheckQuorum: step down without replies' })).toBeVisible();
  await expect(rule(page, 'A node votes once in a term')).toHaveCount(0);
  await find.fill('zzz');
  await expect(page.getByText('No rule matches “zzz”.')).toBeVisible();
});

test('a broken rule wears a banner and a chip, stays in the link, and undo mends it', async ({ page, context }) => {
  const cluster = await open(page, '#leader-crash?step=60');
  const sound = await cluster.hash();
  await expect(banner(page)).toHaveCount(0);
  await openRule(page, 'A node votes once in a term');
  await rule(page, 'A node votes once in a term').getByRole('checkbox', { name: /M06$/ }).check();
  await expect(banner(page)).toContainText('votes twice in a term');
  await cluster.settled();
  // The playhead keeps its time, by which the changed run has had more events.
  expect(await cluster.frame()).toBe(75);
  expect(await cluster.hash()).not.toBe(sound);
  await expect(page.getByRole('button', { name: 'Violated: One vote per term' })).toBeVisible();
  await expect(rule(page, 'A node votes once in a term')).toContainText(
    /The broken rule made a difference (once|\d+ times), last at step \d+\./,
  );

  const other = await context.newPage();
  const theirs = new ClusterPage(other);
  for (const layout of ['learn', 'debug'] as const) {
    await theirs.open(await cluster.share(), layout);
    await expect(banner(other)).toContainText('votes twice in a term');
  }
  expect(await theirs.hash()).toBe(await cluster.hash());

  await page.getByRole('button', { name: 'Undo', exact: true }).click();
  await expect(banner(page)).toHaveCount(0);
  await cluster.settled();
  expect(await cluster.hash()).toBe(sound);
});

test('a real bug opens from its rule, and mending the rule makes it harmless', async ({ page }) => {
  const cluster = await open(page);
  await openRule(page, 'A node votes once in a term');
  await rule(page, 'A node votes once in a term').getByRole('button', { name: 'Watch: Double vote' }).click();
  await expect(banner(page)).toContainText('votes twice in a term');
  await cluster.settled();
  await (await cluster.menu('time')).getByRole('combobox', { name: 'Kind of step' }).selectOption({ label: 'violation' });
  await cluster.button('Next violation').click();
  await expect(page.getByRole('button', { name: /^Violated: One vote per term/ })).toBeVisible();
  await page.getByRole('button', { name: 'Restore all rules' }).click();
  await expect(banner(page)).toHaveCount(0);
  await expect(page.getByRole('button', { name: /^No violation/ })).toBeVisible();
});

test('an easy mutant is found, made small and opened one step before it shows', async ({ page }) => {
  const cluster = await open(page);
  await openSearch(page);
  await page.getByRole('form').getByLabel('Rules').selectOption({ label: 'A node votes once in a term: votes twice in a term' });
  await page.getByRole('tabpanel').getByRole('button', { name: 'Search', exact: true }).click();
  await expect(page.getByText(/^Found after \d+ runs? and [\d,]+ events\./)).toBeVisible({ timeout: 60_000 });
  await expect(page.getByText(/Shrunk to .+, \d+ steps\./)).toBeVisible();
  await expect(page.getByText(/^Next: “.+” will be violated\./)).toBeVisible();
  await expect(banner(page)).toContainText('votes twice in a term');
  await cluster.settled();
  await expect(page.getByRole('button', { name: /^No violation/ })).toBeVisible();
  const before = await cluster.frame();
  await page.getByRole('button', { name: 'Step forward', exact: true }).click();
  await expect(page.getByRole('button', { name: /^Violated: / })).toBeVisible();
  expect(await cluster.frame()).toBe(before + 1);
  await transport(page).back.click();
  await cluster.button('Reopen').click();
  await cluster.settled();
  expect(await cluster.frame()).toBe(before);
});

test('the page plays and answers while a search is running, and cancelling it is at once', async ({ page }) => {
  const cluster = await open(page);
  await cluster.faster();
  await searchForLong(page);
  await transport(page).play.click();
  await expect(transport(page).pause).toBeVisible();
  await expect(cluster.leader().first()).toBeVisible();
  const shown = await cluster.frame();
  await expect.poll(() => cluster.frame()).toBeGreaterThan(shown + 10);
  await expect(page.getByRole('progressbar', { name: 'Searching' })).toBeVisible();
  await cluster.show('cluster');
  await cluster.show('rules');
  await expect(page.getByRole('progressbar', { name: 'Searching' })).toBeVisible();
  await transport(page).pause.click();
  await cluster.settled();
  const pictures = await page.getByRole('button', { name: 'Cancel', exact: true }).evaluate(async (button: HTMLElement) => {
    button.click();
    for (let drawn = 0; ; drawn += 1) {
      if (document.body.textContent?.includes('Cancelled.')) return drawn;
      await new Promise(requestAnimationFrame);
    }
  });
  expect(pictures).toBeLessThanOrEqual(3);
  await expect(page.getByRole('progressbar', { name: 'Searching' })).toHaveCount(0);
});

test('what is not found is said plainly, with how much was tried', { tag: '@long' }, async ({ page }) => {
  await open(page);
  await openSearch(page);
  await page.getByRole('combobox', { name: 'Search for' }).selectOption('a stale read');
  await page.getByRole('combobox', { name: 'At most', exact: true }).selectOption('100,000 events');
  await page.getByRole('combobox', { name: 'Time limit', exact: true }).selectOption('10 s');
  await page.getByRole('tabpanel').getByRole('button', { name: 'Search', exact: true }).click();
  await expect(page.getByText(/^Not found in [\d,]+ events \(\d+ runs\)\. This is not a proof that none exists\./)).toBeVisible({
    timeout: 30_000,
  });
  await page.getByRole('combobox', { name: 'Method', exact: true }).selectOption('exhaustive, up to a bound');
  await page.getByRole('combobox', { name: 'Messages in flight', exact: true }).selectOption('1');
  await page.getByRole('tabpanel').getByRole('button', { name: 'Search', exact: true }).click();
  await expect(
    page.getByText(
      /^No run with up to 2 election timeouts, 1 request, 0 crashes and 1 message in flight at once violates a property: [\d,]+ states explored\./,
    ),
  ).toBeVisible({
    timeout: 30_000,
  });
  // So many that each core has its share.
  await page.getByRole('combobox', { name: 'Messages in flight', exact: true }).selectOption('3');
  await page.getByRole('combobox', { name: 'Crashes', exact: true }).selectOption('1');
  await page.getByRole('combobox', { name: 'At most', exact: true }).selectOption('100,000 states');
  await page.getByRole('tabpanel').getByRole('button', { name: 'Search', exact: true }).click();
  await expect(page.getByText(/^No violation in 100,000 states\. The limit was reached/)).toBeVisible({ timeout: 30_000 });
});
