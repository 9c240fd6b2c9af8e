/** Moves all messages in each animation frame, to the places that `Traffic` gives them: on the overlay during playback, else as elements. */
import { useCallback, useRef, useState } from 'react';
import type { FlightPose, MessagePose, Space, Trip } from '#view/stage';
import { SIGN, Traffic, travellerOf } from '#view/stage';
import { draw, type Moment, usePainter } from '../motion.ts';
import type { Overlay } from '../overlay/overlay.ts';
import type { Sprite } from '../overlay/paint.ts';
import { readSprite } from '../overlay/sprites.ts';

/** Real milliseconds in which a message covers about two thirds of the way to a new spot. */
const GLIDE = 45;
/** Real milliseconds in which a message fades in as it leaves, and shrinks away as it arrives. */
const LEAVING = 200;
const LANDING = 240;

export interface DrawnTrip extends Trip {
  /** It is hidden while time runs too fast to follow it. */
  readonly isHeartbeat: boolean;
}

/** Connects a trip's element; null disconnects it. */
export type Register = (key: string, element: SVGGElement | null) => void;

/** A trip's element, and what the overlay remembers about it. */
interface Mark {
  readonly element: SVGGElement;
  /** Real milliseconds since it appeared, and since it arrived. */
  age: number;
  landed: number;
  read?: { readonly trip: Trip; readonly look: string; readonly sprite: Sprite };
}

const HIDDEN = { opacity: '0', 'data-look': 'none' };

/** `space` holds everything that messages must keep clear of. */
export function useTraffic(space: Space, trips: readonly DrawnTrip[]): Register {
  const [traffic] = useState(() => new Traffic());
  const [marks] = useState(() => new Map<string, Mark>());
  const painted = useRef<readonly unknown[]>([]);
  usePainter((moment) => {
    const { now, still, rushing, pace, elapsed, overlay } = moment;
    const poses = trips.map((trip) => ({ trip, pose: trip.poseAt(now, still) }));
    const inputs = [trips, now, still, pace];
    if (inputs.some((input, i) => input !== painted.current[i])) {
      const visible = poses.filter(({ trip, pose }) => trip.isSelected || (pose.opacity > 0 && !(rushing && trip.isHeartbeat)));
      const travellers = visible.map(({ trip, pose }) => travellerOf(trip, pose.part));
      traffic.update(space, travellers, pace);
      painted.current = inputs;
    }
    const isGliding = traffic.glide(1 - Math.exp(-elapsed / GLIDE));
    for (const { trip, pose } of poses) {
      const mark = marks.get(trip.key);
      if (mark === undefined) continue;
      const at = traffic.poseOf(trip.key);
      const isShown = at !== undefined && (!at.isCrowded || trip.isSelected);
      if (overlay === undefined) Object.assign(mark, { age: LEAVING, landed: 0 });
      if (!isShown || overlay !== undefined) draw(mark.element, HIDDEN);
      if (!isShown) continue;
      if (overlay !== undefined) paintMark(overlay, moment, mark, trip, { ...pose, ...at });
      else {
        draw(mark.element, {
          transform: `translate(${at.x.toFixed(1)} ${at.y.toFixed(1)})`,
          // A lost message fades during playback only, so that a paused frame stays legible.
          opacity: trip.isSelected || pace === 'paused' ? '1' : pose.opacity.toFixed(2),
          'data-look': at.hasLabel ? 'label' : 'sign',
          'data-crossed': String(pose.crossed),
        });
      }
    }
    return isGliding;
  }, 'messages');
  return useCallback(
    (key, element) => void (element === null ? marks.delete(key) : marks.set(key, { element, age: 0, landed: 0 })),
    [marks],
  );
}

function paintMark(overlay: Overlay, { elapsed, sprites }: Moment, mark: Mark, trip: Trip, pose: FlightPose & MessagePose): void {
  const { dataset, children } = mark.element;
  const part = children[pose.hasLabel ? 1 : 0];
  if (part === undefined) return;
  const look = `${pose.hasLabel} ${pose.crossed}`;
  if (mark.read?.trip !== trip || mark.read.look !== look) {
    const { kind, reject, status, arrived, selected, lit, cause } = dataset;
    const name = [look, kind, reject, status, arrived, selected, lit, cause, part.innerHTML].join();
    mark.read = {
      trip,
      look,
      sprite: sprites.get(name, () => readSprite(part, pose.crossed ? 'path, text' : 'path:not([data-cross]), text')),
    };
  }
  mark.age += elapsed;
  if (dataset.arrived === 'true') mark.landed += elapsed;
  const gone = Math.min(1, mark.landed / LANDING) ** 2;
  const opacity = (trip.isSelected ? 1 : pose.opacity) * Math.min(1, mark.age / LEAVING) * (1 - gone);
  overlay.paint(mark.read.sprite, { x: pose.x, y: pose.y, scale: 1 - 0.7 * gone, opacity });
  if (dataset.arrived === 'false')
    overlay.addTarget(Number(dataset.message), { ...pose, ...(pose.hasLabel ? (trip.label ?? SIGN) : SIGN) });
}
