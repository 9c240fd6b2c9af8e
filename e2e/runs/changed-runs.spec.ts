/** A run that the user has changed: on a slide, in a challenge, and under another rule. */
import { readScenarioFile, runScenarioFile } from '#scenario';
import { sampleSize } from '#testkit/sample';
import { ClusterPage } from '../support/cluster-page.ts';
import { header, presenter } from '../support/controls.ts';
import { momentOf } from '../support/moments.ts';
import { expect, test } from '../support/test.ts';

const LECTURE = '#?screen=present&from=lecture&unit=elections&item=7';
const crashed = (page) => page.locator('[data-mark="node"][data-node="2"][data-role="down"]');

async function press(cluster, ...keys) {
  for (const key of keys) {
    await cluster.page.keyboard.press(key);
    await cluster.settled();
  }
}

async function openSlide(page, address) {
  const cluster = new ClusterPage(page);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(`./${address}`);
  await expect(page.locator(address.startsWith('#?') ? '[data-stop]' : '[data-narrates]')).toBeVisible();
  await cluster.settled();
  return cluster;
}

async function reload(cluster) {
  const hash = await cluster.hash();
  await expect(cluster.page).toHaveURL(new RegExp(`#v1/.*step=${await cluster.frame()}\\b`));
  await cluster.page.reload();
  await expect(cluster.root).toHaveAttribute('data-hash', hash);
  await expect(presenter(cluster.page).backToSlide).toBeVisible();
}

test('a changed slide of a lecture is shared as shown, after Undo and a reload', async ({ page, browser }) => {
  const cluster = await openSlide(page, LECTURE);
  await press(cluster, '2', 'k', 'Shift+M', '3', 't');
  const beforeDrop = await cluster.hash();
  await press(cluster, 'j', 'd');
  await expect(cluster.root).not.toHaveAttribute('data-hash', beforeDrop);
  await cluster.button('Undo').click();
  await expect(cluster.root).toHaveAttribute('data-hash', beforeDrop);
  await reload(cluster);
  await page.keyboard.press('Escape');
  await expect(page.locator('#transport')).toBeVisible();
  const link = await cluster.share();

  const fresh = new ClusterPage(await (await browser.newContext()).newPage());
  await fresh.open(link, 'remembered');
  await expect(fresh.root).toHaveAttribute('data-hash', beforeDrop);
  await expect(crashed(fresh.page)).toBeVisible();
});

test.describe('after a reload, a changed scenario in Present', () => {
  async function changeAndReload(page) {
    const cluster = await openSlide(page, '#log-replication?screen=present');
    const first = await cluster.hash();
    await page.keyboard.press('ArrowRight');
    await expect(cluster.root).not.toHaveAttribute('data-hash', first);
    const slide = await cluster.hash();
    await press(cluster, '2', 'k');
    await reload(cluster);
    return { cluster, slide };
  }

  for (const key of ['r', 'Control+z']) {
    test(`returns to its scene with ${key}`, async ({ page }) => {
      const { cluster, slide } = await changeAndReload(page);
      await page.keyboard.press(key);
      await expect(cluster.root).toHaveAttribute('data-hash', slide);
      await expect(presenter(cluster.page).backToSlide).toBeHidden();
    });
  }

  test('has all its scenes', async ({ page }) => {
    await changeAndReload(page);
    await page.keyboard.press('End');
    await expect(presenter(page).slide).toContainText('Scene 6/6');
  });
});

test('Undo and Redo in a challenge take a command back and give it again', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await page.goto('./#?lesson=challenges/25-figure-8-by-hand');
  await expect(cluster.button('Deliver all')).toBeVisible();
  await expect(cluster.node(5)).toBeVisible();
  await press(cluster, '5');
  const start = await cluster.hash();
  for (let round = 0; round < sampleSize(3, 2); round += 1) {
    await page.keyboard.press('t');
    await expect(cluster.root).not.toHaveAttribute('data-hash', start);
    await cluster.settled();
    const changed = await cluster.hash();
    for (const [key, hash] of [
      ['Control+z', start],
      ['Control+Shift+z', changed],
      ['Control+z', start],
    ]) {
      await page.keyboard.press(key);
      await expect(cluster.root).toHaveAttribute('data-hash', hash);
    }
  }
});

test('restoring a rule keeps the later commands, and names the one that it cannot repeat', async ({ page }) => {
  const steps = [
    'manual on',
    'timeout 3',
    'deliver-all',
    'put x = 1 at 3',
    'deliver MsgApp 3 -> 1',
    'drop-all',
    'crash 3',
    'timeout 2',
    'deliver MsgVote 2 -> 1',
    'deliver MsgVoteResp 1 -> 2',
    'drop MsgApp 2 -> 1',
    'restart 3',
  ];
  const read = readScenarioFile(`scenario: Outdated\ncluster:\n  voters: 3\n  brokenRules: M04\nsteps:\n  ${steps.join('\n  ')}\n`);
  const { scenario, frames } = runScenarioFile(read.file);
  const cluster = new ClusterPage(page);
  await cluster.open(await momentOf(scenario, ({ number }) => number === frames.length - 1));
  await cluster.show('rules');
  await page.getByRole('checkbox', { name: /M04/ }).uncheck();
  await expect(page.getByRole('alert')).toContainText('Not repeated: “Drop AppendEntries 2 → 1” (no such message is in flight).');
  await expect(cluster.node(3)).not.toHaveAttribute('data-role', 'down');
});

test('a value with a tab is refused by name, and stays in its field', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#raftexample?step=30', 'learn');
  const line = page.getByRole('textbox', { name: 'curl command' });
  const typed = "curl -L http://127.0.0.1:12380/k -XPUT -d 'a\tb'";
  await line.fill(typed);
  await line.press('Enter');
  await expect(page.getByRole('alert')).toContainText('The command contains a tab (U+0009)');
  await expect(line).toHaveValue(typed);
});

for (const [name, keys] of [
  ['before its start', ['Home', 'ArrowRight']],
  ['after its start', ['ArrowRight', 'ArrowRight']],
  ['after Undo has left its run', ['Control+z', 'ArrowRight']],
])
  test(`a challenge without commands shares the step shown, ${name}`, async ({ page, browser }) => {
    const cluster = new ClusterPage(page);
    await page.goto('./#?lesson=challenges/06-standstill');
    await expect(cluster.root).toHaveAttribute('data-frame', '36');
    await press(cluster, ...keys);
    await expect(cluster.root).not.toHaveAttribute('data-frame', '36');
    await header(page).share.click();
    const field = page.getByRole('dialog').getByRole('textbox').first();
    await expect(field).toHaveValue(/step=\d/);
    const link = await field.inputValue();
    const other = new ClusterPage(await browser.newPage());
    await other.page.goto(link);
    if (link.includes('lesson=')) await expect(other.page.getByText('No node is the leader').first()).toBeVisible();
    await other.settled();
    expect(await other.hash()).toBe(await cluster.hash());
    await other.page.close();
  });
