/** Many messages at once, as dots: on a canvas under the picture while paused, and on the overlay during playback. */

import { type ReactNode, type RefObject, useMemo, useRef } from 'react';
import { type Flight, type Frame, pairKey } from '#sim';
import { messageKind } from '#view/frame';
import type { LinkCurve, Point, Space, StageLayout } from '#view/stage';
import { curvePoint, detailOf, flightPose, linkCurve, NODE_SIZE, wallPart } from '#view/stage';
import { useText } from '../../../session-context.tsx';
import { useHighlight } from '../../../state/steps/highlight.ts';
import { useIsTimeRunning, useStep } from '../../../state/steps/step.ts';
import styles from '../cluster-view.module.css';
import { usePainter } from '../motion.ts';
import { circlePath, clearCanvas, paintSprite, rectPath, type Sprite } from '../overlay/paint.ts';
import { dotSprite } from './dot-sprite.ts';
import { RECEDED } from './use-traffic.ts';

interface FlightCanvasProps {
  readonly frame: Frame;
  readonly layout: StageLayout;
  /** Holds the labels, which no dot may cover. */
  readonly space: Space;
  /** Receives the place of each message, for finding the nearest to a click. */
  readonly found: RefObject<ReadonlyMap<number, Point>>;
}

/** The way from one node to another, and how far (0..1) a lost message gets on it. */
interface Way {
  readonly curve: LinkCurve;
  readonly lostAt: number | undefined;
}

export function FlightCanvas({ frame, layout, space, found }: FlightCanvasProps): ReactNode {
  const { screen } = useText();
  const lit = useHighlight().messages;
  const canvas = useRef<HTMLCanvasElement>(null);
  const isBlank = useRef(true);
  const ways = useMemo(() => ({ layout, of: new Map<number, Way>() }), [layout]).of;
  const mask = useMemo(() => maskOf(layout, space), [layout, space]);
  const isTimeRunning = useIsTimeRunning();
  const { scene, decision } = useStep();
  // Dots have no names, so in a scene only the heartbeats recede.
  const isUnrelated = (flight: Flight): boolean => {
    if (flight.sentIn >= decision.frame.number || flight.status !== 'flying' || lit.has(flight.id)) return false;
    return scene === undefined || messageKind(flight.message.type) === 'heartbeat';
  };
  usePainter(({ now, still, overlay, sprites, latest = frame }) => {
    const element = canvas.current;
    const context = element?.getContext('2d');
    if (!element || !context) return;
    if (!isBlank.current) clearCanvas(context);
    const { flights } = latest;
    isBlank.current = overlay !== undefined || flights.length === 0;
    const places = new Map<number, Point>();
    for (const flight of flights) {
      const { from, to } = flight.message;
      const way = ways.get(pairKey(from, to)) ?? wayOf(layout, from, to);
      ways.set(pairKey(from, to), way);
      const { part, opacity: usual, crossed } = flightPose(flight, now, { still, lostAt: way.lostAt });
      const opacity = !isTimeRunning && isUnrelated(flight) ? RECEDED * usual : usual;
      // With reduced motion, the dots of a broadcast would otherwise all lie on their sender.
      const flown = still ? Math.max(0.5, part) : part;
      const { x, y } = curvePoint(way.curve, crossed ? (way.lostAt ?? part) : flown);
      places.set(flight.id, { x, y });
      const sprite = dotSprite(sprites, flight.message, { isLost: crossed, isLit: lit.has(flight.id) });
      if (overlay === undefined) paintSprite(context, element.width / layout.width, sprite, { x, y, opacity });
      else overlay.paint(sprite, { x, y, opacity });
    }
    if (flights.length > 0) overlay?.paint(mask, { x: 0, y: 0, erases: true });
    found.current = places;
  }, 'dots');
  return (
    <canvas
      ref={canvas}
      className={styles.canvas}
      width={Math.round(layout.width * window.devicePixelRatio)}
      height={Math.round(layout.height * window.devicePixelRatio)}
      style={{ width: layout.width, height: layout.height }}
      role="img"
      aria-label={screen.stage.messagesMany(frame.flights.length)}
    />
  );
}

function wayOf(layout: StageLayout, from: number, to: number): Way {
  const curve = linkCurve(layout, from, to);
  const lostAt = wallPart(layout.walls, curve.from, curve.to);
  // The way to a wall is straight, so that it ends exactly there.
  const middle = { x: (curve.from.x + curve.to.x) / 2, y: (curve.from.y + curve.to.y) / 2 };
  return { curve: lostAt === undefined ? curve : { ...curve, control: middle }, lostAt };
}

/** The nodes and labels. The overlay lies above them, so dots are erased there. */
function maskOf(layout: StageLayout, space: Space): Sprite {
  const nodes = layout.places.map(({ x, y }, i) => circlePath(NODE_SIZE[detailOf(layout, i + 1)].radius, x, y));
  const labels = space.areas().map(({ x, y, width, height }) => rectPath(x - width / 2, y - height / 2, width, height));
  return [{ fill: 'black', d: [...nodes, ...labels].join('') }];
}
