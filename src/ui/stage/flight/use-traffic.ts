/** Moves the elements of all messages in each animation frame, to the places that `Traffic` gives them. */
import { useCallback, useRef, useState } from 'react';
import type { Space, Trip } from '#view/stage';
import { Traffic, travellerOf } from '#view/stage';
import { draw, usePainter } from '../motion.ts';

/** Real milliseconds in which a message covers about two thirds of the way to a new spot. */
const GLIDE = 45;

export interface DrawnTrip extends Trip {
  /** It is hidden while time runs too fast to follow it. */
  readonly isHeartbeat: boolean;
}

/** Connects a trip's element; null disconnects it. */
export type Register = (key: string, element: SVGGElement | null) => void;

/** `space` holds everything that messages must keep clear of. */
export function useTraffic(space: Space, trips: readonly DrawnTrip[]): Register {
  const [traffic] = useState(() => new Traffic());
  const [elements] = useState(() => new Map<string, SVGGElement>());
  const painted = useRef<readonly unknown[]>([]);
  usePainter(({ now, still, rushing, pace, elapsed }) => {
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
      const element = elements.get(trip.key) ?? null;
      const at = traffic.poseOf(trip.key);
      if (at === undefined || (at.isCrowded && !trip.isSelected)) draw(element, { opacity: '0', 'data-look': 'none' });
      else {
        draw(element, {
          transform: `translate(${at.x.toFixed(1)} ${at.y.toFixed(1)})`,
          // A lost message fades during playback only, so that a paused frame stays legible.
          opacity: trip.isSelected || pace === 'paused' ? '1' : pose.opacity.toFixed(2),
          'data-look': at.hasLabel ? 'label' : 'sign',
          'data-crossed': String(pose.crossed),
        });
      }
    }
    return isGliding;
  });
  return useCallback((key, element) => void (element === null ? elements.delete(key) : elements.set(key, element)), [elements]);
}
