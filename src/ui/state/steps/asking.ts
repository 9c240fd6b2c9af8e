/** The open question of the Why panel. It is kept while the panel is closed and while time moves, so that its answer can be watched. */

import type { Session } from '#session';
import { type Frame, type FrameNumber, followsRaft } from '#sim';
import type { Question } from '#view/why';
import { useSession, useSetup } from '../../session-context.tsx';
import { openTab } from '../../tabs.ts';
import { runState } from '../run-state.ts';

export type Part = 'why' | 'difference' | 'not';

interface Asking {
  readonly question: Question | null;
  /** The section of the panel that was asked for last. It gets the focus whenever `times` grows. */
  readonly part: Part;
  readonly times: number;
  /** Set if "Why?" has led back from the result of a scene to the step that decided it. */
  readonly jump?: { readonly from: Frame; readonly to: FrameNumber };
}

const asking = runState<Asking>({ question: null, part: 'why', times: 0 });

export const useAsking = asking.useValue;

/** The answers call the rules of etcd's core, broken or not. A program gets them only if it has the same rules. */
export function useHasKnownRules(): boolean {
  const setup = useSetup();
  return setup.algorithm === undefined || followsRaft(setup);
}

function openSection(session: Session, part: Part): void {
  asking.set(session, ({ times }) => ({ part, times: times + 1 }));
  openTab('why');
}

export function askWhy(session: Session): void {
  openSection(session, 'why');
}

/** Goes back from a step that the user has seen to the one that explains it. */
export function goBackToCause(session: Session, from: FrameNumber, to: FrameNumber): void {
  asking.set(session, { jump: { from: session.frame(from), to } });
  session.seek(to);
}

/** Returns the furthest step that the explanation of a step may read. */
export function useReachedStep(step: FrameNumber): FrameNumber {
  const session = useSession();
  const jump = useAsking((state) => state.jump);
  // A command or Undo may since have replaced that frame.
  return jump?.to === step && session.frame(jump.from.number) === jump.from ? Math.max(step, jump.from.number) : step;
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
