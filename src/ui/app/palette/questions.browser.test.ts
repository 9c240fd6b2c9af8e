/** Questions in a student's own words, against the real commands and answers. The expected rows are model-labelled. */
import '#testkit/page-features';
import { expect, test, vi } from 'vitest';
import { openTestSession } from '#testkit/session/session';
import { EN, fetchChinese, SEARCH_WORDS } from '#view/text';
import { actionContext } from '../../actions/context.ts';
import { loadSearchEntries } from '../../course/search/search-entries.ts';
import { allActions, topicOf } from './all-actions.ts';
import { paletteSearch } from './palette-search.ts';

// Only a whole page offers the sections of the course.
vi.mock('../../state/cover.ts', async (original) => ({ ...(await original()), canCoverPage: () => true }));

const { session } = await openTestSession({ fragment: '#leader-crash?step=60' });
const entries = await loadSearchEntries();
const search = { en: paletteSearch(session, EN, entries), zh: paletteSearch(session, await fetchChinese(), entries) };

test.each([
  ['en', 'figure 16', 'Experiment: Figure 16'],
  ['zh', '图16', '实验：图 16'],
  ['en', 'how many nodes can fail', 'Course: Majorities'],
  ['en', 'does the log grow forever', 'Course: Snapshots'],
  ['en', 'what is raft', 'Course: The problem'],
  ['en', 'how do etcd leases work', 'Course: Leases'],
  ['en', 'partial connectivity', /hub|deadlock/],
  ['en', 'how do I change the language', 'Language: '],
  ['en', 'how do I reset my progress', 'Reset my progress…'],
  ['en', 'how do I kill a node', /^Node \d: Crash|^Crash /],
  ['en', 'how do I restart a node', 'Restart a crashed node'],
  ['en', 'how do I undo', /^Undo$/],
  ['zh', '怎么撤销', /^撤销$/],
  ['en', 'kill node 2', 'Node 2: Crash'],
  ['en', 'the animation is too fast', 'Slower'],
  ['en', 'the animation is too slow', 'Faster'],
  ['en', 'send link to a friend', 'Share: Copy link'],
  ['en', "how do I corrupt a node's disk", EN.commandMenus.nodeFaults],
  ['en', 'when is an entry committed', 'Course: Replicating a command'],
  ['en', 'is 4 servers better than 3', 'Are four nodes safer than three?'],
  ['en', 'how to drop packets', /^Lose or delay|^Drop /],
  ['en', 'is there a chinese version', 'Language: 中文'],
  ['en', 'star topology', /Hub/],
  ['en', 'go back to my earlier attempt', /branches/],
  ['en', 'MsgApp', /^MsgApp$/],
  ['en', 'hibernating regions', 'Scenario: Hibernating regions'],
  ['zh', '五个节点最多能坏几个', '课程：多数派'],
  ['zh', '日志太长了怎么办', '课程：快照'],
  ['zh', 'raft是什么', '课程：要解决的问题'],
  ['zh', 'etcd的租约是怎么回事', '课程：租约'],
  ['zh', '主挂了之后会发生什么', /课程：选举规则|场景：领导者宕机/],
  ['zh', '旧主恢复后怎么办', '课程：已被取代的领导者'],
  ['zh', '太快了看不清', '减速'],
  ['zh', '怎么切换语言', '语言：'],
  ['zh', '有没有夜间模式', '配色：深色'],
  ['zh', '杀掉节点 2', '节点 2：宕机'],
])('in %s, “%s” finds %s first', (language, query, name) => {
  expect(search[language](query).rows[0].name).toMatch(name);
});

test.each([
  ['en', 'cut 2 3'],
  ['zh', '切断 2 3'],
])('in %s, “%s” and Enter cuts that link', (language, query) => {
  const { rows, needsChoice } = search[language](query);
  expect([rows[0].action.command(), needsChoice]).toEqual([{ type: 'cut', from: 2, to: 3, both: true }, false]);
});

test.each([
  ['en', 'cut 2 2'],
  ['en', 'cut 2 9'],
  ['en', 'crash node 9'],
  ['zh', '切断 2 2'],
])('in %s, “%s” offers no command for other nodes', (language, query) => {
  expect(search[language](query).rows.filter(({ nodes = [] }) => !query.includes(nodes.join(' ')))).toEqual([]);
});

test('“save experiment data” finds the manual’s section about an experiment’s files first', () => {
  const manual = [{ id: 'experiments.html#share-it', page: 'Experiments', title: 'Share it', text: 'The CSV has a row for each run.' }];
  expect(paletteSearch(session, EN, entries, manual)('save experiment data').rows[0].name).toContain('Share it');
});

test('a list of commands and answers that all lack much of the query is partial', () => {
  expect(search.en('crash the penguin colony orchestra')).toMatchObject({
    isPartial: true,
    rows: expect.arrayContaining([expect.anything()]),
  });
});

test('the commands with written questions exist, and are the same in both languages', () => {
  const topics = allActions(actionContext(session).frame).map(({ action }) => topicOf(action));
  const [english, chinese] = [SEARCH_WORDS.en, SEARCH_WORDS.zh].map(({ questions }) => Object.keys(questions.commands));
  expect(english.filter((topic) => !topics.includes(topic))).toEqual([]);
  expect(chinese).toEqual(english);
});
