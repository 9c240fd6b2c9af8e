/** What there is can be found: scenarios in chapters and by everyday words, commands, panels, and a cluster of one's own. */
import { decodeLink, presetScenario } from '#scenario';
import { ClusterPage } from './support/cluster-page.ts';
import { dialogs, header, learn, presenter, scenarioNamed, transport, unfoldOptions } from './support/controls.ts';
import { holdRequests } from './support/hold-requests.ts';
import { expect, type Page, test } from './support/test.ts';

const gallery = (page: Page) => dialogs(page).scenarios;

test('scenarios stand in chapters, are found by everyday words, and one opens with its promise in sight and at its own pace', async ({
  page,
}) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#leader-crash');
  await cluster.faster();
  await scenarioNamed(page, 'Leader crash').click();
  for (const chapter of ['Elections', 'Log replication', 'Membership changes', 'Reads']) {
    await expect(gallery(page).getByRole('region', { name: chapter })).toHaveCount(1);
  }
  await expect(gallery(page).getByRole('button', { name: /^Leader crash/ })).toHaveAttribute('aria-current', 'true');

  await page.keyboard.type('stale read');
  await expect(gallery(page).getByRole('button', { name: /^ReadIndex/ })).toBeVisible();
  await expect(gallery(page).getByRole('button', { name: /^Split vote/ })).toHaveCount(0);
  await page.keyboard.press('Escape');
  await expect(gallery(page)).toHaveCount(0);
  await expect(scenarioNamed(page, 'Leader crash')).toBeFocused();

  await page.keyboard.press('a');
  await page.keyboard.type('joint consensus');
  await page.keyboard.press('Enter');
  await expect(scenarioNamed(page, 'Joint consensus')).toHaveAttribute('title', /Two members are replaced at once/);
  await expect(page.getByText('1 s shows 20 ms')).toBeVisible();
  await cluster.settled();
  await learn(page).start.click();
  await expect(cluster.leader().first()).toBeVisible();
});

test('arrow keys walk from scenario to scenario', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open();
  await page.keyboard.press('a');
  const card = (name: RegExp) => gallery(page).getByRole('button', { name });
  await expect(card(/^Leader election/)).toBeVisible();
  await page.keyboard.press('ArrowDown');
  await expect(card(/^Leader election/)).toBeFocused();
  await page.keyboard.press('ArrowRight');
  await expect(card(/^You are the network/)).toBeFocused();
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('ArrowUp');
  await expect(card(/^You are the network/)).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(scenarioNamed(page, 'You are the network')).toBeVisible();
});

test('Learn has the search, which opens a scenario and an identifier, and Back returns to Learn', async ({ page }) => {
  await page.goto('./#learn');
  await header(page).search.click();
  await page.getByRole('combobox').fill('torn wirte');
  await page.getByRole('option', { name: /^Scenario: Torn write/ }).click();
  await expect(scenarioNamed(page, 'Torn write')).toBeVisible();
  await page.goBack();
  await expect(page.getByRole('heading', { level: 1, name: 'Raft, step by step', exact: true })).toBeVisible();
  await page.keyboard.press('Control+k');
  await page.getByRole('combobox').fill('RejectHint');
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/#log-repair\?step=169/);
  await expect(page.getByRole('button', { name: /^Scenario: Log repair/ })).toBeVisible();
});

test('the gallery finds etcd’s identifiers', async ({ page }) => {
  await new ClusterPage(page).open('#leader-crash');
  await page.keyboard.press('a');
  await gallery(page).getByRole('textbox').fill('proposeC');
  await gallery(page)
    .getByRole('region', { name: 'Other results' })
    .getByRole('button', { name: /^proposeC/ })
    .click();
  await expect(page).toHaveURL(/#inside-raftexample/);
});

test('Inside and Disk open from the view switch on the leader or the selected node, and keep a chosen node', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#inside-write?step=29&view=cluster');
  const shown = page.getByRole('combobox', { name: 'Node shown' });
  await cluster.button('Inside view').click();
  await expect(shown).toHaveValue('3');
  await shown.selectOption('2');
  await cluster.button('Disk view').click();
  await expect(page).toHaveURL(/view=disk:2/);
  await cluster.button('Cluster view').click();
  await page.keyboard.press('1');
  await cluster.button('Disk view').click();
  await expect(shown).toHaveValue('1');

  await cluster.open('#paper-figure-8');
  await expect(cluster.button('Cluster view')).toBeVisible();
  await expect(page.getByRole('button', { name: /^(Inside|Disk) view/ })).toHaveCount(0);
});

test('a new cluster runs as etcd does at one press', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open();
  await page.keyboard.press('a');
  await gallery(page)
    .getByRole('button', { name: /^New cluster/ })
    .click();
  await unfoldOptions(page);
  const form = page.locator('form');
  await form.getByRole('button', { name: 'Use etcd’s defaults' }).click();
  await expect(form.getByRole('spinbutton', { name: 'Election timeout, ms' })).toHaveValue('1000');
  await expect(form.getByRole('spinbutton', { name: 'Heartbeat interval, ms' })).toHaveValue('100');
  for (const option of ['PreVote', 'CheckQuorum']) await expect(form.getByRole('checkbox', { name: option })).toBeChecked();
  await dialogs(form).voters.fill('3');
  await form.locator('[type="submit"]').click();
  await expect(scenarioNamed(page, '3 voters')).toBeVisible();
  await cluster.settled();
  const link = await decodeLink(await cluster.share(), presetScenario);
  expect(link).toMatchObject({ value: { scenario: { cluster: { voters: 3, tick: 100_000, electionTick: 10, heartbeatTick: 1 } } } });
  await cluster.elect();
});

test('the QR code fits a projector', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const cluster = new ClusterPage(page);
  await cluster.open('#leader-crash?step=60');
  await header(page).share.click();
  await expect(page.getByRole('img', { name: /^QR code/ })).toBeInViewport({ ratio: 1 });
});

test('Present opens from its button, and stays open for another scenario', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#leader-crash?step=60');
  await header(page).present.click();
  await expect(presenter(page).slide).toBeVisible();
  // The next scenario of a lecture, without leaving.
  await page.keyboard.press('a');
  await gallery(page)
    .getByRole('button', { name: /^Split vote/ })
    .click();
  await expect(presenter(page).slide).toBeVisible();
  await expect(page).toHaveURL(/#split-vote/);
});

test('a link that is sent to a chat tells its title and has a picture, and opens the very moment', async ({ page, request }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#leader-crash?step=60');
  const hash = await cluster.hash();
  await header(page).share.click();
  await page.getByText('More options').click();
  await page.getByRole('checkbox', { name: /in chat apps$/ }).check();
  const field = dialogs(page).link;
  await expect(field).toHaveValue(/\/s\/leader-crash\.html#leader-crash\?step=60$/);
  const link = await field.inputValue();

  // As a chat reads it: without what stands after the #, and without running it.
  const told = await (await request.get(link.replace(/#.*/, ''))).text();
  expect(told).toContain('<meta property="og:title" content="Leader crash · Flotilla" />');
  const [, picture = ''] = /og:image" content="([^"]+)"/.exec(told) ?? [];
  expect((await (await request.get(new URL(picture, link).href)).body()).toString('latin1', 1, 4)).toBe('PNG');

  await page.goto(link);
  await expect(page).toHaveURL(/\/#leader-crash\?step=60$/);
  await cluster.settled();
  expect(await cluster.hash()).toBe(hash);
});

test('a scenario’s title opens it without a command, and Space then plays', async ({ page }) => {
  await new ClusterPage(page).open('#calm-election?step=60', 'learn');
  await page.keyboard.press('Control+k');
  await page.keyboard.type('leader crash');
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/#leader-crash/);
  await expect(page.locator('[data-part="stage"]')).toBeFocused();
  await page.keyboard.press('Space');
  await expect(page.getByRole('img', { name: 'Playback continues shortly' })).toBeVisible();
});

test('the search opens from a terminal, finds the manual, and states its limit', async ({ page }) => {
  await new ClusterPage(page).open('#etcd-put', 'learn');
  await page.getByRole('textbox').first().press('Control+k');
  const field = page.getByRole('dialog').getByRole('combobox');
  await field.fill('what does the dotted entry mean');
  await expect(page.getByRole('dialog').getByRole('option').first()).toHaveText(/^Manual: .*dotted/);
  await field.fill('x'.repeat(201));
  await expect(page.getByRole('dialog').getByRole('alert')).toContainText('200 characters');
});

test('after Esc, Space plays if Search was clicked, and the keyboard returns to its button', async ({ page }) => {
  await page.goto('./#calm-election?step=60');
  await header(page).search.press('Enter');
  await dialogs(page).searchField.press('Escape');
  await expect(header(page).search).toBeFocused();
  await page.locator('[data-part="sentence"] h2').click();
  await header(page).search.click();
  await dialogs(page).searchField.press('Escape');
  await page.keyboard.press('Space');
  await expect(transport(page).pause).toBeVisible();
});

test('the search shows the definition of a bold term among its first three rows', async ({ page }) => {
  await new ClusterPage(page).open();
  await page.keyboard.press('Control+k');
  const search = page.locator('[data-part="search"]');
  for (const [term, sentence] of [
    ['consensus', 'Getting several servers to agree'],
    ['Quorum', 'A group that is large enough to decide'],
    ['consistent index', 'This is the consistent index'],
  ]) {
    await search.getByRole('combobox').fill(term);
    await expect.poll(async () => (await search.getByRole('option').allInnerTexts()).slice(0, 3).join()).toContain(sentence);
  }
});

test('the search leads to the button that resets the progress, and erases nothing itself', async ({ page }) => {
  await page.goto('./#learn?chapter=restriction');
  await page.evaluate(() => localStorage.setItem('flotilla/course', '{"05-crash":2}'));
  await page.reload();
  await header(page).search.click();
  await dialogs(page).searchField.fill('how do I reset my progress');
  await page.keyboard.press('Enter');
  await expect(learn(page).resetProgress).toBeInViewport({ ratio: 1 });
  expect(await page.evaluate(() => localStorage.getItem('flotilla/course'))).toContain('05-crash');
});

test('an option that is found by the search is in sight and has the focus', async ({ page }) => {
  await new ClusterPage(page).open('#calm-election?step=60');
  for (const name of ['Client retries', 'PreVote']) {
    await header(page).search.click();
    await dialogs(page).searchField.fill(`set ${name}`);
    await page.getByRole('option', { name: `Option of a new cluster: ${name}` }).click();
    const field = page.getByRole('dialog', { name: 'New cluster' }).getByLabel(name, { exact: true });
    await expect(field).toBeFocused();
    await expect(field).toBeInViewport();
    await page.keyboard.press('Escape');
  }
});

test('the search says that it is loading until it has results', async ({ page }) => {
  const release = await holdRequests(page, /palette-results/);
  await page.goto('./#calm-election?step=60');
  await header(page).search.click();
  await page.keyboard.type('stale read');
  const loading = dialogs(page).search.getByText('Loading the index…').filter({ visible: true });
  await expect(loading).toHaveCount(1);
  release();
  await expect(page.getByRole('option', { name: /Read locally/ }).first()).toBeVisible();
  await expect(loading).toHaveCount(0);
});
