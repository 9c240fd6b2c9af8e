/** Every view reads the same description of a step, and the step buttons stop at the idea. */
import { ClusterPage } from './support/cluster-page.ts';
import { expect, type Page, test } from './support/test.ts';

const narration = (page: Page) => page.locator('[data-part="sentence"]');
const headline = (page: Page) => narration(page).getByRole('heading');

async function open(page: Page, fragment: string): Promise<ClusterPage> {
  const cluster = new ClusterPage(page);
  await cluster.open(fragment, 'learn');
  return cluster;
}

async function step(cluster: ClusterPage): Promise<void> {
  const from = await cluster.frame();
  await cluster.page.keyboard.press('ArrowRight');
  await expect.poll(() => cluster.frame()).toBeGreaterThan(from);
}

test('Text, Events and Why have the headline of the stage', async ({ page }) => {
  for (const tab of ['text', 'events', 'why']) {
    await page.goto(`./?layout=learn&tab=${tab}#read-index?step=87`);
    await expect(headline(page)).toHaveText('Node 1 appends x=2.');
    await expect(page.getByRole('tabpanel')).toContainText('Node 1 appends x=2.');
  }
});

test('after each step by hand, the live region has the text that is shown', async ({ page }) => {
  const cluster = await open(page, '#calm-election?step=5');
  while ((await cluster.frame()) < 17) {
    await step(cluster);
    const shown = await narration(page).locator('h2, h2 ~ p > span:first-child').allTextContents();
    // A scene's name gets a full stop.
    await expect(narration(page).getByRole('status')).toHaveText(shown.map((line) => line.replace(/\w$/, '$&.')).join(' '));
  }
  await expect(narration(page).getByRole('status')).toContainText('Node 3 wins the election');
});

test('a message or a node that a key selects is spoken', async ({ page }) => {
  await open(page, '#calm-election?step=7');
  await page.keyboard.press('j');
  await expect(page.locator('[data-part="selection"]')).toContainText('RequestVote');
  await page.keyboard.press('3');
  await expect(page.locator('[data-part="selection"]')).toContainText('Node 3, candidate');
});

test('a slide of text is spoken', async ({ page }) => {
  await page.goto('./#?screen=present&from=lecture&unit=lecture-1&item=1');
  const text = await page.locator('[data-spoken]').innerText();
  await expect(page.getByRole('status').filter({ hasText: text })).toHaveCount(1);
});

test('the next slide is spoken outside Present', async ({ page }) => {
  await page.goto('./#lecture?unit=elections&item=0');
  await page.getByRole('button', { name: 'Next', exact: true }).click();
  await expect(page).toHaveURL(/item=1/);
  const text = await page.locator('[data-spoken]').innerText();
  await expect(page.getByRole('status').filter({ hasText: text })).toHaveCount(1);
});

test('→ stops at a scene that lies between two key events', async ({ page }) => {
  await step(await open(page, '#split-vote?step=10'));
  await expect(headline(page)).toHaveText('The vote is split');
});

test('in free play, → shows one idle round and then goes to the key event that lies ahead', async ({ page }) => {
  const cluster = await open(page, '#lease-read?step=54');
  const leader = await cluster.leaderId();
  await cluster.stayPaused();
  for (const id of [1, 2, 3].filter((each) => each !== leader)) {
    await page.keyboard.press(`${id}`);
    await page.keyboard.press('k');
    await expect(headline(page)).toHaveText(`Node ${id} crashes.`);
  }
  await step(cluster);
  await expect(headline(page)).toContainText('heartbeats');
  await step(cluster);
  await expect(headline(page)).toHaveText(`Node ${leader} steps down.`);
  await expect(narration(page)).toContainText(/Since step \d+: \d+ ms, with only heartbeats/);
});

test('Read returns the value that was written', async ({ page }) => {
  const cluster = await open(page, '#read-index?step=55');
  await cluster.choose('client', 'Read the value');
  await expect(page.getByRole('img', { name: /get x: waits for a majority/ })).toBeVisible();
  await expect(page.getByRole('img', { name: /get x → 1/ })).toBeVisible();
});

test('the rows stay in place when a request appears above one', async ({ page }) => {
  const cluster = await open(page, '#paper-figure-7?step=21');
  const places = () => page.getByRole('rowheader').evaluateAll((rows) => rows.map((row) => row.getBoundingClientRect().top));
  await step(cluster);
  const [before, seen] = [await places(), new Set()];
  for (let presses = 0; presses < 5; presses += 1) {
    await step(cluster);
    seen.add(await page.locator('[data-check]').count());
    expect(await places()).toEqual(before);
  }
  expect(seen).toEqual(new Set([0, 1]));
});
