/** The session storage of a tab, as a reload reads it. */
import { FakeStorage } from '#testkit/page/storage';
import { openDesk, shown } from '#testkit/session/session';
import { browserProfile, golden, testFormats } from './released.testkit.ts';

async function reload({ fragment, sessionStorage }) {
  return (await openDesk({ fragment, storage: new FakeStorage(sessionStorage) })).session;
}

function placeOf(session) {
  const { cursor, head, hash } = shown(session);
  return { cursor, head, hash: hash.toString(16) };
}

const SAVE_V1 =
  '{"version":1,"address":"#leader-crash?step=60","link":"#leader-crash","cursor":60,"head":159,"now":250117,"speed":20000,"live":false}';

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
    format: 'kept run',
    open: async () => placeOf(await reload(browserProfile('ff16131').tabs[1])),
    means: { cursor: 1_480, head: 1_481, hash: '1718228c629ee' },
  },
]);
