import { type ReactNode, useContext } from 'react';
import type { StoreApi } from 'zustand';
import type { Session, SessionState } from '#session';
import type { Flight } from '#sim';
import { CANVAS_ABOVE, FOCUS_ABOVE } from '#view/stage';
import { marksOf } from '#view/step';
import { useSession } from '../../session-context.tsx';
import { SideContext, storyOf } from '../../state/comparison/comparison.ts';
import { StoreContext } from '../../state/context/use-session.ts';
import { describeStep } from '../../state/steps/step.ts';
import { createDrawnStore } from '../drawn-store.ts';

const REDUCED_MOTION = matchMedia('(prefers-reduced-motion: reduce)');
const stores = new WeakMap<Session, StoreApi<SessionState>>();

/** Returns the step's message, if the stage shows it as a token that moves. */
function movingCause(session: Session, first: Session, { cursor, steppedFrom }: SessionState): Flight | undefined {
  const { nodes, flights } = session.frame(cursor);
  if (REDUCED_MOTION.matches || nodes.length > FOCUS_ABOVE || flights.length > CANVAS_ABOVE) return undefined;
  // A jump to a scene of a rule's story is not about its last event.
  if (storyOf(first) !== undefined && steppedFrom !== cursor - 1) return undefined;
  return marksOf(describeStep(session, cursor).marks, 'cause')[0]?.flight;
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
  const compared = useContext(SideContext);
  const sessions = compared?.open.comparison.sessions ?? [session];
  // A story's second side appears with the decision, so its store must follow the run before it is drawn.
  const drawn = sessions.map((each) => drawnStoreOf(each, sessions[0]))[compared?.side ?? 0];
  return <StoreContext value={when ? drawn : undefined}>{children}</StoreContext>;
}
