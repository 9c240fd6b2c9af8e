/** The laboratory's main job, with real workers and databases. Manual mode makes each step independent of the machine's speed. */
import { decodeLink, presetScenario, runScenario } from '#scenario';
import { ClusterPage } from '../support/cluster-page.ts';
import { expect, test } from '../support/test.ts';
import { nodeWorkers } from '../support/workers.ts';

const databasesOf = (page) => page.evaluate(async () => (await indexedDB.databases()).map(({ name }) => name));
const placeOf = async (cluster) => ({ frame: await cluster.frame(), hash: await cluster.hash() });

test('a cluster elects, writes, loses a message and is partitioned; a reload and a link show the same run', async ({ page, browser }) => {
  const failedRequests: string[] = [];
  page.on('response', (response) => response.status() >= 400 && failedRequests.push(response.url()));
  const cluster = new ClusterPage(page);
  const cellsAt = (index) => page.locator(`[data-part="logs"] [data-state][data-index="${index}"]`);
  const committedAt = (index) => cellsAt(index).and(page.locator('[data-committed="true"]'));
  const command = async (give) => {
    const before = await cluster.hash();
    await give();
    await expect(cluster.root).not.toHaveAttribute('data-hash', before);
    await cluster.settled();
  };
  const click = (name) => command(() => cluster.button(name).first().click());
  const press = (...keys) =>
    command(async () => {
      for (const key of keys) await page.keyboard.press(key);
    });

  await test.step('five workers, each with a database, elect one leader', async () => {
    await cluster.open('', 'learn');
    await cluster.elect();
    await expect(cluster.leader()).toHaveCount(1);
    await expect.poll(() => nodeWorkers(page).length).toBe(5);
    await expect.poll(async () => (await databasesOf(page)).filter((name) => name.startsWith('flotilla/'))).toHaveLength(5);
    await click('Manual');
    await click(/^Deliver all/);
    await expect(committedAt(1)).toHaveCount(5);
  });
  const oldLeader = await cluster.leaderId();
  const newLeader = (oldLeader % 5) + 1;

  await test.step('a write is committed, although one of its messages is dropped', async () => {
    await click(/^Write/);
    await expect(page.locator('[data-status="offered"]')).toHaveCount(4);
    await press('Shift+J', 'd');
    await expect(cellsAt(2)).toHaveCount(1);
    await expect(page.locator('[data-status="offered"]')).toHaveCount(3);
    await click('Deliver all');
    await expect(committedAt(2)).toHaveCount(5);
  });

  await test.step('an isolated leader commits nothing, and the others replace it', async () => {
    await command(() => cluster.choose('faults', 'Isolate the leader'));
    await click(/^Write/);
    await press(`${newLeader}`, 't');
    await click(/^Deliver all/);
    await expect(cluster.node(oldLeader)).toHaveAccessibleName(/leader, term 1/);
    await expect(cluster.node(newLeader)).toHaveAccessibleName(/leader, term 2/);
    await expect(cellsAt(3)).toHaveCount(5);
    await expect(committedAt(3)).toHaveCount(4);
  });

  await test.step('a reload returns to the same step, and the run continues from the databases', async () => {
    await press(',');
    const before = [await placeOf(cluster), await cluster.head()];
    await page.reload();
    await cluster.settled();
    expect([await placeOf(cluster), await cluster.head()]).toEqual(before);
    await expect.poll(() => nodeWorkers(page).length).toBe(5);
    await expect(page.getByText('rebuilt from the run')).toHaveCount(0);
    await press('End');
    await click('Heal');
    await press(`${newLeader}`, 't');
    await click(/^Deliver all/);
    await expect(cluster.node(oldLeader)).toHaveAccessibleName(/follower, term 2/);
    await expect(committedAt(3)).toHaveCount(5);
  });

  await test.step('the link shows the same step in a new profile, which stores nothing, and in Node', async () => {
    const [place, link] = [await placeOf(cluster), await cluster.share()];
    const other = new ClusterPage(await (await browser.newContext()).newPage());
    await other.open(link, 'learn');
    expect(await placeOf(other)).toEqual(place);
    expect([other.page.workers(), await databasesOf(other.page)]).toEqual([[], []]);
    const { scenario, step } = decodeLink(link, presetScenario).value;
    const { last } = runScenario(scenario, step);
    expect({ frame: last.number, hash: last.hash.toString(16) }).toEqual(place);
    expect(last.violations).toEqual([]);
  });
  expect(failedRequests).toEqual([]);
});
