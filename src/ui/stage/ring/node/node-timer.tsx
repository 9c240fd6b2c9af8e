/**
 * A node's timer: a thick part of its outline that empties. A leader's bar shows the time to its next
 * heartbeat.
 */

import { type RefObject, useRef } from 'react';
import type { Frame, NodeView } from '#sim';
import type { Role } from '#view/frame';
import { termLook, timerMillis } from '#view/frame';
import type { Detail, Point } from '#view/stage';
import { NODE_SIZE, timerArc, timerPath } from '#view/stage';
import { useSetup, useText } from '../../../session-context.tsx';
import { draw, type Moment, usePainter } from '../motion.ts';
import { readSprite } from '../overlay/sprites.ts';
import styles from './node-timer.module.css';

interface NodeTimerProps {
  readonly node: NodeView;
  readonly detail: Detail;
  readonly role: Role;
  /** The node's centre in the picture. */
  readonly place: Point;
  /** The timer is open at the bottom, where the badge stands, and runs on a pale track. */
  readonly hasBadge: boolean;
}

export function NodeTimer({ node, detail, role, place, hasBadge }: NodeTimerProps) {
  const arc = useRef<SVGPathElement>(null);
  const setup = useSetup();
  const { radius } = NODE_SIZE[detail];
  useArc(arc, { place, look: `timer ${role} ${detail} ${node.paused} ${termLook(node.term).slot}` }, ({ now, rushing, latest }) =>
    timerPath(role, radius, rushing && role === 'leader' ? 1 : timerArc(latestOf(node, latest), now, setup), hasBadge),
  );
  // Server logs say nothing about timers, and a learner never starts an election.
  if (node.health !== 'up' || setup.logs || role === 'learner' || (role === 'leader' && detail !== 'full' && detail !== 'medium'))
    return null;
  return (
    <g className={styles.clocks} data-size={detail} data-topic="timers">
      {hasBadge && role !== 'leader' && <path className={styles.track} d={timerPath(role, radius, 1, true)} data-track="" />}
      <path ref={arc} className={styles.timer} data-role={role} data-paused={node.paused} />
      <circle className={styles.target} r={radius} data-mark="timer" />
    </g>
  );
}

/** Returns the node's latest state, unless that has another role than the one that is drawn. */
function latestOf(node: NodeView, latest: Frame | undefined): NodeView {
  const newer = latest?.nodes[node.id - 1];
  return newer?.state === node.state && newer.health === node.health ? newer : node;
}

/** The milliseconds left on a node's election timer, centred on `at`. It is shown with reduced motion, where the arc changes only with events. */
export function TimerFigure({ node, at }: { readonly node: NodeView; readonly at: Point }) {
  const { stage } = useText();
  const figure = useRef<SVGTextElement>(null);
  const setup = useSetup();
  usePainter(({ now }) => {
    const millis = timerMillis(node, now, setup);
    const text = millis === undefined ? '' : stage.node.left(millis);
    if (figure.current !== null && figure.current.textContent !== text) figure.current.textContent = text;
  });
  return <text ref={figure} data-mark="timer" className={styles.number} x={at.x} y={at.y} dy="0.36em" />;
}

interface ArcPlace {
  readonly place: Point;

  /** Names everything that the style of the arc depends on. */
  readonly look: string;
}

/** Real milliseconds for which a node may be on its way to a new place; see node-mark.module.css. */
const MOVING = 520;

/** Draws an arc on the overlay during playback. It stays in its element while paused, and while its node moves. */
function useArc(arc: RefObject<SVGPathElement | null>, { place, look }: ArcPlace, pathAt: (moment: Moment) => string): void {
  const rest = useRef({ place, millis: MOVING });
  usePainter((moment) => {
    const { overlay, sprites, elapsed } = moment;
    const group = arc.current?.parentElement;
    if (!group) return false;
    const hasMoved = rest.current.place.x !== place.x || rest.current.place.y !== place.y;
    rest.current = { place, millis: hasMoved ? 0 : rest.current.millis + elapsed };
    const isOnOverlay = overlay !== undefined && rest.current.millis >= MOVING;
    // During playback a moving node keeps one arc, so that the element does not change between events.
    if (isOnOverlay) draw(arc.current, { d: '' });
    else if (overlay === undefined || !arc.current?.getAttribute('d')) draw(arc.current, { d: pathAt(moment) });
    if (!isOnOverlay) return overlay !== undefined;
    overlay.paint(
      sprites.get(look, () => readSprite(group, ':scope > path:not([data-track])')),
      { x: place.x, y: place.y, d: pathAt(moment) },
    );
    return false;
  });
}
