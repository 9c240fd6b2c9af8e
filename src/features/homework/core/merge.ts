/** Combines the results of one student. The outcome depends on their contents, never on their order. */
import { studentKey } from './documents.ts';
import type { Rejection, Submission } from './entry.ts';
import { type Mark, scoreOf } from './marks.ts';
import type { Task } from './worksheet.ts';

export interface MergeRules {
  readonly tasks: readonly Task[];
  /** The keys of questions that do not count. */
  readonly dropped: readonly string[];
  /** The sources that the lecturer chose where results conflict. */
  readonly preferred: readonly string[];
}

interface Version {
  readonly source: string;
  readonly student: string;
  readonly score: number;
}

export interface Merged extends Omit<Submission, 'kind'> {
  readonly score: number;
  /** Further files that added answers. */
  readonly merged?: readonly string[];
  /** The results that contradict each other, including the one that counts. */
  readonly conflict?: readonly Version[];
}

export const compareText = (a: string, b: string): number => (a < b ? -1 : Number(a > b));

const RANK = { unanswered: 0, wrong: 1, right: 2 } as const;

/** The best result counts, unless the lecturer prefers another. Each other one adds its answers, unless it contradicts those so far. */
export function mergeResults(submissions: readonly Submission[], rules: MergeRules): { result: Merged; unused: readonly Rejection[] } {
  const { tasks, dropped, preferred } = rules;
  const counts = tasks.map(({ key }) => !dropped.includes(key));
  const pointsOf = (marks: readonly Mark[]): number => scoreOf(marks, tasks, dropped);
  const ranked = submissions
    .map((submission) => ({
      submission,
      score: pointsOf(submission.marks),
      answered: submission.marks.filter(({ verdict }) => verdict !== 'unanswered').length,
      content: JSON.stringify([studentKey(submission.student), submission.marks]),
    }))
    .sort(
      (a, b) =>
        b.score - a.score ||
        b.answered - a.answered ||
        compareText(a.content, b.content) ||
        compareText(a.submission.source, b.submission.source),
    );
  const first = ranked.find(({ submission }) => preferred.includes(submission.source)) ?? (ranked[0] as (typeof ranked)[number]);
  const { kind: _kind, ...base } = first.submission;
  let { marks } = base;
  const [merged, unused, versions]: [string[], Rejection[], Version[]] = [[], [], []];
  for (const each of ranked) {
    const { source, student, marks: own } = each.submission;
    const { score } = each;
    // Another id has other variants. A later solution may replace an earlier one, so solutions never conflict.
    // Neither do answers to different variants, whose links differ.
    const differs = (mark: Mark, at: number): boolean =>
      counts[at] === true &&
      tasks[at]?.type !== 'challenge' &&
      mark.fragment === marks[at]?.fragment &&
      mark.answer !== '' &&
      ![mark.answer, ''].includes(marks[at]?.answer ?? '');
    const isConflict = studentKey(student) !== studentKey(base.student) || own.some(differs);
    if (isConflict || each === first) versions.push({ source, student, score });
    if (each === first) continue;
    const combined = marks.map((mark, at) =>
      !isConflict && RANK[(own[at] as Mark).verdict] > RANK[mark.verdict] ? (own[at] as Mark) : mark,
    );
    const relation = isConflict ? 'conflict' : each.content === first.content ? 'same' : 'contained';
    if (combined.some((mark, at) => mark !== marks[at])) merged.push(source);
    else unused.push({ source, kind: 'duplicate', student, first: base.source, score, relation });
    marks = combined;
  }
  const name =
    base.name || (ranked.find(({ submission }) => submission.student === base.student && submission.name)?.submission.name ?? '');
  const details = { ...(merged.length > 0 && { merged }), ...(versions.length > 1 && { conflict: versions }) };
  return { result: { ...base, name, score: pointsOf(marks), marks, ...details }, unused };
}
