/** An assignment with every kind of item, and results for it. Used by tests and by the grading benchmark. */

import { fetchProgram } from '#programs';
import { COURSE, judgeSolution, toCompact, writeAction } from '#scenario';
import type { Assignment, Result } from './format.ts';
import { pointsOf } from './marks.ts';
import { decisionOf, emptyResult, variantOf, type Worksheet, worksheetOf } from './worksheet.ts';

const builtIn = (id: string) => ({ type: 'lesson', source: COURSE.find((each) => each.id === id)?.text ?? '' }) as const;

export const SAMPLE: Assignment = {
  format: 'flotilla-assignment',
  version: 1,
  title: 'Week 3',
  seed: 7,
  items: [
    builtIn('05-crash'),
    builtIn('01-two-leaders'),
    { type: 'logs', question: 'electable', nodes: 5, count: 1 },
    { type: 'logs', question: 'entry', nodes: 5, count: 1 },
    { type: 'logs', question: 'possible', nodes: 3, count: 1 },
  ],
};

export const sheetOf = (assignment: Assignment = SAMPLE): Promise<Worksheet> => worksheetOf(assignment, 'en', fetchProgram);

/** A result with every answer correct. */
export function perfectResult(sheet: Worksheet, student: string, name = ''): Result {
  const result = emptyResult(sheet, student, name);
  for (const task of sheet.tasks) {
    if (task.type === 'choice') result.answers[task.key] = `${task.question.choices.findIndex(({ isRight }) => isRight) + 1}`;
    if (task.type === 'logs') result.answers[task.key] = variantOf(sheet, task, student).answer;
    if (task.type === 'decision') result.answers[task.key] = writeAction(decisionOf(sheet, task, student).decision.key);
    if (task.type === 'change') result.answers[task.key] = task.item.outcome;
    if (task.type !== 'challenge') continue;
    const verdict = judgeSolution(task.run, task.run.scenario);
    if (verdict.type === 'solved') result.solutions[task.key] = { frame: verdict.frame, scenario: toCompact(task.run.scenario) };
  }
  return { ...result, score: pointsOf(sheet.tasks) };
}
