/** A browser tab whose test can reload it, duplicate it, and move it between screens. */
import { presetScenario } from '#scenario';
import { FakeStorage } from '#testkit/page/storage';
import { beginTestSession, shown, testScreens } from '../session.testkit.ts';
import { randomName } from '../workers/databases.ts';

/** A lease that the test hands over with `take`. */
function testLease(id, isOwner) {
  const state = { id, isOwner, onTaken: () => {} };
  return {
    decided: Promise.resolve(),
    id: () => state.id,
    isMine: () => state.isOwner,
    onTaken: (onTaken) => Object.assign(state, { onTaken }),
    onLost: () => {},
    startAnew: async () => state.isOwner || Object.assign(state, { id: randomName(), isOwner: true }),
    release: () => {},
    take: () => Object.assign(state, { isOwner: true }).onTaken(),
  };
}

/** The first run may still be opening. */
export function beginTab({
  fragment = '#calm-election?step=60',
  screen = 'lab',
  storage = new FakeStorage(),
  stored = { address: null },
  lease = testLease(randomName(), true),
  ...options
} = {}) {
  const screens = testScreens(screen, stored);
  const testSession = beginTestSession({ fragment, storage, screens, lease, ...options });
  const { session } = testSession;
  const here = () => ({ fragment: testSession.address.read(), screen: screens.current().name });
  const save = () => storage.getItem('flotilla/session');
  return {
    ...testSession,
    screens,
    storage,
    stored,
    lease,
    save,
    state: () => session.store.getState(),
    /** The run with its step and its branches. */
    work: () => ({ ...shown(session), branches: session.branches().map(({ acts }) => acts) }),
    go: (name, more) => {
      screens.go(name, more);
      return session.idle();
    },
    /** Opens a run as a lesson does. */
    show: (id) => session.openScenario(presetScenario(id, undefined), 30, { addsBrowserEntry: false }),
    reload: (changes = {}) => {
      testSession.hide();
      session.dispose();
      return beginTab({ ...here(), storage, stored, lease: testLease(lease.id(), lease.isMine()), ...changes });
    },
    duplicate: () => {
      testSession.hide();
      const keys = Array.from({ length: storage.length }, (_, index) => storage.key(index));
      const copy = new FakeStorage(Object.fromEntries(keys.map((key) => [key, storage.getItem(key)])));
      return beginTab({ ...here(), storage: copy, stored: { ...stored }, lease: testLease(lease.id(), false) });
    },
  };
}

export async function opened(tab) {
  await tab.session.idle();
  return tab;
}

/** Returns a tab whose run has a command of the user's, and two branches. */
export async function tabWithBranches() {
  const tab = await opened(beginTab({ fragment: '#minority-partition?step=40' }));
  await tab.session.act({ type: 'crash', node: 3 });
  tab.session.seek(20);
  await tab.session.act({ type: 'crash', node: 1 });
  return opened(tab);
}
