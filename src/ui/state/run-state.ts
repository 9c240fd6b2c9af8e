/** UI state that is kept per session, because a page can hold a simulated and a recorded session at once. */
import { createStore, type StoreApi, useStore } from 'zustand';
import type { Session } from '#session';
import { useSession } from './context/use-session.ts';

interface SessionScoped<State> {
  get(session: Session): State;
  /** Merges the change into the state. If every field keeps its value, no listener is called and nothing renders again. */
  set(session: Session, change: Partial<State> | ((state: State) => Partial<State>)): void;
  /** Returns a function that unsubscribes. */
  subscribe(session: Session, listener: () => void): () => void;
  /** Returns the state of the surrounding session, or the selected part of it. */
  useValue<Selected = State>(selector?: (state: State) => Selected): Selected;
}

/**
 * Declares state about a run. It returns to `initial` when another run opens; commands and their undo leave it alone.
 * `carryOver` is called with the new run open, and returns the fields that survive.
 *
 * @example
 * const pinned = runState({ node: 0 });
 * const { node } = pinned.useValue();
 * pinned.set(session, { node: 3 });
 */
export function runState<State extends object>(
  initial: State,
  carryOver?: (state: State, session: Session) => Partial<State>,
): SessionScoped<State> {
  return perSession((session) => {
    const store = createStore(() => initial);
    session.store.subscribe(({ runId }, before) => {
      if (runId !== before.runId) store.setState({ ...initial, ...carryOver?.(store.getState(), session) }, true);
    });
    return store;
  });
}

/** Declares state that outlives a run: a display option, or a value that a mounted component keeps up to date. */
export function sessionState<State extends object>(initial: State): SessionScoped<State> {
  return perSession(() => createStore(() => initial));
}

function perSession<State extends object>(create: (session: Session) => StoreApi<State>): SessionScoped<State> {
  const stores = new WeakMap<Session, StoreApi<State>>();
  const storeOf = (session: Session): StoreApi<State> => {
    const store = stores.get(session) ?? create(session);
    stores.set(session, store);
    return store;
  };
  return {
    get: (session) => storeOf(session).getState(),
    set: (session, change) =>
      storeOf(session).setState((state) => {
        const fields = typeof change === 'function' ? change(state) : change;
        return (Object.keys(fields) as (keyof State)[]).every((key) => Object.is(fields[key], state[key])) ? state : fields;
      }),
    subscribe: (session, listener) => storeOf(session).subscribe(listener),
    useValue: <Selected = State>(selector = (state: State) => state as unknown as Selected) => useStore(storeOf(useSession()), selector),
  };
}
