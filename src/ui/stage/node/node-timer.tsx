/**
 * A node's timer: an arc that empties clockwise, with a tick at the minimum election timeout. A leader's arc shows the time to its next
 * heartbeat, and with CheckQuorum a small pie shows the time to its next quorum check.
 */

import { useRef } from 'react';
import type { NodeView } from '#sim';
import type { Role } from '#view/frame';
import { quorumLeft, timerMillis } from '#view/frame';
import type { Detail, Point } from '#view/stage';
import { arcPath, earliestArc, NODE_SIZE, timerArc } from '#view/stage';
import { useFirstPageText, useSetup } from '../../session-context.tsx';
import { draw, usePainter } from '../motion.ts';
import styles from './node-timer.module.css';

interface NodeTimerProps {
  readonly node: NodeView;
  readonly detail: Detail;
  readonly role: Role;
}

export function NodeTimer({ node, detail, role }: NodeTimerProps) {
  const arc = useRef<SVGPathElement>(null);
  const setup = useSetup();
  const radius = NODE_SIZE[detail].timer;
  usePainter(({ now, rushing }) => {
    draw(arc.current, { d: arcPath(radius, rushing && role === 'leader' ? 1 : timerArc(node, now, setup)) });
  });
  // Server logs say nothing about timers.
  if (node.health !== 'up' || setup.logs) return null;
  const earliest = earliestArc(node, setup);
  const tick = detail === 'small' ? 3 : 4;
  const tickPath = `M0 ${-radius - tick}v${2 * tick}`;
  return (
    <g className={styles.clocks} data-size={detail}>
      <circle className={styles.track} r={radius} />
      <path ref={arc} className={styles.timer} data-role={role} data-paused={node.paused} />
      <circle className={styles.target} r={radius} data-mark="timer" />
      {earliest !== undefined && (
        <path className={styles.tick} data-mark="earliest" d={tickPath} transform={`rotate(${(-earliest * 360).toFixed(1)})`} />
      )}
      {role === 'leader' && <path className={styles.beat} data-mark="timer" d={tickPath} />}
      {role === 'leader' && setup.checkQuorum && detail !== 'small' && <QuorumClock node={node} at={radius} />}
    </g>
  );
}

/** The milliseconds left on a node's election timer, centred on `at`. It is shown with reduced motion, where the arc changes only with events. */
export function TimerFigure({ node, at }: { readonly node: NodeView; readonly at: Point }) {
  const { stage } = useFirstPageText();
  const figure = useRef<SVGTextElement>(null);
  const setup = useSetup();
  usePainter(({ now }) => {
    const millis = timerMillis(node, now, setup);
    const text = millis === undefined ? '' : stage.node.left(millis);
    if (figure.current !== null && figure.current.textContent !== text) figure.current.textContent = text;
  });
  return <text ref={figure} data-mark="timer" className={styles.number} x={at.x} y={at.y} dy="0.36em" />;
}

const CLOCK = 6;

/** A pie that empties until the leader checks its quorum. */
function QuorumClock({ node, at }: { readonly node: NodeView; readonly at: number }) {
  const pie = useRef<SVGPathElement>(null);
  const setup = useSetup();
  usePainter(({ now }) => draw(pie.current, { d: arcPath(CLOCK / 2, quorumLeft(node, now, setup) ?? 0) }));
  const place = at * 0.76;
  return (
    <g transform={`translate(${place.toFixed(1)} ${place.toFixed(1)})`} data-mark="quorum">
      <circle className={styles.clock} r={CLOCK + 2} />
      <path ref={pie} className={styles.pie} strokeWidth={CLOCK} />
    </g>
  );
}
