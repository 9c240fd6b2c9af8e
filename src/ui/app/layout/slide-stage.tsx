/** The stage for a projector: laid out for a small screen and drawn large, so that 12-pixel text is 20 pixels high at 1280x720. */

import { type ReactNode, useLayoutEffect, useMemo } from 'react';
import { ComparedStage, InspectedRun } from '../../compare/comparison-parts.tsx';
import { useStackedHeight } from '../../compare/stacked-height.ts';
import { useBox } from '../../controls/use-box.ts';
import { Side } from '../../panels/side.tsx';
import { useSession, useSessionState } from '../../session-context.tsx';
import { Stage } from '../../stage/stage.tsx';
import { useIsFreePlay } from '../../state/commands/free-play.ts';
import { useComparison } from '../../state/comparison/comparison.ts';
import { useLesson } from '../../state/open-lesson.ts';
import { type SlideLayout, useShowScene, useStageScene, useStoryPicture } from '../../state/stage-scene.ts';
import { closeSidePanel, useSidePanel } from '../../tabs.ts';
import styles from './slide-stage.module.css';
import { ViewBoundary } from './view-boundary.tsx';

const MIN_SCALE = 20 / 12;
/** The height at which the stage is laid out, and the size below which its parts would overlap. */
const LAYOUT = { height: 340, min: { width: 400, height: 240 } };

/** The least size at which two stages are laid out, and the height of their captions. */
const COMPARED = { width: 956, height: 340, captions: 60 };

/** In a frame that is narrower for its height, the panel stands under the picture. */
const UPRIGHT = 1.2;

/** The labels of a ring with this many nodes and a partition shrink from 20 to 17 pixels. */
const CROWDED = { nodes: 5, factor: 17 / 20 };

/** The answer holds for the whole run, so neither a step nor the presenter's own commands change the size of the picture. */
function useIsCrowded(): boolean {
  const session = useSession();
  const runId = useSessionState((state) => state.runId);
  const hasRing = useStageScene(({ hidden }) => !hidden.includes('ring'));
  // biome-ignore lint/correctness/useExhaustiveDependencies: the scenario is read once for each run.
  const isDivided = useMemo(() => {
    const types = session.scenario().acts.map(({ command }) => command.type);
    const nodes = session.frame(0).nodes.length + types.filter((type) => type === 'add-machine').length;
    return nodes >= CROWDED.nodes && types.includes('partition');
  }, [session, runId]);
  return hasRing && isDivided;
}

export function SlideStage({ showsProgress, hasLargeLogs }: SlideLayout): ReactNode {
  const comparison = useComparison();
  // The leader's bookkeeping would distract from a rule that is not about it.
  const hidesProgress = useStoryPicture()?.topics.includes('progress') === false;
  // A lesson's scene describes its comparison itself.
  const isOwnRun = [useLesson().open === null, useIsFreePlay()].includes(true);
  const isImprovised = isOwnRun && comparison?.story === undefined;
  useShowScene({ slide: { showsProgress: showsProgress && !hidesProgress, hasLargeLogs, isImprovised } });
  // A slide shows only a panel that the presenter opens on it.
  useLayoutEffect(closeSidePanel, []);
  const hasPanel = useSidePanel(({ isOpened }) => isOpened);
  const hasSelection = useSessionState(({ selection }) => selection !== null);
  const hasDetails = useSidePanel(({ pane, tool }) => pane === 'inspector' && tool === null) && hasSelection;
  const [box, { width, height }] = useBox();
  const comparedHeight = Math.max(COMPARED.height, useStackedHeight() + (isOwnRun ? COMPARED.captions : 0));
  const wanted = Math.max(MIN_SCALE, height / LAYOUT.height) * (useIsCrowded() && comparison === undefined ? CROWDED.factor : 1);
  const single = Math.min(wanted, width / LAYOUT.min.width, height / LAYOUT.min.height);
  const scale = Math.max(1, comparison === undefined ? single : Math.min(width / COMPARED.width, height / comparedHeight));
  const isUpright = width < height * UPRIGHT;
  // The details of a node or a message refer to the logs, so they stand under them.
  const isUnderLogs = hasDetails && !isUpright && comparison === undefined;
  const panel = hasPanel && (
    <InspectedRun>
      <Side isSheet={false} hasEvents={false} canClose={true} hasTabs={!isUnderLogs} />
    </InspectedRun>
  );
  const size = `${100 / scale}%`;
  return (
    <div ref={box} className={styles.frame}>
      {width > 0 && (
        <div className={styles.scaled} data-upright={isUpright} style={{ width: size, height: size, transform: `scale(${scale})` }}>
          {comparison === undefined ? (
            <ViewBoundary>
              <Stage hasDivider panel={!isUpright && panel} hasSheet={hasPanel && !isUnderLogs} />
            </ViewBoundary>
          ) : (
            <ViewBoundary>
              <ComparedStage
                open={comparison}
                timeline={comparison.story === undefined ? 'row' : undefined}
                hasCaptions={isOwnRun}
                slideFactor={single / scale}
              />
            </ViewBoundary>
          )}
          {panel && (isUpright || comparison !== undefined) && <div className={styles.panel}>{panel}</div>}
        </div>
      )}
    </div>
  );
}
