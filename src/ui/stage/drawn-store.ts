/** Lets the drawing lag behind a step by hand, so that no node changes before its message has arrived. */
import { createStore, type StoreApi } from 'zustand';
import type { Session, SessionState } from '#session';
import type { Flight } from '#sim';
import { ARRIVAL_TIME, arrival } from '../state/steps/arrival.ts';

/** A change of one of these ends an arrival at once. */
const INTERRUPTS = ['cursor', 'playing', 'selection', 'acts', 'runId', 'region', 'view', 'status', 'versus'] as const;

/**
 * Returns a copy of the session's state that reaches a step forwards only when the step's message has arrived. Every other change is
 * published at once. `causeAt` returns the message that a step should wait for.
 *
 * Invariant: the copy is at most one step behind, and that step's frames still exist.
 */
export function createDrawnStore(session: Session, causeAt: (state: SessionState) => Flight | undefined): StoreApi<SessionState> {
  const source = session.store;
  const drawn = createStore(() => source.getState());
  let latest = source.getState();
  let timer: ReturnType<typeof setTimeout> | undefined;
  const publish = (state: SessionState): void => {
    if (timer !== undefined) arrival.set(session, { flight: undefined });
    clearTimeout(timer);
    timer = undefined;
    drawn.setState(state, true);
  };
  source.subscribe(() => {
    // Another listener may have changed the state again, so the arguments can be outdated.
    const [before, state] = [latest, source.getState()];
    latest = state;
    const changed = INTERRUPTS.filter((key) => state[key] !== before[key]);
    if (timer !== undefined && changed.length === 0) return;
    const isStep = changed.length === 1 && !state.playing && state.cursor > before.cursor && state.steppedFrom === before.cursor;
    const flight = isStep ? causeAt(state) : undefined;
    if (flight === undefined) return publish(state);
    publish(before);
    timer = setTimeout(() => publish(source.getState()), ARRIVAL_TIME);
    arrival.set(session, { flight, begun: performance.now() });
  });
  return drawn;
}
