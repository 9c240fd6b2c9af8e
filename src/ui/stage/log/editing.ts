/** When the stage shows the editor of given logs. */

import { useSession, useSessionState } from '../../session-context.tsx';
import { useScenes } from '../../state/scenes/scene.ts';
import { useStageScene } from '../../state/stage-scene.ts';

export function useMayEditLogs(): boolean {
  const hasEditor = useStageScene(({ logsEditor }) => logsEditor !== 'none');
  const session = useSession();
  const isPlain = useSessionState(({ access }) => {
    const { etcd, regions, logs } = session.setup();
    return access === 'write' && !etcd && regions.length === 0 && logs === undefined;
  });
  return isPlain && hasEditor;
}

/** A run from given logs is edited while it is paused at its start. One with commands or scenes is not, because an edit drops them, unless it belongs to a draft, which keeps them. */
export function useIsEditingLogs(): boolean {
  const session = useSession();
  const isDraft = useStageScene(({ logsEditor }) => logsEditor === 'draft');
  const isAtStart = useSessionState(({ cursor, playing, acts, bookmarks }) => {
    const isStart = ['origin', 'boot'].includes(session.frame(cursor).event.type);
    return session.setup().given !== undefined && isStart && !playing && (isDraft || (acts === 0 && bookmarks.length === 0));
  });
  const hasScenes = useScenes().scenes.length > 0;
  return useMayEditLogs() && isAtStart && (isDraft || !hasScenes);
}
