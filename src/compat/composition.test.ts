/** Every test loads the layers afresh, so that a registered program does not reach other tests. */
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { Scenario } from '#scenario';
import type { Frame } from '#sim';

beforeEach(() => void vi.resetModules());
afterEach(() => void vi.resetModules());

const MISSING_PROGRAM = /no etcd program was given\. Pass the option `program`/;

async function freshLayers() {
  const [node, sim, scenario, programs] = [
    await import('#node'),
    await import('#sim'),
    await import('#scenario'),
    await import('#programs'),
  ];
  const scenarioWith = (setup: Partial<Scenario['cluster']>): Scenario => {
    return { version: 1, name: '', seed: 1, cluster: { ...sim.DEFAULT_SETUP, voters: 3, ...setup }, acts: [] };
  };
  const regions = scenarioWith({ regions: ['', 'm'].map((from) => ({ from, on: [1, 2, 3] })) });
  return { ...node, ...sim, ...scenario, ...programs, regions, etcd: scenarioWith({ etcd: true }) };
}

const hashes = ({ frames }: { readonly frames: readonly Frame[] }) => frames.map(({ hash }) => hash);

describe('with explicit arguments', () => {
  test('a scenario with regions gives the same frames before and after preparePlay', async () => {
    const { runScenario, preparePlay, regions } = await freshLayers();
    const before = hashes(runScenario(regions, 500));
    expect(before).toHaveLength(501);
    await preparePlay(regions);
    expect(hashes(runScenario(regions, 500))).toEqual(before);
  });

  test('an etcd scenario throws without a program, also after a run that had one', async () => {
    const { runScenario, loadRunOptions, fetchProgram, etcd } = await freshLayers();
    expect(() => runScenario(etcd, 100)).toThrow(MISSING_PROGRAM);
    const { last } = runScenario(etcd, 100, await loadRunOptions(etcd, fetchProgram));
    expect([last.number, ...last.nodes.map(({ health }) => health)]).toEqual([100, 'up', 'up', 'up']);
    expect(() => runScenario(etcd, 100)).toThrow(MISSING_PROGRAM);
  });

  test('every function that plays a preset takes the program, and no cache hides its absence', async () => {
    const layers = await freshLayers();
    const { CountedRun } = await import('#proof');
    const options = await layers.loadPresetOptions('etcd-put', layers.fetchProgram);
    const scenario = layers.presetScenario('etcd-put', undefined, options) as Scenario;
    const read = layers.readScenarioFile(layers.fileOfRun({ scenario }, options));
    const trace = layers.readTrace(layers.writeTrace(scenario, layers.runScenario(scenario, 50, options).frames));
    if (!read.ok || !trace.ok) throw new Error('The file or the trace cannot be read.');
    const calls: readonly ((given: typeof options) => unknown)[] = [
      (given) => layers.presetScenario('etcd-put', undefined, given),
      (given) => layers.presetStart(scenario, given),
      (given) => layers.runScenarioFile(read.file, given),
      (given) => layers.fileOfRun({ scenario, bookmarks: [{ frame: 3, name: 'here' }] }, given),
      (given) => [...layers.playPresetBeats('etcd-put', scenario.seed, 'en', given)],
      (given) => [...layers.verifyTrace(trace.value, given)],
      (given) => new CountedRun(scenario, given).runTo(scenario, 50, 50),
    ];
    for (const call of calls) {
      expect(call(options)).toBeDefined();
      expect(() => call({})).toThrow(MISSING_PROGRAM);
    }
  });

  test('a cluster without etcd does not load the program', async () => {
    const { loadRunOptions, loadPresetOptions, regions } = await freshLayers();
    const load = () => Promise.reject(new Error('loaded'));
    expect([await loadRunOptions(regions, load), await loadPresetOptions('split-vote', load)]).toEqual([{}, {}]);
  });

  test('a node worker loads the program through its loader, and says so when it has none', async () => {
    const { NodeWorker, nodeConfig, fetchProgram, etcd } = await freshLayers();
    const config = nodeConfig(etcd.cluster, 1);
    await expect(new NodeWorker(() => undefined, fetchProgram).open(config, null)).resolves.toBeUndefined();
    await expect(new NodeWorker(() => undefined).open(config, null)).rejects.toThrow('Pass `loadProgram`');
  });

  test.each(['etcd-put', 'two-regions'])('a session opens, changes, shares and restores %s', async (id) => {
    const { memoryStorage, openDesk, shown } = await import('#testkit/session/session');
    const storage = memoryStorage();
    const { session, address, hide } = await openDesk({ storage, fragment: `#${id}` });
    expect(await session.share()).toMatch(`#${id}?`);
    await session.act({ type: 'crash', node: 1 });
    await session.undo();
    await session.settled();
    hide();
    const restored = (await openDesk({ storage, fragment: address.read() })).session;
    expect(restored.store.getState()).toMatchObject({ name: id, status: 'ready', notice: null });
    expect(shown(restored)).toEqual(shown(session));
    expect(restored.branches()).toHaveLength(1);
    for (const each of [session, restored]) each.dispose();
  });

  test.each(['etcd-put', 'two-regions'])('a restored session of %s reports disks that are gone', async (id) => {
    const { memoryStorage, openDesk, testRoom } = await import('#testkit/session/session');
    const storage = memoryStorage();
    const { session, address, hide } = await openDesk({ storage, fragment: `#${id}`, room: testRoom() });
    await session.act({ type: 'heal-all' });
    await session.settled();
    hide();
    const restored = (await openDesk({ storage, fragment: address.read(), room: testRoom() })).session;
    expect(restored.store.getState()).toMatchObject({ status: 'ready', notice: { code: 'disk-gone' } });
    for (const each of [session, restored]) each.dispose();
  });
});

describe('with the deprecated registration', () => {
  test.each(['prepareProgram', 'preparePlay', 'preparePresets'] as const)('offerProgram and %s give the same frames', async (prepare) => {
    const layers = await freshLayers();
    const { runScenario, fetchProgram, etcd } = layers;
    const explicit = hashes(runScenario(etcd, 300, { program: await fetchProgram() }));
    layers.offerProgram(fetchProgram);
    await (prepare === 'preparePlay' ? layers.preparePlay(etcd) : layers[prepare]());
    expect(hashes(runScenario(etcd, 300))).toEqual(explicit);
  });

  test('a program that is passed takes precedence over the registered one', async () => {
    const { runScenario, offerProgram, prepareProgram, fetchProgram, etcd } = await freshLayers();
    const program = await fetchProgram();
    const start = vi.fn(program.start);
    offerProgram(async () => ({ start }));
    await prepareProgram();
    runScenario(etcd, 10, { program });
    expect(start).not.toHaveBeenCalled();
    runScenario(etcd, 10);
    expect(start).toHaveBeenCalledTimes(3);
  });

  test('a failed load is tried again', async () => {
    const { offerProgram, prepareProgram, fetchProgram } = await freshLayers();
    offerProgram(vi.fn(fetchProgram).mockRejectedValueOnce(new Error('offline')));
    await expect(prepareProgram()).rejects.toThrow('offline');
    await expect(prepareProgram()).resolves.toBeUndefined();
  });
});
