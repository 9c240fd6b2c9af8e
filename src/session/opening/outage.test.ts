/** A download that fails while a tab opens its first run loses nothing. */
import { afterEach, expect, test, vi } from 'vitest';
import { fetchProgram } from '#programs';
import { encodeLink, presetScenario } from '#scenario';
import { Links } from '../keep/links.ts';
import { NotFetched } from '../not-fetched.ts';
import { slowScheduler } from '../session.testkit.ts';
import { beginTab, opened, tabWithBranches } from './tab.testkit.ts';

const outageEnds = [];
afterEach(() => {
  for (const end of outageEnds.splice(0)) end();
  vi.restoreAllMocks();
});

/** Makes a method of `Links` fail for the arguments that `fails` accepts. Returns the function that ends the outage. */
function outage(method, fails = () => true) {
  const ended = new Promise((resolve) => outageEnds.push(resolve));
  const end = outageEnds.at(-1);
  const original = Links.prototype[method];
  const spy = vi.spyOn(Links.prototype, method).mockImplementation(function (...args) {
    return fails(...args) ? Promise.reject(new NotFetched('offline', () => ended)) : original.apply(this, args);
  });
  return () => {
    spy.mockRestore();
    end();
  };
}

async function waiting(tab) {
  await expect.poll(() => tab.state().awaitsDownload).toBe(true);
  return tab;
}

/** Returns a tab in a lesson, and the user's run that it has set aside. */
async function tabInLesson() {
  const tab = await tabWithBranches();
  const [link, work] = [await tab.session.share(), tab.work()];
  await tab.go('lesson');
  await tab.show('split-vote');
  return { tab: await opened(tab), link, work };
}

test.each(['decodeAddress', 'decodeBranches'])('the run and its branches survive reloads while %s fails', async (method) => {
  const before = await tabWithBranches();
  const work = before.work();
  expect(work.branches).toHaveLength(2);
  const end = outage(method);
  const first = await waiting(before.reload());
  const [save, address] = [first.save(), first.address.read()];
  first.session.setTitle('Typed during the outage');
  first.session.seek(0);
  const tab = await waiting(first.reload());
  expect([tab.save(), tab.address.read(), tab.state().canUndo]).toEqual([save, address, false]);
  end();
  await opened(tab);
  expect(tab.work()).toEqual(work);
  expect(tab.state()).toMatchObject({ status: 'ready', awaitsDownload: false, canUndo: false, notice: null });
  expect((await opened(tab.reload())).work()).toEqual(work);
});

test('a run that is asked for during the outage opens afterwards, and Undo leads to the saved run', async () => {
  const before = await tabWithBranches();
  const work = before.work();
  const end = outage('decodeBranches');
  const tab = await waiting(before.reload());
  void tab.session.openPreset('split-vote');
  end();
  expect((await opened(tab)).state().name).toBe('split-vote');
  await tab.session.undo();
  expect([tab.work(), tab.state().canUndo]).toEqual([work, false]);
});

test.each([
  ['no save', async () => beginTab({ fragment: '#figure-8' }), false],
  ['a save', async () => (await tabWithBranches()).reload({ fragment: '#figure-8' }), true],
])('with %s, a link that cannot be downloaded gives way to another run, which gets its own history entry', async (_, begin, canUndo) => {
  outage('decodeAddress', (fragment) => fragment === '#figure-8');
  const tab = await waiting(await begin());
  await tab.session.openPreset('split-vote');
  await opened(tab);
  expect(tab.state()).toMatchObject({ name: 'split-vote', canUndo, awaitsDownload: false });
  expect(tab.address.read()).toContain('#split-vote');
  tab.address.back();
  expect(tab.address.read()).toContain(canUndo ? '#v1/' : '#figure-8');
});

test.each([false, true])('Laboratory during the outage of a lesson gives the user’s run; with another reload: %s', async (reloads) => {
  const { tab: before, work } = await tabInLesson();
  const end = outage('decodeAddress');
  let tab = await waiting(before.reload());
  void tab.go('lab');
  if (reloads) tab = await waiting(tab.reload());
  end();
  await opened(tab);
  expect([tab.work(), tab.state().canUndo, tab.stored.address]).toEqual([work, false, null]);
});

test.each([false, true])('a lesson that is opened during the outage sets the saved run aside; with another reload: %s', async (reloads) => {
  const before = await tabWithBranches();
  const work = before.work();
  const end = outage('decodeAddress');
  let tab = await waiting(before.reload());
  void tab.go('lesson');
  if (reloads) tab = await waiting(tab.reload());
  void tab.show('split-vote');
  end();
  expect((await opened(tab)).state().name).toBe('split-vote');
  await tab.go('lab');
  expect(tab.work()).toEqual(work);
});

test('a reload in a lesson also waits for the code of the user’s run', async () => {
  const { tab: before, link } = await tabInLesson();
  const end = outage('decodeAddress', (fragment) => fragment === before.stored.address);
  const tab = await waiting(before.reload());
  end();
  await tab.go('lab');
  expect(await tab.session.share()).toBe(link);
});

test('a saved run waits for the program that its nodes run', async () => {
  const program = await fetchProgram({});
  const fragment = await encodeLink({ scenario: presetScenario('etcd-put', undefined, { program }), step: 50 }, () => undefined);
  const before = await opened(beginTab({ fragment }));
  await before.session.act({ type: 'crash', node: 2 });
  const work = (await opened(before)).work();
  let isOffline = true;
  const loadProgram = async (need) => {
    // The network is back as soon as the session waits for it.
    if (isOffline && !tab.state().awaitsDownload) throw new TypeError('Failed to fetch');
    isOffline = false;
    return fetchProgram(need);
  };
  const tab = before.reload({ loadProgram });
  await opened(tab);
  expect([isOffline, tab.work(), tab.state().notice]).toEqual([false, work, null]);
});

test('an opening that fails for another reason leaves the save alone', async () => {
  const before = await tabWithBranches();
  const work = before.work();
  vi.spyOn(Links.prototype, 'decodeBranches').mockRejectedValueOnce(new Error('a fault'));
  const failed = await opened(before.reload());
  expect(failed.state().notice.code).toBe('internal');
  expect((await opened(failed.reload())).work()).toEqual(work);
});

test('a link that cannot be read does not cost a lesson’s tab the user’s run', async () => {
  const { tab: before, link } = await tabInLesson();
  const tab = await opened(before.reload({ screen: 'lab', fragment: '#v1/cut', isNewVisit: true }));
  expect([await tab.session.share(), tab.address.read()]).toEqual([link, '#v1/cut']);
  expect(tab.state().notice.code).toContain('kept.link.');
});

test('a request that interrupts a long restore and then fails leaves the saved run open', async () => {
  const before = await tabWithBranches();
  const work = before.work();
  const tab = before.reload({ scheduler: slowScheduler() });
  await new Promise((resolve) => tab.session.store.subscribe(({ opening }) => opening !== null && resolve()));
  await tab.session.openLink('#v1/cut');
  expect(tab.work()).toEqual(work);
});

test('a run that was set aside while the codec was missing is stored once the codec arrives', async () => {
  const tab = await tabWithBranches();
  const link = await tab.session.share();
  const end = outage('encodeAddress');
  await tab.go('lesson');
  end();
  await expect.poll(() => tab.stored.address).toBe(link);
});

test('a duplicate that takes over during an outage keeps the other tab’s later work', async () => {
  const first = await tabWithBranches();
  const second = await opened(first.duplicate());
  await first.session.act({ type: 'crash', node: 2 });
  const { headHash, branches } = (await opened(first)).work();
  first.session.dispose();
  await expect.poll(() => JSON.parse(second.save()).link).toBe(JSON.parse(first.save()).link);
  const end = outage('decodeAddress');
  second.lease.take();
  (await waiting(second)).session.seek(3);
  const reloaded = second.reload();
  end();
  expect((await opened(reloaded)).work()).toMatchObject({ headHash, branches });
});
