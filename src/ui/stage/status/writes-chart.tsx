/** The heading and the plot of the steady writes. In a comparison, both runs' plots have the same scales. */
import { type ReactNode, useContext } from 'react';
import type { Session } from '#session';
import { type FrameNumber, lastAtMost, mapPair } from '#sim';
import type { Catalogue } from '#view/text';
import { markOf } from '#view/timeline';
import { chartHeading, type WriteFigures, writeFiguresAt, writesChart } from '#view/writes-chart';
import { useBox } from '../../controls/use-box.ts';
import { Shapes } from '../../pictures/shapes.tsx';
import { SessionContext, useSession, useSessionState, useText } from '../../session-context.tsx';
import { cursorOf, SideContext } from '../../state/comparison/comparison.ts';
import { useIsQuestionOpen } from '../../state/stage-scene.ts';
import styles from './status-strip.module.css';

export function WritesChart(): ReactNode {
  const session = useSession();
  const step = useSessionState(({ cursor }) => cursor);
  // A command can replace the frame at the same step.
  useSessionState(({ cursor }) => session.frame(cursor));
  const compared = useContext(SideContext);
  if (compared === undefined) return <Chart session={session} figures={writeFiguresAt(session, step)} />;
  return (
    <SessionContext value={compared.open.comparison.sessions[1 - compared.side] as Session}>
      <ComparedChart />
    </SessionContext>
  );
}

/** It stands in the other run's session, and so also follows that run's steps. A run that waits has no new step, but its outage goes on. */
function ComparedChart(): ReactNode {
  useSessionState(({ cursor }) => cursor);
  const compared = useContext(SideContext);
  if (compared === undefined) return null;
  const { comparison, alignment } = compared.open;
  const { sessions } = comparison;
  const steps = mapPair(sessions, cursorOf);
  const times = alignment.timesAt(steps);
  const both = mapPair(sessions, (session, side) => writeFiguresAt(session, steps[side], times[side]));
  return (
    <SessionContext value={sessions[compared.side]}>
      <Chart session={sessions[compared.side]} figures={both[compared.side]} peers={both} />
    </SessionContext>
  );
}

interface ChartProps {
  readonly session: Session;
  readonly figures: WriteFigures;
  readonly peers?: readonly WriteFigures[];
}

/** While a question is open, the plot keeps its room but stays empty, because an outage or a latency could be the answer. */
function Chart({ session, figures, peers = [figures] }: ChartProps): ReactNode {
  const text = useText();
  const isAsking = useIsQuestionOpen();
  const [box, { width, height }] = useBox();
  const labelOf = (step: FrameNumber): string | undefined => commandLabel(session, step, text);
  return (
    <>
      <p className={styles.heading}>
        {chartHeading(figures, text, isAsking).map((part, position) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a part's text changes with every write.
          <b key={position}>{part}</b>
        ))}
      </p>
      <div ref={box} className={styles.plot}>
        {height > 0 && !isAsking && (
          <svg width={width} height={height} aria-hidden="true" data-part="writes-chart">
            <Shapes shapes={writesChart(figures, { width, height, peers, labelOf })} />
          </svg>
        )}
      </div>
    </>
  );
}

/** A command has the same label as on the timeline. */
function commandLabel(session: Session, step: FrameNumber, text: Catalogue): string | undefined {
  const moments = session.moments();
  const moment = moments[lastAtMost(moments.length, (position) => moments[position]?.frame ?? 0, step)];
  return moment?.frame === step ? markOf(moment, session.frame(step), text)?.label : undefined;
}
