import { ClusterPage } from '../support/cluster-page.ts';
import { transport } from '../support/controls.ts';
import { expect, test } from '../support/test.ts';
import { nodeWorkers } from '../support/workers.ts';

/** Bytes of every page of every file in the databases whose names end in `/node`. */
async function pagesOf(cluster: ClusterPage, node: number): Promise<number[]> {
  return cluster.page.evaluate(async (id) => {
    const names = (await indexedDB.databases()).map((found) => found.name ?? '').filter((name) => name.endsWith(`/${id}`));
    const name = names[0];
    if (names.length !== 1 || name === undefined) throw new Error(`databases of node ${id}: ${names.join(', ')}`);
    const wait = <T>(request: IDBRequest<T>) =>
      new Promise<T>((resolve, reject) => {
        request.onsuccess = () => resolve(request.result);
        request.onerror = () => reject(request.error);
      });
    const database = await wait(indexedDB.open(name));
    const found: number[] = [];
    const collect = (value: unknown): void => {
      if (value instanceof Uint8Array) for (const byte of value) found.push(byte);
      else if (value instanceof ArrayBuffer) collect(new Uint8Array(value));
      else if (typeof value === 'object' && value !== null) for (const part of Object.values(value)) collect(part);
    };
    for (const store of database.objectStoreNames) collect(await wait(database.transaction(store).objectStore(store).getAll()));
    database.close();
    return found;
  }, node);
}

function holds(bytes: readonly number[], text: string): boolean {
  return Buffer.from(bytes).includes(Buffer.from(text));
}

test('every node is a worker of its own over a database of its own, and a restart reads its log from that database', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open();
  await cluster.elect();
  await expect.poll(() => nodeWorkers(page).length).toBe(5);
  const databases = await page.evaluate(async () => (await indexedDB.databases()).map(({ name }) => name ?? ''));
  expect(databases.filter((name) => name.startsWith('flotilla/'))).toHaveLength(5);

  await cluster.show('client');
  await page.getByRole('textbox', { name: 'Key', exact: true }).fill('lighthouse');
  await page.getByRole('textbox', { name: 'Value', exact: true }).fill('amber');
  await cluster.button('Send').click();
  await page.keyboard.press('Escape');
  await transport(page).play.click();
  await expect(page.getByText(/^after .*: done/).first()).toBeVisible();
  await cluster.pause();

  const leader = await cluster.leaderId();
  expect(holds(await pagesOf(cluster, leader), '"lighthouse","amber"')).toBe(true);

  await cluster.node(leader).click();
  await cluster.actOnNode('Crash');
  await cluster.settled();
  await expect(cluster.node(leader)).toHaveAccessibleName(/crashed/);
  await expect.poll(() => nodeWorkers(page).length).toBe(4);
  expect(holds(await pagesOf(cluster, leader), '"lighthouse","amber"')).toBe(true);

  await cluster.actOnNode('Restart');
  await cluster.settled();
  await expect.poll(() => nodeWorkers(page).length).toBe(5);
  await expect(cluster.node(leader)).toHaveAccessibleName(/follower, term \d+, [1-9]\d* entr/);
});

test('a reload during Go to loses no command, and after Go to each node has its worker and its WAL', async ({ page }) => {
  const cluster = new ClusterPage(page);
  const goTo = async (goal: string): Promise<void> => {
    await page.keyboard.press('g');
    await page.getByRole('dialog').getByRole('textbox').fill(goal);
    await page.keyboard.press('Enter');
  };
  await cluster.open();
  await cluster.elect();
  await cluster.show('client');
  await page.getByRole('textbox', { name: 'Key', exact: true }).fill('lighthouse');
  await page.getByRole('textbox', { name: 'Value', exact: true }).fill('amber');
  await cluster.button('Send').click();
  await page.keyboard.press('Escape');
  await cluster.stayPaused();
  await goTo('step 150000');
  await expect.poll(() => cluster.head(), { intervals: [50] }).toBeGreaterThan(1_000);
  await page.reload();
  await cluster.settled();

  const step = (await cluster.head()) + 3_000;
  await goTo(`step ${step}`);
  await expect.poll(() => cluster.frame()).toBe(step);
  await expect.poll(() => nodeWorkers(page).length).toBe(5);
  await cluster.settled();
  for (const node of [1, 2, 3, 4, 5]) expect(holds(await pagesOf(cluster, node), '"lighthouse","amber"')).toBe(true);
});
