/** Explains the failure of a loose file that was written for the defaults of release 1.10.0. */
import { type Omission, omittedLines } from '../omitted-options.ts';
import type { Bilingual } from '../problem.ts';
import type { Expectation, FileRun } from '../run-result.ts';
import { inBothLanguages } from './text/index.ts';

/** Names the lines that restore the earlier defaults. */
export function earlierDefaultsHint(omission: Omission): Bilingual {
  return inBothLanguages((words) => words.needsEarlierDefaults(omittedLines(omission, 'earlier')));
}

const isUnmet = ({ ok, mistake }: Expectation): boolean => !ok && mistake === undefined;

/** Whether other defaults could make the run pass. A run that has reached a limit is too long to try again. */
export function mayNeedEarlierDefaults({ trouble, expectations }: FileRun): boolean {
  return trouble === undefined ? expectations.some(isUnmet) : !trouble.code.startsWith('limit-');
}

/** If `earlier`, the run with the earlier defaults, lacks the failure of `run`, that becomes the failure's hint. */
export function withEarlierDefaultsHint(run: FileRun, earlier: FileRun, omission: Omission): FileRun {
  if (earlier.trouble !== undefined) return run;
  const hint = earlierDefaultsHint(omission);
  if (run.trouble !== undefined) return { ...run, trouble: { ...run.trouble, hint } };
  if (earlier.expectations.some(isUnmet)) return run;
  const first = run.expectations.find(isUnmet);
  return { ...run, expectations: run.expectations.map((each) => (each === first ? { ...each, hint } : each)) };
}
