/** A student's work on the open assignment. It outlives the homework screen, which gives way to a lesson while that is open. */
import { create } from 'zustand';
import { fromCompact, type Scenario, toCompact } from '#scenario';
import { emptyResult, type Result, type Worksheet } from '../core/index.ts';
import { useHomework } from './state.ts';
import { storedWork, storeWork } from './storage.ts';

/** By the fingerprint of the assignment. Null: the student is being changed. */
const store = create<Readonly<Record<string, Result | null>>>(() => ({}));

export function useWork({ fingerprint }: Worksheet): Result | undefined {
  return store((state) => state[fingerprint]) ?? undefined;
}

export function resumeWork({ fingerprint }: Worksheet): void {
  if (store.getState()[fingerprint] === undefined) store.setState({ [fingerprint]: storedWork(fingerprint) ?? null });
}

export function beginWork(sheet: Worksheet, student: string, name: string): void {
  save(emptyResult(sheet, student, name));
}

export function changeStudent({ fingerprint }: Worksheet): void {
  store.setState({ [fingerprint]: null });
}

export function recordAnswer({ fingerprint }: Worksheet, key: string, answer: string): void {
  const work = store.getState()[fingerprint];
  if (work) save({ ...work, answers: { [key]: answer, ...work.answers } });
}

/** A solution replaces an earlier one, unless it has more commands. */
export function recordSolution({ fingerprint }: Worksheet, key: string, scenario: Scenario, frame: number): void {
  const work = store.getState()[fingerprint];
  const solution = { frame, scenario: toCompact({ ...scenario, acts: scenario.acts.filter(({ after }) => after < frame) }) };
  const earlier = work?.solutions[key];
  const isBetter = earlier === undefined || commandCount(solution) <= commandCount(earlier);
  if (work && isBetter) save({ ...work, solutions: { ...work.solutions, [key]: solution } });
}

function commandCount({ scenario }: Result['solutions'][string]): number {
  const read = fromCompact(scenario);
  return read.ok ? read.value.acts.length : Number.POSITIVE_INFINITY;
}

/** Merges with what is stored, because another tab may have answered first. */
function save(work: Result): void {
  const stored = storedWork(work.assignment, work.student);
  const merged = {
    ...work,
    name: work.name || (stored?.name ?? ''),
    answers: { ...work.answers, ...stored?.answers },
    solutions: { ...stored?.solutions, ...work.solutions },
  };
  store.setState({ [work.assignment]: merged });
  useHomework.setState({ isUnsaved: !storeWork(merged) });
}
