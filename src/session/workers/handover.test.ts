import { expect, test, vi } from 'vitest';
import { Random } from '#raft';
import { runScenario } from '#scenario';
import { memoryStorage, openTestSession, shown, testPool, testScheduler } from '../session.testkit.ts';

/** A pool whose workers start only when the test says so. */
function gatedPool(answer?) {
  const pool = testPool(new Map(), answer);
  const starting = [];
  const running = new Set();
  const bringUp = async (...args) => {
    const worker = await pool.bringUp(...args);
    await new Promise((resolve) => starting.push(resolve));
    running.add(worker);
    return { ...worker, close: () => running.delete(worker) };
  };
  const startOne = async () => {
    await testScheduler.pause();
    expect(starting.length).toBeLessThanOrEqual(1);
    starting.shift()?.();
    await testScheduler.pause();
  };
  return { pool: { ...pool, bringUp }, startOne, running };
}

const headlessHash = (session) => runScenario(session.scenario(), shown(session).head).frames[shown(session).head].hash;

test('steps and commands do not wait for workers, and IndexedDB is claimed only when the last node has one', async () => {
  const { pool, startOne, running } = gatedPool();
  const { session } = await openTestSession({ pool });
  await session.act({ type: 'campaign', node: 1 });
  for (let started = 0; started < 5; started++) {
    await session.runTo(shown(session).head + 400);
    expect([running.size, session.store.getState().storage]).toEqual([started, 'memory']);
    await startOne();
  }
  expect(session.store.getState().storage).toBe('indexeddb');
  await session.runTo(shown(session).head + 50);
  expect(shown(session).headHash).toBe(headlessHash(session));
  session.dispose();
});

test('a reload during the handover keeps the run, and does not report the missing databases as lost', async () => {
  const [{ pool, startOne }, storage] = [gatedPool(), memoryStorage()];
  const first = await openTestSession({ pool, storage });
  await first.session.act({ type: 'campaign', node: 1 });
  await startOne();
  await first.session.runTo(40);
  await first.session.idle();
  first.hide();
  const second = await openTestSession({ pool: testPool(pool.disks), storage, fragment: first.address.read() });
  expect(shown(second.session)).toEqual(shown(first.session));
  expect(second.session.store.getState().notice).toBeNull();
  for (const { session } of [first, second]) session.dispose();
});

test.each([1, 2, 3, 4, 5, 6, 7, 8])('crashes, undo and failing workers during the handover change no hash, seed %d', async (seed) => {
  const random = new Random(seed);
  let failsNext = false;
  const { pool, startOne, running } = gatedPool((_id, output) => {
    if (!failsNext) return output;
    failsNext = false;
  });
  const { session } = await openTestSession({ pool });
  const moves = [
    startOne,
    startOne,
    () => session.runTo(shown(session).head + random.below(30)),
    () => session.act({ type: random.below(2) === 0 ? 'crash' : 'restart', node: 1 + random.below(5) }),
    () => session.undo(),
  ];
  for (let move = 1; move <= 40; move++) {
    failsNext ||= move % 15 === 0;
    await moves[random.below(moves.length)]();
    expect(shown(session).headHash).toBe(headlessHash(session));
  }
  for (let attempts = 0; attempts < 7; attempts++) await startOne();
  expect([running.size, session.store.getState().storage]).toEqual([5, 'indexeddb']);
  session.dispose();
});

test('a worker of the previous run that fails late does not cost the open run its workers', async () => {
  const pool = testPool();
  let fail = () => {};
  const bringUp = vi.fn(pool.bringUp).mockImplementationOnce(
    () =>
      new Promise((resolve) => {
        fail = resolve;
      }),
  );
  const { session } = await openTestSession({ pool: { ...pool, bringUp } });
  await session.act({ type: 'campaign', node: 1 });
  await session.openPreset('leader-crash');
  await session.act({ type: 'campaign', node: 1 });
  fail();
  await session.settled();
  expect(session.store.getState()).toMatchObject({ notice: null, storage: 'indexeddb' });
  session.dispose();
});
