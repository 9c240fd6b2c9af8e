/** Every question that Create offers has exactly one answer in the run, and it is the one that the explanation gives. */

import '#testkit/page-features';
import { expect, test } from 'vitest';
import { addCard, EXPLANATION, outlineOf, PRESETS, questionsOf, runLesson, type Suggestion, suggestionsAt, writeOutline } from '#scenario';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { CREATE_EN } from '../text/en.ts';
import { CREATE_ZH } from '../text/zh.ts';
import { logOffersOf } from './log-questions.ts';
import type { Offer } from './offer.ts';
import { adviceOn } from './questions.ts';
import { decisionOffersOf, offerOf } from './run-questions.ts';
import { challengeTemplate, logsTemplate } from './templates.ts';

const EN = { create: CREATE_EN, language: 'en' };

function played(source: string) {
  const { run } = runLesson(source, 'en', WITH_PROGRAMS);
  return run ?? expect.unreachable(source);
}

/** The texts, or nodes, of the correct choices once the offer is in the lesson. */
function answerTo(source: string, frame: number, { question, explanation, answerFrame }: Offer, language = 'en'): readonly unknown[] {
  const run = played(source);
  const position = { frame, view: { name: 'cluster' }, region: 1 } as const;
  const { outline } = addCard(
    outlineOf(source, run.file, run),
    position,
    { name: '', note: '', question, explanation: EXPLANATION },
    answerFrame,
  );
  const lesson = runLesson(writeOutline(outline), language, WITH_PROGRAMS);
  expect([lesson.run?.misfits, lesson.run?.steps.at(-1)?.note]).toEqual([[], explanation]);
  const [asked] = lesson.ok ? questionsOf(lesson.run) : expect.unreachable(writeOutline(outline));
  return asked?.choices.filter(({ isRight }) => isRight).map(({ text, node }) => text || node) ?? [];
}

function expectedAnswer(suggestion: Suggestion): unknown {
  if (suggestion.type === 'winner') return suggestion.node;
  if (suggestion.type === 'log')
    return CREATE_EN.questions.log.choices[['unchanged', 'appended', 'overwritten'].indexOf(suggestion.change)];
  return (suggestion.type === 'vote' ? suggestion.outcome === 'granted' : suggestion.witness !== undefined) ? 'Yes' : 'No';
}

const STALE_LEADER = `scenario: x
seed: 11
cluster:
  voters: 3
steps:
  when agreed: let old = leader
  partition old | rest
  put x = 1 at old
  when established not old: crash leader
  heal-all
  past 600ms: wait
`;

const STALE_CANDIDATE = 'scenario: x\nlogs:\n  1: 1\n  2: 1 1\n  3: 1\nsteps:\n  after 1ms: campaign 1\n  past 100ms: wait\n';

test('the questions about a run have the suggested answers', () => {
  const seen = new Set<string>();
  for (const source of [STALE_LEADER, STALE_CANDIDATE]) {
    const { frames, scenario } = played(source);
    const commands = scenario.acts.map(({ after }) => after);
    for (const now of [3, 8, ...commands.map((after) => after + 1)]) {
      const last = commands.find((after) => after >= now) ?? frames.length;
      for (const suggestion of suggestionsAt(frames.slice(0, last + 1), now)) {
        expect(answerTo(source, now, offerOf(EN, suggestion, true))).toEqual([expectedAnswer(suggestion)]);
        seen.add(suggestion.type === 'winner' ? 'winner' : `${suggestion.type}: ${expectedAnswer(suggestion)}`);
      }
    }
  }
  expect([...seen].sort()).toEqual([
    ...['committed: No', 'committed: Yes', 'log: It only gains entries', 'log: It stays as it is', 'log: Some entries are overwritten'],
    ...['vote: No', 'vote: Yes', 'winner'],
  ]);
});

test('an entry that a majority stores is not asked about until its leader knows', () => {
  const { frames } = played('scenario: x\nseed: 11\ncluster:\n  voters: 3\nsteps:\n  when agreed: wait\n');
  const states = frames.map(({ number, nodes }) => {
    const [found] = suggestionsAt(frames.slice(0, number + 1), number).filter(({ type }) => type === 'committed');
    const holders = nodes.filter(({ log }) => log.length > 0).length;
    return `${holders > 1 ? 'majority' : holders} ${found && expectedAnswer(found)}`;
  });
  expect([...new Set(states)]).toEqual(['0 undefined', '1 No', 'majority undefined', 'majority Yes']);
});

test('the questions about Figure 7 have the answers of the paper', () => {
  const source = `scenario: Figure 7
logs:
  1: 1 1 1 4 4 5 5 6 6 6; down
  2: 1 1 1 4 4 5 5 6 6
  3: 1 1 1 4
  4: 1 1 1 4 4 5 5 6 6 6 6
  5: 1 1 1 4 4 5 5 6 6 6 7 7
  6: 1 1 1 4 4 4 4
  7: 1 1 1 2 2 2 3 3 3 3 3
`;
  const { frames, scenario } = played(source);
  const offers = logOffersOf(EN, frames[0] ?? expect.unreachable(), scenario.cluster);
  const answer = (subject: string) => answerTo(source, 0, offers.find((offer) => offer.subject === subject) ?? expect.unreachable());
  expect(offers[0]?.question.choices).toHaveLength(4);
  expect(answer('')).toEqual(['Nodes 2, 4 and 5']);
  expect(['Entry 9, term 6', 'Entry 12, term 7', 'Entry 11, term 3'].flatMap(answer)).toEqual([
    'All of them',
    'It depends on who is elected',
    'None of them',
  ]);
});

test.each([
  ['en', CREATE_EN],
  ['zh', CREATE_ZH],
])('the templates work in %s', (language, create) => {
  expect(runLesson(challengeTemplate(create)).ok).toBe(true);
  const source = logsTemplate(create);
  const { frames, scenario } = played(source);
  const offers = logOffersOf({ create, language }, frames[0] ?? expect.unreachable(), scenario.cluster);
  expect(offers.map((offer) => answerTo(source, 0, offer, language).length)).toEqual(offers.map(() => 1));
  expect(answerTo(source, 0, offers.find(({ kind }) => kind === 'possible') ?? expect.unreachable(), language)).toEqual([
    create.questions.yesNo[0],
  ]);
});

test('on the paper’s algorithm, each node’s next decision can be asked', () => {
  const source = STALE_CANDIDATE.replace('logs:', 'cluster:\n  algorithm: paper\nlogs:');
  const offers = decisionOffersOf(EN, played(source).frames, 4);
  expect(offers.map((offer) => `${offer.subject}: ${answerTo(source, 4, offer)}`).sort()).toEqual([
    'Node 1: Term 2, become leader',
    'Node 2: Deny, term 2',
    'Node 3: Grant, term 2',
  ]);
});

const UNEQUAL_LOGS = 'scenario: x\nlogs:\n  1: 1 2\n  2: 1 2\n  3: 1\n  4: 1\n  5: 1 3\nsteps:\n';

test.each([
  [['wait'], ''],
  [['partition 5 | rest'], 'Suppose that the network heals. '],
  [['crash 5'], 'Suppose that node 5 stays down. '],
  [['pause 1', 'pause 2'], 'Suppose that nodes 1 and 2 resume. '],
  [['cut 1 -> 2', 'pause 3', 'crash 4', 'crash 5'], 'Suppose that the network heals, node 3 resumes and nodes 4 and 5 stay down. '],
])('after %j, the questions about logs begin with “%s”', (steps, premise) => {
  const source = `${UNEQUAL_LOGS}  after 1ms: ${steps.join('\n  ')}\n`;
  const { frames, scenario } = played(source);
  const [electable, fate] = logOffersOf(EN, frames.at(-1), scenario.cluster);
  expect(electable.asked).toBe(`${premise}Which nodes can win the next election?`);
  expect(fate.asked).toBe(`${premise}Which future leaders will have entry 2 (term 2) of node 1?`);
  for (const offer of [electable, fate]) expect(answerTo(source, frames.length - 1, offer)).toHaveLength(1);
});

test('in scene (c) of Figure 8, the entry that is later overwritten is safe only if node 5 stays down', () => {
  const { frames, scenario } = played(PRESETS.find(({ id }) => id === 'paper-figure-8').text);
  const textIn = (create, language) =>
    logOffersOf({ create, language }, frames[37], scenario.cluster).find(({ subject }) => subject === create.questions.entry(2, 2)).asked;
  expect(textIn(CREATE_EN, 'en')).toMatch(/^Suppose that .*5\)? stays down\. Which future leaders/);
  expect(textIn(CREATE_ZH, 'zh')).toMatch(/^假设.*5\)? 一直宕机。/);
});

test('a question about logs says that it assumes the rules which the run breaks', () => {
  const { frames, scenario } = played(`${UNEQUAL_LOGS}  after 1ms: wait\n`);
  const [electable] = logOffersOf(EN, frames.at(-1), { ...scenario.cluster, change: 'vote-for-any-log' });
  expect(electable.asked).toMatch(/^Suppose that Raft’s rules hold from now on\. /);
});

test('if a command hides the next election, the advice says that the command comes first', () => {
  const { questions: words } = CREATE_EN;
  expect(adviceOn(words, ['decision', 'committed', 'vote', 'log'])).toEqual([words.missing.winner]);
  expect(adviceOn(words, ['decision'], 57)).toEqual([words.commandFirst(57), words.missing.committed]);
});
