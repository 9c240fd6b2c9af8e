import { type ReactNode, useContext } from 'react';
import type { StoreApi } from 'zustand';
import type { Session, SessionState } from '#session';
import type { Flight } from '#sim';
import { CANVAS_ABOVE, FOCUS_ABOVE } from '#view/stage';
import { marksOf } from '#view/step';
import { useSession } from '../../session-context.tsx';
import { SideContext } from '../../state/comparison.ts';
import { StoreContext } from '../../state/context/use-session.ts';
import { describeStep } from '../../state/step.ts';
import { createDrawnStore } from '../drawn-store.ts';

const REDUCED_MOTION = matchMedia('(prefers-reduced-motion: reduce)');
const stores = new WeakMap<Session, StoreApi<SessionState>>();

/** Returns the step's message, if the stage shows it as a token that moves. */
function movingCause(session: Session, { cursor, versus }: SessionState): Flight | undefined {
  const { nodes, flights } = session.frame(cursor);
  if (REDUCED_MOTION.matches || versus !== null || nodes.length > FOCUS_ABOVE || flights.length > CANVAS_ABOVE) return undefined;
  return marksOf(describeStep(session, cursor).marks, 'cause')[0]?.flight;
}

function drawnStoreOf(session: Session): StoreApi<SessionState> {
  const store = stores.get(session) ?? createDrawnStore(session, (state) => movingCause(session, state));
  stores.set(session, store);
  return store;
}

/** During a step by hand, its children show the previous step until the message has arrived. The sides of a comparison never lag. */
export function Lagging({ when, children }: { readonly when: boolean; readonly children: ReactNode }): ReactNode {
  const session = useSession();
  const isCompared = useContext(SideContext) !== undefined;
  return <StoreContext value={when && !isCompared ? drawnStoreOf(session) : undefined}>{children}</StoreContext>;
}
