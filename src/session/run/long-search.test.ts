/** A long way forward is computed in the page, and the workers and their disks catch up afterwards. */
import { describe, expect, test } from 'vitest';
import { runScenario } from '#scenario';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { memoryStorage, openTestSession, shown, slowScheduler, stepOnWorkers, testPool } from '../session.testkit.ts';
import { sameFiles } from '../workers/same-files.ts';

/** A session whose nodes are in their workers. `answers.count` is the number of events that it has waited for a worker to answer. */
async function liveSession(options = {}, fails = () => false) {
  const pool = testPool();
  const answers = { count: 0 };
  const bringUp = async (...args) => {
    const worker = await pool.bringUp(...args);
    const handle = (input) => {
      answers.count += 1;
      return worker.handle(input);
    };
    const catchUp = async (inputs) => {
      for (const input of inputs) await worker.handle(input);
      return !fails();
    };
    return { ...worker, handle, catchUp };
  };
  const opened = await openTestSession({ fragment: '#calm-election?step=60', ...options, pool: { ...pool, bringUp } });
  opened.session.seek(shown(opened.session).head);
  await stepOnWorkers(opened.session, 2);
  answers.count = 0;
  return { ...opened, pool, answers };
}

/** The frames are those of the scenario's link, and each node's worker has that run's files. */
async function expectCaughtUp({ session, pool }) {
  await session.settled();
  const { head, headHash } = shown(session);
  expect(headHash).toBe(runScenario(session.scenario(), head, WITH_PROGRAMS).frames[head].hash);
  expect(session.store.getState().storage).toBe('indexeddb');
  const files = (await session.parts.run.past(head, () => true)).hosts.durableFiles();
  expect([...files.keys()].filter((id) => !sameFiles(pool.disks.get(id), files.get(id)))).toEqual([]);
}

/** Searches without end, and calls `act` once that frame exists. */
function searchAndAt(session, number, act) {
  return session.runUntil({ name: 'time', happens: (_, frame) => frame.number === number && Boolean(void act()) });
}

test.each(['calm-election?step=60', 'etcd-put', 'region-split'])('in %s, the same workers take over again after Go to', async (link) => {
  const live = await liveSession({ fragment: `#${link}` });
  const { session, pool, answers } = live;
  const workers = pool.broughtUp.length;
  await session.runTo(shown(session).head + 1_500);
  expect(answers.count).toBeLessThan(70);
  await expectCaughtUp(live);
  expect(pool.broughtUp).toHaveLength(workers);
  answers.count = 0;
  await stepOnWorkers(session, 10);
  expect(answers.count).toBeGreaterThan(4);
  await expectCaughtUp(live);
});

test('a short search stays in the workers', async () => {
  const { session, answers } = await liveSession();
  await session.runTo(shown(session).head + 30);
  expect([answers.count, session.store.getState().storage]).toEqual([30, 'indexeddb']);
});

test('a link that was only viewed starts its workers after the search', async () => {
  const pool = testPool();
  const { session } = await openTestSession({ fragment: '#calm-election?step=60', pool });
  await session.runUntil({ name: 'time', happens: (_, { number }) => pool.broughtUp.length > 0 || number === 1_000 });
  expect(shown(session).cursor).toBe(1_000);
  await expectCaughtUp({ session, pool });
});

describe.each([
  ['before the nodes are back in the page', 80],
  ['after that', 900],
])('%s', (_, step) => {
  test('Pause stops the search at once', async () => {
    const live = await liveSession();
    await searchAndAt(live.session, step, () => live.session.freeze());
    expect(live.session.store.getState()).toMatchObject({ head: step, lookingFor: null, notice: null });
    await expectCaughtUp(live);
  });

  test('a breakpoint stops it at its step', async () => {
    const live = await liveSession();
    live.session.breakpoints.add({ type: 'when', condition: `step == ${step}` });
    await live.session.runTo(5_000);
    expect(live.session.store.getState()).toMatchObject({ cursor: step, head: step, notice: { code: 'breakpoint' } });
    await expectCaughtUp(live);
  });
});

test('the search reports how far it has come', async () => {
  const { session } = await liveSession({ scheduler: slowScheduler() });
  const heads = new Set();
  session.store.subscribe(({ head, lookingFor }) => lookingFor !== null && heads.add(head));
  await session.runTo(200);
  expect([...heads].filter((head) => head > 120 && head < 200)).not.toEqual([]);
});

test('a worker that fails to catch up is replaced', async () => {
  let failures = 0;
  const live = await liveSession({}, () => failures-- > 0);
  failures = 1;
  await live.session.runTo(1_000);
  await expectCaughtUp(live);
  expect(live.pool.broughtUp).toHaveLength(6);
});

test.each(['reloaded', 'killed'])('a tab that is %s during a search loses no command, and reports no damaged disk', async (end) => {
  const [storage, left] = [memoryStorage(), memoryStorage()];
  const { session, address, hide } = await liveSession({ storage, scheduler: { ...slowScheduler(), pause: async () => {} } });
  await session.act({ type: 'crash', node: 2 });
  await session.settled();
  await session.share();
  hide();
  let fragment = '';
  await searchAndAt(session, 700, () => {
    if (end === 'reloaded') hide();
    left.setItem('flotilla/session', storage.getItem('flotilla/session'));
    fragment = address.read();
    session.pause();
  });
  // The disks may be far ahead of the last save, or far behind it. Here they differ from every step.
  const next = await openTestSession({ pool: testPool(new Map()), storage: left, fragment });
  expect(next.session.scenario().acts).toEqual([expect.objectContaining({ command: { type: 'crash', node: 2 } })]);
  expect(next.session.store.getState().notice).toBeNull();
  expect(shown(next.session).head > 600).toBe(end === 'reloaded');
});

describe('a change ends a search, and acts on the step shown', () => {
  const crash = { type: 'crash', node: 2 };
  const atStep60 = async () => (await openTestSession({ fragment: '#calm-election?step=60' })).session;

  test.each([
    ['a command', (session) => session.act(crash), { acts: 1, cursor: 61, head: 61 }],
    ['another cluster', (session) => session.changeCluster((cluster) => ({ ...cluster, catchUpEntries: 7 })), { cursor: 60 }],
    ['Compare', (session) => session.setVersus('preVote:on'), { cursor: 60, head: 300, versus: 'preVote:on' }],
  ])('%s', async (_, change, expected) => {
    const session = await atStep60();
    await searchAndAt(session, 300, () => change(session));
    await session.idle();
    expect(session.store.getState()).toMatchObject({ ...expected, lookingFor: null, notice: null });
  });

  test('Undo', async () => {
    const session = await atStep60();
    await session.act(crash);
    await searchAndAt(session, 300, () => session.undo());
    await session.idle();
    expect(session.store.getState()).toMatchObject({ acts: 0, cursor: 60, canRedo: true, notice: null });
  });

  test('a command that is given before the search has had its turn', async () => {
    const session = await atStep60();
    await Promise.all([session.runTo(5_000), session.act(crash)]);
    expect(session.scenario().acts).toMatchObject([{ after: 60 }]);
  });
});
