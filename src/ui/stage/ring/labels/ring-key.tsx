/** The key in a corner of the ring. It names the two marks that have no words of their own: a timer's arc, and a heartbeat's square. */
import { memo, type ReactNode } from 'react';
import { showsPlayback } from '#session';
import type { Flight } from '#sim';
import { type Area, type Size, textWidth } from '#view/stage';
import { useSessionState, useSetup, useText } from '../../../session-context.tsx';
import { useIsNarrow } from '../../../state/layout.ts';
import { useStageScene } from '../../../state/stage-scene.ts';
import { useContentOf } from '../flight/use-content.ts';
import styles from './ring-key.module.css';

/** Pixels: the height of a line, and the width of a sample with its gap. */
const LINE = 16;
const SAMPLE = 19;

interface KeyLine {
  readonly mark: 'timer' | 'heartbeat';
  readonly name: string;
}

/** Server logs record neither mark, and a lesson that hides the timers has not introduced heartbeats either. */
function useKeyLines(): readonly KeyLine[] {
  const { ring } = useText();
  const hidesTimers = useStageScene(({ hidden }) => hidden.includes('timers'));
  if (useSetup().logs !== undefined || hidesTimers) return [];
  return [
    { mark: 'timer', name: ring.timerKey },
    { mark: 'heartbeat', name: ring.heartbeat },
  ];
}

export function useRingKeySize(): Size | undefined {
  const lines = useKeyLines();
  if (lines.length === 0) return undefined;
  return { width: SAMPLE + Math.max(...lines.map(({ name }) => textWidth(name, 12))), height: lines.length * LINE };
}

/** A still picture names a heartbeat only if it has one. Playback and the roomy laboratory always do, so that the key does not flicker. */
export function useNamesHeartbeat(flights: readonly Flight[]): boolean {
  const playing = useSessionState(showsPlayback);
  const contentOf = useContentOf();
  const isFigure = useStageScene(({ slide, isWatched }) => slide !== undefined || isWatched);
  const isLaboratory = !useIsNarrow() && !isFigure;
  const isSquare = (flight: Flight): boolean =>
    flight.status === 'flying' && flight.message.context === undefined && contentOf(flight).carries === 'heartbeat';
  return isLaboratory || playing || flights.some(isSquare);
}

interface RingKeyProps extends Area {
  readonly namesHeartbeat: boolean;
}

export const RingKey = memo(function RingKey({ x, y, width, height, namesHeartbeat }: RingKeyProps): ReactNode {
  const lines = useKeyLines().filter(({ mark }) => mark !== 'heartbeat' || namesHeartbeat);
  return (
    <g className={styles.key} transform={`translate(${x - width / 2} ${y - height / 2})`} data-part="ring-key">
      {lines.map(({ mark, name }, line) => (
        <g key={mark} transform={`translate(0 ${(line + 0.5) * LINE})`}>
          {mark === 'timer' && <circle className={styles.track} cx={7} r={5.5} />}
          {mark === 'timer' ? <path className={styles.arc} d="M7 5.5a5.5 5.5 0 1 1 3.9-9.4" /> : <path d="M1-4h8v8H1ZM10.5-3l4 3-4 3Z" />}
          <text x={SAMPLE} dy="0.35em">
            {name}
          </text>
        </g>
      ))}
    </g>
  );
});
