/** Real workers and databases fail while nodes are being handed over to them. The run must stay that of its link. */
import { Random } from '#raft';
import { decodeLink, presetScenario, runScenario } from '#scenario';
import { sampleSize } from '#testkit/sample';
import { ClusterPage } from '../support/cluster-page.ts';
import { duplicate } from '../support/duplicate-tab.ts';
import { expect, test } from '../support/test.ts';
import { nodeWorkers } from '../support/workers.ts';

test('commands, undo, reloads, second tabs, failed workers and deleted databases change no hash', async ({ page, expectError }) => {
  expectError('planted worker failure');
  const [cluster, random] = [new ClusterPage(page), new Random(Number(process.env.FLOTILLA_SEED ?? 1))];
  await cluster.open('#calm-election?step=40');
  const devtools = await page.context().newCDPSession(page);
  const deleteDatabases = () =>
    devtools.send('Storage.clearDataForOrigin', { origin: new URL(page.url()).origin, storageTypes: 'indexeddb' });
  const press = async (...keys) => {
    for (const key of keys) await page.keyboard.press(key);
  };
  const expectHeadlessHash = async () => {
    await cluster.settled();
    const { scenario, step } = (await decodeLink(await cluster.share(), presetScenario)).value;
    expect(await cluster.hash()).toBe(runScenario(scenario, step).frames[step].hash.toString(16));
  };

  await cluster.node(3).click();
  await cluster.actOnNode('Crash');
  await expect(cluster.node(3)).toHaveAccessibleName(/crashed/);
  await cluster.settled();
  await deleteDatabases();
  await cluster.actOnNode('Restart');
  await expect(page.getByText('The log has been rebuilt from the run')).toBeVisible();
  await expectHeadlessHash();

  // An uncaught error ends a worker at once. One that only falls silent takes ten seconds to be noticed.
  const failWorker = () =>
    nodeWorkers(page)
      .at(-1)
      ?.evaluate(() => reportError(new Error('planted worker failure')))
      .catch(() => {});
  const reload = () => page.reload().then(() => cluster.settled());
  const openSecondTab = async () => {
    const second = await duplicate(page.context(), page);
    await expect(second.page.getByText('this tab is read-only')).toBeVisible();
    expect([await second.hash(), nodeWorkers(second.page).length]).toEqual([await cluster.hash(), 0]);
    await second.page.close();
    await page.bringToFront();
  };
  const faults = [failWorker, deleteDatabases, reload, openSecondTab, () => press('Control+z'), () => press(`${1 + random.below(5)}`, 'k')];
  for (const fault of Array(sampleSize(2, 1)).fill(faults).flat()) {
    await press('.', '.', '.');
    await cluster.settled();
    // A command in the past rebuilds the run, and so starts a new handover.
    await press(',');
    let workersToWaitFor = 1 + random.below(4);
    const started = page.waitForEvent('worker', () => --workersToWaitFor === 0);
    await cluster.button('Write a value').click();
    await started;
    await fault();
    await press(...'.'.repeat(12));
    await expectHeadlessHash();
  }
});

test('the page is not settled while a step waits for a slow worker', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open('#calm-election?step=40');
  await cluster.stayPaused();
  await cluster.button('Write a value').click();
  await cluster.settled();
  const start = await cluster.frame();

  const requests = await page.evaluateHandle(() => {
    const { postMessage } = Worker.prototype;
    const held = [];
    Worker.prototype.postMessage = function (...args) {
      held.push(() => postMessage.apply(this, args));
    };
    const release = () => {
      Worker.prototype.postMessage = postMessage;
      for (const send of held) send();
    };
    return { held, release };
  });
  await page.keyboard.press('.');
  await expect.poll(() => requests.evaluate(({ held }) => held.length)).toBeGreaterThan(0);
  expect([await cluster.root.getAttribute('data-settled'), await cluster.frame()]).toEqual(['false', start]);

  await requests.evaluate(({ release }) => release());
  await cluster.settled();
  expect(await cluster.frame()).toBe(start + 1);
});
