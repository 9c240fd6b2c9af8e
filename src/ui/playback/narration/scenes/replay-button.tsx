/** Offers the recipient of a link to watch its commands. */
import { type ReactNode, useMemo } from 'react';
import { replay } from '../../../actions/time/scenes.ts';
import { Button } from '../../../controls/button.tsx';
import { Icon } from '../../../controls/icon.tsx';
import { useSession, useSessionState, useText } from '../../../session-context.tsx';
import { ownScenesOf, useOwnSceneCount } from '../../../state/scenes/own-scenes.ts';

/** True while a run that the user has not changed is paused where it opened, or after its last scene. */
export function useOffersReplay(): boolean {
  const session = useSession();
  const hasScenes = useOwnSceneCount() > 0;
  const runId = useSessionState((state) => state.runId);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each run has its own opening step.
  const openedAt = useMemo(() => session.store.getState().cursor, [session, runId]);
  return useSessionState(({ playing, isFrozen, isChanged, isAtStart, cursor }) => {
    if (!hasScenes || playing || isFrozen || isChanged || isAtStart) return false;
    return cursor === openedAt || ownScenesOf(session)?.after(cursor) === undefined;
  });
}

/** Before the first command, nothing has been played yet, so the button says Start. */
export function ReplayButton(): ReactNode {
  const session = useSession();
  const { scenes, views } = useText();
  const isBeforeCommands = useSessionState(({ cursor }) => ownScenesOf(session)?.at(cursor) === undefined);
  return (
    <Button kind="strong" title={scenes.replayHint} data-moves-run="play" onClick={() => replay(session)}>
      <Icon name={isBeforeCommands ? 'play' : 'redo'} size={16} />
      {isBeforeCommands ? views.start : scenes.replay}
    </Button>
  );
}
