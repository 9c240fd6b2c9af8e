/** The order of the course: its chapters on the paper's algorithm. Those of the second course are in `../etcd`. */

import { type CourseId, readRoundId } from '#scenario';
import type { CourseText } from '#view/text';
import { ETCD_CHAPTERS } from '../etcd/chapters.ts';
import type { ProofId } from '../pictures/pictures.ts';

export type LogQuestionKind = keyof CourseText['logQuestions'];

/** A section of a text in this folder. */
export interface Explanation {
  readonly kind: 'explanation';
  readonly id: string;
  /** The figure of the safety proof that the section places. It counts as an activity. */
  readonly proof?: Activity;
  /** The generated questions that follow the section. They are optional. */
  readonly logQuestions?: readonly LogQuestionKind[];
  /** The diagram of etcd's progress states follows the rule. */
  readonly hasProgressDiagram?: boolean;
  /** The section ends with a link to the manual's index of etcd's identifiers. */
  readonly linksToSourceIndex?: boolean;
}

export interface Activity extends CourseId {
  /** The unlisted file on the same subject. Its stored progress counts for this activity. */
  readonly replaces?: string | undefined;
  /** The edition of the course that added it to its chapter; 1 by default. A chapter that was finished earlier does not count it. */
  readonly since?: number;
  /** A lesson that opens on its own screen, instead of playing in the chapter. */
  readonly isExercise?: boolean;
  /** In pixels. Replaces the usual height of a run that plays in the chapter. A taller run has no room for questions. */
  readonly stageHeight?: number;
}

export interface Chapter {
  /** Part of links: it never changes. */
  readonly id: keyof CourseText['chapters'];
  /** The chapter's sections of the paper, and the page of the extended version that their link opens. */
  readonly paper?: { readonly sections: string; readonly page: number };
  /** The scene that the chapter's card shows. */
  readonly picture: { readonly run: string; readonly scene: string };
  readonly parts: readonly (Explanation | Activity)[];
  /** Optional rounds and reading, which the chapter's progress does not count. */
  readonly practice?: readonly Activity[];
  readonly misconceptions: readonly Activity[];
}

const section = (id: string): Explanation => ({ kind: 'explanation', id });
const proofStep = (id: string, figure: ProofId): Explanation => ({ ...section(id), proof: { kind: 'lessons', id: figure, since: 2 } });
const run = (id: string, replaces?: string): Activity => ({ kind: 'lessons', id, replaces });
const round = (id: string): Activity => ({ kind: 'decide', id });
const challenge = (id: string, replaces?: string): Activity => ({ kind: 'challenges', id, replaces });
const misconception = (id: string, replaces?: string): Activity => ({ kind: 'misconceptions', id, replaces });

export const COURSE_CHAPTERS: readonly Chapter[] = [
  {
    id: 'consensus',
    paper: { sections: '2', page: 2 },
    picture: { run: 'unit-majority', scene: 'A majority again' },
    parts: [
      section('problem'),
      section('state-machines'),
      run('paper-figure-1', '01-why-replicate'),
      section('majorities'),
      run('unit-majority', '01-why-replicate'),
      section('sites'),
      proofStep('overlap', 'proof-overlap'),
      challenge('20-two-nodes-down'),
    ],
    misconceptions: [misconception('paper-four-nodes', '07-four-nodes')],
  },
  {
    id: 'elections',
    paper: { sections: '5.1, 5.2', page: 5 },
    picture: { run: 'unit-election', scene: 'A leader' },
    parts: [
      section('roles'),
      run('unit-election', '02-election'),
      section('heartbeats'),
      section('election'),
      round('elections-1'),
      proofStep('election-safety', 'proof-election-safety'),
      run('unit-split-vote', '03-split-vote'),
      section('timeouts'),
      challenge('21-split-vote-by-hand', '04-split-vote'),
    ],
    practice: [round('votes-1')],
    misconceptions: [
      misconception('paper-majority-of-the-living', '08-majority-of-the-living'),
      misconception('paper-silence', '04-silence'),
      misconception('paper-only-one-leader', '03-only-one-leader'),
    ],
  },
  {
    id: 'replication',
    paper: { sections: '5.3', page: 6 },
    picture: { run: 'unit-write', scene: 'Committed' },
    parts: [
      section('replication'),
      run('unit-write', '04-log'),
      section('consistency-check'),
      round('replication-1'),
      section('old-leader'),
      challenge('22-commit-by-hand'),
    ],
    practice: [round('terms-1')],
    misconceptions: [misconception('paper-committed-everywhere', '05-committed-everywhere')],
  },
  {
    id: 'repair',
    paper: { sections: '5.3', page: 7 },
    picture: { run: 'unit-repair', scene: 'The logs in Figure 7' },
    parts: [
      { ...section('repair'), logQuestions: ['repair'] },
      run('unit-partition', '06-partition'),
      run('unit-repair'),
      round('repair-1'),
      section('conflicts'),
      proofStep('log-matching', 'proof-log-matching'),
      challenge('23-overwrite-by-hand', '05-lost-request'),
    ],
    practice: [round('extra-entries-1')],
    misconceptions: [misconception('paper-no-answer', '06-no-answer')],
  },
  {
    id: 'restriction',
    paper: { sections: '5.4.1', page: 8 },
    picture: { run: 'unit-restriction', scene: 'The longest log' },
    parts: [
      section('restriction'),
      run('unit-restriction', '05-crash'),
      { ...section('last-term'), logQuestions: ['electable', 'possible'] },
      run('unit-overlap'),
      round('restriction-1'),
      challenge('24-elect-a-short-log'),
    ],
    misconceptions: [misconception('paper-longest-log', '01-longest-log'), misconception('paper-highest-term', '09-highest-term')],
  },
  {
    id: 'commit-rule',
    paper: { sections: '5.4.2, 5.4.3', page: 8 },
    picture: { run: 'unit-figure-8', scene: '(c) On a majority' },
    parts: [
      section('earlier-terms'),
      run('unit-figure-8', '07-majority-is-not-enough'),
      section('commit-rule'),
      run('unit-figure-8e'),
      round('commit-rule-1'),
      section('no-op'),
      { ...proofStep('leader-completeness', 'proof-leader-completeness'), logQuestions: ['entry'] },
      proofStep('state-machine-safety', 'proof-state-machine-safety'),
      challenge('25-figure-8-by-hand'),
    ],
    misconceptions: [misconception('paper-stored-on-a-majority', '02-stored-on-a-majority')],
  },
  {
    id: 'persistence',
    paper: { sections: '5.5, 7', page: 11 },
    picture: { run: 'unit-snapshot', scene: 'A snapshot replaces five entries' },
    parts: [
      section('persistence'),
      run('unit-restart'),
      round('persistence-1'),
      section('snapshots'),
      run('unit-snapshot', '09-snapshot'),
      section('install-snapshot'),
      challenge('26-catch-up-by-snapshot', '10-send-a-snapshot'),
    ],
    misconceptions: [],
  },
  {
    id: 'membership',
    paper: { sections: '6', page: 10 },
    picture: { run: 'unit-joint', scene: 'Joint consensus begins' },
    parts: [
      section('configuration'),
      run('unit-direct-switch'),
      section('joint-consensus'),
      run('unit-joint', '10-members'),
      section('learners'),
      challenge('28-commit-a-joint-entry'),
    ],
    misconceptions: [misconception('12-restored-backup')],
  },
  {
    id: 'clients',
    paper: { sections: '8', page: 13 },
    picture: { run: 'unit-retry', scene: 'The same command twice' },
    parts: [
      section('find-leader'),
      section('linearizability'),
      // On a phone, the usual height leaves the client no room to count the waiting retry.
      { ...run('unit-retry'), stageHeight: 336 },
      section('serial-numbers'),
      run('unit-read', '11-reads'),
      section('read-index'),
      challenge('27-commit-a-write-twice'),
    ],
    misconceptions: [misconception('paper-reading-the-leader', '11-reading-the-leader'), misconception('paper-clocks', '10-clocks')],
  },
];

/** The core ends with the last step of the safety proof. */
export const CORE_CHAPTERS: readonly Chapter[] = COURSE_CHAPTERS.slice(
  0,
  COURSE_CHAPTERS.findLastIndex(({ parts }) => parts.some((part) => 'proof' in part)) + 1,
);

export const ALL_CHAPTERS: readonly Chapter[] = [...COURSE_CHAPTERS, ...ETCD_CHAPTERS];

export function isEtcdChapter(chapter: Chapter): boolean {
  return ETCD_CHAPTERS.includes(chapter);
}

function courseOf(chapter: Chapter): readonly Chapter[] {
  return isEtcdChapter(chapter) ? ETCD_CHAPTERS : COURSE_CHAPTERS;
}

/** Each course numbers its chapters from 1. */
export function chapterNumber(chapter: Chapter): number {
  return courseOf(chapter).indexOf(chapter) + 1;
}

/** Returns undefined after the last chapter of a course. */
export function chapterAfter(chapter: Chapter): Chapter | undefined {
  return courseOf(chapter)[chapterNumber(chapter)];
}

export function activitiesOf({ parts }: Chapter): readonly Activity[] {
  return parts.flatMap((part) => (part.kind === 'explanation' ? (part.proof ?? []) : part));
}

/** Returns the chapter's activities together with its optional ones. */
function listedIn(chapter: Chapter): readonly Activity[] {
  return [...activitiesOf(chapter), ...(chapter.practice ?? []), ...chapter.misconceptions];
}

/** Returns the chapter that lists a built-in run, round, challenge or misconception. */
export function chapterOf({ id }: Pick<CourseId, 'id'>): Chapter | undefined {
  return ALL_CHAPTERS.find((chapter) => listedIn(chapter).some((each) => each.id === id));
}

/** Returns the id of the listed edition of an unlisted misconception, the first round of a later round's topic, and any other id unchanged. */
export function listedEditionOf(id: string): string {
  const round = readRoundId(id);
  if (round?.isDrill) return `${round.topic}-1`;
  const listed = COURSE_CHAPTERS.flatMap(({ misconceptions }) => misconceptions);
  return listed.find(({ replaces }) => replaces === id)?.id ?? id;
}

export function isReplaced(id: string): boolean {
  return COURSE_CHAPTERS.flatMap(listedIn).some(({ replaces }) => replaces === id);
}
