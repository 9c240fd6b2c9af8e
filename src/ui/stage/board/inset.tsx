/** The small stage beside another view. A slide or a figure has room for the nodes or for their logs, and usually shows the logs. */
import type { ReactNode } from 'react';
import { MOST_IN_BANDS } from '#view/stage';
import { pointsAt } from '#view/step';
import { useView } from '../../current-view.ts';
import { useSessionState } from '../../session-context.tsx';
import { useScenes } from '../../state/scenes/scene.ts';
import { useSides } from '../../state/sides.ts';
import { useStageScene } from '../../state/stage-scene.ts';
import { Board } from './board.tsx';

export function Inset({ hasNodes, hasLogs }: { readonly hasNodes: boolean; readonly hasLogs: boolean }): ReactNode {
  const { slide, hidden, isAsking, isLesson } = useStageScene();
  // The Regions view draws the roles and the messages itself.
  const isBesideRegions = useView().name === 'regions';
  const needsMessages = useIsAboutMessages() && !isBesideRegions;
  const isLarge = useSides().flat().length > MOST_IN_BANDS;
  // A question may be answered by choosing a node.
  const needsNodes = needsMessages || isAsking || isLarge || hidden.includes('logs');
  if (slide !== undefined && hasNodes)
    return <Board place="side" hasNodes={needsNodes} hasLogs={!needsNodes || (hasLogs && !needsMessages)} />;
  return <Board place="side" hasNodes={hasNodes} hasLogs={hasLogs} prefersLogs={isBesideRegions && !isLesson && !needsNodes} />;
}

/** The latest scene decides, so that the inset does not change on the way to the next. */
function useIsAboutMessages(): boolean {
  const { subject } = useStageScene();
  const { scenes } = useScenes();
  return useSessionState(({ cursor }) => pointsAt(subject ?? scenes.findLast(({ frame }) => frame <= cursor), 'messages'));
}
