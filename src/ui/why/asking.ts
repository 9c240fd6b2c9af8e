/** The open question of the Why panel. It is kept while the panel is closed and while time moves, so that its answer can be watched. */

import type { Session } from '#session';
import type { Question } from '#view/why';
import { useSetup } from '../session-context.tsx';
import { runState } from '../state/run-state.ts';
import { openTab } from '../tabs.ts';

export type Part = 'why' | 'difference' | 'not';

interface Asking {
  readonly question: Question | null;
  /** The section of the panel that was asked for last. It gets the focus whenever `times` grows. */
  readonly part: Part;
  readonly times: number;
}

const asking = runState<Asking>({ question: null, part: 'why', times: 0 });

export const useAsking = asking.useValue;

/** The answers apply known rules, so a program that the user has written or changed gets none. */
export function useHasKnownRules(): boolean {
  return useSetup().code === undefined;
}

function openSection(session: Session, part: Part): void {
  asking.set(session, ({ times }) => ({ part, times: times + 1 }));
  openTab('why');
}

export function askWhy(session: Session): void {
  openSection(session, 'why');
}

/** Opens the panel at the sentence that compares etcd with the paper. */
export function askDifference(session: Session): void {
  openSection(session, 'difference');
}

/** Without a question, the panel keeps its last one or offers a choice. */
export function askWhyNot(session: Session, question?: Question): void {
  if (question !== undefined) chooseQuestion(session, question);
  openSection(session, 'not');
}

/** Changes the question without moving the focus. */
export function chooseQuestion(session: Session, question: Question | null): void {
  asking.set(session, { question });
}
