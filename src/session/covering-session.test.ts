/** The page's own session and a rule's, with the router between them, over a model of the browser's history and of a tab's storage. */
import { expect, test } from 'vitest';
import { Router } from '#page/router.ts';
import { fetchProgram } from '#programs';
import { CoveringSession } from './covering-session.ts';
import STACKED from './keep/golden/stacked-rules-1.5.0.json' with { type: 'json' };
import { ruleSlot, saveSlot } from './keep/saved.ts';
import { memoryStorage, shown, testPool, testScheduler } from './session.testkit.ts';
import { Session } from './session.ts';

const SCREENS = [
  { name: 'lab', showsRun: true },
  { name: 'teach', showsRun: false },
];

async function openTab(entries = [{ fragment: '#calm-election?step=60', state: null }], storage = memoryStorage()) {
  const tab = { at: entries.length - 1 };
  let [changed, hides] = [undefined, []];
  const history = {
    current: () => entries[tab.at],
    replace: (entry) => entries.splice(tab.at, 1, entry),
    push: (entry) => entries.splice(++tab.at, entries.length, entry),
    removeParameters: () => {},
    onChange: (listener) => {
      changed = listener;
    },
  };
  const onHide = (listener) => {
    hides.push(listener);
    return () => hides.splice(hides.indexOf(listener), 1);
  };
  const edges = { animate: () => () => {}, onHide, scheduler: testScheduler };
  const cover = (address, saved) => {
    tab.cover?.session.dispose();
    tab.cover = { address, session: new CoveringSession(tab.own, { ...edges, address, slot: ruleSlot(storage, saved) }) };
  };
  tab.settle = async () => {
    const address = tab.router.coverAddress();
    if (address !== undefined && address !== tab.cover?.address) cover(address, address.read());
    await Promise.all([tab.own.settled(), tab.cover?.session.settled()]);
    tab.session = address === undefined ? tab.own : tab.cover.session;
  };
  tab.reload = () => {
    for (const hide of hides.splice(0)) hide();
    const screen = { ...history };
    tab.unload?.();
    // The old page can no longer write to the history or the storage.
    let isLoaded = true;
    const guarded =
      (write) =>
      (...values) =>
        isLoaded ? write(...values) : undefined;
    tab.unload = () => {
      isLoaded = false;
      tab.own.dispose();
      tab.cover?.session.dispose();
      tab.cover = undefined;
    };
    Object.assign(screen, { replace: guarded(history.replace), push: guarded(history.push) });
    tab.pool = testPool();
    tab.router = new Router(SCREENS, screen, new URLSearchParams(), (route) => Object.assign(tab, { route }));
    const slot = saveSlot({ ...storage, setItem: guarded(storage.setItem) });
    tab.own = new Session({ ...edges, pool: tab.pool, address: tab.router.runAddress, slot, loadProgram: fetchProgram });
    return tab.settle();
  };
  tab.go = (distance) => {
    tab.at += distance;
    changed(history.current());
    return tab.settle();
  };
  tab.openRule = async (id) => {
    const { address, show } = tab.router.prepareCover(`#rule-${id}`);
    cover(address, undefined);
    await tab.cover.session.idle();
    show();
    await tab.settle();
  };
  tab.closeRule = () => {
    tab.router.uncover();
    return tab.settle();
  };
  tab.visit = async (screen) => {
    tab.router.navigate({ screen });
    await tab.settle();
  };
  tab.crash = async (node) => {
    await tab.session.act({ type: 'crash', node });
    await tab.settle();
    return tab.hash();
  };
  tab.hash = () => shown(tab.session).hash.toString(16);
  await tab.reload();
  return tab;
}

test.each([
  ['a scenario', (session) => session.openPreset('leader-crash')],
  ['a link', (session) => session.openLink('#leader-crash')],
  ['a cluster', (session) => session.openScenario({ ...session.forNewRun().scenario(), name: 'Mine' }, 60)],
])('%s that is opened in a rule closes it, gets workers, and outlasts another screen', async (_what, open) => {
  const tab = await openTab();
  await tab.openRule('one-vote');
  await open(tab.session);
  await tab.settle();
  expect([tab.route.covered, tab.at]).toEqual([undefined, 2]);
  const work = await tab.crash(2);
  expect(tab.pool.broughtUp).toHaveLength(5);
  for (const screen of ['teach', 'lab']) await tab.visit(screen);
  expect(tab.hash()).toBe(work);
});

test('after Back to a rule and a reload, the covered run has its later commands', async () => {
  const tab = await openTab();
  await tab.openRule('one-vote');
  await tab.closeRule();
  await tab.crash(2);
  const work = await tab.crash(3);
  await tab.go(-1);
  await tab.reload();
  await tab.closeRule();
  expect(tab.hash()).toBe(work);
});

test('without storage, the covered run comes from its history entry', async () => {
  const blocked = () => {
    throw new Error('blocked');
  };
  const tab = await openTab(undefined, { getItem: blocked, setItem: blocked, removeItem: blocked });
  const work = await tab.crash(2);
  await tab.openRule('one-vote');
  await tab.reload();
  await tab.closeRule();
  expect(tab.hash()).toBe(work);
});

test('a save that full storage could not update does not replace the covered run', async () => {
  const [storage, limit] = [memoryStorage(), { isFull: false }];
  const setItem = (key, value) => {
    if (limit.isFull) throw new Error('full');
    storage.setItem(key, value);
  };
  const tab = await openTab(undefined, { ...storage, setItem });
  await tab.reload();
  limit.isFull = true;
  const work = await tab.crash(2);
  await tab.openRule('one-vote');
  await tab.reload();
  await tab.closeRule();
  expect(tab.hash()).toBe(work);
});

test('a second rule takes the place of a changed one, to which Back returns', async () => {
  const tab = await openTab();
  const ownRun = tab.hash();
  await tab.openRule('one-vote');
  const work = await tab.crash(2);
  await tab.openRule('step-down');
  await tab.closeRule();
  expect([tab.route.covered, tab.hash()]).toEqual([undefined, ownRun]);
  await tab.go(-2);
  expect(tab.hash()).toBe(work);
});

test('Back to an earlier entry of the open run keeps its later commands, also after a reload', async () => {
  const tab = await openTab();
  for (const screen of ['teach', 'lab']) await tab.visit(screen);
  const work = await tab.crash(2);
  await tab.reload();
  await tab.go(-2);
  expect(tab.hash()).toBe(work);
  await tab.reload();
  expect(tab.hash()).toBe(work);
});

test('the commands of an earlier entry become a branch if the open run has others', async () => {
  const tab = await openTab();
  await tab.crash(2);
  for (const screen of ['teach', 'lab']) await tab.visit(screen);
  await tab.session.undo();
  const work = await tab.crash(3);
  await tab.go(-2);
  expect(tab.hash()).toBe(work);
  expect(tab.session.branches().map(({ acts }) => acts[0].command.node)).toEqual([2]);
});

test('Back to a run that another replaced opens it, and the tab still has the changed one', async () => {
  const tab = await openTab();
  const first = tab.hash();
  await tab.session.openPreset('calm-election');
  await tab.settle();
  const work = await tab.crash(2);
  expect(tab.session.lastChangedRun()).toBeUndefined();
  await tab.go(-1);
  expect(tab.hash()).toBe(first);
  await tab.visit('teach');
  await tab.reload();
  await tab.session.openLink(tab.session.lastChangedRun());
  expect(tab.hash()).toBe(work);
});

/** The golden file holds a tab of release 1.5.0: a run, a scenario that was opened in a rule, and a rule above both. All are changed. */
function openStackedTab() {
  const storage = memoryStorage();
  for (const [key, value] of Object.entries(STACKED.storage)) storage.setItem(key, value);
  return openTab([...STACKED.entries], storage);
}

test.each([
  ['closing', (tab) => tab.closeRule()],
  ['closing after a reload', (tab) => tab.reload().then(tab.closeRule)],
  ['Back', (tab) => tab.go(tab.at === 3 ? -1 : -2)],
])('%s reaches each run that release 1.5.0 stacked, with its branches', async (_way, leave) => {
  const tab = await openStackedTab();
  const found = () => [tab.hash(), tab.session.branches().length];
  expect(found()).toEqual([STACKED.hashes[2], 0]);
  await leave(tab);
  expect(found()).toEqual([STACKED.hashes[1], 2]);
  await leave(tab);
  expect(found()).toEqual([STACKED.hashes[0], 1]);
  expect(tab.route.covered).toBeUndefined();
});

test('an entry of release 1.5.0 does not replace later commands', async () => {
  const tab = await openStackedTab();
  await tab.closeRule();
  await tab.closeRule();
  const work = await tab.crash(4);
  await tab.go(-tab.at);
  expect(tab.hash()).toBe(work);
});
