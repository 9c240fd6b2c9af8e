/** What every panel can ask for: the session, what panels share, the frame shown, and the words. */

import type { ReactNode } from 'react';
import { createContext, useContext, useEffect, useMemo } from 'react';
import { useStore } from 'zustand';
import type { Session, SessionState } from '#session';
import type { ClusterSetup, Frame, VirtualTime } from '#sim';
import { type Catalogue, withMessageNames } from '#view/text';
import { CATALOGUE, LATER_WORDS } from './catalogue.ts';
import { useCatalogue } from './language.ts';
import { useMessageNaming } from './message-naming.ts';

export const SessionContext = createContext<Session | null>(null);
const TextContext = createContext<Catalogue>(CATALOGUE);

/** Gives everything inside its words, in the reader's language; draws nothing before they are here. */
export function WithWords({ children }: { readonly children: ReactNode }) {
  const catalogue = useCatalogue();
  useEffect(() => {
    if (catalogue === CATALOGUE) void LATER_WORDS.fetch();
  }, [catalogue]);
  const naming = useMessageNaming();
  const text = useMemo(() => catalogue && withMessageNames(catalogue, naming), [catalogue, naming]);
  return text === undefined ? null : <TextContext value={text}>{children}</TextContext>;
}

export function useSession(): Session {
  const session = useContext(SessionContext);
  if (session === null) throw new Error('a panel needs a session around it');
  return session;
}

export function useText(): Catalogue {
  return useContext(TextContext);
}

export function useSessionState<T>(selector: (state: SessionState) => T): T {
  return useStore(useSession().store, selector);
}

/** The frame shown. Asked anew at every change of the store, since after an undo the same number may be another frame. */
export function useFrame(): Frame {
  const session = useSession();
  return useStore(session.store, (state) => session.frame(state.cursor));
}

/** Where the playhead rests; while it moves, the time of the frame shown (nothing on the screen is drawn anew for time alone). */
export function useShownTime(frame: Frame): VirtualTime {
  const session = useSession();
  const rest = useStore(session.store, (state) => (state.playing ? undefined : session.now()));
  return rest ?? frame.time;
}

/** What the cluster was set up with; the same object until another scenario is opened. */
export function useSetup(): ClusterSetup {
  const session = useSession();
  return useStore(session.store, () => session.setup());
}
