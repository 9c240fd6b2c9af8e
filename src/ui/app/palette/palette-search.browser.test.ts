/** The ranking of the real commands. Their modules read the document when they load, so this cannot run in Node. */
import '#testkit/page-features';
import { expect, test } from 'vitest';
import { openDesk } from '#testkit/session/session';
import { EN } from '#view/text';
import { loadSearchEntries } from '../../course/search/search-entries.ts';
import { paletteSearch } from './palette-search.ts';

/** Words that people type into the palette, and a command that must be among the first five then. */
const EVERYDAY: readonly (readonly [typed: string, command: RegExp])[] = [
  ['network partition', /network partition/],
  ['kill', /^Crash the leader/],
  ['kill leader', /^Crash the leader/],
  ['kill node 2', /^Node 2: Crash/],
  ['put', /^Write a value/],
  ['write', /client request/],
  ['isolate', /^Node \d: Isolate/],
  ['heal', /Heal/],
  ['export', /^Export: /],
  ['png', /^Export: .*PNG/],
  ['video', /^Export: Video \(MP4\)/],
  ['gif', /^Export: Video \(MP4\)/],
  ['learner', /learner/i],
  ['add node', /^Add a node/],
  ['remove', /^Node \d: Remove/],
  ['help', /^Help/],
  ['tutorial', /^Help/],
  ['lesson', /^Help/],
  ['slow motion', /^Slower/],
  ['quorum', /^Panel: Partition groups/],
  ['presenter', /^Present/],
  ['present', /^Present/],
  ['pause node', /^Node \d: Pause/],
  ['transfer leader', /^Node \d: Transfer/],
  ['embed', /^Share: /],
  ['qr', /^Share: QR/],
  ['link', /^Share: /],
  ['language', /^Language: /],
  ['chinese', /^Language: 中文/],
  ['settings', /^(Layout|Colours|Language): |^New cluster/],
  ['dark mode', /^Colours: Dark/],
  ['restart', /restart/i],
  ['election', /election timeout/],
  ['snapshot', /snapshot/i],
];

const { session } = await openDesk({ fragment: '#leader-crash?step=60' });
const search = paletteSearch(session, EN, await loadSearchEntries());

test.each(EVERYDAY)('%j finds %s among the first five rows', (typed, command) => {
  const names = search(typed).rows.map(({ name }) => name);
  expect(names.slice(0, 5)).toContainEqual(expect.stringMatching(command));
});
