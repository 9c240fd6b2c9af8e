/** Starts the comparison that the session's `versus` asks for. It also directs both stages. Mount it while there is one. */

import { type ReactNode, useEffect } from 'react';
import { useSession, useText } from '../session-context.tsx';
import { useComparison } from '../state/comparison/comparison.ts';
import { useAllowsComparison } from '../state/open-lesson.ts';
import { comparisonFor } from './controller.ts';
import { SideScenes } from './side-scene.ts';

export function ComparisonLoader(): ReactNode {
  const open = useComparison();
  const session = useSession();
  const text = useText();
  const isAllowed = useAllowsComparison();
  useEffect(() => {
    const end = (code: string, detail: string): void => {
      session.amendVersus(null);
      session.store.setState({ notice: { code, detail } });
    };
    if (isAllowed) comparisonFor(session, text).catch(() => end('not-fetched', ''));
    else end('no-comparison', text.compare.unavailable);
  }, [session, text, isAllowed]);
  return open && <SideScenes open={open} />;
}
