/** A button does what its key does, and refuses or waits only with a reason. */

import { readFileSync } from 'node:fs';
import { decodeLink, encodeLink, presetScenario } from '#scenario';
import { LIMITS } from '#sim';
import { COURSE_WORDS, EN, EXPORT_WORDS } from '#view/text';
import { expectCommands } from '../support/challenge.ts';
import { ClusterPage } from '../support/cluster-page.ts';
import { dialogs, learn, scenarioNamed } from '../support/controls.ts';
import { letFall } from '../support/handing.ts';
import { pressAsScreenReader } from '../support/screen-reader.ts';
import { expect, type Page, test } from '../support/test.ts';

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' });

for (const [place, query] of [
  ['the laboratory', '?layout=learn'],
  ['an embed', '?embed=1'],
]) {
  test(`in ${place}, Step and Back go through the Ready loop as the arrow keys do`, async ({ page }) => {
    await page.goto(`./${query}#inside-write`);
    const steps = page.getByRole('region', { name: 'Steps inside the node' });
    const button = (name: string) => page.getByRole('button', { name, exact: true });
    await expect(steps).toContainText('Step 1 of 13');
    await page.keyboard.press('ArrowRight');
    await expect(steps).toContainText('Step 2 of 13');
    await button(EN.screen.transport.previous).click();
    await expect(steps).toContainText('Step 1 of 13');
    await button(EN.screen.transport.next).click();
    await expect(steps).toContainText('Step 2 of 13');
  });
}

test('on a small projector, Next shows the log on disk when the leader persists the entry', async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  const cluster = new ClusterPage(page);
  await page.goto('./#inside-write');
  await cluster.settled();
  await page.keyboard.press('p');
  await cluster.button(/^Next scene \(/).click();
  await expect(page.getByText('The leader persists the entry', { exact: true })).toBeVisible();
  await cluster.settled();
  const picture = page.getByRole('group', { name: '3 · leader · term 1' });
  // The slide is scaled, so the ratio of a whole label can be rounded to just below 1.
  for (const label of ['On disk', 'Node loop: this Ready'])
    await expect(picture.getByText(label, { exact: true })).toBeInViewport({ ratio: 0.99 });
});

/** Opens "Lose the quorum", and crashes these nodes by their keys. */
async function crashInChallenge(page: Page, choose: (leader: number, followers: number[]) => number[]): Promise<ClusterPage> {
  await page.goto('./#?lesson=challenges/06-standstill');
  const cluster = new ClusterPage(page);
  await learn(page).hint.waitFor();
  await cluster.settled();
  const leader = await cluster.leaderId();
  const followers = [1, 2, 3, 4, 5].filter((node) => node !== leader);
  for (const [position, node] of choose(leader, followers).entries()) {
    await page.keyboard.press(`${node}`);
    await page.keyboard.press('k');
    await expectCommands(page, position + 1);
  }
  return cluster;
}

for (const name of [EN.views.skipToOutcome, COURSE_WORDS.en.course.skipWait]) {
  test(`while a challenge is holding its goal, “${name}” goes to the verdict, and shows no outcomes`, async ({ page }) => {
    const cluster = await crashInChallenge(page, (leader, [first, second]) => [first, second, leader]);
    await cluster.button(name).click();
    await expect(learn(page).lesson).toContainText('Solved.');
    await expect(page.getByRole('button', { name: EN.views.skipToOutcome, disabled: false })).toHaveCount(0);
    await expect(page.locator('[data-part="side"]')).toBeHidden();
  });
}

test('the skip ends where the goal stops holding', async ({ page }) => {
  const cluster = await crashInChallenge(page, (leader) => [leader]);
  await page.keyboard.press('u');
  await expect(learn(page).lesson).toContainText('Not met: No node is the leader');
  await cluster.settled();
  await expect(cluster.leader()).toBeVisible();
  await expect(page.getByRole('button', { name: EN.views.skipToOutcome, disabled: false })).toHaveCount(0);
});

test('in a challenge, Ctrl+Z and Undo both take back a new start, and the commands from before a reload', async ({ page }) => {
  const cluster = await crashInChallenge(page, (_leader, [first, second]) => [first, second]);
  const button = (name: string) => learn(page).lesson.getByRole('button', { name, exact: true });
  for (const undo of [() => button('Undo').click(), () => page.keyboard.press('Control+z')]) {
    await button(COURSE_WORDS.en.course.restart).click();
    await expectCommands(page, 0);
    await expect(button('Undo')).toBeEnabled();
    await undo();
    await expectCommands(page, 2);
  }
  await cluster.settled();
  await expect(page).toHaveURL(new RegExp(`#v1/.*step=${await cluster.frame()}\\b`));
  await page.reload();
  await expectCommands(page, 2);
  for (const left of [1, 0]) {
    await page.keyboard.press('Control+z');
    await expectCommands(page, left);
  }
  await expect(button('Undo')).toBeDisabled();
});

test('a challenge does not advise commands that it forbids', async ({ page }) => {
  await crashInChallenge(page, (leader, followers) => [...followers, leader]);
  await page.keyboard.press('.');
  await expect(page.locator('[data-code="quiet"]')).toHaveText('The cluster is idle.');
});

test('after Back to the run just left, Undo takes back its command; Forward returns to the other run', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=80', 'learn');
  await page.keyboard.press('ArrowLeft');
  await page.locator('[data-act="write"]').click();
  await expect(page).toHaveURL(/#v1\//);
  const step = await cluster.frame();
  await cluster.follow('#split-vote?step=20');
  await page.goBack();
  await expect(cluster.button('Undo')).toBeEnabled();
  await page.goForward();
  await expect(page).toHaveURL(/#split-vote/);
  await expect(cluster.button('Undo')).toBeDisabled();
  await page.goBack();
  await expect.poll(() => cluster.frame()).toBe(step);
  await page.keyboard.press('Control+z');
  await expect(page).toHaveURL(/#calm-election/);
});

test('in Present, Ctrl+Z does nothing while Undo is disabled', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=80', 'learn');
  await cluster.follow('#leader-crash?step=60');
  await page.keyboard.press('p');
  await expect(page.getByRole('button', { name: 'Undo', exact: true })).toBeDisabled();
  await cluster.settled();
  const hash = await cluster.hash();
  await page.keyboard.press('Control+z');
  await cluster.settled();
  expect(await cluster.hash()).toBe(hash);
});

test('Skip to the outcome is offered while the run has commands of the user, also after a reload', async ({ page }) => {
  const cluster = new ClusterPage(page);
  const skip = page.getByRole('button', { name: EN.views.skipToOutcome });
  await cluster.open('#calm-election?step=80', 'learn');
  await expect(skip).toBeHidden();
  await page.locator('[data-act="write"]').click();
  await expect(page).toHaveURL(/#v1\//);
  await page.reload();
  await expect(skip).toBeVisible();
});

test('a screen reader’s press on Draw a partition opens the groups, as Enter does', async ({ page }) => {
  await new ClusterPage(page).open('#calm-election?step=58', 'learn');
  await pressAsScreenReader(page.locator('[data-menu="partition"]'));
  await pressAsScreenReader(page.getByRole('button', { name: EN.layout.menus.draw }));
  await expect(page.getByRole('group', { name: EN.layout.tabs.groups })).toBeFocused();
});

test('Split refuses a key outside its region, until the key is corrected', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await page.goto('./?tab=regions#two-regions?step=60&region=2');
  const field = page.getByRole('textbox', { name: 'Split region 2 at key' });
  const refusal = page.getByRole('alert').filter({ hasText: 'region 2' });
  await field.fill('c');
  const hash = await cluster.hash();
  await field.press('Enter');
  await expect(refusal).toHaveText('“c” is outside region 2. Choose a key that sorts after “m”.');
  await expect(field).toHaveValue('c');
  expect(await cluster.hash()).toBe(hash);
  await field.fill('S');
  await field.press('Enter');
  await expect(refusal).toContainText('Uppercase letters sort before all lowercase letters.');
  await field.fill('s');
  await expect(refusal).toBeHidden();
  await field.press('Enter');
  await expect(page).toHaveURL(/#v1\//);
});

test('on a phone, the whole refusal of Split is in view, together with the key', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('./?tab=regions#two-regions?step=60&region=2');
  const field = page.getByRole('textbox', { name: 'Split region 2 at key' });
  await field.fill('S');
  await field.press('Enter');
  // Scrolling goes by whole pixels, so a fraction of one may stay hidden.
  await expect(page.getByRole('alert').filter({ hasText: 'region 2' })).toBeInViewport({ ratio: 0.98 });
  await expect(field).toBeInViewport({ ratio: 1 });
});

test('Split names the limit on regions, and gives no command', async ({ page }) => {
  const cluster = new ClusterPage(page);
  const twoRegions = presetScenario('two-regions');
  const [first] = twoRegions.cluster.regions;
  const further = Array.from({ length: LIMITS.regions - 1 }, (_, i) => ({ ...first, from: `k${i + 10}` }));
  const scenario = { ...twoRegions, name: 'Full', cluster: { ...twoRegions.cluster, regions: [first, ...further] }, acts: [] };
  await page.goto(`./?tab=regions#${await encodeLink({ scenario, step: 2_000 }, presetScenario)}`);
  await cluster.settled();
  const hash = await cluster.hash();
  await page.getByRole('textbox', { name: /^Split region/ }).fill('c');
  await page.getByRole('button', { name: 'Split', exact: true }).click();
  await expect(page.getByRole('alert').filter({ hasText: 'regions' })).toHaveText('A run can create at most 64 regions.');
  expect(await cluster.hash()).toBe(hash);
});

test('a double click on Split gives one command, and a further Enter none', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await page.goto('./?tab=regions#two-regions?step=60&region=2');
  const field = page.getByRole('textbox', { name: /^Split region/ });
  await field.fill('s');
  await page.getByRole('button', { name: 'Split', exact: true }).dblclick();
  await expect(page).toHaveURL(/#v1\//);
  await expect(field).toHaveValue('');
  await field.press('Enter');
  await cluster.button('Pause').click();
  await cluster.settled();
  const { acts } = (await decodeLink(new URL(page.url()).hash, presetScenario)).value.scenario;
  expect(acts.filter(({ command }) => command.type === 'split')).toHaveLength(1);
});

test('on a screen without a run, ? opens Help, and the search opens a challenge', async ({ page }) => {
  await page.goto('./#learn');
  await page.getByRole('heading', { level: 1 }).waitFor();
  await page.keyboard.press('?');
  await expect(page.getByRole('dialog')).toContainText(EN.keys.note);
  await page.keyboard.press('Escape');
  await page.keyboard.press('Control+k');
  await dialogs(page).searchField.fill('Survive two crashes');
  await page.keyboard.press('Enter');
  await expect(learn(page).lesson).toContainText('Survive two crashes');
});

test('a new cluster with the paper’s algorithm has snapshots, with or without an interval', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open();
  for (const interval of [5, 0]) {
    await page.keyboard.press('a');
    await dialogs(page)
      .scenarios.getByRole('button', { name: /^New cluster/ })
      .click();
    const form = page.locator('form');
    await form.getByRole('combobox', { name: EN.screen.cluster.algorithm }).selectOption('paper');
    await form.getByText(EN.newCluster.more).click();
    await form.getByRole('spinbutton', { name: EN.newCluster.snapshotEvery }).fill(`${interval}`);
    const before = page.url();
    await form.locator('[type="submit"]').click();
    await expect(page).not.toHaveURL(before);
    await cluster.settled();
    const setup = (await decodeLink(new URL(page.url()).hash, presetScenario)).value.scenario.cluster;
    expect([setup.algorithm, setup.snapshots, setup.snapshotEvery]).toEqual(['paper', true, interval]);
  }
});

test('long logs are drawn once for their export, and their PNG is refused before that', { tag: '@long' }, async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 641 });
  const cluster = new ClusterPage(page);
  await cluster.open();
  await letFall(page, 'steady.raft', 'scenario: Steady\ncluster:\n  voters: 3\nsteps:\n  when agreed: write-every 10ms\n  wait 10500ms\n');
  await expect(scenarioNamed(page, 'Steady')).toBeVisible({ timeout: 60_000 });
  await cluster.settled();
  await page.keyboard.press('End');
  await cluster.openExport();
  const dialog = dialogs(page).export;
  // Records what the dialog says each time that the logs are put into the page to be drawn.
  const drawings = await dialog.evaluateHandle((element: HTMLElement) => {
    const texts: string[] = [];
    const isLogs = (node: Node) => node instanceof HTMLElement && node.matches('section[inert]');
    const record = (changes: MutationRecord[]) =>
      changes.some(({ addedNodes }) => [...addedNodes].some(isLogs)) && texts.push(element.innerText);
    new MutationObserver(record).observe(document.body, { childList: true });
    return texts;
  });
  await dialogs(dialog).imageOf.selectOption('Complete logs');
  await expect(cluster.button('Download PNG')).toBeDisabled();
  await expect(dialog.getByText(EXPORT_WORDS.en.exports.picture.noPreview)).toBeVisible();
  expect(await drawings.jsonValue()).toEqual([]);
  const downloading = page.waitForEvent('download', { timeout: 60_000 });
  await cluster.button('Download SVG').click();
  expect(readFileSync(await (await downloading).path(), 'utf8')).toContain('>Logs, step');
  await expect(dialog.getByText(/^Saved /)).toBeInViewport({ ratio: 1 });
  const [text, ...later] = await drawings.jsonValue();
  expect(later).toEqual([]);
  for (const sentence of [EXPORT_WORDS.en.exports.picture.drawing, EXPORT_WORDS.en.exports.picture.tooLarge])
    expect(text).toContain(sentence);
});

test('after an append with an unknown result, Responses repeats the run with retries', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=60');
  await cluster.pause();
  await page.keyboard.press('ArrowRight');
  await cluster.choose('client', 'Append a letter');
  await cluster.button('Crash the leader').click();
  await page.keyboard.press('u');
  await cluster.settled();
  await cluster.show('client');
  await cluster.button('Repeat this run with a client that retries').click();
  await expect(page.getByText('waiting …')).toBeVisible();
  await page.keyboard.press('u');
  await expect(page.getByText(/^after [\d.]+ ms: done.*attempt 2 of 4/)).toBeVisible();
});
