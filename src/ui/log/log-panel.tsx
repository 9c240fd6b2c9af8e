/** The logs of all nodes with their legend: as the main view of the stage, beside another view, or as a panel. */
import { Suspense, useContext } from 'react';
import type { AppendCheck, LogPlace } from '#view/log';
import { appendChecks } from '#view/log';
import { Button } from '../controls/button.tsx';
import { lazy } from '../loading/lazy.ts';
import { useFirstPageText } from '../session-context.tsx';
import { useExplainedFrame } from '../state/explained-frame.ts';
import { useIsAsking } from '../state/open-lesson.ts';
import { useShownFrame } from '../state/shown-frame.ts';
import { SlideContext } from '../state/slide.ts';
import { HISTOGRAM_FROM } from './columns.ts';
import { useIsEditingLogs, useMayEditLogs } from './editing.ts';
import { LogGrid } from './log-grid.tsx';
import { LogLegend } from './log-legend.tsx';
import styles from './log-panel.module.css';
import { useFollow } from './use-follow.ts';

const MatchHistogram = lazy(async () => (await import('./match-histogram.tsx')).MatchHistogram);
const LogsEditor = lazy(async () => (await import('../given/editor.tsx')).LogsEditor);
const EditLogsButton = lazy(async () => (await import('../given/edit-button.tsx')).EditLogsButton, 'nowhere');

const NO_CHECKS: readonly AppendCheck[] = [];

export const LogPanel = () => <Logs place="panel" />;
export const SideLogs = () => <Logs place="side" />;
export const LogsView = () => (useIsEditingLogs() ? <LogsEditor /> : <Logs place="main" />);

function Logs({ place }: { readonly place: LogPlace }) {
  const { screen } = useFirstPageText();
  const [frame, previous] = useShownFrame();
  const [, beforeDecision] = useExplainedFrame();
  const follow = useFollow();
  const mayEdit = useMayEditLogs() && place === 'main';
  const hasHistogram = frame.nodes.length >= HISTOGRAM_FROM && place !== 'side';
  const slide = useContext(SlideContext);
  const hasProgress = place === 'main' && slide?.showsProgress !== false;
  // A check that is still to come is marked only if the sentence under the logs explains it.
  const checks = hasProgress ? appendChecks(frame, previous).filter(({ result }, i) => i === 0 || result !== 'pending') : NO_CHECKS;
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
        <LogGrid frame={frame} previous={beforeDecision} place={place} checks={checks} view={follow.view} box={follow.box} />
      </div>
      {place === 'main' && <CheckSentence check={checks[0]} />}
    </section>
  );
}

function CheckSentence({ check }: { readonly check: AppendCheck | undefined }) {
  const { check: words } = useFirstPageText().views.logs;
  const isAsking = useIsAsking();
  if (check === undefined || isAsking) return <p className={styles.check} />;
  const { node, prevLogIndex: index, prevLogTerm: term, found, result } = check;
  const failure = found === undefined ? words.missing(node, index) : words.conflict(node, index, term, found);
  const sentence = { pending: words.pending(node, index, term), passed: words.passed(node, index, term), failed: failure }[result];
  return (
    <p className={styles.check} data-check={result}>
      {sentence}
    </p>
  );
}
