import { type ReactNode, useContext, useState } from 'react';
import { type StoreApi, useStore } from 'zustand';
import type { Session, SessionState } from '#session';
import type { Flight } from '#sim';
import { CANVAS_ABOVE, FOCUS_ABOVE } from '#view/stage';
import { marksOf, stepAt } from '#view/step';
import { useSession } from '../../session-context.tsx';
import { runWithoutScenes, SideContext, type SideMarks, storyOf } from '../../state/comparison.ts';
import { StoreContext } from '../../state/context/use-session.ts';
import { describeStep } from '../../state/step.ts';
import { createDrawnStore } from '../drawn-store.ts';

const REDUCED_MOTION = matchMedia('(prefers-reduced-motion: reduce)');
const stores = new WeakMap<Session, StoreApi<SessionState>>();

/** Returns the step's message, if the stage shows it as a token that moves. */
function movingCause(session: Session, first: Session, { cursor, steppedFrom }: SessionState): Flight | undefined {
  const { nodes, flights } = session.frame(cursor);
  if (REDUCED_MOTION.matches || nodes.length > FOCUS_ABOVE || flights.length > CANVAS_ABOVE) return undefined;
  // In a rule's story, only the decision is about its last event. The other scenes show a state.
  const scenes = storyOf(first)?.story?.filter(({ frames }) => frames[session === first ? 0 : 1] === cursor) ?? [];
  const isDecision = scenes.some(({ kind }) => kind === 'decision');
  if (scenes.length > 0 && !isDecision && steppedFrom !== cursor - 1) return undefined;
  const { marks } = isDecision ? stepAt(runWithoutScenes(session), cursor) : describeStep(session, cursor);
  return marksOf(marks, 'cause')[0]?.flight;
}

/** Returns the state that the stage draws. In a comparison, `first` is the session of the first run. */
export function drawnStoreOf(session: Session, first: Session = session): StoreApi<SessionState> {
  const store = stores.get(session) ?? createDrawnStore(session, (state) => movingCause(session, first, state));
  stores.set(session, store);
  return store;
}

/** During a step by hand, its children show the previous step until the message has arrived. */
export function Lagging({ when, children }: { readonly when: boolean; readonly children: ReactNode }): ReactNode {
  const session = useSession();
  const marks = useContext(SideContext);
  const sessions = marks?.open.comparison.sessions ?? [session];
  // A story's second side appears with the decision, so its store must follow the run before it is drawn.
  const drawn = sessions.map((each) => drawnStoreOf(each, sessions[0]))[marks?.side ?? 0];
  const store = when ? drawn : undefined;
  return (
    <StoreContext value={store}>
      <SideContext value={useDrawnMarks(marks, store ?? session.store)}>{children}</SideContext>
    </StoreContext>
  );
}

/** Returns the marks of a comparison's side for the step that is drawn. */
function useDrawnMarks(marks: SideMarks | undefined, drawn: StoreApi<SessionState>): SideMarks | undefined {
  const isBehind = useStore(drawn, ({ cursor }) => marks?.cursor !== undefined && cursor < marks.cursor);
  const [{ latest, previous }, remember] = useState(() => ({
    latest: marks,
    previous: marks && ({ ...marks, step: 0, chooseMarks: undefined } as SideMarks | undefined),
  }));
  if (marks !== latest) {
    // The messages that a story's next scene leaves out go at once, so that both sides show the same arrival.
    const leaving = latest && { ...latest, showsMessage: marks?.showsMessage ?? latest.showsMessage };
    remember({ latest: marks, previous: marks?.cursor === latest?.cursor ? previous : leaving });
  }
  return isBehind ? previous : marks;
}
