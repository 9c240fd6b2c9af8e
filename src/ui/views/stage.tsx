/**
 * The stage of the page, lessons, Present and embeds: one main view, with the ring as an inset when it is not the main view itself.
 * The bar, banners and notices take rows of their own, so that nothing lies over the picture.
 */

import { type ReactNode, Suspense, useContext } from 'react';
import { isFigureView } from '#scenario';
import { useView } from '../current-view.ts';
import { lazy } from '../loading/lazy.ts';
import { useIsEditingLogs } from '../log/editing.ts';
import { SideLogs } from '../log/log-panel.tsx';
import { mainView } from '../main-view/view-list.ts';
import { useSetup } from '../session-context.tsx';
import { ClusterView } from '../stage/cluster-view.tsx';
import { InsideGestures } from '../stage/zoom/ways-in.ts';
import { SlideContext } from '../state/slide.ts';
import { useFollowScenes } from './follow-scenes.ts';
import { usePaper } from './print.ts';
import { RegionBar } from './region-bar.tsx';
import styles from './stage.module.css';
// A style sheet of its own would cost every link another round trip.
import '../stage/pointing.css';
import { StageNotices } from './stage-notices.tsx';

// Playing a preset's scenes needs the presets and the parser of scenario files.
const SceneLoader = lazy(async () => (await import('../story/scene-loader.tsx')).SceneLoader, 'nowhere');
const SelectionAnnouncer = lazy(async () => (await import('../stage/selection-announcer.tsx')).SelectionAnnouncer, 'nowhere');
const RulesBanner = lazy(async () => (await import('../rulebook/rules-banner.tsx')).RulesBanner);
const PaperBanner = lazy(async () => (await import('../rulebook/paper-banner.tsx')).PaperBanner);

interface StageProps {
  /** The row of controls above the picture. */
  readonly bar?: ReactNode;
  /** Shows the logs beside the main view. False where a panel next to the stage shows them. */
  readonly withLogs: boolean;
}

export function Stage({ bar, withLogs }: StageProps) {
  const view = mainView(useView().name);
  const { brokenRules, algorithm, code } = useSetup();
  const paper = usePaper();
  useFollowScenes();
  const slide = useContext(SlideContext);
  const isSplit = view.name === 'logs' && slide?.hasLargeRing === true;
  // An attribute instead of `:has`, with which Chromium restyles the whole stage whenever an element is added.
  const isEditingLogs = useIsEditingLogs() && view.name === 'logs';
  const hasLogs = withLogs && view.withLogs;
  // The banner names Figure 2, and would read as the caption of a slide or of another figure.
  const hasPaperBanner = algorithm === 'paper' && (code !== undefined || (slide === undefined && !isFigureView(view.name)));
  return (
    <div ref={paper} className={styles.stage} data-part="stage" data-view={view.name} data-edits-logs={isEditingLogs}>
      {bar}
      {brokenRules.length > 0 && <RulesBanner />}
      {hasPaperBanner && <PaperBanner />}
      <StageNotices isPresented={slide !== undefined} />
      <div className={styles.picture} data-part="picture">
        {view.name !== 'regions' && <RegionBar />}
        <div className={styles.body}>
          <div className={styles.views} data-inset={view.Body !== undefined} data-split={isSplit} data-logs={hasLogs}>
            {view.Body !== undefined && (
              <div className={styles.main} data-part="main-view">
                <Suspense>
                  <view.Body />
                </Suspense>
              </div>
            )}
            <div className={styles.ring} data-part="ring">
              <ClusterView isInset={view.Body !== undefined && !isSplit} />
            </div>
            {hasLogs && (
              <div className={styles.logs} data-part="side-logs">
                <SideLogs />
              </div>
            )}
          </div>
        </div>
      </div>
      <SceneLoader />
      <SelectionAnnouncer />
      <InsideGestures />
    </div>
  );
}
