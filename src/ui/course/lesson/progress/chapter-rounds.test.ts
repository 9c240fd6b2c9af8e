/** The practice of a student who takes only the rounds that the chapters list, with their extra practice. */
import { expect, test } from 'vitest';
import { decisionCount, drillSource, HOMEWORK_KINDS, questionsOf, ROLE_KINDS, readRoundId, runLesson } from '#scenario';
import { uncaughtBeliefs } from '#testkit/scenario/decision/beliefs';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { activitiesOf, COURSE_CHAPTERS, chapterOf, listedEditionOf } from '../../content/chapters/chapters.ts';
import { kindToMaster } from './progress.ts';

function decisionsOf(id) {
  const { run } = runLesson(drillSource(readRoundId(id), 'en', WITH_PROGRAMS), 'en', WITH_PROGRAMS);
  return questionsOf(run).map(({ decision }) => ({ ...decision, round: id }));
}

const roundsOf = (chapter) =>
  [...activitiesOf(chapter), ...(chapter.practice ?? [])].flatMap(({ kind, id }) => (kind === 'decide' ? id : []));
const DECISIONS = COURSE_CHAPTERS.map((chapter) => roundsOf(chapter).flatMap(decisionsOf));
const practisedBy = (id) => DECISIONS.slice(0, COURSE_CHAPTERS.findIndex((chapter) => chapter.id === id) + 1).flat();
const kindsOf = (decisions) => decisions.map(({ kind }) => kind);

/** The kinds of decision whose rules each chapter adds, in the order of the course. */
const TAUGHT = {
  elections: [
    'timeout',
    'grant',
    'deny-voted',
    'deny-old-term',
    'wait-for-votes',
    'vote-denied',
    'ignore-old-reply',
    'win',
    'follow-leader',
  ],
  replication: ['append', 'follow-commit', 'wait-for-majority', 'commit', 'reject-old-term', 'step-down'],
  repair: ['reject-missing', 'reject-other-term', 'conflict', 'keep-late', 'keep-heartbeat', 'lower-next'],
  restriction: ['deny-behind', 'deny-longer', 'grant-shorter'],
  'commit-rule': ['wait-for-own-term'],
  persistence: ['restart'],
};
const CHAPTER_IDS = Object.keys(TAUGHT);

test.each(CHAPTER_IDS)('no round of the chapter %s asks a rule of a later one', (id) => {
  const known = Object.values(TAUGHT).slice(0, CHAPTER_IDS.indexOf(id) + 1);
  const topics = roundsOf(COURSE_CHAPTERS.find((chapter) => chapter.id === id)).map((round) => readRoundId(round).topic);
  const decisions = topics.flatMap((topic) => [1, 2, 3, 4].flatMap((seed) => decisionsOf(`${topic}-${seed}`)));
  expect(known.flat()).toEqual(expect.arrayContaining(kindsOf(decisions)));
});

test.each(CHAPTER_IDS)('the homework on %s asks only what has been practised by the end of that chapter', (id) => {
  expect(kindsOf(practisedBy(id))).toEqual(expect.arrayContaining(HOMEWORK_KINDS[id]));
});

test('the common mistakes, which the homework asks after replication, have been caught by then', () => {
  expect(kindsOf(practisedBy('replication'))).toEqual(expect.arrayContaining(HOMEWORK_KINDS.pitfalls));
  expect(uncaughtBeliefs(practisedBy('replication'))).toEqual([]);
});

test('the number of decisions that the estimate of minutes uses is the number that a round asks', () => {
  const counts = COURSE_CHAPTERS.map((chapter) => roundsOf(chapter).reduce((sum, id) => sum + decisionCount(readRoundId(id)), 0));
  expect(counts).toEqual(DECISIONS.map(({ length }) => length));
});

test('the rounds have every kind of decision', () => {
  expect(new Set(kindsOf(DECISIONS.flat()))).toEqual(new Set(Object.values(ROLE_KINDS).flat()));
});

test('the rounds on elections have each term of a request with each vote of its receiver', () => {
  const requests = practisedBy('elections').filter(({ input }) => input.type === 'requestVote');
  const rows = requests.map(({ input, state, key, round }) => {
    const term = ['older', 'equal', 'newer'][1 + Math.sign(input.args.term - state.currentTerm)];
    const vote = { null: 'none', [input.from]: 'this candidate' }[state.votedFor] ?? 'another';
    return `${term} term, vote for ${vote}: ${key.accepts ? 'grant' : 'deny'} (${round})`;
  });
  expect(rows.toSorted()).toEqual([
    'equal term, vote for another: deny (elections-1)',
    'equal term, vote for none: grant (votes-1)',
    'equal term, vote for this candidate: grant (votes-1)',
    'newer term, vote for another: grant (votes-1)',
    'newer term, vote for none: grant (elections-1)',
    'newer term, vote for this candidate: grant (votes-1)',
    'older term, vote for another: deny (votes-1)',
    'older term, vote for none: deny (votes-1)',
    'older term, vote for this candidate: deny (votes-1)',
  ]);
});

test('a later round leads back to the chapter of its topic, and a round of a role to none', () => {
  expect(['votes-7', 'voter-1'].map((id) => chapterOf({ id: listedEditionOf(id) })?.id)).toEqual(['elections', undefined]);
});

test('a candidate’s decision ticks nothing on the leader’s card', () => {
  const ofCandidates = DECISIONS.flat().filter(({ kind, state }) => state.role === 'candidate' && ROLE_KINDS.leader.includes(kind));
  expect(kindsOf(ofCandidates)).toContain('ignore-old-reply');
  expect(ofCandidates.flatMap((decision) => kindToMaster(decision) ?? [])).toEqual([]);
});

test('the leader’s rounds can tick every kind on its card', () => {
  const decisions = [1, 2, 3, 4].flatMap((seed) => decisionsOf(`leader-${seed}`));
  expect(decisions.map(kindToMaster)).toEqual(expect.arrayContaining([...ROLE_KINDS.leader]));
});
