import { expect, test } from 'vitest';
import { decodeLink, encodeLink, PRESETS, presetScenario, runScenario, type Scenario } from '#scenario';
import { LIMITS } from '#sim';
import { sampleOf } from '#testkit/sample';
import { playedOnce } from '#testkit/scenario/played';
import { playedPreset } from '#testkit/scenario/played-preset';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { memoryStorage, openTestSession, shown, testPool } from './session.testkit.ts';
import type { Session } from './session.ts';

function leaderOf(session: Session): number {
  const frame = session.frame(session.store.getState().cursor);
  return frame.nodes.find((node) => node.state === 'StateLeader')?.id ?? 0;
}

test('a first visit rests just before the first election', async () => {
  const { session } = await openTestSession();
  const { cursor, head, playing, status, notice } = session.store.getState();
  expect({ cursor, head, playing, status, notice }).toEqual({ cursor: 5, head: 5, playing: false, status: 'ready', notice: null });
  expect(session.upcoming()).toMatchObject({ type: 'timer' });
  expect(session.now()).toBe((session.upcoming()?.time ?? 0) - 20_000);
});

test('play lets virtual time flow at the speed asked for, and the frame shown is the last one at or before the playhead', async () => {
  const { session, pass } = await openTestSession();
  session.setSpeed(100_000);
  const start = session.now();
  session.play();
  await pass(1_600);
  const { cursor, head } = session.store.getState();
  expect(session.now() - start).toBeGreaterThan(150_000);
  expect(session.now() - start).toBeLessThanOrEqual(160_000);
  expect(cursor).toBe(head);
  expect(session.frame(cursor).time).toBeLessThanOrEqual(session.now());
  expect(session.upcoming()?.time).toBeGreaterThanOrEqual(session.now());
  expect(leaderOf(session)).toBeGreaterThan(0);
});

test('play, however fast, makes the frames that the scenario makes', async () => {
  const { session, pass } = await openTestSession();
  session.setSpeed(2_000_000);
  session.play();
  await pass(500);
  const { head } = session.store.getState();
  const run = runScenario(presetScenario('calm-election', undefined) as never, head);
  expect(head).toBeGreaterThan(100);
  expect(session.frame(head).hash).toBe(run.last.hash);
});

test('a paused session stands still', async () => {
  const { session, pass } = await openTestSession();
  session.play();
  await pass(200);
  session.pause();
  const before = { ...shown(session), now: session.now() };
  await pass(2_000);
  expect({ ...shown(session), now: session.now() }).toEqual(before);
});

test('next makes one event at the live end, previous goes back without unmaking it', async () => {
  const { session } = await openTestSession();
  await session.next();
  await session.next();
  expect(session.store.getState()).toMatchObject({ cursor: 7, head: 7 });
  session.previous();
  expect(session.store.getState()).toMatchObject({ cursor: 6, head: 7 });
  expect(session.now()).toBe(session.frame(6).time);
  await session.next();
  expect(session.store.getState()).toMatchObject({ cursor: 7, head: 7 });
});

test('next while playing stops at the next event', async () => {
  const { session, pass } = await openTestSession();
  session.play();
  await pass(1_500);
  const { cursor } = session.store.getState();
  await session.next();
  expect(session.store.getState()).toMatchObject({ playing: false, cursor: cursor + 1 });
});

test('seek stays within the frames that exist, and looks without making any', async () => {
  const { session } = await openTestSession({ fragment: '#calm-election?step=100' });
  session.seek(1_000);
  expect(session.store.getState()).toMatchObject({ cursor: 100, head: 100 });
  session.seek(-3);
  expect(session.store.getState()).toMatchObject({ cursor: 0, head: 100 });
});

test('play in the past shows the known frames again and then goes on with new ones', async () => {
  const { session, pass } = await openTestSession({ fragment: '#calm-election?step=60' });
  const known = session.frame(60);
  session.seek(20);
  session.setSpeed(1_000_000);
  session.play();
  await pass(1_000);
  expect(session.store.getState().cursor).toBeGreaterThan(60);
  expect(session.frame(60)).toBe(known);
});

test('an act at the live end is the next frame', async () => {
  const { session } = await openTestSession({ fragment: '#calm-election?step=60' });
  const leader = leaderOf(session);
  await session.act({ type: 'request', node: leader, op: { type: 'put', key: 'x', value: '1' } });
  expect(session.store.getState()).toMatchObject({ cursor: 61, head: 61, acts: 1, canUndo: true });
  expect(session.frame(61).event).toMatchObject({ type: 'command', node: leader });
});

test('an act in the past cuts the future, keeps the past as it was, and undo brings the old future back', async () => {
  const { session } = await openTestSession({ fragment: '#leader-crash?step=40' });
  const before = shown(session);
  const old = session.frame(40);
  expect(before.head).toBeGreaterThan(100);
  await session.act({ type: 'crash', node: 1 });
  expect(session.store.getState()).toMatchObject({ cursor: 41, head: 41 });
  expect(session.frame(40)).toBe(old);

  await session.undo();
  expect(shown(session)).toEqual(before);
  expect(session.frame(40)).toBe(old);
  expect(session.store.getState()).toMatchObject({ canUndo: false, canRedo: true });
});

test('redo does again what was undone, with everything that followed', async () => {
  const { session, pass } = await openTestSession({ fragment: '#calm-election?step=40' });
  await session.act({ type: 'crash', node: 1 });
  session.play();
  session.setSpeed(500_000);
  await pass(500);
  session.pause();
  const before = shown(session);
  await session.undo();
  expect(session.store.getState()).toMatchObject({ cursor: 40, head: 40, acts: 0 });
  await session.redo();
  expect(shown(session)).toEqual(before);
});

test('an act after an undo ends the other future for good', async () => {
  const { session } = await openTestSession({ fragment: '#calm-election?step=40' });
  await session.act({ type: 'crash', node: 1 });
  await session.undo();
  await session.act({ type: 'crash', node: 2 });
  expect(session.store.getState()).toMatchObject({ canRedo: false, acts: 1 });
  await session.redo();
  expect(session.frame(41).event).toMatchObject({ node: 2 });
});

test('acts asked for at once are done one after another', async () => {
  const { session } = await openTestSession({ fragment: '#calm-election?step=60' });
  const asked = ['1', '2', '3'].map((value) => session.act({ type: 'request', node: 1, op: { type: 'put', key: 'x', value } }));
  await Promise.all(asked);
  expect([61, 62, 63].map((number) => session.frame(number).event)).toMatchObject([
    { command: { op: { value: '1' } } },
    { command: { op: { value: '2' } } },
    { command: { op: { value: '3' } } },
  ]);
});

test('another seed is another run of the same preset, and undo goes back to the first', async () => {
  const { session } = await openTestSession({ fragment: '#leader-crash?step=30' });
  const before = shown(session);
  await session.reseed(12_345);
  expect(session.store.getState()).toMatchObject({ seed: 12_345, name: 'leader-crash', isAtStart: true });
  expect(session.frame(6).hash).toBe(runScenario(presetScenario('leader-crash', 12_345) as never, 6).last.hash);
  await session.undo();
  expect(shown(session)).toEqual(before);
});

test.each(sampleOf(PRESETS, 3).map(({ id }) => id))('preset %s opens at its first scene with the rest of its story ahead', async (id) => {
  const { session } = await openTestSession();
  await session.openPreset(id);
  const scenario = presetScenario(id, undefined, WITH_PROGRAMS);
  const { cursor, head, name, acts } = session.store.getState();
  expect({ name, acts }).toEqual({ name: id, acts: scenario?.acts.length });
  expect(cursor).toBe(playedPreset(id).beats[0].frame);
  expect(session.store.getState().isAtStart).toBe(true);
  expect(session.frame(head).hash).toBe(playedOnce(scenario as Scenario, head).last.hash);
});

test('a region that is chosen is what is seen, goes with the link and the save, and is the first again in another scenario', async () => {
  const { session } = await openTestSession({ fragment: '#two-regions?step=60&region=1' });
  const leader = (of: typeof session) => of.frame(60).nodes.find(({ state }) => state === 'StateLeader')?.id;
  expect([leader(session), session.setup().regions.length]).toEqual([1, 1]);
  session.chooseRegion(2);
  expect(leader(session)).toBe(3);
  const told = session.store.getState().narration.moment;
  expect(session.frame(told?.frame ?? 0).event.type).not.toBe('elsewhere');
  const link = await session.share();
  expect(link).toBe('#two-regions?step=60&region=2');
  const { session: other } = await openTestSession({ fragment: link });
  expect([other.store.getState().region, leader(other)]).toEqual([2, 3]);
  session.chooseRegion(9);
  expect(session.store.getState().chosenRegion).toBeNull();
  session.chooseRegion(2);
  await session.openPreset('leader-crash');
  expect(session.store.getState().region).toBe(1);
});

test('stepping follows a split into the new region’s election, and back through the same steps', async () => {
  const { session } = await openTestSession({ fragment: '#region-split?step=90' });
  const place = () => [session.store.getState().cursor, session.store.getState().region];
  const visited = [];
  while (session.keyEvents().at(place()[0])?.kind !== 'win' && visited.length < 30) {
    visited.push(place());
    await session.stepToKeyEvent(1);
  }
  expect(place()[1]).toBe(3);
  expect(await session.share()).toBe(`#region-split?step=${place()[0]}`);
  expect((await openTestSession({ fragment: await session.share() })).session.store.getState().region).toBe(3);
  for (const earlier of visited.reverse()) {
    await session.stepToKeyEvent(-1);
    expect(place()).toEqual(earlier);
  }
});

test('the region of a link stays while stepping, even if it is the first', async () => {
  const { session } = await openTestSession({ fragment: '#region-split?step=108&region=1' });
  await session.stepToKeyEvent(1);
  expect(await session.share()).toBe('#region-split?step=136&region=1');
});

test('all messages of a packet are dropped in one act, whichever region is seen, and undo brings all of them back', async () => {
  const { session } = await openTestSession({ fragment: '#two-regions?step=60' });
  const flights = () => (session.frame(session.store.getState().cursor).regions ?? []).map((region) => region.flights.at(-1));
  while (flights().some((flight) => flight?.status !== 'flying')) await session.next();
  const { cursor, acts } = session.store.getState();
  const [first, second] = flights().map((flight, at) => ({ type: 'drop', message: flight?.id ?? 0, region: at + 1 }) as const);
  await session.act(first as NonNullable<typeof first>, second as NonNullable<typeof second>);
  expect(session.store.getState().cursor).toBe(cursor + 2);
  expect(flights().map((flight) => flight?.lostBy)).toEqual(['dropped', 'dropped']);
  await session.undo();
  expect(session.store.getState()).toMatchObject({ cursor, acts });
  expect(flights().map((flight) => flight?.status)).toEqual(['flying', 'flying']);
});

test('a shared link opens at the same frame with the same hash', async () => {
  const { session } = await openTestSession({ fragment: '#leader-crash?step=120' });
  await session.act({
    type: 'partition',
    groups: [
      [1, 2],
      [3, 4, 5],
    ],
  });
  for (let i = 0; i < 30; i += 1) await session.next();
  const link = await session.share();
  const other = await openTestSession({ fragment: link });
  expect(link).toMatch(/^#v1\//);
  expect(shown(other.session)).toEqual(shown(session));
});

test('an unmodified preset is shared by its name', async () => {
  const { session } = await openTestSession({ fragment: '#leader-crash?seed=7&step=30' });
  session.seek(12);
  expect(await session.share()).toBe('#leader-crash?seed=7&step=12');
});

test('a bad link opens the calm election and says so', async () => {
  const { session } = await openTestSession({ fragment: '#no-such-scenario' });
  expect(session.store.getState()).toMatchObject({ name: 'calm-election', notice: { code: 'link.unknown-preset' }, status: 'ready' });
});

test('a bad link put into the address of a running session changes nothing', async () => {
  const { session, address } = await openTestSession({ fragment: '#leader-crash?step=30' });
  const before = shown(session);
  address.visit('#v9/whatever');
  await session.settled();
  expect(shown(session)).toEqual(before);
  expect(session.store.getState().notice).toEqual({ code: 'kept.link.unknown-version', detail: '' });
  expect(address.read()).toBe('#v9/whatever');
});

test('going back in the browser comes back to the run that was open before, at its position', async () => {
  const { session, address } = await openTestSession({ fragment: '#leader-crash?step=30' });
  session.seek(21);
  await session.openPreset('split-vote');
  await session.settled();
  expect(address.read()).toMatch(/^#split-vote\?step=/);
  session.seek(3);
  await session.openLink('#calm-election?seed=7&step=12');
  await session.settled();
  address.back();
  await session.settled();
  expect(session.store.getState()).toMatchObject({ name: 'split-vote', cursor: 3 });
  expect(address.read()).toBe('#split-vote?step=3');
  address.back();
  await session.settled();
  expect(session.store.getState()).toMatchObject({ name: 'leader-crash', cursor: 21 });
});

test.each([0, 2])('going back to the run just left undoes its replacement, which has %i commands', async (count) => {
  const { session, address } = await openTestSession({ fragment: '#calm-election?step=80' });
  await session.act({ type: 'crash', node: 1 });
  await session.settled();
  const { runId } = session.store.getState();
  await session.openPreset('split-vote');
  for (let node = 1; node <= count; node += 1) await session.act({ type: 'pause', node });
  await session.settled();
  address.back();
  await session.settled();
  expect(session.store.getState()).toMatchObject({ name: 'calm-election', runId, acts: 1, cursor: 81, canRedo: true });
  await session.undo();
  expect(session.store.getState()).toMatchObject({ name: 'calm-election', acts: 0, canUndo: false });
});

test('a good link put into the address opens', async () => {
  const { session, address } = await openTestSession();
  address.visit('#split-vote?step=20');
  await session.settled();
  expect(session.store.getState()).toMatchObject({ name: 'split-vote', cursor: 20 });
});

test('a reload comes back to the same frame, the same head and the same moment', async () => {
  const storage = memoryStorage();
  const first = await openTestSession({ storage });
  first.session.setSpeed(300_000);
  first.session.play();
  await first.pass(800);
  await first.session.act({ type: 'crash', node: 3 });
  await first.pass(800);
  first.session.pause();
  first.session.seek(first.session.store.getState().head - 5);
  await first.session.settled();
  first.hide();

  const second = await openTestSession({ storage, fragment: first.address.read() });
  expect(shown(second.session)).toEqual(shown(first.session));
  expect(second.session.now()).toBe(first.session.now());
  expect(second.session.store.getState()).toMatchObject({ speed: 300_000, acts: 1, playing: false });
});

test('another link in the address wins over what was saved', async () => {
  const storage = memoryStorage();
  const first = await openTestSession({ storage, fragment: '#leader-crash?step=30' });
  first.hide();
  const second = await openTestSession({ storage, fragment: '#split-vote?step=9' });
  expect(second.session.store.getState()).toMatchObject({ name: 'split-vote', cursor: 9 });
});

test('a save that makes no sense is not used', async () => {
  const storage = memoryStorage();
  storage.setItem('flotilla/session', '{"version":1,"link":7}');
  const { session } = await openTestSession({ storage });
  expect(session.store.getState()).toMatchObject({ name: 'calm-election', cursor: 5, notice: null });
});

test('the address follows at a pause', async () => {
  const { session, address, pass } = await openTestSession();
  session.play();
  await pass(1_500);
  session.pause();
  expect(address.read()).toBe(`#calm-election?step=${session.store.getState().cursor}`);
});

test('a loss of availability stops play with a notice about liveness', async () => {
  const { session, pass } = await openTestSession({ fragment: '#deaf-leader?step=49' });
  session.setSpeed(1_000_000);
  session.play();
  await pass(2_000);
  expect(session.store.getState().notice).toEqual({ code: 'liveness-violation', detail: '' });
});

test('a broken property stops play at the frame that breaks it', async () => {
  const pool = testPool(undefined, (_id, output) => ({ ...output, node: { ...output.node, state: 'StateLeader' } }));
  const { session, pass } = await openTestSession({ pool });
  session.setSpeed(1_000_000);
  session.play();
  await pass(2_000);
  const { cursor, playing, notice } = session.store.getState();
  expect({ playing, notice }).toEqual({ playing: false, notice: { code: 'violation', detail: '' } });
  expect(session.frame(cursor).violations[0]?.frame).toBe(cursor);
  expect(session.frame(cursor - 1).violations).toEqual([]);
});

test('looking at a link starts no machine; the first act does, and nothing changes by it', async () => {
  const pool = testPool();
  const { session } = await openTestSession({ pool, fragment: '#leader-crash?step=150' });
  session.seek(20);
  session.seek(150);
  expect(pool.broughtUp).toEqual([]);
  expect(session.store.getState().storage).toBe('memory');

  await session.act({ type: 'heal-all' });
  for (let i = 0; i < 60; i += 1) await session.next();
  expect(pool.broughtUp).toEqual([1, 2, 3, 4, 5]);
  expect(session.store.getState().storage).toBe('indexeddb');

  const alone = await openTestSession({ fragment: await session.share() });
  expect(shown(alone.session)).toEqual(shown(session));
});

test('a machine that is lost is made again, and the run goes on as if nothing had happened', async () => {
  let answers = 0;
  const pool = testPool(undefined, (_id, output) => {
    answers += 1;
    return answers === 30 ? undefined : output;
  });
  const { session } = await openTestSession({ pool });
  for (let i = 0; i < 60; i += 1) await session.next();
  const { head } = session.store.getState();
  const run = runScenario(presetScenario('calm-election', undefined) as never, head);
  expect(answers).toBeGreaterThan(50);
  expect(pool.broughtUp).toHaveLength(10);
  expect(session.frame(head).hash).toBe(run.last.hash);
  expect(session.store.getState().notice).toMatchObject({ code: 'machine-lost' });
});

test.each([
  ['no-workers', undefined],
  ['workers-failed', 'machine-silent'],
] as const)('where no workers run, machines stay in this process and the run goes on: %s', async (code, trouble) => {
  const { session, pass } = await openTestSession({ pool: { ...testPool(), bringUp: async () => undefined, trouble: () => trouble } });
  session.setSpeed(1_000_000);
  session.play();
  await pass(500);
  const { head, storage, notice } = session.store.getState();
  expect({ storage, notice }).toEqual({ storage: 'memory', notice: { code, detail: '' } });
  expect(session.frame(head).hash).toBe(runScenario(presetScenario('calm-election', undefined) as never, head).last.hash);
  expect(head).toBeGreaterThan(100);
});

test('after a reload the disks are compared with what the frames say is durable', async () => {
  const storage = memoryStorage();
  const pool = testPool();
  const first = await openTestSession({ storage, pool, fragment: '#leader-crash?step=150' });
  await first.session.act({ type: 'crash', node: 2 });
  await first.session.settled();
  first.hide();
  const fragment = first.address.read();
  for (let i = 0; i < 20; i += 1) await first.session.next();

  const same = await openTestSession({ storage, pool: testPool(new Map(pool.disks)), fragment });
  expect(same.session.store.getState()).toMatchObject({ notice: null, storage: 'indexeddb', cursor: 151 });

  const wiped = await openTestSession({ storage, pool: testPool(new Map([...pool.disks, [3, { files: [] }]])), fragment });
  expect(wiped.session.store.getState()).toMatchObject({ notice: { code: 'disk-gone', detail: '3' }, cursor: 151 });
  expect(shown(wiped.session)).toEqual(shown(same.session));
});

test('a cluster without a running machine becomes quiet, and play stops', async () => {
  const { session, pass } = await openTestSession();
  for (const node of [1, 2, 3, 4, 5]) await session.act({ type: 'crash', node });
  session.play();
  await pass(200);
  expect(session.store.getState()).toMatchObject({ playing: false, notice: { code: 'quiet' } });
  await session.act({ type: 'restart', node: 1 });
  expect(session.upcoming()).toBeDefined();
});

/** With a limit so low that it is soon reached. */
async function withLimit(name: 'frames' | 'keptBytes' | 'flights', limit: number, work: () => Promise<void>): Promise<void> {
  const limits = LIMITS as Record<typeof name, number>;
  const usual = limits[name];
  limits[name] = limit;
  try {
    await work();
  } finally {
    limits[name] = usual;
  }
}

test('at the limit of acts or of frames nothing more is done, and a notice says which', async () => {
  const { session } = await openTestSession();
  const acts = Array.from({ length: LIMITS.acts }, (_, i) => ({ after: 10 + i, command: { type: 'heal-all' } as const }));
  const full = { ...(presetScenario('calm-election', undefined) as Scenario), acts };
  await session.openLink(await encodeLink({ scenario: full, step: undefined }, presetScenario));
  const { head } = session.store.getState();
  session.seek(head);
  await session.act({ type: 'crash', node: 1 });
  expect(session.store.getState()).toMatchObject({ head, acts: LIMITS.acts, notice: { code: 'limit-acts' } });

  await withLimit('frames', 5_000, async () => {
    await session.openLink('#calm-election?step=5000');
    await session.next();
    expect(session.store.getState()).toMatchObject({ head: 5_000, notice: { code: 'limit-frames' } });
    await session.act({ type: 'crash', node: 1 });
    expect(session.store.getState()).toMatchObject({ head: 5_000, acts: 0, notice: { code: 'limit-frames' } });
  });
});

test.each([
  ['flights', 30, 'limit-flights'],
  ['keptBytes', 40_000, 'limit-kept'],
] as const)(
  'a link that reaches the limit on %s keeps its later commands, also after a reload and when it is shared',
  async (name, limit, code) => {
    const acts = [
      { after: 80, command: { type: 'pause', node: 2 } },
      { after: 1_500, command: { type: 'resume', node: 2 } },
    ] as const;
    const fragment = await encodeLink({ scenario: { ...presetScenario('calm-election'), acts }, step: 1_501 }, presetScenario);
    await withLimit(name, limit, async () => {
      const storage = memoryStorage();
      const tab = await openTestSession({ storage, fragment });
      const { head, notice } = tab.session.store.getState();
      expect({ code: notice?.code, endsBetweenCommands: head > 81 && head < 1_500 }).toEqual({ code, endsBetweenCommands: true });
      tab.session.dismissNotice();
      await tab.session.act({ type: 'crash', node: 1 });
      expect(tab.session.store.getState()).toMatchObject({ head, notice: { code } });
      tab.session.seek(90);
      await tab.session.settled();
      tab.hide();
      const reloaded = await openTestSession({ storage, fragment: tab.address.read() });
      for (const { session } of [tab, reloaded])
        expect(decodeLink(await session.share(), presetScenario).value.scenario.acts).toEqual(acts);
      reloaded.session.seek(100);
      await reloaded.session.act({ type: 'resume', node: 2 });
      expect(reloaded.session.store.getState()).toMatchObject({ head: 101, notice: null });
      await reloaded.session.undo();
      expect(reloaded.session.scenario().acts).toEqual(acts);
    });
  },
);

test('a run whose frames keep as much as a browser can hold ends there, and a notice says so', async () => {
  await withLimit('keptBytes', 400_000, async () => {
    const { session } = await openTestSession({ fragment: '#calm-election?step=5000' });
    const { head, notice } = session.store.getState();
    expect({ notice, isShorter: head > 100 && head < 5_000 }).toEqual({ notice: { code: 'limit-kept', detail: '' }, isShorter: true });
    session.dismissNotice();
    await session.next();
    expect(session.store.getState()).toMatchObject({ head, notice: { code: 'limit-kept' } });
    session.seek(50);
    await session.act({ type: 'crash', node: 1 });
    expect(session.store.getState()).toMatchObject({ head: 51, notice: null });
  });
});

test('next in a quiet world says that nothing will happen', async () => {
  const { session } = await openTestSession();
  for (const node of [1, 2, 3, 4, 5]) await session.act({ type: 'crash', node });
  await session.next();
  expect(session.store.getState()).toMatchObject({ cursor: 10, notice: { code: 'quiet' } });
});

test('a link without a step whose commands begin before the nodes start opens when all of them have', async () => {
  const scenario = { ...presetScenario('split-vote', undefined), name: 'Not a preset' };
  const { session } = await openTestSession({ fragment: await encodeLink({ scenario, step: undefined }, presetScenario) });
  const frame = session.frame(session.store.getState().cursor);
  expect(frame.nodes.map(({ incarnation }) => incarnation)).toEqual([1, 1, 1, 1]);
  expect(frame.nodes.every(({ term }) => term === 0)).toBe(true);
  expect(session.upcoming()?.type).toBe('timer');
  session.dispose();
});
