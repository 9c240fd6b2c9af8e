/** The logs of all nodes with their legend: as the main view of the stage, beside another view, or as a panel. */

import { Suspense, useContext } from 'react';
import type { LogPlace } from '#view/log';
import { Button } from '../controls/button.tsx';
import { lazy } from '../loading/lazy.ts';
import { useFirstPageText } from '../session-context.tsx';
import { useShownFrame } from '../state/shown-frame.ts';
import { SlideContext } from '../state/slide.ts';
import { HISTOGRAM_FROM } from './columns.ts';
import { useIsEditingLogs, useMayEditLogs } from './editing.ts';
import { LogFooter } from './log-footer.tsx';
import { LogGrid } from './log-grid.tsx';
import { LogLegend } from './log-legend.tsx';
import styles from './log-panel.module.css';
import { useFollow } from './use-follow.ts';

const MatchHistogram = lazy(async () => (await import('./match-histogram.tsx')).MatchHistogram);
const LogsEditor = lazy(async () => (await import('../given/editor.tsx')).LogsEditor);
const EditLogsButton = lazy(async () => (await import('../given/edit-button.tsx')).EditLogsButton, 'nowhere');

export const LogPanel = () => <Logs place="panel" />;
export const SideLogs = () => <Logs place="side" />;
export const LogsView = () => (useIsEditingLogs() ? <LogsEditor /> : <Logs place="main" />);

function Logs({ place }: { readonly place: LogPlace }) {
  const { screen } = useFirstPageText();
  const [frame] = useShownFrame();

  const follow = useFollow();
  const mayEdit = useMayEditLogs() && place === 'main';
  const hasHistogram = frame.nodes.length >= HISTOGRAM_FROM && place !== 'side';
  const slide = useContext(SlideContext);
  const hasProgress = place === 'main' && slide?.showsProgress !== false;

  return (
    <section className={styles.panel} aria-label={screen.log.title} data-place={place} data-histogram={hasHistogram}>
      <header className={styles.head}>
        {place === 'panel' && <h2>{screen.log.title}</h2>}
        <LogLegend withProgress={hasProgress} isBrief={slide !== undefined} />
        {!follow.following && (
          <Button kind="plain" onClick={follow.follow}>
            {screen.log.followEnd}
          </Button>
        )}
        {mayEdit && <EditLogsButton />}
      </header>
      {hasHistogram && (
        <Suspense>
          <MatchHistogram frame={frame} />
        </Suspense>
      )}
      <div ref={follow.box} className={styles.scroll} onScroll={follow.onScroll}>
        <LogGrid place={place} view={follow.view} box={follow.box} />
      </div>
      {place === 'main' && slide === undefined && <LogFooter />}
    </section>
  );
}
