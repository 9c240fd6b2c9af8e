/** Explains the marks that are on the screen, drawn by the stage's own components. */

import type { ReactNode } from 'react';
import { isClusterView, type ViewName } from '#scenario';
import { entryAt, lastIndexOf } from '#sim';
import { roleOf } from '#view/frame';
import { cellText } from '#view/log';
import { arcPath, arrowPaths, CARD, FOCUS_ABOVE, halfRow } from '#view/stage';
import { marksOf } from '#view/step';
import { lazy } from '../controls/loading/lazy.ts';
import { useView } from '../current-view.ts';
import { useSessionState, useText } from '../session-context.tsx';
import { LegendRow } from '../stage/legend-row.tsx';
import { EntryStateRows } from '../stage/log/log-legend.tsx';
import { CauseMark } from '../stage/ring/flight/cause-mark.tsx';
import { Cell } from '../stage/ring/flight/message-body.tsx';
import { NodeShape } from '../stage/ring/node/node-shape.tsx';
import { Tally } from '../stage/tally/tally.tsx';
import { useHidesLogs, useStageScene, useStoryPicture } from '../state/stage-scene.ts';
import { useShownFrame } from '../state/steps/shown-frame.ts';
import { useMarks } from '../state/steps/step.ts';
import { useMessageRows } from './legend-messages.tsx';
import styles from './legend-panel.module.css';

const DiagramRows = lazy(async () => (await import('../stage/space-time/legend-rows.tsx')).DiagramRows);

export function LegendPanel(): ReactNode {
  const { legend } = useText().layout;
  const view = useView().name;
  return (
    <section aria-label={legend.title}>
      <h2 className="hidden-text">{legend.title}</h2>
      {view === 'space-time' ? (
        <ul className={styles.rows}>
          <DiagramRows />
        </ul>
      ) : (
        <StageGroups view={view} />
      )}
    </section>
  );
}

function useLacksLogs(): boolean {
  return [useHidesLogs(), useStoryPicture()?.columns === 0].includes(true);
}

function StageGroups({ view }: { readonly view: ViewName }): ReactNode {
  const { groups } = useText().layout.legend;
  // During playback, rows for short-lived marks would change too fast to be read.
  const isPaused = useSessionState(({ playing }) => !playing);
  const ringMarks = useStepRows(false);
  const nodes = useNodeRows();
  const entries = [...useLogRows(), ...useStepRows(true)];
  const messages = useMessageRows(isPaused && isClusterView(view));
  return (
    <>
      <Group title={groups.nodes} rows={nodes} />
      <Group title={groups.entries} rows={entries} />
      <Group title={groups.messages} rows={messages} />
      {isPaused && <Group title={groups.step} rows={ringMarks} />}
    </>
  );
}

function Group({ title, rows }: { readonly title: string; readonly rows: readonly ReactNode[] }): ReactNode {
  if (!rows.some(Boolean)) return null;
  return (
    <>
      <h3 className={styles.group}>{title}</h3>
      <ul className={styles.rows}>{rows}</ul>
    </>
  );
}

const SAMPLE_ARROW = { ...arrowPaths({ from: { x: -30, y: 0 }, to: { x: 30, y: 0 } }, 5), thickness: 5 };
const SAMPLE_TALLY = halfRow({ of: 'votes', index: 0, halves: [] }, { voters: [1, 2, 3], have: [1], needed: 2 }, '');

function useNodeRows(): readonly ReactNode[] {
  const {
    layout: { legend },
    screen,
  } = useText();
  const [{ nodes }] = useShownFrame();
  const roles = (Object.keys(legend.role) as (keyof typeof legend.role)[]).filter((role) => nodes.some((node) => roleOf(node) === role));
  const follower = roles.find((role) => role === 'follower');
  return [
    ...roles.map((role) => (
      <LegendRow key={role} name={screen.role[role]} means={legend.role[role]}>
        <NodeShape role={role} radius={10} />
      </LegendRow>
    )),
    follower && nodes.length <= FOCUS_ABOVE && (
      <LegendRow key="timer" name={legend.timer} means={legend.timerMeans}>
        <NodeShape role={follower} radius={10} />
        <path className={styles.timer} d={arcPath(10, 0.6)} />
      </LegendRow>
    ),
  ];
}

const CELL = { width: 50, height: CARD.cell };

function useLogRows(): readonly ReactNode[] {
  const text = useText();
  const { legend } = text.layout;
  const [frame] = useShownFrame();
  const hasPauseSign = marksOf(useMarks(), 'tag').some(({ tone, window }) => tone === 'paused' && window === undefined);
  const showsTerms = useStageScene(({ hidden }) => !hidden.includes('terms'));

  if (useLacksLogs()) return [];
  const entry = frame.nodes.map(({ log }) => entryAt(log, lastIndexOf(log))).find((each) => each?.type === 'EntryNormal');

  return [
    showsTerms && entry && (
      <LegendRow key="entry" name={legend.entry} means={legend.entryMeans} size={CELL}>
        <Cell term={entry.term} text={cellText(text, entry)} x={0} y={0} width={CELL.width} />
      </LegendRow>
    ),
    <EntryStateRows key="states" />,
    hasPauseSign && (
      <LegendRow key="paused" name={legend.paused} means={legend.pausedMeans}>
        <path d="M-3 -5v10M3 -5v10" stroke="var(--ink)" strokeWidth={3} />
      </LegendRow>
    ),
  ];
}

/** One row for each kind of mark on the ring, or in the logs. `EntryStateRows` explains the marks of the leader's progress. */
function useStepRows(isInLogs: boolean): readonly ReactNode[] {
  const text = useText();
  const rows = new Map(
    useMarks().flatMap((mark) =>
      mark.legend === undefined || mark.shape === 'progress' || ['tag', 'cell', 'lost'].includes(mark.shape) !== isInLogs
        ? []
        : [[mark.legend(text)[0], mark] as const],
    ),
  );
  return [...rows].map(([name, mark]) => {
    return (
      <LegendRow key={name} name={name} means={mark.legend?.(text)[1] ?? ''}>
        {mark.shape === 'cause' && <CauseMark arrow={SAMPLE_ARROW} />}
        {mark.shape === 'trigger' && <rect x={-16} y={-8} width={32} height={16} rx={4} fill="var(--subject)" />}
        {mark.shape === 'halo' && <circle className={styles.halo} r={13} />}
        {mark.shape === 'tally' && (
          <g transform={`translate(${-SAMPLE_TALLY.width / 2} 0)`}>
            <Tally row={SAMPLE_TALLY} />
          </g>
        )}
      </LegendRow>
    );
  });
}
