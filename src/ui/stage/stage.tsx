/**
 * The stage of the page, lessons, Present and embeds: the nodes with their logs, or another view with both as an inset.
 * Banners and notices take rows of their own, so that nothing lies over the picture.
 */

import type { ReactNode } from 'react';
import { isClusterView, isFigureView } from '#scenario';
import { useView } from '../current-view.ts';
import { useSetup } from '../session-context.tsx';
import { useSceneAttributes, useStageScene } from '../state/stage-scene.ts';
import { FeatureBar } from './feature-bar.tsx';
import { useFollowScenes } from './follow-scenes.ts';
import { useIsEditingLogs } from './log/editing.ts';
import { PaperBanner } from './paper-banner.tsx';
import { usePaper } from './print.ts';
import { InsideGestures } from './ring/focus/ways-in.ts';
import { SelectionAnnouncer } from './ring/selection-announcer.tsx';
import { RulesBanner } from './rules-banner.tsx';
import { SceneLoader } from './scene-loader.tsx';
import styles from './stage.module.css';
import { StatusStrip } from './status/status-strip.tsx';
// A style sheet of its own would cost every link another round trip.
import './ring/hidden-concepts.css';
import './ring/pointing.css';
import { StageNotices } from './stage-notices.tsx';
import { Views, type ViewsProps } from './views.tsx';

export function Stage(parts: ViewsProps): ReactNode {
  const { name } = useView();
  const { brokenRules, change, algorithm, code } = useSetup();
  const paper = usePaper();
  useFollowScenes();
  const { slide, challengeRule } = useStageScene();
  const isEditingLogs = useIsEditingLogs() && name === 'logs';
  // The banner names Figure 2, and would read as the caption of a slide or of another figure. A challenge's header has the name.
  const isPlainStage = slide === undefined && challengeRule === null && !isFigureView(name);
  const hasPaperBanner = algorithm === 'paper' && (code !== undefined || isPlainStage);
  return (
    <div
      {...useSceneAttributes()}
      ref={paper}
      className={styles.stage}
      data-part="stage"
      data-view={name}
      data-on-slide={slide !== undefined}
    >
      {brokenRules.length > 0 || change !== undefined ? <RulesBanner /> : hasPaperBanner && <PaperBanner />}
      <StageNotices isPresented={slide !== undefined} />
      <div className={styles.picture} data-part="picture">
        <FeatureBar />
        <StatusStrip hasPlot={isClusterView(name)} />
        <div className={styles.body}>
          <Views {...parts} isEditingLogs={isEditingLogs} />
        </div>
      </div>
      <SceneLoader />
      <SelectionAnnouncer />
      <InsideGestures stage={paper} />
    </div>
  );
}
