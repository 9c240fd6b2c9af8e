import { afterEach, expect, test } from 'vitest';
import { fetchProgram } from '#programs';
import { PRESETS, presetScenario, runScenario, type Scenario } from '#scenario';
import { DEFAULT_SETUP, nodeConfig } from '#sim';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { loadEngine } from '../run/engine.ts';
import { SimulatedRun } from '../run/simulated-run.ts';
import { handOverAll, memoryStorage, openTestSession, shown, stepOnWorkers, testScheduler } from '../session.testkit.ts';
import { databaseName, deleteDatabase, type Identity, sweepDatabases } from './databases.ts';
import type { DiskFiles } from './machines.ts';
import { sameFiles } from './same-files.ts';
import { workerPool } from './worker-pool.ts';

let made = 0;

/** An identity that nothing else on this origin uses. */
function newIdentity(): Identity {
  made += 1;
  return { id: `test-${performance.timeOrigin}-${made}`, returning: false };
}

async function databasesOf(identity: Identity): Promise<readonly string[]> {
  const all = await indexedDB.databases();
  return all
    .map(({ name = '' }) => name)
    .filter((name) => name.startsWith(`flotilla/${identity.id}/`))
    .sort();
}

/** Workers of this page that were started and not ended. */
const running = new Set<Worker>();
const PlatformWorker = globalThis.Worker;
globalThis.Worker = new Proxy(PlatformWorker, {
  construct(Target, [url, options]: [URL, WorkerOptions]) {
    const worker = new Target(url, options);
    const terminate = worker.terminate.bind(worker);
    worker.terminate = () => {
      running.delete(worker);
      terminate();
    };
    running.add(worker);
    return worker;
  },
});

const identities: Identity[] = [];

function pool(identity: Identity = newIdentity()) {
  identities.push(identity);
  return workerPool(Promise.resolve(identity));
}

afterEach(async () => {
  for (const worker of [...running]) worker.terminate();
  const names = (await Promise.all(identities.splice(0).map(databasesOf))).flat();
  await Promise.all(names.map((name) => deleteDatabase(name)));
});

/** Plays the scenario with each node in a worker from its start. */
async function playOnWorkers(scenario: Scenario, last: number): Promise<SimulatedRun> {
  const run = SimulatedRun.origin(scenario, undefined, await loadEngine(scenario.cluster, fetchProgram));
  const workers = pool();
  const acts = [...scenario.acts];
  while (run.frames.head() < last) {
    const act = acts[0] !== undefined && acts[0].after <= run.frames.head() ? acts.shift() : undefined;
    const result = act === undefined ? await run.step() : await run.act(act.command, act.at ?? 0);
    if (result !== 'stepped') break;
    await handOverAll(run, workers);
  }
  expect(workers.storage()).toBe('indexeddb');
  return run;
}

/** Frames that are compared. */
const MOST = 400;

/** Presets of which each has a kind of command that none before it had, those with the most kinds first. All of them, and random runs, are played on workers by same-everywhere.browser.test.ts. */
function presetsForEachCommand(): readonly string[] {
  const kinds = PRESETS.map(({ id }) => {
    const { acts } = presetScenario(id, undefined, WITH_PROGRAMS) as Scenario;
    return { id, types: new Set(acts.filter(({ after }) => after < MOST).map(({ command }) => command.type)) };
  });
  const seen = new Set<string>();
  const chosen = kinds
    .sort((a, b) => b.types.size - a.types.size)
    .filter(({ types }) => {
      const isNew = [...types].some((type) => !seen.has(type));
      for (const type of types) seen.add(type);
      return isNew;
    });
  return chosen.map(({ id }) => id);
}

test.each(presetsForEachCommand())('preset %s makes the same frames on workers over IndexedDB as in process', async (id) => {
  const scenario = presetScenario(id, undefined, WITH_PROGRAMS) as Scenario;
  const local = runScenario(scenario, MOST, WITH_PROGRAMS);
  const run = await playOnWorkers(scenario, MOST);
  expect(run.frames.head()).toBe(local.last.number);
  expect(run.frames.last().hash).toBe(local.last.hash);
  run.hosts.close();
});

test('a cluster brought up from journals goes on exactly like one that was played', async () => {
  const scenario = presetScenario('follower-far-behind', undefined) as Scenario;
  const start = Math.floor(runScenario(scenario).last.number / 2);
  const run = await SimulatedRun.build(
    { ...scenario, acts: scenario.acts.filter((act) => act.after < start) },
    start,
    [],
    testScheduler,
    () => true,
    await loadEngine(scenario.cluster, fetchProgram),
  );
  await handOverAll(run, pool());
  for (let i = 0; i < 200; i += 1) await run.step();
  const local = runScenario(run.scenario(), start + 200);
  expect(run.frames.last().hash).toBe(local.last.hash);
  run.hosts.close();
});

test('every machine has one worker and one database of its own', async () => {
  const identity = newIdentity();
  const { session } = await openTestSession({ pool: pool(identity) });
  expect(running.size).toBe(0);
  expect(await databasesOf(identity)).toEqual([]);
  await stepOnWorkers(session, 20);
  expect(running.size).toBe(5);
  expect(await databasesOf(identity)).toEqual([1, 2, 3, 4, 5].map((node) => databaseName(identity, node)));
  session.dispose();
  expect(running.size).toBe(0);
});

test('a crash ends the worker, and a restart is a new one that reads its log from IndexedDB', async () => {
  const identity = newIdentity();
  const { session } = await openTestSession({ pool: pool(identity), fragment: '#calm-election?step=150' });
  await session.act({ type: 'request', node: 1, op: { type: 'put', key: 'x', value: '1' } });
  await stepOnWorkers(session, 60);
  await session.act({ type: 'crash', node: 1 });
  expect(running.size).toBe(4);
  const before = session.frame(session.store.getState().head).nodes[0];

  const files = (await workerPool(Promise.resolve({ ...identity, returning: true })).inspect(1, nodeConfig(DEFAULT_SETUP, 1))) as DiskFiles;
  expect(files.files.map(({ path }) => path.split('/')[0])).toContain('wal');

  await session.act({ type: 'restart', node: 1 });
  const after = session.frame(session.store.getState().head);
  expect(running.size).toBe(5);
  expect(after.facts).toContainEqual(expect.objectContaining({ type: 'Recovered', last: before?.durable.last }));

  await session.act({ type: 'crash', node: 1 });
  await deleteDatabase(databaseName(identity, 1));
  await session.act({ type: 'restart', node: 1 });
  expect(session.frame(session.store.getState().head).facts).toContainEqual(
    expect.objectContaining({ type: 'Recovered', last: before?.durable.last }),
  );
  expect(session.store.getState().notice?.code).toBe('storage-changed');
  await session.settled();
  session.dispose();
});

test('a disk exported from a worker, running or crashed, is the one that the same link gives in process', async () => {
  const { session } = await openTestSession({ pool: pool(), fragment: '#leader-crash?step=120' });
  await stepOnWorkers(session, 40);
  await session.act({ type: 'crash', node: 2 });
  expect(session.store.getState().storage).toBe('indexeddb');
  const local = await openTestSession({ fragment: await session.share() });
  expect(shown(local.session)).toEqual(shown(session));
  for (const node of [1, 2, 3, 4, 5]) {
    const files = await session.exportDisk(node);
    expect(files?.map(({ path }) => path)).toContain('wal/0000000000000000-0000000000000000.wal');
    expect(files).toEqual(await local.session.exportDisk(node));
  }
  expect(running.size).toBe(4);
  session.dispose();
});

test('a worker that fails is replaced, and the run goes on as if nothing had happened', async () => {
  const { session } = await openTestSession({ pool: pool() });
  await stepOnWorkers(session, 30);
  const before = new Set(running);
  const [victim] = before;
  victim?.dispatchEvent(new ErrorEvent('error'));
  await stepOnWorkers(session, 60);
  const { head, notice } = session.store.getState();
  expect(running.size).toBe(5);
  expect([...running].filter((worker) => before.has(worker))).toEqual([]);
  expect(session.frame(head).hash).toBe(runScenario(presetScenario('calm-election', undefined) as Scenario, head).last.hash);
  expect(notice).toEqual({ code: 'machine-lost', detail: '' });
  session.dispose();
});

test('after a reload every database holds what the frames say is durable; one that was changed is found and made again', async () => {
  const identity = newIdentity();
  const storage = memoryStorage();
  const first = await openTestSession({ storage, pool: pool(identity), fragment: '#leader-crash?step=200' });
  await first.session.act({ type: 'heal-all' });
  await stepOnWorkers(first.session, 40);
  await first.session.settled();
  first.session.dispose();

  const again = { ...identity, returning: true };
  const second = await openTestSession({ storage, pool: pool(again), fragment: first.address.read() });
  expect(shown(second.session)).toEqual(shown(first.session));
  expect(second.session.store.getState()).toMatchObject({ notice: null, storage: 'indexeddb' });
  await stepOnWorkers(second.session, 40);
  second.session.dispose();

  await deleteDatabase(databaseName(identity, 3));
  const third = await openTestSession({ storage, pool: pool(again), fragment: second.address.read() });
  expect(third.session.store.getState()).toMatchObject({ notice: { code: 'disk-gone', detail: '3' }, storage: 'indexeddb' });
  third.session.dispose();

  const fourth = await openTestSession({ storage, pool: pool(again), fragment: third.address.read() });
  expect(fourth.session.store.getState().notice).toBeNull();
  fourth.session.dispose();
});

test('databases of tabs that are gone are deleted, those of living tabs stay', async () => {
  const dead = newIdentity();
  const living = newIdentity();
  const own = newIdentity();
  identities.push(dead, living, own);
  for (const identity of [dead, living, own]) await createDatabase(databaseName(identity, 1));
  let release = () => {};
  await new Promise<void>((held) => {
    void navigator.locks.request(`flotilla/${living.id}`, () => {
      held();
      return new Promise<void>((resolve) => {
        release = resolve;
      });
    });
  });
  await sweepDatabases(own);
  expect(await databasesOf(dead)).toEqual([]);
  expect(await databasesOf(living)).toHaveLength(1);
  expect(await databasesOf(own)).toHaveLength(1);
  release();
});

function createDatabase(name: string): Promise<void> {
  return new Promise((resolve, reject) => {
    const request = indexedDB.open(name);
    request.onsuccess = () => {
      request.result.close();
      resolve();
    };
    request.onerror = () => reject(request.error);
  });
}

test('after a long search, the workers catch up, and a restarted node recovers the whole log from its database', async () => {
  const { session } = await openTestSession({ fragment: '#calm-election?step=60', pool: pool() });
  await stepOnWorkers(session, 2);
  const workers = [...running];
  await session.act({ type: 'write-every', micros: 20_000 });
  await session.runTo(4_000);
  await session.settled();
  expect([[...running], session.store.getState().storage]).toEqual([workers, 'indexeddb']);
  const { last } = session.frame(4_000).nodes[1].durable;
  await session.act({ type: 'crash', node: 2 }, { type: 'restart', node: 2 });
  await stepOnWorkers(session, 5);
  const { head, headHash } = shown(session);
  expect(last.index).toBeGreaterThan(50);
  expect(session.frame(head).nodes[1].durable.last.index).toBeGreaterThanOrEqual(last.index);
  expect([headHash, session.store.getState().notice]).toEqual([runScenario(session.scenario(), head).last.hash, null]);
  session.dispose();
});

test('a worker that catches up with a crash in the middle or at the end has the node’s files', async () => {
  const scenario = presetScenario('leader-crash', undefined) as Scenario;
  const run = SimulatedRun.origin(scenario, undefined, await loadEngine(scenario.cluster, fetchProgram));
  const workers = pool();
  const steps = async (count: number) => {
    for (let step = 0; step < count; step += 1) await run.step();
  };
  await steps(60);
  await handOverAll(run, workers);
  run.hosts.recall(Number.POSITIVE_INFINITY);
  for (const [type, node] of [
    ['crash', 1],
    ['crash', 2],
    ['restart', 1],
  ] as const) {
    await run.act({ type, node }, 0);
    await steps(200);
  }
  const files = run.hosts.durableFiles();
  await handOverAll(run, workers);
  expect(running.size).toBe(4);
  for (const [id, own] of files) expect(sameFiles((await run.hosts.filesOf(id)) as DiskFiles, own)).toBe(true);
  await run.act({ type: 'restart', node: 2 }, 0);
  await steps(100);
  expect(run.frames.last().hash).toBe(runScenario(run.scenario(), run.frames.head()).last.hash);
  run.hosts.close();
});
