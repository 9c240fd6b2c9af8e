/** A program reaches a run only as an argument. */
import { expect, test } from 'vitest';
import { NodeWorker } from '#node';
import { fetchProgram } from '#programs';
import { CountedRun } from '#proof';
import {
  fileOfRun,
  loadPresetOptions,
  loadRunOptions,
  presetScenario,
  presetStart,
  readScenarioFile,
  readTrace,
  runScenario,
  runScenarioFile,
  type Scenario,
  verifyTrace,
  writeTrace,
} from '#scenario';
import { DEFAULT_SETUP, nodeConfig } from '#sim';
import { memoryStorage, openTestSession, shown, testPool } from '#testkit/session/session';

const MISSING_PROGRAM = /no etcd program was given\. Pass the option `program`/;

function scenarioWith(setup: Partial<Scenario['cluster']>): Scenario {
  return { version: 1, name: '', seed: 1, cluster: { ...DEFAULT_SETUP, voters: 3, ...setup }, acts: [] };
}

const regions = scenarioWith({ regions: ['', 'm'].map((from) => ({ from, on: [1, 2, 3] })) });
const etcd = scenarioWith({ etcd: true });

test('an etcd scenario throws without a program, also after a run that had one', async () => {
  expect(() => runScenario(etcd, 100)).toThrow(MISSING_PROGRAM);
  const { last } = runScenario(etcd, 100, await loadRunOptions(etcd, fetchProgram));
  expect([last.number, ...last.nodes.map(({ health }) => health)]).toEqual([100, 'up', 'up', 'up']);
  expect(() => runScenario(etcd, 100)).toThrow(MISSING_PROGRAM);
});

test('every function that plays a preset takes the program, and no cache hides its absence', async () => {
  const options = await loadPresetOptions('etcd-put', fetchProgram);
  const scenario = presetScenario('etcd-put', undefined, options) as Scenario;
  const read = readScenarioFile(fileOfRun({ scenario }, options));
  const trace = readTrace(writeTrace(scenario, runScenario(scenario, 50, options).frames));
  if (!read.ok || !trace.ok) throw new Error('The file or the trace cannot be read.');
  const calls: readonly ((given: typeof options) => unknown)[] = [
    (given) => presetScenario('etcd-put', undefined, given),
    (given) => presetStart(scenario, given),
    (given) => runScenarioFile(read.file, given),
    (given) => fileOfRun({ scenario, bookmarks: [{ frame: 3, name: 'here' }] }, given),
    (given) => [...verifyTrace(trace.value, given)],
    (given) => new CountedRun(scenario, given).runTo(scenario, 50, 50),
  ];
  for (const call of calls) {
    expect(call(options)).toBeDefined();
    expect(() => call({})).toThrow(MISSING_PROGRAM);
  }
});

test('a cluster without etcd does not load the program', async () => {
  const load = () => Promise.reject(new Error('loaded'));
  expect([await loadRunOptions(regions, load), await loadPresetOptions('split-vote', load)]).toEqual([{}, {}]);
});

test('a node worker loads the program through its loader', async () => {
  const config = nodeConfig(etcd.cluster, 1);
  await expect(new NodeWorker(() => undefined, fetchProgram).open(config, null)).resolves.toBeUndefined();
});

test.each(['etcd-put', 'two-regions'])('a session opens, changes, shares and restores %s', async (id) => {
  const storage = memoryStorage();
  const { session, address, hide } = await openTestSession({ storage, fragment: `#${id}` });
  expect(await session.share()).toMatch(`#${id}?`);
  await session.act({ type: 'crash', node: 1 });
  await session.undo();
  await session.settled();
  hide();
  const restored = (await openTestSession({ storage, fragment: address.read() })).session;
  expect(restored.store.getState()).toMatchObject({ name: id, status: 'ready', notice: null });
  expect(shown(restored)).toEqual(shown(session));
  expect(restored.branches()).toHaveLength(1);
  for (const each of [session, restored]) each.dispose();
});

test.each(['etcd-put', 'two-regions'])('a restored session of %s reports disks that are gone', async (id) => {
  const storage = memoryStorage();
  const { session, address, hide } = await openTestSession({ storage, fragment: `#${id}`, pool: testPool() });
  await session.act({ type: 'heal-all' });
  await session.settled();
  hide();
  const restored = (await openTestSession({ storage, fragment: address.read(), pool: testPool() })).session;
  expect(restored.store.getState()).toMatchObject({ status: 'ready', notice: { code: 'disk-gone' } });
  for (const each of [session, restored]) each.dispose();
});
