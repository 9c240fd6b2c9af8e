/** Ranks the questions of a graded assignment by how many students missed them. */
import type { Gradebook } from './gradebook.ts';
import type { Task } from './worksheet.ts';

/** A question without an answer counts as missed. Questions that were missed equally often keep their order. */
export function mostMissed({ sheet, results }: Gradebook): readonly { readonly task: Task; readonly missed: number }[] {
  return sheet.tasks
    .map((task, at) => ({ task, missed: results.filter(({ marks }) => marks[at]?.verdict !== 'right').length }))
    .sort((a, b) => b.missed - a.missed);
}
