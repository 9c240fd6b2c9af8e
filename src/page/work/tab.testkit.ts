/** A tab's view of stored work, built from the classes that the features use. */

import { HOMEWORK_KINDS, StoredHomework } from '#features/homework/ui/stored-homework.ts';
import { PROGRAMS, StoredPrograms } from '#features/own-raft/ui/stored-programs.ts';
import { openingScenario, toCompact } from '#scenario';
import { ATTEMPTS } from './attempts.ts';
import { Drafts } from './drafts.ts';
import { LESSON_DRAFT } from './lesson-copies.ts';
import { PROGRESS } from './progress.ts';
import { WorkStore } from './store.ts';

export const KINDS = [LESSON_DRAFT, ...HOMEWORK_KINDS, PROGRAMS, PROGRESS, ATTEMPTS];

export function openTab(storage, store = new WorkStore(() => storage)) {
  return { store, lessons: new Drafts(store, LESSON_DRAFT), homework: new StoredHomework(store), programs: new StoredPrograms(store) };
}

export const LOGS_ITEM = { type: 'logs', question: 'electable', nodes: 3, count: 1 };

export function assignment(title, items = []) {
  return { format: 'flotilla-assignment', version: 1, title, seed: 1, items };
}

export function resultOf(student) {
  return {
    format: 'flotilla-result',
    version: 1,
    assignment: '0123456789abcdef',
    title: '',
    student,
    name: '',
    answers: {},
    solutions: {},
  };
}

export function solutionOf(commands) {
  const acts = Array.from({ length: commands }, (_, after) => ({ after, command: { type: 'crash', node: 1 } }));
  return { frame: 50, scenario: toCompact({ ...openingScenario(), acts }) };
}
