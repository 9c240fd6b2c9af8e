import { expect, test } from 'vitest';
import { saveSlot } from '../keep/saved.ts';
import { memoryStorage, openTestSession } from '../session.testkit.ts';
import type { Session } from '../session.ts';

/** Playing and pausing writes the address at once. */
async function writeAddress(session: Session): Promise<void> {
  await session.settled();
  session.play();
  session.pause();
  await session.settled();
}

test('a link that cannot be read stays in the address bar until the run is changed, and Back returns to it', async () => {
  const { session, address } = await openTestSession({ fragment: '#v1/cut' });
  session.seek(3);
  await writeAddress(session);
  expect(address.read()).toBe('#v1/cut');
  await session.act({ type: 'crash', node: 1 });
  await writeAddress(session);
  expect(address.read()).toMatch(/^#v1\/.{20}/);
  address.back();
  await session.settled();
  expect(address.read()).toBe('#v1/cut');
  expect(session.store.getState().notice?.code).toMatch(/^kept\.link\./);
});

test('opening a scenario replaces a link that cannot be read', async () => {
  const { session, address } = await openTestSession({ fragment: '#no-such-scenario' });
  await session.openPreset('calm-election');
  await writeAddress(session);
  expect(address.read()).toMatch(/^#calm-election/);
});

test('a reload tries the link again', async () => {
  const storage = memoryStorage();
  const { session } = await openTestSession({ fragment: '#v9/newer', storage });
  await writeAddress(session);
  expect(saveSlot(storage).read()?.addresses).toEqual([]);
});

test('a reload with a link that cannot be read keeps the run of the tab', async () => {
  const storage = memoryStorage();
  await writeAddress((await openTestSession({ fragment: '#leader-crash?step=30', storage })).session);
  const { session, address } = await openTestSession({ fragment: '#v9/newer', storage });
  expect(session.store.getState()).toMatchObject({ name: 'leader-crash', cursor: 30, notice: { code: 'kept.link.unknown-version' } });
  await writeAddress(session);
  expect(address.read()).toBe('#v9/newer');
});

test.each(['abc', '-1', '9999999999', ''])('step=%s opens the run at its start, with a notice', async (step) => {
  const { session } = await openTestSession({ fragment: `#leader-crash?seed=7&step=${step}` });
  expect(session.store.getState()).toMatchObject({ name: 'leader-crash', notice: { code: 'link.bad-step' } });
});

test('a changed link to an etcd scenario loads the etcd server', async () => {
  const { session } = await openTestSession({ fragment: '#Etcd-put%3Fstep%3D30.' });
  expect(session.store.getState()).toMatchObject({ name: 'etcd-put', notice: null, cursor: 30 });
});

test.each([
  ['a new visit opens that address', true, 'leader-crash'],
  ['a reload keeps the run of the tab', false, 'calm-election'],
])('with the address before the last, %s', async (_, isNewVisit, name) => {
  const storage = memoryStorage();
  const { session, address } = await openTestSession({ fragment: '#leader-crash?step=30', storage });
  await writeAddress(session);
  await session.openPreset('calm-election');
  await writeAddress(session);
  const [earlier, last] = saveSlot(storage).read().addresses;
  expect(last).toBe(address.read());
  const loaded = await openTestSession({ fragment: earlier, storage, isNewVisit });
  expect(loaded.session.store.getState().name).toBe(name);
});
