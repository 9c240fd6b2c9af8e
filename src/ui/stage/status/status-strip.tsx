/** The strip above the picture, which charts the steady writes and says that random faults are on. */

import type { ReactNode } from 'react';
import type { FrameNumber } from '#sim';
import { lazyCode, lazyFrom } from '../../controls/loading/lazy.ts';
import { Throttled, useSession, useSessionState, useText } from '../../session-context.tsx';
import { useIsQuestionOpen } from '../../state/stage-scene.ts';
import { CHART_PART, hasSteadyWrites } from '../picture-parts.ts';
import { useHasRandomFaults } from './random-faults.tsx';
import styles from './status-strip.module.css';

const WritesChart = lazyFrom(CHART_PART, 'place');
const useChartCode = lazyCode(() => import('#view/writes-chart'));

/** The answer holds for the whole scenario, so that the picture stays in place while the user steps. */
export function useHasSteadyWrites(): boolean {
  const session = useSession();
  return useSessionState(() => hasSteadyWrites(session.scenario()));
}

/** Without `hasPlot`, the strip keeps only its heading. It does so too in a stage that is too low. */
export function StatusStrip({ hasPlot }: { readonly hasPlot: boolean }): ReactNode {
  const words = useText().steady;
  const hasWrites = useHasSteadyWrites();
  const hasFaults = useHasRandomFaults();
  if (!hasWrites && !hasFaults) return null;
  return (
    <div className={styles.strip} data-part="run-status" data-plot={hasWrites && hasPlot}>
      {hasWrites && (
        <Throttled>
          <WritesChart />
        </Throttled>
      )}
      {hasFaults && <p className={styles.note}>{words.faultsOn}</p>}
    </div>
  );
}

/** Returns the heading and the description of the chart at a step; undefined if the run has no chart, and while its code loads. */
export function useChartLines(step: FrameNumber): readonly string[] | undefined {
  const [session, text, isAsking, hasWrites] = [useSession(), useText(), useIsQuestionOpen(), useHasSteadyWrites()];
  const code = useChartCode(hasWrites);
  if (code === undefined || !hasWrites) return undefined;
  const figures = code.writeFiguresAt(session, step);
  return [code.chartHeading(figures, text, isAsking).join(' · '), ...(isAsking ? [] : code.chartDescription(figures, text))];
}
