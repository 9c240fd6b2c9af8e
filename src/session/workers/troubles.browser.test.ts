/** What people are told when a browser makes trouble, and that the run goes on all the same. */
import { afterEach, expect, test, vi } from 'vitest';
import { fetchProgram } from '#programs';
import { presetScenario, runScenario, type Scenario } from '#scenario';
import { openBrowserSession } from '../browser.ts';
import { memoryStorage, openTestSession, stepOnWorkers } from '../session.testkit.ts';
import type { Session } from '../session.ts';
import { databaseName, deleteDatabase, type Identity } from './databases.ts';
import { webLease } from './lease.ts';
import { workerPool } from './worker-pool.ts';

const PlatformWorker = globalThis.Worker;
const identities: Identity[] = [];
const opened: IDBDatabase[] = [];

function newIdentity(): Identity {
  const identity = { id: `trouble-${performance.timeOrigin}-${identities.length}`, returning: false };
  identities.push(identity);
  return identity;
}

/** Goes on, and is what it is without any trouble. */
async function goesOn(session: Session): Promise<void> {
  await stepOnWorkers(session, 40);
  const { head } = session.store.getState();
  expect(head).toBeGreaterThanOrEqual(40);
  expect(session.frame(head).hash).toBe(runScenario(presetScenario('calm-election', undefined) as Scenario, head).last.hash);
}

async function playAnotherRun(session: Session): Promise<void> {
  await session.openPreset('calm-election');
  session.seek(session.store.getState().head);
  await stepOnWorkers(session, 1);
}

/** A connection that makes way for nobody. */
function openElsewhere(name: string): Promise<IDBDatabase> {
  return new Promise((resolve, reject) => {
    const request = indexedDB.open(name);
    request.onsuccess = () => {
      opened.push(request.result);
      resolve(request.result);
    };
    request.onerror = () => reject(request.error);
  });
}

afterEach(async () => {
  vi.restoreAllMocks();
  globalThis.Worker = PlatformWorker;
  for (const database of opened.splice(0)) database.close();
  const names = (await indexedDB.databases()).map(({ name = '' }) => name);
  const ours = names.filter((name) => identities.some(({ id }) => name.includes(`/${id}/`)));
  await Promise.all(ours.map((name) => deleteDatabase(name)));
});

test('no workers: the machines stay in the page, and people are told', async () => {
  globalThis.Worker = new Proxy(PlatformWorker, {
    construct: () => {
      throw new DOMException('workers are off', 'SecurityError');
    },
  });
  const { session } = await openTestSession({ pool: workerPool(Promise.resolve(newIdentity())) });
  await goesOn(session);
  expect(session.store.getState()).toMatchObject({ notice: { code: 'no-workers' }, storage: 'memory' });
  await playAnotherRun(session);
  expect(session.store.getState()).toMatchObject({ notice: null, storage: 'memory' });
  session.dispose();
});

test('workers that cannot be downloaded are missing only from the open run', async () => {
  let started = 0;
  globalThis.Worker = new Proxy(PlatformWorker, {
    construct() {
      started += 1;
      // A failed download is reported as a plain error event, and the worker never answers.
      const worker = Object.assign(new EventTarget(), { postMessage: () => {}, terminate: () => {}, onerror: () => {} });
      setTimeout(() => worker.onerror());
      return worker;
    },
  });
  const { session } = await openTestSession({ pool: workerPool(Promise.resolve(newIdentity())) });
  await stepOnWorkers(session, 1);
  const attempts = started;
  await goesOn(session);
  expect(session.store.getState()).toMatchObject({ notice: { code: 'workers-failed' }, storage: 'memory' });
  expect(started).toBe(attempts);
  globalThis.Worker = PlatformWorker;
  await playAnotherRun(session);
  expect(session.store.getState()).toMatchObject({ notice: null, storage: 'indexeddb' });
  session.dispose();
});

test.each([
  ['does not answer', () => {}],
  ['has failed', (request) => Object.assign(request, { error: new DOMException('Connection lost', 'UnknownError') }).onerror()],
])('storage that %s is missing only from the open run, and is not called unavailable', async (_, answer) => {
  const platformTimeout = setTimeout;
  // The five seconds that a deletion may take pass at once.
  vi.spyOn(globalThis, 'setTimeout').mockImplementation((task, millis) => platformTimeout(task, millis === 5_000 ? 20 : millis));
  vi.spyOn(IDBFactory.prototype, 'deleteDatabase').mockImplementation(() => {
    const request = {};
    queueMicrotask(() => answer(request));
    return request;
  });
  const { session } = await openTestSession({ pool: workerPool(Promise.resolve(newIdentity())) });
  await goesOn(session);
  expect(session.store.getState()).toMatchObject({ notice: { code: 'databases-failed' }, storage: 'memory' });
  vi.restoreAllMocks();
  await playAnotherRun(session);
  expect(session.store.getState()).toMatchObject({ notice: null, storage: 'indexeddb' });
  session.dispose();
});

test('a worker that falls silent is ended and made again', async () => {
  const workers: Worker[] = [];
  globalThis.Worker = new Proxy(PlatformWorker, {
    construct(Target, [url, options]: [URL, WorkerOptions]) {
      const worker = new Target(url, options);
      workers.push(worker);
      return worker;
    },
  });
  const { session } = await openTestSession({ pool: workerPool(Promise.resolve(newIdentity()), 3_000) });
  await stepOnWorkers(session, 10);
  for (const worker of workers) vi.spyOn(worker, 'postMessage').mockImplementation(() => {});
  await goesOn(session);
  expect(session.store.getState()).toMatchObject({ notice: { code: 'machine-silent' }, storage: 'indexeddb' });
  session.dispose();
});

test('a browser that forbids databases keeps the logs in memory, and is not asked again', async () => {
  const deletion = vi.spyOn(IDBFactory.prototype, 'deleteDatabase').mockImplementation(() => {
    throw new DOMException('The operation is insecure.', 'SecurityError');
  });
  const { session } = await openTestSession({ pool: workerPool(Promise.resolve(newIdentity())) });
  await goesOn(session);
  expect(session.store.getState()).toMatchObject({ notice: { code: 'no-disk' }, storage: 'memory' });
  deletion.mockClear();
  await playAnotherRun(session);
  expect(session.store.getState()).toMatchObject({ notice: null, storage: 'memory' });
  expect(deletion).not.toHaveBeenCalled();
  session.dispose();
});

test('a database that is stuck when a machine begins is left behind for one of a new name, which a reload finds', async () => {
  const identity = newIdentity();
  await openElsewhere(databaseName(identity, 2));
  const storage = memoryStorage();
  const { session, address } = await openTestSession({ storage, pool: workerPool(Promise.resolve(identity)) });
  await goesOn(session);
  expect(session.store.getState()).toMatchObject({ notice: { code: 'storage-stuck' }, storage: 'indexeddb' });
  const names = (await indexedDB.databases()).map(({ name }) => name);
  expect(names).toContain(databaseName(identity, 2, 1));
  expect(names).not.toContain(databaseName(identity, 3, 1));
  session.dispose();

  const pool = workerPool(Promise.resolve({ ...identity, returning: true }));
  const again = await openTestSession({ storage, pool, fragment: address.read() });
  expect(again.session.store.getState()).toMatchObject({ notice: null, storage: 'indexeddb' });
  again.session.dispose();
});

test('a database that gets stuck under a running machine is left behind within seconds', async () => {
  const identity = newIdentity();
  const { session } = await openTestSession({ pool: workerPool(Promise.resolve(identity)) });
  await stepOnWorkers(session, 6);
  const endless = (await openElsewhere(databaseName(identity, 1))).transaction('commits', 'readwrite');
  const spin = () => {
    endless.objectStore('commits').count().onsuccess = spin;
  };
  spin();
  await goesOn(session);
  endless.abort();
  expect(session.store.getState()).toMatchObject({ notice: { code: 'storage-stuck' }, storage: 'indexeddb' });
  session.dispose();
});

test('a tab whose storage is switched off runs, and people are told that nothing is kept', async () => {
  const refuse = () => {
    throw new DOMException('Access is denied for this document.', 'SecurityError');
  };
  const identity = await webLease({ getItem: refuse, setItem: refuse }).identity;
  identities.push(identity);
  const storage = { getItem: refuse, setItem: refuse, removeItem: refuse };
  const { session } = await openTestSession({ storage, pool: workerPool(Promise.resolve(identity)) });
  await goesOn(session);
  expect(session.store.getState()).toMatchObject({ notice: { code: 'not-kept' }, storage: 'indexeddb' });
  session.dispose();
});

test('a question for lasting storage that never settles holds nothing up', async () => {
  vi.spyOn(navigator.storage, 'persist').mockImplementation(() => new Promise(() => {}));
  const session = openBrowserSession(fetchProgram);
  await session.settled();
  await goesOn(session);
  expect(session.store.getState().storage).toBe('indexeddb');
  session.dispose();
  sessionStorage.clear();
});
