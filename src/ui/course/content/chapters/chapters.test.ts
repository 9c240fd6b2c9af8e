import { describe, expect, test } from 'vitest';
import { COURSE, questionsOf, RULE_CATALOGUE, readExpression, runLesson } from '#scenario';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { builtInFile, builtInSource, furtherChallenges } from '../../lesson/course-content.ts';
import { lessonToResume, placeToContinue, statusOf } from '../../lesson/progress/chapter-progress.ts';
import type { Progress } from '../../lesson/progress/progress.ts';
import { COURSE_PICTURES, isProofId, PROOF_IDS, pairsIn, takePictures } from '../pictures/pictures.ts';
import { ALL_CHAPTERS, activitiesOf, COURSE_CHAPTERS, chapterOf, isReplaced, listedEditionOf } from './chapters.ts';
import { activityIntroduction, courseSection } from './sections.ts';

const ACTIVITIES = COURSE_CHAPTERS.flatMap(activitiesOf);
const MISCONCEPTIONS = COURSE_CHAPTERS.flatMap(({ misconceptions }) => misconceptions);
const FILES = [...ALL_CHAPTERS.flatMap(activitiesOf), ...MISCONCEPTIONS].filter(({ kind, id }) => kind !== 'decide' && !isProofId(id));
const SECTIONS = ALL_CHAPTERS.flatMap(({ parts }) => parts.flatMap(({ kind, id }) => (kind === 'explanation' ? id : [])));
/** The chapters of "Inside etcd" run etcd's core, and show a run after each section instead of a picture in it. */
const isIntroductory = (chapter) => COURSE_CHAPTERS.includes(chapter);
const ILLUSTRATED = SECTIONS.filter((id) => ALL_CHAPTERS.filter(isIntroductory).some(({ parts }) => parts.some((part) => part.id === id)));

function sectionText(id, language) {
  const { problem, rule, reason } = courseSection(id, language);
  return [problem, rule, reason].join('\n');
}

test('every built-in file is in one list, or is replaced by an activity', () => {
  const others = furtherChallenges().map(({ id }) => id);
  const places = (id: string): number => [chapterOf({ id }), others.includes(id), isReplaced(id)].filter(Boolean).length;
  expect(COURSE.map(({ id }) => id).filter((id) => places(id) !== 1)).toEqual([]);
});

test('every file that a chapter names or replaces exists', () => {
  const ids = FILES.flatMap(({ id, replaces = id }) => [id, replaces]);
  expect(ids.filter((id) => builtInFile(id) === undefined)).toEqual([]);
});

test.each(COURSE_CHAPTERS)('$id has explanations and runs in Chinese, a question and a challenge', (chapter) => {
  const explanations = chapter.parts.filter((part) => part.kind === 'explanation').map((part) => sectionText(part.id, 'zh'));
  const runs = activitiesOf(chapter)
    .filter(({ kind, id }) => kind === 'lessons' && !isProofId(id))
    .map(({ id }) => runLesson(builtInSource(id) ?? '', 'zh', WITH_PROGRAMS))
    .map((played) => (played.ok ? played.run : expect.unreachable(JSON.stringify(played.trouble))));
  const questions = runs.flatMap(questionsOf).map(({ text }) => text);
  const notes = runs.flatMap(({ steps }) => steps.flatMap(({ note }) => note || []));
  expect([explanations.length, questions.length]).not.toContain(0);
  for (const text of [...explanations, ...questions, ...notes]) expect(text).toMatch(/\p{Script=Han}/u);
  expect(chapter.parts.at(-1)?.kind).toBe('challenges');
});

test.each([...SECTIONS, 'summary-argument'])('%s has the same paragraphs, pictures and links in both languages', (id) => {
  const outline = (language) => sectionText(id, language).match(/\n|\]\(.*?\)/g);
  expect(outline('zh')).toEqual(outline('en'));
});

test('no two sections have the same id', () => {
  expect(SECTIONS).toEqual([...new Set(SECTIONS)]);
});

test.each(SECTIONS)('%s has a problem and a rule', (id) => {
  const { problem, rule } = courseSection(id, 'en');
  expect([problem, rule]).not.toContain('');
});

test.each(ILLUSTRATED)('%s has a picture that a paragraph introduces', (id) => {
  const { reason } = courseSection(id, 'en');
  expect(takePictures(reason).pictures).not.toEqual([]);
  expect(reason).not.toMatch(/^!\[/);
});

test('every run, round and challenge is introduced in both languages', () => {
  for (const { id } of ALL_CHAPTERS.flatMap(({ parts }) => parts).filter(({ kind }) => kind !== 'explanation')) {
    expect(activityIntroduction(id, 'en')).toMatch(/\.$/);
    expect(activityIntroduction(id, 'zh')).toMatch(/\p{Script=Han}/u);
  }
});

test('no picture shows what follows a question of a later run', () => {
  const parts = COURSE_CHAPTERS.flatMap((chapter) => chapter.parts);
  const revealing = parts.flatMap(({ kind, id }, position) => {
    if (kind !== 'lessons') return [];
    const actions = builtInFile(id).steps.map(({ action }) => action);
    const question = actions.findIndex(({ type }) => type === 'ask');
    const answers = question < 0 ? [] : actions.slice(question).map(({ name }) => name);
    const earlier = parts.slice(0, position).filter((part) => part.kind === 'explanation');
    const pictures = earlier.flatMap((part) => takePictures(sectionText(part.id, 'en')).pictures);
    return pictures.filter(({ name }) => COURSE_PICTURES[name]?.run === id && answers.includes(COURSE_PICTURES[name].scene));
  });
  expect(revealing).toEqual([]);
});

test.each([
  ['two leaders', 'unit-direct-switch'],
  ['skipped', 'unit-retry'],
  ['through the log', 'unit-read'],
])('its chapter says “%s” only after the question of %s', (answer, id) => {
  const { parts } = chapterOf({ id });
  const first = parts.findIndex((part) => part.kind === 'explanation' && sectionText(part.id, 'en').includes(answer));
  expect(first).toBeGreaterThan(parts.findIndex((part) => part.id === id));
});

describe('the example of election timing in the notes of lecture 1', () => {
  const header = (seed, timing) => `scenario: timing\nseed: ${seed}\ncluster:\n  algorithm: paper\n  ${timing.join('\n  ')}`;
  const runs = (...timing) =>
    Array.from({ length: 20 }, (_, at) => runLesson(`${header(at + 1, timing)}\nsteps:\n  at 1s: scene "End"`, 'en', WITH_PROGRAMS).run);
  const holds = (claim, frame) => readExpression(claim).holds(frame);

  test('150 to 300 ms elect a leader in term 1', () => {
    expect(runs('electionSpread: 150').filter(({ frames }) => holds('leaders == 1 and term == 1', frames.at(-1)))).toHaveLength(20);
  });

  test('150 to 155 ms mostly elect nobody', () => {
    expect(runs('electionSpread: 5').filter(({ frames }) => frames.every((frame) => holds('leaders == 0', frame)))).toHaveLength(18);
  });

  test('10 to 20 ms go from term to term', () => {
    const short = runs('electionTick: 10', 'electionSpread: 10', 'heartbeatTick: 5');
    expect(short.filter(({ frames }) => holds('term > 60', frames.at(-1)))).toHaveLength(20);
  });
});

test('the chapters give the five steps of the safety argument in order', () => {
  const texts = SECTIONS.map((id) => courseSection(id, 'en')).map(({ title, problem }) => title + problem);
  expect(texts.join().match(/(?<=step )\d(?= of 5)/g)).toEqual(['1', '2', '3', '4', '5']);
});

test('each figure of the proof counts in the chapter whose section places it', () => {
  const parts = COURSE_CHAPTERS.flatMap((chapter) => chapter.parts).filter(({ kind }) => kind === 'explanation');
  const placed = parts.map(({ id }) => takePictures(sectionText(id, 'en')).pictures.find(({ name }) => isProofId(name))?.name);
  expect(parts.map(({ proof }) => proof?.id)).toEqual(placed);
  expect(ACTIVITIES.filter(({ since }) => since === 2).map(({ id }) => id)).toEqual(PROOF_IDS);
});

test('every picture without a rule plays in a pair', () => {
  const paired = SECTIONS.flatMap((id) => [...pairsIn(sectionText(id, 'en')).values()].map(({ name }) => name));
  expect(paired.sort()).toEqual(
    Object.keys(COURSE_PICTURES)
      .filter((name) => COURSE_PICTURES[name].harm)
      .sort(),
  );
});

test.each(ALL_CHAPTERS)('the card of $id shows a scene of one of its runs', (chapter) => {
  const { run, scene } = chapter.picture;
  expect(chapterOf({ id: run })).toBe(chapter);
  expect(builtInFile(run).steps.map(({ action }) => action.name)).toContain(scene);
});

test('the summary lists only rules that a chapter teaches, and each rule names a section that exists', () => {
  const taught = RULE_CATALOGUE.filter(({ course, protects }) => course !== undefined || protects !== undefined);
  expect(taught.length).toBeGreaterThan(16);
  expect(taught.filter(({ course }) => !SECTIONS.includes(course))).toEqual([]);
});

test('only disks and membership, which the paper’s program lacks, run on etcd’s core', () => {
  const ids = FILES.filter((file) => isIntroductory(chapterOf(file))).map(({ id }) => id);
  const others = ids.filter((id) => builtInFile(id)?.cluster.algorithm !== 'paper');
  expect(others).toEqual(['unit-direct-switch', 'unit-joint', '28-commit-a-joint-entry', '12-restored-backup']);
});

test('an unlisted misconception leads to the listed one with the same title', () => {
  for (const { id } of COURSE.filter(({ kind }) => kind === 'misconceptions')) {
    const listed = listedEditionOf(id);
    expect(chapterOf({ id: listed }), id).toBeDefined();
    expect(builtInFile(listed)?.title).toBe(builtInFile(id)?.title);
  }
});

const TERMS = [
  ...['cluster', 'log', 'entry', 'committed', 'majority', 'follower', 'candidate', 'term', 'heartbeats', 'election timeout'],
  ...['RequestVote', 'AppendEntries', 'nextIndex', 'matchIndex', 'leaderCommit', 'fsync', 'no-op', 'snapshot', 'configuration'],
  ...['up-to-date', 'Byzantine', 'ReadIndex', 'CheckQuorum', 'RPCs', 'prefix', 'prevLogIndex', 'prevLogTerm', 'votedFor'],
];

test.each(TERMS)('the first part that uses “%s” defines it', (term) => {
  const texts = ALL_CHAPTERS.flatMap(({ parts, misconceptions }) => [...parts, ...misconceptions]).map((part) =>
    part.kind === 'explanation'
      ? sectionText(part.id, 'en')
      : (builtInSource(part.id)
          ?.match(/(?:scene|beat) ".*|^ {2}".*?"/gm)
          ?.join(' ') ?? ''),
  );
  expect(texts.find((text) => new RegExp(`\\b${term}\\b`, 'i').test(text))).toMatch(new RegExp(`[*\`]${term}[*\`]`));
});

describe('Continue', () => {
  const done = (ids: readonly string[]): Progress => Object.fromEntries(ids.map((id) => [id, -1]));
  const all = ACTIVITIES.map(({ id }) => id);

  test.each([
    ['begins at the top', [], 'consensus', undefined],
    ['goes on below the last finished run', ['paper-figure-1'], 'consensus', 'paper-figure-1'],
    ['opens the chapter after a finished one', all.slice(0, 4), 'elections', undefined],
    ['follows the lessons finished in 1.1.0', ['01-why-replicate', '02-election'], 'elections', 'unit-election'],
    ['skips no chapter for a lesson of 1.1.0', ['01-why-replicate', '02-election', '04-log', '05-crash'], 'replication', 'unit-write'],
    ['begins at the top after a late lesson of 1.1.0', ['11-reads'], 'consensus', undefined],
    ['stays in a chapter begun since 1.1.0', ['04-log', '05-crash', 'unit-partition'], 'repair', 'unit-partition'],
    ['returns to a skipped activity at the end', all.slice(1), 'consensus', undefined],
    ['has no chapter left once all are done', all, undefined, undefined],
  ])('%s', (_name, ids, chapter, after) => {
    const place = placeToContinue(done(ids));
    expect([place?.chapter.id, place?.after]).toEqual([chapter, after]);
  });
});

test('a lesson begun in 1.1.0 shows as begun on the run that replaces it', () => {
  expect(ACTIVITIES.filter((each) => statusOf({ '04-log': 2 }, each) === 'begun').map(({ id }) => id)).toEqual(['unit-write']);
});

test.each(ACTIVITIES.flatMap(({ replaces }) => replaces ?? []))('exactly one card resumes the half-done lesson %s', (id) => {
  const progress = { [id]: 2 };
  const begun = ACTIVITIES.filter((each) => statusOf(progress, each) === 'begun');
  expect(begun.map((each) => lessonToResume(progress, each)?.id)).toEqual([id]);
});
