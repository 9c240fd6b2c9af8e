/** The session that surrounds a component. */
import { createContext, useContext } from 'react';
import type { StoreApi } from 'zustand';
import type { Session, SessionState } from '#session';

export const SessionContext = createContext<Session | null>(null);

export function useSession(): Session {
  const session = useContext(SessionContext);
  if (session === null) throw new Error('a panel needs a session around it');
  return session;
}

/** Replaces the session's store for a part of the page that follows it with a delay. */
export const StoreContext = createContext<StoreApi<SessionState> | undefined>(undefined);
