import { expect, test } from 'vitest';
import { presetScenario } from '#scenario';
import { memoryStorage, openTestSession, shown, testScreens } from '../session.testkit.ts';

/** A page whose screen the test chooses. A reload passes the `storage` and the `stored` address of the page before it. */
async function openPage({
  fragment = '#calm-election?step=60',
  screen = 'lab',
  storage = memoryStorage(),
  stored = { address: null },
} = {}) {
  const screens = testScreens(screen, stored);
  const testSession = await openTestSession({ fragment, storage, screens });
  const { session } = testSession;
  const go = (name, more) => {
    screens.go(name, more);
    return session.idle();
  };
  const reload = async (name, address = testSession.address.read()) => {
    await session.idle();
    session.dispose();
    return openPage({ fragment: address ?? testSession.address.read(), screen: name, storage, stored });
  };
  const show = (id) => session.openScenario(presetScenario(id, undefined), 30, { addsBrowserEntry: false });
  return { ...testSession, go, reload, show, stored, state: () => session.store.getState() };
}

const crash = (session, node) => session.act({ type: 'crash', node });

/** Returns the names of the runs through which Undo leads. */
async function undoAll({ session, state }) {
  const names = [];
  while (state().canUndo) {
    await session.undo();
    names.push(`${state().name} ${state().acts}`);
  }
  return names;
}

test.each(['lesson', 'code'])('after the %s, the run returns with its step, its choices, its branches, Undo and Redo', async (screen) => {
  const page = await openPage();
  const { session, go, show, state, stored } = page;
  await crash(session, 1);
  session.seek(60);
  await crash(session, 2);
  await crash(session, 4);
  await session.undo();
  session.seek(40);
  session.setTitle('Mine');
  session.setSpeed(123_000);
  session.chooseView({ name: 'logs' });
  session.bookmarks.replace([{ frame: 20, name: 'Here', note: '' }]);
  session.breakpoints.add({ type: 'commit', node: 0 });
  const mine = async () => {
    const { title, speed, isChanged, canUndo, canRedo, runId } = state();
    return [
      shown(session),
      await session.share(),
      session.branches().map(({ acts }) => acts),
      title,
      speed,
      isChanged,
      canUndo,
      canRedo,
      runId,
    ];
  };
  const before = await mine();

  await go('learn');
  await go(screen);
  await show('split-vote');
  await crash(session, 3);
  session.breakpoints.replace([]);
  await show('leader-crash');
  session.play();
  await go('lab');
  expect(await mine()).toEqual(before);
  expect([state().playing, stored.address]).toEqual([false, null]);
  expect((await undoAll(page)).map((run) => run.split(' ')[0])).toEqual(['calm-election', 'calm-election']);
});

test("a screen that acts on the user's run keeps its commands, unless it declares that it replaces the run", async () => {
  const { session, go, show, state } = await openPage();
  await go('feature');
  await crash(session, 1);
  await session.changeCluster((cluster) => ({ ...cluster, preVote: true }));
  const changed = shown(session);
  await show('split-vote');
  await go('lab');
  expect([shown(session), session.setup().preVote]).toEqual([changed, true]);

  await go('lesson');
  await crash(session, 2);
  session.bookmarks.replace([{ frame: 5, name: 'A scene of the draft', note: '' }]);
  await go('lab');
  expect([shown(session), state().bookmarks]).toEqual([changed, []]);
});

test("in a lesson, Undo opens neither an earlier lesson's run nor the user's", async () => {
  const page = await openPage();
  const { session, go, show } = page;
  await crash(session, 1);
  await go('lesson');
  await show('figure-8');
  await go('learn');
  await go('lesson');
  await show('split-vote');
  await crash(session, 2);
  await show('leader-crash');
  expect((await undoAll(page)).map((run) => run.split(' ')[0])).toEqual(['split-vote', 'split-vote']);
});

test("a screen that shares the stage finds the user's run, keeps its own across other pages, and Undo leads out of it", async () => {
  const { session, go, show, state } = await openPage();
  await crash(session, 1);
  const mine = shown(session);
  await go('lesson');
  await show('figure-8');
  await go('code');
  expect(shown(session)).toEqual(mine);
  await show('split-vote');
  await go('learn');
  await go('code');
  expect(state()).toMatchObject({ name: 'split-vote', canUndo: true });
  await session.undo();
  expect([shown(session), state().canUndo, state().canRedo]).toEqual([mine, true, false]);
});

test('a run that the user opens in the laboratory, or takes there, is their own, and one Undo leads to their earlier run', async () => {
  const page = await openPage();
  const { session, go, show, state } = page;
  await crash(session, 1);
  const first = `calm-election ${state().acts}`;
  await go('lesson');
  await show('figure-8');
  void go('lab');
  await session.openPreset('leader-crash');
  const second = `leader-crash ${state().acts}`;
  await go('lesson');
  await show('figure-7');
  await show('split-vote');
  const third = `split-vote ${state().acts}`;
  await crash(session, 2);
  await go('lab', { takesOverRun: true });
  await go('learn');
  await go('lab');
  expect(await undoAll(page)).toEqual([third, second, first, expect.stringContaining('calm-election')]);
});

test("a run that a screen has asked for stays that screen's, even if the user leaves before it has opened", async () => {
  const page = await openPage();
  const { session, go, show } = page;
  const mine = shown(session);
  void go('code');
  void show('split-vote');
  await go('lab');
  expect([shown(session), await undoAll(page)]).toEqual([mine, []]);
});

test.each([
  ['lesson', undefined],
  ['code', undefined],
  ['learn', ''],
])('after a reload in %s, the stored address brings the run back', async (screen, address) => {
  const before = await openPage();
  await crash(before.session, 1);
  before.session.setTitle('Mine');
  before.session.seek(50);
  const link = await before.session.share();
  await before.go(screen === 'learn' ? 'lesson' : screen);
  await before.show('split-vote');
  await before.session.idle();
  before.hide();
  const { session, go, state } = await before.reload(screen, address);
  expect(state().name).toBe('split-vote');
  await go('lab');
  expect([await session.share(), state().canUndo]).toEqual([link, false]);
});

test("a page that opens with a lesson's run has the first election in its laboratory", async () => {
  const { go, state } = await openPage({ fragment: '#split-vote', screen: 'lesson' });
  await go('lab');
  expect(state()).toMatchObject({ name: 'calm-election', canUndo: false });
});

test('a link to the laboratory wins over the stored address, and an address without a run does not', async () => {
  for (const [address, name] of [
    ['#figure-8', 'figure-8'],
    ['', 'leader-crash'],
  ]) {
    const before = await openPage({ fragment: '#leader-crash' });
    await before.go('lesson');
    await before.show('split-vote');
    const { state, stored } = await before.reload('lab', address);
    expect([state().name, stored.address]).toEqual([name, null]);
  }
});
