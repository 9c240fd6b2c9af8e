/** Ranks the questions of a graded assignment by how many students missed them. */
import type { Gradebook } from './gradebook.ts';
import type { Task } from './worksheet.ts';

/** A question without an answer counts as missed. On a tie, the question with more wrong answers comes first. */
export function mostMissed({ sheet, results }: Gradebook): readonly { readonly task: Task; readonly missed: number }[] {
  return sheet.tasks
    .map((task, at) => {
      const count = (verdict: 'right' | 'wrong'): number => results.filter(({ marks }) => marks[at]?.verdict === verdict).length;
      return { task, missed: results.length - count('right'), wrong: count('wrong') };
    })
    .sort((a, b) => b.missed - a.missed || b.wrong - a.wrong);
}
