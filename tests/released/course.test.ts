/** Progress in the course, its addresses, and key bindings. e2e/smoke/settings.spec.ts opens the settings that need a page. */
import { afterEach, expect, vi } from 'vitest';
import { drillSource, questionsOf, readRoundId, roundSource, runLesson, writeAction } from '#scenario';
import { FakeStorage } from '#testkit/page/storage';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { keyOf, sensible } from '#ui/actions/keys/bindings.ts';
import { activitiesOf, COURSE_CHAPTERS } from '#ui/course/content/chapters/chapters.ts';
import { DISK_CHAPTER } from '#ui/course/content/etcd/chapters.ts';
import { takePictures } from '#ui/course/content/pictures/pictures.ts';
import { PROOF_FIGURES } from '#ui/course/content/proofs/figures.ts';
import { savedAttempt } from '#ui/course/lesson/challenge/stored-attempts.ts';
import { builtInSource } from '#ui/course/lesson/course-content.ts';
import { chapterProgress, firstAnswers, placeToContinue, statusOf } from '#ui/course/lesson/progress/chapter-progress.ts';
import {
  answerKept,
  editionOfFinish,
  forgetProgress,
  isBegun,
  masteredKinds,
  nextRound,
  stepReached,
} from '#ui/course/lesson/progress/progress.ts';
import { answerProofQuestion, isSolved } from '#ui/course/lesson/progress/proof-answers.ts';
import { storedProgress } from '#ui/state/stored-progress.ts';
import { browserProfile, golden, testFormats } from './released.testkit.ts';

/** The chapters that 1.3.0 to 1.5.0 had. */
const RELEASED_CHAPTERS = [...COURSE_CHAPTERS, DISK_CHAPTER];
const PROFILE = JSON.parse(golden('progress-1.3.0.json'));
const CHAPTER_PROFILES = JSON.parse(golden('chapters-1.3.0.json'));
const PROOF_PROFILES = JSON.parse(golden('chapters-1.4.0.json'));
const LATEST_PROFILES = JSON.parse(golden('chapters-1.5.0.json'));
const PROOF = { kind: 'lessons', id: 'proof-leader-completeness' };
const PROOF_QUESTIONS = PROOF_FIGURES[PROOF.id].questions;
const PICTURES = JSON.parse(golden('pictures-1.3.0.json'));
const CHAPTER_IDS = 'consensus elections replication repair restriction commit-rule persistence membership clients'.split(' ');

function loadProgress({ localStorage }) {
  vi.stubGlobal('localStorage', new FakeStorage(localStorage));
  // Unlike `get`, an update reads the storage again.
  storedProgress.update((progress) => progress);
  return storedProgress.get();
}

afterEach(forgetProgress);

/** The status that the contents of Learn give for each chapter of the core. */
function coreOf(progress) {
  return COURSE_CHAPTERS.slice(0, 6).map((chapter) => {
    const { done, total } = chapterProgress(progress, chapter);
    const answers = firstAnswers(progress, activitiesOf(chapter));
    return `${done === total ? 'done' : `${done} of ${total}`}, ${answers.right}/${answers.total}`;
  });
}

function keysOf(source) {
  const { run } = runLesson(source, 'en', WITH_PROGRAMS);
  return questionsOf(run).map(({ decision }) => `${decision.kind}: ${writeAction(decision.key)}`);
}

testFormats([
  {
    format: 'course progress',
    open() {
      loadProgress(browserProfile('c46ae4a2'));
      const lesson = { kind: 'lessons', id: '02-election' };
      return { step: stepReached(lesson), answer: answerKept(lesson, 0) };
    },
    means: { step: 1, answer: 'right' },
  },
  {
    format: 'course progress in chapters',
    open() {
      const progress = loadProgress(PROFILE);
      const statuses = ['unit-majority', 'unit-election', 'unit-write'].map((id) => statusOf(progress, { kind: 'lessons', id }));
      return { statuses, chapter: placeToContinue(progress).chapter.id };
    },
    means: { statuses: ['done', 'begun', 'new'], chapter: 'elections' },
  },
  {
    format: 'a half-done course of 1.3.0',
    open() {
      const progress = loadProgress(CHAPTER_PROFILES.half);
      const { chapter, after } = placeToContinue(progress);
      const moved = ['votes-1', 'terms-1'].map((id) => statusOf(progress, { kind: 'decide', id }));
      return { chapters: COURSE_CHAPTERS.map((each) => chapterProgress(progress, each).status), place: [chapter.id, after], moved };
    },
    means: {
      chapters: ['done', 'done', 'done', 'done', 'begun', 'new', 'new', 'new', 'new'],
      place: ['restriction', 'unit-restriction'],
      moved: ['done', 'done'],
    },
  },
  {
    format: 'a finished course of 1.3.0',
    open() {
      const progress = loadProgress(CHAPTER_PROFILES.finished);
      return {
        open: RELEASED_CHAPTERS.filter((each) => chapterProgress(progress, each).status !== 'done'),
        place: placeToContinue(progress),
      };
    },
    means: { open: [], place: undefined },
  },
  {
    format: 'a course of 1.4.0 that was left in the middle of a proof',
    open() {
      const progress = loadProgress(PROOF_PROFILES.half);
      const { chapter, after } = placeToContinue(progress);
      const statusAfterEachAnswer = PROOF_QUESTIONS.map((question) => {
        answerProofQuestion(PROOF.id, question, question.failingLine);
        return statusOf(storedProgress.get(), PROOF);
      });
      return {
        chapters: COURSE_CHAPTERS.map((each) => chapterProgress(progress, each).status),
        place: [chapter.id, after],
        proof: statusOf(progress, PROOF),
        answers: firstAnswers(progress, [PROOF]),
        solved: PROOF_QUESTIONS.filter((question) => isSolved(progress, PROOF.id, question)),
        statusAfterEachAnswer,
      };
    },
    means: {
      chapters: ['done', 'done', 'done', 'done', 'done', 'begun', 'new', 'new', 'new'],
      place: ['commit-rule', 'commit-rule-1'],
      proof: 'begun',
      answers: { right: 1, total: 2 },
      solved: [],
      statusAfterEachAnswer: ['begun', 'begun', 'done'],
    },
  },
  {
    format: 'a finished course of 1.4.0, also after a wrong answer to a new question',
    open() {
      const stored = loadProgress(PROOF_PROFILES.finished);
      answerProofQuestion(PROOF.id, PROOF_QUESTIONS[0], 1);
      const progress = storedProgress.get();
      return {
        open: RELEASED_CHAPTERS.filter((each) => chapterProgress(progress, each).status !== 'done'),
        changed: Object.keys(progress).filter((key) => progress[key] !== stored[key]),
      };
    },
    means: { open: [], changed: ['proof-leader-completeness/election-restriction'] },
  },
  {
    format: 'a course of 1.5.0 that was left in Figure 8, with only the second question of a proof solved',
    open() {
      const progress = loadProgress(LATEST_PROFILES.half);
      const { chapter, after } = placeToContinue(progress);
      const { steps } = runLesson(builtInSource('unit-figure-8e'), 'en', WITH_PROGRAMS).run;
      return {
        core: coreOf(progress),
        place: [chapter.id, after],
        scene: steps[stepReached({ kind: 'lessons', id: 'unit-figure-8e' })].name,
        solved: PROOF_QUESTIONS.map((question) => isSolved(progress, PROOF.id, question)),
      };
    },
    means: {
      core: ['done, 1/1', 'done, 2/4', 'done, 0/0', 'done, 1/1', 'done, 0/2', '2 of 6, 1/3'],
      place: ['commit-rule', 'unit-figure-8'],
      scene: 'Not committed yet',
      solved: [false, true, false],
    },
  },
  {
    format: 'a finished course of 1.5.0',
    open() {
      const progress = loadProgress(LATEST_PROFILES.finished);
      return { core: coreOf(progress), open: RELEASED_CHAPTERS.filter((each) => chapterProgress(progress, each).status !== 'done') };
    },
    means: { core: ['done, 1/1', 'done, 2/4', 'done, 0/0', 'done, 1/1', 'done, 0/2', 'done, 1/6'], open: [] },
  },
  {
    format: 'editions in course progress',
    open() {
      const progress = loadProgress(JSON.parse(golden('progress-1.4.0.json')));
      return ['paper-figure-1', 'unit-majority'].map((id) => [statusOf(progress, { kind: 'lessons', id }), editionOfFinish(progress, id)]);
    },
    means: [
      ['done', 1],
      ['done', 2],
    ],
  },
  {
    format: 'course progress in topic rounds',
    open() {
      const progress = loadProgress(PROFILE);
      const round = nextRound(progress, 'elections');
      return { round: round.id, step: stepReached(round), answer: answerKept(round, 1), mastered: masteredKinds(progress, 'voter') };
    },
    means: { round: 'elections-2', step: 2, answer: 'right', mastered: ['grant'] },
  },
  {
    format: 'begun challenges',
    open() {
      loadProgress(PROFILE);
      return ['21-split-vote-by-hand', '22-commit-by-hand'].map((id) => isBegun({ kind: 'challenges', id }));
    },
    means: [true, false],
  },
  {
    format: 'unfinished attempts at challenges, version 1',
    async open() {
      vi.stubGlobal('localStorage', new FakeStorage(JSON.parse(golden('attempts-1.4.0.json')).localStorage));
      const { scenario, step } = await savedAttempt('24-elect-a-short-log');
      return { command: scenario.acts.at(-1).command, step, other: await savedAttempt('20-two-nodes-down') };
    },
    means: { command: expect.objectContaining({ node: 4 }), step: 8, other: undefined },
  },
  {
    format: 'progress in a user’s lesson or challenge, version 1',
    async open() {
      vi.stubGlobal('sessionStorage', new FakeStorage(PROFILE.sessionStorage));
      // The module reads the storage only once, so the query loads a new copy of it.
      const { ownProgress } = await import('../../src/ui/course/lesson/progress/own-progress.ts?released');
      return ownProgress({ kind: 'challenges', id: 'own', source: 'challenge: 1\nscenario: Graded\n', resumes: true });
    },
    means: { own: 0 },
  },
  {
    format: 'addresses of chapters',
    open: () => COURSE_CHAPTERS.map(({ id }) => id),
    means: expect.arrayContaining(CHAPTER_IDS),
  },
  {
    format: 'address of a round',
    open: () => keysOf(roundSource(1, 'en', WITH_PROGRAMS)),
    means: [
      'grant: yes follower 3 1 1 1 0 0 0',
      'restart: no follower 3 1 0 1 0 0 0',
      'deny-voted: no follower 3 1 0 1 0 0 0',
      'grant-shorter: yes follower 6 3 0 3 0 1 2',
      'grant: yes follower 7 1 1 2 0 0 0',
      'deny-longer: no follower 8 0 2 3 0 0 0',
      'deny-behind: no follower 10 0 4 5 0 0 0',
      'deny-old-term: no follower 13 1 4 5 0 0 0',
      'restart: no follower 14 3 0 5 0 0 0',
      'deny-voted: no follower 14 3 0 5 0 0 0',
    ],
  },
  {
    format: 'address of a topic round',
    open: () => keysOf(drillSource(readRoundId('commit-rule-1'), 'en', WITH_PROGRAMS)),
    means: ['wait-for-own-term: no leader 4 3 2 3 0 3 4', 'wait-for-majority: no leader 4 3 2 4 0 4 5', 'commit: no leader 4 3 4 4 0 4 5'],
  },
  {
    format: 'pictures in the text of a slide',
    open: () => takePictures(PICTURES.map((name) => `![Caption](picture:${name})`).join('\n')),
    means: { text: '', pictures: PICTURES.map((name) => ({ name, caption: 'Caption' })) },
  },
  {
    format: 'key bindings',
    open() {
      const changed = sensible(JSON.parse(browserProfile('4f67b71').localStorage['flotilla/keys']));
      return ['nextTerm', 'previousTerm', 'crash'].map((action) => keyOf(action, changed));
    },
    means: ['q', 'i', 'k'],
  },
]);
