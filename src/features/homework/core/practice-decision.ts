/** The decision on which a student tries the controls before any answer counts. */
import { type Decision, generateDecision, type RunOptions, writeAction } from '#scenario';
import type { Result } from './format.ts';
import { decisionOf, type Worksheet } from './worksheet.ts';

/** There are only so many answers, and an assignment of the largest size could have them all. */
const SEEDS = 200;

/** Returns a request with an entry to store, which needs every kind of control. Its answer is that of none of the student's own decisions. */
export function practiceDecision(sheet: Worksheet, work: Pick<Result, 'student' | 'questions'>, options: RunOptions): Decision | undefined {
  const ownAnswers = new Set(
    sheet.tasks.flatMap((task) => (task.type === 'decision' ? writeAction(decisionOf(work, task, work.student).decision.key) : [])),
  );
  for (let seed = 1; seed <= SEEDS; seed++) {
    const { decision } = generateDecision('append', seed, options);
    if (!ownAnswers.has(writeAction(decision.key))) return decision;
  }
  return undefined;
}
