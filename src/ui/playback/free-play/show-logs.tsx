/** A slide without logs keeps its picture after a command, until the presenter asks for the logs. */

import { type ReactNode, useEffect } from 'react';
import { Button } from '../../controls/button.tsx';
import { useSession, useText } from '../../session-context.tsx';
import { useIsFreePlay } from '../../state/commands/free-play.ts';
import { useComparison } from '../../state/comparison/comparison.ts';
import { sessionState } from '../../state/run-state.ts';
import { useHidesLogs } from '../../state/stage-scene.ts';

const logs = sessionState({ areWanted: false });

/** A comparison replaces the picture in any case. */
export function useKeepsLogsHidden(): boolean {
  const session = useSession();
  const isFreePlay = useIsFreePlay();
  const isCompared = useComparison() !== undefined;
  useEffect(() => {
    if (!isFreePlay) logs.set(session, { areWanted: false });
  }, [session, isFreePlay]);
  return !logs.useValue().areWanted && !isCompared;
}

export function ShowLogsButton({ className }: { readonly className: string | undefined }): ReactNode {
  const session = useSession();
  const { present } = useText();
  const isFreePlay = useIsFreePlay();
  if (!useHidesLogs() || !isFreePlay) return null;
  return (
    <Button className={className ?? ''} onClick={() => logs.set(session, { areWanted: true })}>
      {present.showLogs}
    </Button>
  );
}
