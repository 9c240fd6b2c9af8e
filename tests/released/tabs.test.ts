/** The session storage of a tab, as a reload reads it. */
import { FakeStorage } from '#testkit/page/storage';
import { openTestSession, shown, testScreens } from '#testkit/session/session';
import { browserProfile, golden, testFormats } from './released.testkit.ts';

async function reload({ fragment, sessionStorage }) {
  return (await openTestSession({ fragment, storage: new FakeStorage(sessionStorage) })).session;
}

function placeOf(session) {
  const { cursor, head, hash } = shown(session);
  return { cursor, head, hash: hash.toString(16) };
}

const SAVE_V1 =
  '{"version":1,"address":"#leader-crash?step=60","link":"#leader-crash","cursor":60,"head":159,"now":250117,"speed":20000,"live":false}';

const TABS_OF_1_8 = JSON.parse(golden('tabs-1.8.0.json'));
const TITLED_RUN = { cursor: 51, head: 51, hash: '123d0fd356031c', title: 'Lecture 5: 故障', bookmarks: ['The vote'] };

const namesOf = (bookmarks) => bookmarks.map(({ name }) => name);

function titledPlaceOf(session) {
  const { title, bookmarks } = session.store.getState();
  return { ...placeOf(session), title, bookmarks: namesOf(bookmarks) };
}

testFormats([
  {
    format: 'tab save, version 1, is ignored in favour of the address',
    async open() {
      const { cursor, hash } = placeOf(
        await reload({ fragment: '#leader-crash?step=60', sessionStorage: { 'flotilla/session': SAVE_V1 } }),
      );
      return { cursor, hash };
    },
    means: { cursor: 60, hash: '6d28e9241ea98' },
  },
  {
    format: 'tab save, version 2',
    async open() {
      const tab = browserProfile('ff16131-live');
      // The address is one step behind the save, so only the save can give this place.
      const session = await reload({ ...tab, fragment: tab.fragment.replace('step=44', 'step=43') });
      return { ...placeOf(session), branchEnds: session.branches().map(({ parted, length }) => parted + length) };
    },
    means: { cursor: 44, head: 44, hash: '1c1e90a24d70a6', branchEnds: [159] },
  },
  {
    format: 'tab save with a changed slide',
    async open() {
      const session = await reload(JSON.parse(golden('changed-slide.json')));
      const changed = shown(session);
      await session.backToSlide();
      return [changed, shown(session)].map(({ cursor, hash }) => ({ cursor, hash }));
    },
    means: [
      { cursor: 90, hash: 2_052_709_048_975_034 },
      { cursor: 70, hash: 7_260_153_584_630_681 },
    ],
  },
  {
    format: 'tab save with a title, and with a branch that has bookmarks',
    async open() {
      const session = await reload({ ...TABS_OF_1_8.inLaboratory, fragment: '' });
      const restored = titledPlaceOf(session);
      await session.switchTo(session.branches()[0]);
      const { head, title, bookmarks } = titledPlaceOf(session);
      return [restored, { head, title, bookmarks }];
    },
    means: [TITLED_RUN, { head: 80, title: TITLED_RUN.title, bookmarks: ['The vote', 'Heartbeats'] }],
  },
  {
    format: 'the laboratory’s run of a tab that shows a challenge',
    async open() {
      const { fragment, sessionStorage } = TABS_OF_1_8.inChallenge;
      const screens = testScreens('lesson', { address: sessionStorage['flotilla/laboratory'] });
      const { session } = await openTestSession({
        fragment: fragment.split('&lesson=')[0],
        storage: new FakeStorage(sessionStorage),
        screens,
      });
      const challenge = placeOf(session).hash;
      screens.go('lab');
      await session.idle();
      return [challenge, titledPlaceOf(session)];
    },
    means: ['1feaad1e27af96', TITLED_RUN],
  },
  {
    format: 'the laboratory’s branches, and a save that names its screen',
    async open() {
      const { fragment, sessionStorage } = JSON.parse(golden('tab-in-challenge-1.10.0.json'));
      const screens = testScreens('lesson', { address: sessionStorage['flotilla/laboratory'] });
      const { session } = await openTestSession({
        fragment: fragment.split('&lesson=')[0],
        storage: new FakeStorage(sessionStorage),
        screens,
      });
      const challenge = placeOf(session).hash;
      screens.go('lab');
      await session.idle();
      return [challenge, placeOf(session).hash, session.branches().map(({ parted, length }) => parted + length)];
    },
    means: ['c7e7cb1722bfc', '1fabcc09f7e798', [41, 115]],
  },
  {
    format: 'tab save with the branches of a run that was left',
    async open() {
      const { back, ...tab } = JSON.parse(golden('tab-with-left-run-3.0.0.json'));
      const session = await reload(tab);
      const runOf = () => ({
        name: session.scenario().name,
        hash: placeOf(session).hash,
        branchEnds: session.branches().map(({ parted, length }) => parted + length),
      });
      const open = runOf();
      await session.openLink(back);
      await session.idle();
      return [open, runOf()];
    },
    means: [
      { name: 'calm-election', hash: '191a9b94096653', branchEnds: [31] },
      { name: 'minority-partition', hash: '1d1eff62d8981c', branchEnds: [41, 115] },
    ],
  },
  {
    format: 'kept run',
    open: async () => placeOf(await reload(browserProfile('ff16131').tabs[1])),
    means: { cursor: 1_480, head: 1_481, hash: '1718228c629ee' },
  },
]);
