/** The ranking of the real commands. Their modules read the document when they load, so this cannot run in Node. */
import { COURSE_WORDS } from '#view/text';
import { listedScenarios } from '../../state/library.ts';
import '#testkit/page-features';
import { expect, test } from 'vitest';
import { openTestSession } from '#testkit/session/session';
import { EN, fetchChinese } from '#view/text';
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
  ['turn on prevote', /^Option of a new cluster: PreVote/],
  ['how do i kill a node', /Crash/],
  ['send link to a friend', /^Share: /],
  ['terminal', /etcd terminal/],
  ['random faults', /^Turn on or off: Random faults/],
];

const { session } = await openTestSession({ fragment: '#leader-crash?step=60' });
const search = paletteSearch(session, EN, await loadSearchEntries());

test.each(EVERYDAY)('%j finds %s among the first five rows', (typed, command) => {
  const names = search(typed).rows.map(({ name }) => name);
  expect(names.slice(0, 5)).toContainEqual(expect.stringMatching(command));
});

const givesCommand = (query) => {
  const { rows, needsChoice } = search(query);
  return !needsChoice && rows[0]?.action !== undefined;
};

test('no title of a scenario or a chapter, followed by Enter, gives a command', () => {
  const titles = [...listedScenarios(EN), ...Object.values(COURSE_WORDS.en.course.chapters)].map(({ title }) => title);
  expect(titles.length).toBeGreaterThan(100);
  expect(titles.filter(givesCommand)).toEqual([]);
});

test.each(['leader', 'snapshot', 'election timeout', 'learner', 'commit', 'leader crashes', 'kill node 2', 'crash the leader?'])(
  'Enter after %j gives no command',
  (query) => expect(givesCommand(query)).toBe(false),
);

test.each([
  ['crash the leader', /^Crash the leader/],
  ['crash node 2', /^Node 2: Crash/],
  ['take a snapshot', /: Take a snapshot/],
])('%j asks for its command', (query, name) => {
  expect(search(query)).toMatchObject({
    needsChoice: false,
    rows: expect.objectContaining({ 0: expect.objectContaining({ name: expect.stringMatching(name) }) }),
  });
});

test.each([
  ['how do I slow down', 'Slower'],
  ['how do I add a node', 'Add a new server'],
])('%j shows its command first, and Enter changes nothing', (typed, name) => {
  const { rows, needsChoice } = search(typed);
  expect([rows[0].name, needsChoice]).toEqual([name, true]);
});

test('a question about corrupting a disk leads to the faults of a disk', () => {
  const names = search("how do I corrupt a node's disk").rows.map(({ name }) => name);
  expect(names.slice(0, 3)).toContain(EN.commandMenus.nodeFaults);
});

test('each example of the empty search has a full match, in both languages', async () => {
  for (const searchIn of [search, paletteSearch(session, await fetchChinese(), [])]) {
    const results = searchIn('').rows.map(({ name }) => searchIn(name));
    expect(results.filter(({ rows, isPartial }) => rows.length > 0 && !isPartial)).toHaveLength(5);
  }
});
