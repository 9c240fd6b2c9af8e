/** A student's work on the open assignment. It outlives the homework screen, which gives way to a lesson while that is open. */
import { create } from 'zustand';
import { useWorkStore } from '#page/work/store.ts';
import { type Scenario, toCompact } from '#scenario';
import { emptyResult, type Result, type Worksheet } from '../core/index.ts';
import { homework } from './stored-homework.ts';

/** The student who works in this tab, as a result without answers, by the fingerprint of the assignment. Null: nobody has begun. */
const useStudents = create<Readonly<Record<string, Result | null>>>(() => ({}));

export function useWork({ fingerprint }: Worksheet): Result | undefined {
  useWorkStore();
  const student = useStudents((students) => students[fingerprint]);
  return student ? (homework.result(student) ?? student) : undefined;
}

export function resumeWork(sheet: Worksheet): void {
  if (useStudents.getState()[sheet.fingerprint] !== undefined) return;
  const last = homework.lastResult(sheet.fingerprint);
  useStudents.setState({ [sheet.fingerprint]: last === undefined ? null : emptyResult(sheet, last.student, last.name) });
}

export function beginWork(sheet: Worksheet, student: string, name: string): void {
  const empty = emptyResult(sheet, student, name);
  homework.begin(empty);
  useStudents.setState({ [sheet.fingerprint]: empty });
}

/** Continues a result from another device. Returns false if it contradicts answers that are stored here. */
export function continueWork(result: Result): boolean {
  const isConsistent = homework.adopt(result);
  const { score: _score, ...student } = result;
  useStudents.setState({ [result.assignment]: { ...student, answers: {}, solutions: {} } });
  return isConsistent;
}

export function changeStudent({ fingerprint }: Worksheet): void {
  useStudents.setState({ [fingerprint]: null });
}

export function recordAnswer({ fingerprint }: Worksheet, key: string, answer: string): void {
  const student = useStudents.getState()[fingerprint];
  if (student) homework.recordAnswer(student, key, answer);
}

export function recordSolution({ fingerprint }: Worksheet, key: string, scenario: Scenario, frame: number): void {
  const student = useStudents.getState()[fingerprint];
  const acts = scenario.acts.filter(({ after }) => after < frame);
  if (student) homework.recordSolution(student, key, { frame, scenario: toCompact({ ...scenario, acts }) });
}
