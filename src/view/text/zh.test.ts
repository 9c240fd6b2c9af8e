/** Both catalogues, text by text: nothing is empty, nothing has a hole in it, and Chinese is Chinese. */

import { expect, test } from 'vitest';
import { languageFor } from './catalogue.ts';
import { FILE_ERRORS_EN } from './en/file-errors.ts';
import { MESSAGE_NAME_EN } from './en/messages.ts';
import type { MessageNamer } from './message-names.ts';
import { withReferences } from './references.ts';
import { WHOLE_EN, WHOLE_ZH } from './whole-catalogue.testkit.ts';
import { FILE_ERRORS_ZH } from './zh/file-errors.ts';

const EN = { ...WHOLE_EN, fileErrors: FILE_ERRORS_EN };
const ZH = { ...WHOLE_ZH, fileErrors: FILE_ERRORS_ZH };

/** Where one text takes an entry's id another takes a number by the same name: this is both. */
const id = (index: number, term: number) => ({ index, term, toString: () => `${term}` });
const LAST = id(9, 4);
const NONE = id(0, 0);
const HALVES = [
  { have: [1, 2], needed: 3, voters: [1, 2, 3, 5] },
  { have: [4], needed: 2, voters: [1, 4] },
];
const CONF = { voters: [1, 2, 3], votersOutgoing: [1, 4], learners: [5] };
const WAYS = [
  [1, 2],
  [2, 1],
  [3, 4],
];
const FILES = { diskFiles: 9, diskFileBytes: 9_000_000, diskFilesBytes: 9_000_000, loadedBytes: 9_000_000 };
const QUORUM = { incoming: { voters: 3, of: 5 } };
const CHANGES = [[{ type: 'ConfChangeRemoveNode', nodeId: 2 }], []] as const;
const NAMED_WRITE = { write: ['x=7', 'y=8'] } as const;
const BOTH = [true, false] as const;
const WORDS = ['甲', '乙'] as const;

/** Two things that a text can be given, by what English calls it; everything else is given numbers. */
const SAMPLES: Readonly<Record<string, readonly [unknown, unknown]>> = {
  places: [[[1, 2]], [[3, 4]]],
  site: WORDS,
  because: WORDS,
  both: BOTH,
  can: [[1, 2], [3]],
  causes: [['甲'], ['甲', '乙']],
  canCommit: BOTH,
  paths: [['甲'], Array(11).fill('乙')],
  complete: BOTH,
  complaint: WORDS,
  does: WORDS,
  made: WORDS,
  found: WORDS,
  goal: WORDS,
  means: WORDS,
  message: WORDS,
  name: WORDS,
  part: WORDS,
  panel: WORDS,
  property: WORDS,
  said: WORDS,
  screen: WORDS,
  sentence: WORDS,
  strategy: WORDS,
  subject: WORDS,
  text: WORDS,
  what: WORDS,
  word: WORDS,
  write: ['x=7', undefined],
  cut: [WAYS, []],
  linkNames: [['1 ⇄ 2'], ['1 ⇄ 2', '3 → 4']],
  durable: BOTH,
  entryId: [LAST, LAST],
  expected: BOTH,
  gone: [['甲'], ['甲', '乙']],
  keyless: [['甲'], ['甲', '乙']],
  groups: [
    [[1, 2], [3]],
    [[1], [2, 3], []],
  ],
  filter: [
    { drop: ['MsgApp', 'MsgSnap'], hold: ['MsgVote'] },
    { drop: [], hold: [] },
  ],
  halves: [HALVES.slice(0, 1), HALVES],
  hint: [LAST, id(9, 0)],
  conf: [CONF, { ...CONF, votersOutgoing: [], learners: [] }],
  settings: [{ latency: 30_000, loss: 50, hold: true }, { reorder: false }],
  isRead: BOTH,
  writing: [[], [1, 2]],
  applied: BOTH,
  demoted: BOTH,
  won: BOTH,
  ids: [[1], [1, 2, 3]],
  incoming: [
    [1, 2],
    [3, 4],
  ],
  inside: [[], [1, 2]],
  last: [LAST, NONE],
  learners: [[], [4, 5]],
  limits: [FILES, FILES],
  nodes: [[1], [2, 3]],
  ok: BOTH,
  on: BOTH,
  outgoing: [
    [1, 2],
    [3, 4],
  ],
  own: [LAST, NONE],
  owner: [255, undefined],
  pairs: [[['k', 'v']], []],
  peers: [[1], [2, 3]],
  perMille: [2_000, 500],
  pre: BOTH,
  quorum: [QUORUM, { ...QUORUM, outgoing: { voters: 1, of: 3 } }],
  entryRange: [[2, 3], undefined],
  reject: BOTH,
  sections: ['5.1, 5.2', '6'],
  section: ['figure 8', '5.4.2'],
  self: BOTH,
  slow: BOTH,
  terms: [[1, 1], [2]],
  theirs: [LAST, NONE],
  torn: BOTH,
  type: ['MsgApp', 'MsgVote'],
  types: [['MsgApp'], ['MsgApp', 'MsgSnap']],
  voters: [[1], [1, 2]],
  when: WORDS,
  written: ['role:leader:2', 'sent:MsgApp:1:0'],
};

/** What stands by name in a table of its own text. */
const BY_PATH: Readonly<Record<string, Readonly<Record<string, readonly [unknown, unknown]>>>> = {
  ...Object.fromEntries(
    [
      'command.crash',
      'command.restart',
      'command.isolate',
      'situation.crash',
      'situation.restart',
      'situation.down',
      'situation.cutOff',
      'situation.apart',
    ].map((path) => [`sites.${path}`, { names: [['甲'], ['甲', '乙']] }]),
  ),
  'compare.sites': { counts: [[3, 2], []] },
  'situation.write': { names: [['x=1'], ['x=1', 'y=2', 'z=3']] },
  'situation.later': { told: WORDS },
  'situation.amongRest': { shape: WORDS },
  'situation.next': { told: WORDS },
  'situation.inBoth': { told: WORDS },
  'situation.insteadOf': { told: WORDS },
  'events.commitsWithNoOp': NAMED_WRITE,
  'events.entryNames.withNoOp': NAMED_WRITE,
  'events.entryNames.withOthers': NAMED_WRITE,
  'story.headline.resent': NAMED_WRITE,
  'story.reason.inherited': NAMED_WRITE,
  'story.reason.unsaved': NAMED_WRITE,
  'story.reason.rival': NAMED_WRITE,
  'liveness.noSuccessor': { leaders: [[1], [2, 3]] },
  'liveness.staleHubs': { hubs: [[1], [2, 3]], ahead: [[4, 5], []] },
  'liveness.quietHubs': { hubs: [[1], [2, 3]], leaders: [[4], [5]] },
  'liveness.quiet': { leaders: [[4], [5]] },
  'liveness.quietAndStale': { leaders: [[4], [5]], hubs: [[6], [6, 7]] },
  'liveness.alsoStale': { hubs: [[1], [2, 3]] },
  'liveness.ignored': { voters: [[2], [2, 5]], leaders: [[4], [5]], hubs: [[1], [1, 3]] },
  'liveness.noLeaderLasts': { deaf: [[4], [4, 5]] },
  'commands.notRepeatedList': { commands: [['甲'], ['甲', '乙']] },
  'spaceTime.band.list': { parts: [['甲'], ['甲', '乙']] },
  'spaceTime.says.event': { clauses: [['甲'], ['甲', '乙']] },
  'scenes.command.list': { labels: [['甲'], ['甲', '乙']] },
  'scenes.command.write': { writes: [['x=7'], ['x=7', 'x=8']] },
  'summary.label.change': { changes: CHANGES },
  'summary.headline.sentence': { clauses: [['甲'], ['甲', '乙']] },
  'fileErrors.problem.not-comparable': { limit: ['many-nodes', 'etcd', 'regions', 'recorded', 'program'] },
  'fileErrors.missingArgument': { kind: ['node', 'time'] },
  'notices.no-comparison.text': { detail: WORDS },
  'notices.commands-transferred.text': { detail: WORDS },
  'why.not.voting.moved': { state: WORDS },
  'events.origin': { nodes: [5, 1] },
  'events.placement': { reach: ['off', 'on'], leaving: [[1, 2], []] },
  'events.confChange': {
    changes: [
      [],
      [
        { node: 4, to: 'promoted' },
        { node: 2, to: 'removed' },
      ],
    ],
    transition: ['ConfChangeTransitionAuto', 'ConfChangeTransitionJointImplicit'],
  },
  'network.groups.side': { badge: WORDS },
  'newCluster.name': { voters: [1, 3], learners: [0, 2] },
  'diskFiles.problem.too-many': { detail: [1_000, 99] },
  'rulebook.search.every.none': {
    most: [
      { campaigns: 1, requests: 1, crashes: 0 },
      { campaigns: 2, requests: 2, crashes: 1, flights: 3 },
    ],
  },
  'faults.where': { nodes: [[1], [1, 2]] },
  'faults.broken': { where: [['甲'], ['甲', '乙']] },
  'faults.failure.record': { type: ['entry', undefined] },
  'screen.sentences': { all: [['甲'], ['甲', '乙']] },
  'stage.many.sector': { name: ['behind', 'silent'] },
  'stage.progress.took': {
    from: ['StateProbe', 'StateReplicate'],
    to: ['StateSnapshot', 'StateProbe'],
    reason: ['ack', 'snapshot-failed'],
  },
  'time.bookmarks.removeOf': { step: WORDS },
  // These arguments are phrases of the same language.
  'marks.copies.knows': { leader: ['…', '…'] },
  'marks.copies.knownTo': { leader: ['…', '…'] },
  'marks.copies.writing': { leader: ['…', '…'] },
  'story.headline.refused': { request: ['…', '…'] },
  'story.headline.unreachable': { request: ['…', '…'] },
  'story.headline.waiting': { request: ['…', '…'] },
  'story.headline.gaveUp': { request: ['…', '…'] },
  'marks.lost': { entries: ['…', '…'] },
  'breakpoints.problem': { code: ['unknown-sign', 'not-number'] },
  'breakpoints.reason': { code: ['unknown-sign', 'not-number'] },
  'time.nextOf': { kind: ['commit', 'event'] },
  'time.previousOf': { kind: ['commit', 'event'] },
  'why.not.question.committed': { id: [LAST, LAST] },
  'why.not.sending.noSnapshotDetail': { state: ['StateProbe', 'StateReplicate'] },
  'handlers.refusesCommand': { role: ['follower', 'leader'] },
  'handlers.isNow': { role: ['candidate', 'leader'] },
  'handlers.sends': { name: ['RequestVote', 'AppendEntries'] },
  'handlers.fails': { handler: ['onTimer', 'constructor'] },
  'reasons.feedback': { state: ['StateProbe', 'StateProbe'] },
};

/** What a fact can hold: facts are told by one function each, which takes all of it. */
const FACT = {
  term: 4, commit: 7, lead: 2, node: 2, to: 3, from: 1, candidate: 2, remaining: 5, index: 9, logTerm: 3, ownTerm: 0, call: 6, id: 8, bytes: 512,
  granted: 2, rejected: 1, messageTerm: 5, transferee: 3, existingTerm: 2, conflictingTerm: 4, firstIndex: 12, compactedTo: 6, keptOps: 1,
  lostOps: 2, lostBytes: 99, file: 'snap/1.snap', offset: 100, bit: 3, records: 4, files: 2, count: 3,
  line: 'put 7', by: 'restore', revision: 6, text: 'true', exit: 1, key: 'k', region: 2, asked: 1, now: 2, keys: 5, most: 4,
  messageType: 'MsgApp', last: LAST, candidateLast: NONE, hint: LAST, snapshot: LAST, reported: LAST, found: LAST,
  config: CONF, conf: CONF, progress: { id: 3, next: 5 },
}; // biome-ignore format: a table.
const FACTS = [
  { ...FACT, voteType: 'MsgVote' },
  { ...FACT, voteType: 'MsgPreVote', ownTerm: 2, existingTerm: 0, lead: 0 },
];
const REASONS: Readonly<Record<string, unknown>> = {
  ConfChangeIgnored: { type: 'pending' },
  SnapshotIgnored: 'not-newer',
  LetterIgnored: 'sender',
  Unpromotable: 'learner',
};

type Text = string | ((...given: unknown[]) => unknown);

function textsOf(value: unknown, path = ''): readonly (readonly [string, Text])[] {
  if (typeof value === 'string' || typeof value === 'function') return [[path, value as Text]];
  if (typeof value !== 'object' || value === null) throw new Error(`${path} is no text`);
  return Object.entries(value).flatMap(([key, inner]) => textsOf(inner, path === '' ? key : `${path}.${key}`));
}

/** The names of what a function takes. */
function takes(text: Text): readonly string[] {
  const source = text.toString();
  const head = /^(?:function \w+)?\s*\(([^)]*)\)|^(\w+)\s*=>/.exec(source);
  const names = head?.[1] ?? head?.[2] ?? '';
  const parts = names.startsWith('{') ? ['{', ...names.slice(names.indexOf('}') + 1).split(',')] : names.split(',');
  return parts.flatMap((name) => (name.trim() === '' ? [] : [name.trim().replace(/^_| = .*/g, '')]));
}

/** What the text says, given the first and the second sample of everything. */
function said(path: string, text: Text, names: readonly string[], nameOf: MessageNamer): readonly unknown[] {
  if (typeof text === 'string') return [text];
  return [0, 1].map((turn) => {
    if (path.startsWith('facts.')) return text({ ...FACTS[turn], reason: REASONS[path.slice('facts.'.length)] }, nameOf);
    return text(
      ...names.map((name) => {
        if (name === 'nameOf') return nameOf;
        if (name === '{') return turn === 0 ? LAST : NONE;
        return (BY_PATH[path]?.[name] ?? SAMPLES[name] ?? [3, 1])[turn];
      }),
    );
  });
}

const english = new Map(textsOf(EN));
const sources = new Map(textsOf({ ...withReferences(EN), messageName: MESSAGE_NAME_EN }));
const chinese = new Map(textsOf(ZH));
const told = [...english].map(([path, text]) => {
  const names = takes(sources.get(path));
  const zh = chinese.get(path);
  return { path, en: said(path, text, names, EN.messageName), zh: zh === undefined ? [] : said(path, zh, names, ZH.messageName) };
});

test('both catalogues have the same texts', () => {
  expect([...chinese.keys()].sort()).toEqual([...english.keys()].sort());
  expect(english.size).toBeGreaterThan(1_000);
});

test('no text is empty in one language only, and none has a hole in it', () => {
  // Chinese puts no space between two sentences.
  const bad = told
    .filter(({ path }) => path !== 'share.frame.space')
    .filter(({ en, zh }) =>
      [...en, ...zh].some((text, i) => {
        const other = i < en.length ? zh[i] : en[i - en.length];
        return typeof text !== 'string' || /undefined|NaN|\[object|null|\bfunction\b/.test(text) || (text === '') !== (other === '');
      }),
    );
  expect(bad).toEqual([]);
});

const HAN = /\p{Script=Han}/u;

/** Signs and notations that are the same in both languages: no letter but of these. */
const NOTATION = /^(?:[^\p{L}]|µ|[tcFCPLNSAVX@]|ms|s|KiB|Alt|Shift|GET|put|append|get|del|delete|cas|true|false)*$/u;
/** Texts that are names in every language. */
const NAMES =
  /^(language$|messageName$|layout\.messageNames\.names\.etcd$|layout\.language\.names\.en$|screen\.name$|views\.logs\.(columns\.)?(next|match)|stage\.cell\.empty$|network\.(groupName|wall|says\.other)$|rulebook\.break\.M\d+\.who$|breakpoints\.fields\.example$|disk\.record\.crc$|share\.(embedTitle|oembed)$|why\.(sourcesName|code)|.*[pP]reVote$|.*[cC]heckQuorum$|.*fileName$|exports\..*name$)/;

test('Chinese texts are Chinese, but for names and signs', () => {
  const bad = told.flatMap(({ path, en, zh }) =>
    zh
      .filter((text) => !HAN.test(`${text}`) && !NOTATION.test(`${text}`) && !NAMES.test(path))
      .map((text) => `${path}: ${text} (${en[0]})`),
  );
  expect(bad).toEqual([]);
});

test('English texts hold no Chinese, but for the name of the language', () => {
  const bad = told.filter(
    ({ path, en }) => en.some((text) => HAN.test(`${text}`.replaceAll(/[甲乙]/g, ''))) && !path.startsWith('layout.language'),
  );
  expect(bad).toEqual([]);
});

// What stands in quotes is to be typed as it is.
test('no English sentence stands in Chinese', () => {
  const bad = told.flatMap(({ path, zh }) =>
    zh.filter((text) => /(?:[A-Za-z]{2,} ){3,}/.test(`${text}`.replaceAll(/“[^”]*”/g, ''))).map((text) => `${path}: ${text}`),
  );
  expect(bad).toEqual([]);
});

test('Chinese is set as Chinese is: a space beside letters and numbers, full-width signs', () => {
  const wrong = /[A-Za-z0-9]\p{Script=Han}|\p{Script=Han}[A-Za-z0-9]|\p{Script=Han}[,.;:?!()]| [，。；：？！）]|[，。；：？！（] /u;
  const bad = told.flatMap(({ path, zh }) => zh.filter((text) => wrong.test(`${text}`)).map((text) => `${path}: ${text}`));
  expect(bad).toEqual([]);
});

test.each([
  [['zh-CN', 'en'], 'zh'],
  [['zh-Hant-TW'], 'zh'],
  [['ZH'], 'zh'],
  [['en-GB', 'zh-CN'], 'en'],
  [['fr', 'zh'], 'zh'],
  [['fr', 'de'], 'en'],
  [[], 'en'],
])('a reader of %j is spoken to in %s', (preferred, language) => {
  expect(languageFor(preferred)).toBe(language);
});
