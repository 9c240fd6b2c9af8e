import { expect, test } from 'vitest';
import { memoryStorage, openTestSession, shown } from '../session.testkit.ts';

test('acting in the past keeps the old future as a branch: where it parted, what was done there, how long it is', async () => {
  const { session } = await openTestSession({ fragment: '#leader-crash?step=40' });
  const old = shown(session);
  expect(session.branches()).toEqual([]);
  await session.act({ type: 'crash', node: 1 });
  const [branch, ...more] = session.branches();
  expect(more).toEqual([]);
  expect(branch).toMatchObject({ parted: 40, length: old.head - 40 });
  expect(branch?.acts.map(({ command }) => command.type)).toEqual(expect.arrayContaining(['crash', 'restart']));
});

test('acts at the live end, play and seeking make no branch', async () => {
  const { session, pass } = await openTestSession({ fragment: '#calm-election?step=40' });
  await session.act({ type: 'crash', node: 1 });
  session.play();
  session.setSpeed(500_000);
  await pass(300);
  session.pause();
  await session.act({ type: 'restart', node: 1 });
  session.seek(10);
  expect(session.branches()).toEqual([]);
});

test('switching shows the branch as it was left, keeps the present run as a branch, and undo comes back', async () => {
  const { session } = await openTestSession({ fragment: '#leader-crash?step=40' });
  const old = shown(session);
  await session.act({ type: 'crash', node: 1 });
  for (let i = 0; i < 20; i += 1) await session.next();
  const mine = shown(session);
  const [branch] = session.branches();
  if (branch === undefined) throw new Error('there is a branch');
  await session.switchTo(branch);
  expect(shown(session)).toEqual(old);
  const [other, ...more] = session.branches();
  expect(more).toEqual([]);
  expect(other).toMatchObject({ parted: 40, length: 21, acts: [{ command: { type: 'crash', node: 1 } }] });
  await session.undo();
  expect(shown(session)).toEqual(mine);
});

test('what was undone stays a branch when something else is done', async () => {
  const { session } = await openTestSession({ fragment: '#calm-election?step=40' });
  for (const node of [1, 2, 3]) {
    await session.act({ type: 'crash', node });
    await session.undo();
  }
  const crashed = () => session.branches().flatMap(({ acts }) => acts.map(({ command }) => ('node' in command ? command.node : 0)));
  expect(crashed().toSorted()).toEqual([1, 2, 3]);
  await session.act({ type: 'crash', node: 4 });
  expect(crashed().toSorted()).toEqual([1, 2, 3]);
  expect(session.store.getState().canRedo).toBe(false);
});

test('a branch of another run is none, until that run is open again', async () => {
  const { session } = await openTestSession({ fragment: '#leader-crash?step=40' });
  await session.act({ type: 'crash', node: 1 });
  await session.openPreset('split-vote');
  expect(session.branches()).toEqual([]);
  await session.undo();
  expect(session.branches()).toHaveLength(1);
});

test('the frames of a branch and of this run are the same up to where they part', async () => {
  const { session } = await openTestSession({ fragment: '#leader-crash?step=40' });
  const old = shown(session);
  await session.act({ type: 'crash', node: 1 });
  const here = shown(session);
  const [branch] = session.branches();
  const frames = branch === undefined ? undefined : await session.framesOf(branch);
  expect(frames?.length).toBe(old.head + 1);
  expect(frames?.[40]).toBe(session.frame(40));
  expect(frames?.[old.head]?.hash).toBe(old.headHash);
  expect(shown(session)).toEqual(here);
});

test('branches are kept over a reload', async () => {
  const storage = memoryStorage();
  const first = await openTestSession({ storage, fragment: '#leader-crash?step=40' });
  await first.session.act({ type: 'crash', node: 1 });
  await first.session.settled();
  first.hide();
  const second = await openTestSession({ storage, fragment: first.address.read() });
  const plain = (branches: ReturnType<typeof second.session.branches>) =>
    branches.map(({ parted, length, revision }) => ({ parted, length, acts: revision.scenario.acts }));
  expect(plain(second.session.branches())).toEqual(plain(first.session.branches()));
  expect(second.session.branches()).toHaveLength(1);
});

test('the list is the same object until a branch is made', async () => {
  const { session, pass } = await openTestSession({ fragment: '#leader-crash?step=40' });
  await session.act({ type: 'crash', node: 1 });
  const before = session.branches();
  session.play();
  await pass(200);
  expect(session.branches()).toBe(before);
});

test('a fork leaves out what was done after the step shown: the old future stays as a branch, and undo brings it back', async () => {
  const { session } = await openTestSession({ fragment: '#leader-crash?step=40' });
  session.seek(session.store.getState().head);
  await session.fork();
  expect(session.store.getState().notice?.code).toBe('nothing-to-fork');
  expect(session.branches()).toEqual([]);
  session.seek(40);
  const [old, frame] = [shown(session), session.frame(40)];
  await session.fork();
  expect(session.store.getState().notice).toEqual({ code: 'forked', detail: '40' });
  expect(shown(session)).toMatchObject({ cursor: 40, head: 40 });
  expect(session.frame(40)).toBe(frame);
  expect(session.scenario().acts.every(({ after }) => after < 40)).toBe(true);
  const [branch, ...more] = session.branches();
  expect(more).toEqual([]);
  expect(branch?.acts.map(({ command }) => command.type)).toEqual(expect.arrayContaining(['crash', 'restart']));
  await session.undo();
  expect(shown(session)).toEqual(old);
});

test('a command counts the later commands that it replaces, for as long as Undo would restore them', async () => {
  const { session } = await openTestSession({ fragment: '#leader-crash?step=40' });
  const later = session.scenario().acts.filter(({ after }) => after >= 40).length;
  const crash = (node: number) => () => session.act({ type: 'crash', node });
  const counts: number[] = [];
  for (const step of [crash(1), crash(2), () => session.undo(), () => session.undo(), () => session.redo(), () => session.reseed(1)]) {
    await step();
    counts.push(session.store.getState().replacedCommands);
  }
  expect(later).toBeGreaterThan(0);
  expect(counts).toEqual([later, 0, later, 0, later, 0]);
});

test('a replaced command is kept with its frames, also after Undo and Redo', async () => {
  const { session } = await openTestSession({ fragment: '#calm-election?step=60' });
  await session.act({ type: 'crash', node: 1 });
  session.seek(50);
  await session.act({ type: 'crash', node: 2 });
  await session.undo();
  await session.redo();
  expect(session.store.getState()).toMatchObject({
    replacedCommands: 1,
    firstReplaced: { command: { type: 'crash', node: 1 }, frame: { number: 61 }, previous: { number: 60 } },
  });
});

const actsOf = (session) => session.branches().map(({ revision }) => revision.scenario.acts);

test('a reload brings back every listed branch, and the next command keeps them', async () => {
  const storage = memoryStorage();
  const { session, hide, address } = await openTestSession({ storage, fragment: '#calm-election?step=80' });
  for (let write = 0; write < 30; write += 1) {
    await session.act({ type: 'request', node: 1, op: { type: 'put', key: 'x', value: `${write}` } });
    if (write % 2 === 0) await session.undo();
    else session.seek(session.store.getState().cursor - 2);
  }
  await session.act({ type: 'crash', node: 1 });
  await session.settled();
  hide();
  const reloaded = (await openTestSession({ storage, fragment: address.read() })).session;
  const listed = actsOf(session);
  expect(listed.length).toBeGreaterThanOrEqual(30);
  expect(actsOf(reloaded)).toEqual(listed);
  await reloaded.act({ type: 'crash', node: 2 });
  expect(actsOf(reloaded)).toEqual(listed);
});

test('a branch outlasts the undo step that it was', async () => {
  const { session } = await openTestSession({ fragment: '#leader-crash?step=40' });
  await session.act({ type: 'crash', node: 1 });
  const listed = actsOf(session);
  for (let command = 0; command < 210; command += 1) await session.act({ type: 'heal-all' });
  expect([listed.length, actsOf(session)]).toEqual([1, listed]);
});

test('a branch among several undone steps stays when something else is done', async () => {
  const { session } = await openTestSession({ fragment: '#calm-election?step=80' });
  await session.act({ type: 'crash', node: 1 });
  session.seek(80);
  await session.act({ type: 'crash', node: 2 });
  await session.undo();
  await session.undo();
  await session.act({ type: 'crash', node: 3 });
  const crashed = session.branches().flatMap(({ acts }) => acts.map(({ command }) => command.node));
  expect(crashed).toEqual(expect.arrayContaining([1, 2]));
});
