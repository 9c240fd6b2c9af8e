/** What every page with a run has around its screen: a last word when it fails, its words, its session, its colours. */

import { type ReactNode, useEffect } from 'react';
import type { Session } from '#session';
import { useKeepFocus } from '../controls/keep-focus.ts';
import { LanguageMissing } from '../controls/loading/not-loaded.tsx';
import { SessionContext, WithWords } from '../session-context.tsx';
import { watchKeyboardUse } from '../state/keyboard-use.ts';
import '../styles/base.css';
import '../styles/tokens.css';
import { PageBoundary } from '../controls/notices/failure.tsx';

export function Shell({ session, children }: { readonly session: Session; readonly children: ReactNode }) {
  useKeepFocus();
  return (
    <PageBoundary>
      <WithWords>
        <SessionContext value={session}>
          {children}
          <LanguageMissing />
        </SessionContext>
      </WithWords>
    </PageBoundary>
  );
}

/** The texts and styles of a page that shows no run, such as the speaker window. */
export function PlainShell({ children }: { readonly children: ReactNode }): ReactNode {
  useEffect(() => {
    const listening = new AbortController();
    watchKeyboardUse(listening.signal);
    return () => listening.abort();
  }, []);
  return <WithWords>{children}</WithWords>;
}
