/** Moves all messages in each animation frame, to the places that `Traffic` gives them: on the overlay during playback, else as elements. */

import { useCallback, useRef, useState } from 'react';
import { createStore, type StoreApi } from 'zustand';
import type { Flight } from '#sim';
import type { Area, MessageLook, Overflow, Point, Segment, Space, Trip } from '#view/stage';
import { lookSize, type PlacedName, stepPose, Traffic, travellerOf } from '#view/stage';
import { draw, type Moment, type Step, usePainter } from '../motion.ts';
import type { Overlay } from '../overlay/overlay.ts';
import type { Sprite } from '../overlay/paint.ts';
import { readShape } from '../overlay/sprites.ts';
import { paintNames } from './paint-names.ts';

/** Real milliseconds in which a message covers about two thirds of the way to a new spot. */
const GLIDE = 45;
/** Real milliseconds in which a message fades in as it leaves, and shrinks away as it arrives. */
const LEAVING = 100;
const LANDING = 240;
/** The opacity of a token that recedes, as in flight-mark.module.css. */
export const RECEDED = 0.45;

interface DrawnTrip extends Trip {
  readonly flight: Flight;
  /** It is hidden while time runs too fast to follow it. */
  readonly isHeartbeat: boolean;
  readonly recedes: boolean;
  /** It is no longer in flight. */
  readonly hasArrived: boolean;
}

/** Connects one of a trip's elements; null disconnects it. */
export type Register = (key: string, part: 'element' | 'trail' | 'ahead', element: SVGGraphicsElement | null) => void;

interface Pose extends Point {
  readonly look: MessageLook;
  readonly opacity: number;
  readonly crossed: boolean;
}

/** A trip's elements, and what the animation remembers about them. */
interface Mark {
  element?: SVGGraphicsElement;
  trail?: SVGGraphicsElement;
  ahead?: SVGGraphicsElement;
  /** Real milliseconds since it appeared, and since it arrived. */
  age: number;
  landed: number;
  /** How it is drawn now, and how it was drawn when the current step began. */
  pose?: Pose | undefined;
  before?: Pose | undefined;
  /** Its elements are hidden, as they are in every animation frame of playback. */
  isHidden?: boolean;
  read?: { readonly trip: Trip; readonly look: string; readonly body: Sprite; readonly backing: Sprite; readonly trail: Sprite };
}

interface TrafficView {
  readonly register: Register;
  readonly overflow: Overflow | undefined;
  readonly names: StoreApi<readonly PlacedName[]>;
}

/** `space` holds everything that messages must keep clear of. */
export function useTraffic(space: Space, trips: readonly DrawnTrip[], counter: Area | undefined, cause: Segment | undefined): TrafficView {
  const [traffic] = useState(() => new Traffic());
  const [names] = useState(() => createStore<readonly PlacedName[]>(() => []));
  const placedNames = useRef<readonly PlacedName[]>([]);
  const [overflow, setOverflow] = useState<Overflow>();
  const [marks] = useState(() => new Map<string, Mark>());
  const painted = useRef<readonly unknown[]>([]);
  usePainter((moment) => {
    const { still, rushing, elapsed, overlay, step, arriving } = moment;
    const pace = moment.isHeld ? 'paused' : moment.pace;
    // During a step, messages get their final places at once, and `stepped` moves them there.
    const now = step?.time ?? moment.now;
    const isPaused = pace === 'paused';
    const poses = trips.map((trip) => ({ trip, pose: trip.poseAt(now, still) }));
    const inputs = [trips, now, still, pace];
    if (inputs.some((input, i) => input !== painted.current[i])) {
      const visible = poses.filter(({ trip, pose }) => {
        if (trip.drawnBy !== undefined || (trip.hasArrived && (isPaused || still))) return false;
        return isPaused || trip.isSelected || (pose.opacity > 0 && !(rushing && trip.isHeartbeat));
      });
      const travellers = visible.map(({ trip, pose }) => travellerOf(trip, pose.part, cause));
      const next = traffic.update(space, travellers, pace, counter);
      if (JSON.stringify(next) !== JSON.stringify(overflow)) setOverflow(next);
      const isNewPicture = trips !== painted.current[0] || pace !== painted.current[3];
      if (isPaused || still) placedNames.current = traffic.names(space, cause, next?.place);
      else if (isNewPicture) placedNames.current = traffic.laneNames(space);
      painted.current = inputs;
    }
    // During a step, a token is named once it has stopped.
    const shownNames = step || arriving ? [] : placedNames.current;
    const asElements = overlay === undefined ? shownNames : [];
    const isPainted = overlay === undefined || overlay.isShown();
    if (isPainted && JSON.stringify(asElements) !== JSON.stringify(names.getState())) names.setState(asElements, true);
    const isGliding = traffic.glide(step ? 1 : 1 - Math.exp(-elapsed / GLIDE));
    const waits = step !== undefined && trips.some(({ hasArrived }) => hasArrived);
    for (const { trip, pose } of poses) {
      const mark = marks.get(trip.key);
      if (mark === undefined) continue;
      const at = traffic.poseOf(trip.key);
      // A message fades during playback only, so that a paused step shows every one.
      const isKept = isPaused || trip.isSelected;
      const crossed = isPaused ? trip.flight.status === 'lost' : pose.crossed;
      const placed = at && (trip.isSelected || !at.isCrowded) ? { ...at, opacity: isKept ? 1 : pose.opacity, crossed } : undefined;
      if (step?.progress === 0) mark.before = mark.pose;
      mark.pose = step ? stepped(trip, mark.before, placed, step, waits) : placed;
      if (trip.flight.id === arriving?.message) mark.pose = arrivingPose(trip, placed, arriving.progress);
      if (overlay === undefined) Object.assign(mark, { age: LEAVING, landed: 0 });
      // In rows, an arrow needs no room of its own, so a counted message keeps it.
      const arrow = isPaused && at?.isCrowded && trip.trailTo === undefined ? { ...at, opacity: 1, crossed } : undefined;
      drawMark(mark, trip, overlay === undefined ? mark.pose : undefined, arrow);
    }
    if (overlay === undefined) return isGliding;
    paintMarks(overlay, moment, trips, marks, shownNames);
    return isGliding || trips.some((trip) => isFading(marks.get(trip.key), trip));
  }, 'messages');
  const register: Register = useCallback(
    (key, part, element) =>
      void (element === null ? marks.delete(key) : marks.set(key, { age: 0, landed: 0, ...marks.get(key), [part]: element })),
    [marks],
  );
  return { register, overflow, names };
}

function isFading(mark: Mark | undefined, { hasArrived }: DrawnTrip): boolean {
  return mark?.pose !== undefined && (mark.age < LEAVING || (hasArrived && mark.landed < LANDING));
}

function arrivingPose({ line }: Trip, rest: Pose | undefined, progress: number): Pose {
  const { x, y } = rest ?? line.from;
  return { x: x + (line.to.x - x) * progress, y: y + (line.to.y - y) * progress, look: 'sign', opacity: 1, crossed: false };
}

function stepped(trip: DrawnTrip, before: Pose | undefined, after: Pose | undefined, step: Step, waits: boolean): Pose | undefined {
  const move = { line: trip.line, before, after, isLost: trip.flight.status === 'lost', isForwards: step.isForwards, waits };
  // A message that is hidden both before and after the step travels only if the step delivers it.
  if (before === undefined && after === undefined && (move.isLost || !trip.hasArrived)) return undefined;
  const pose = stepPose(move, step.progress);
  const { look = 'sign', crossed = false } = after ?? before ?? {};
  return pose.opacity === 0 ? undefined : { ...pose, look: look !== 'sign' && trip.cards[look] ? look : 'sign', crossed };
}

const HIDDEN = { opacity: '0', 'data-look': 'none' };

function appearance({ opacity, crossed }: Pose): Record<string, string> {
  return { opacity: `${Math.round(opacity * 100) / 100}`, 'data-crossed': String(crossed) };
}

/** Moves a message and its arrow to their poses, or hides them. */
function drawMark(mark: Mark, trip: DrawnTrip, pose: Pose | undefined, arrow: Pose | undefined = pose): void {
  const { element, trail, ahead } = mark;
  const isHidden = pose === undefined && arrow === undefined;
  if (element === undefined || trail === undefined || (isHidden && mark.isHidden)) return;
  mark.isHidden = isHidden;
  draw(trail, arrow ? { ...appearance(arrow), d: trip.pathTo(arrow, arrow.look) } : { opacity: '0' });
  draw(ahead ?? null, { d: pose === undefined || trip.flight.status === 'lost' ? '' : (trip.pathFrom?.(pose) ?? '') });
  if (pose === undefined) {
    draw(element, HIDDEN);
    return;
  }
  draw(element, { ...appearance(pose), transform: `translate(${pose.x.toFixed(1)} ${pose.y.toFixed(1)})`, 'data-look': pose.look });
}

function partOf(element: Element, look: MessageLook): Element | undefined {
  return [...element.children].find((child) => child.getAttribute('data-face') === look);
}

function spritesOf({ element, trail, read }: Mark, trip: Trip, pose: Pose, { sprites }: Moment): Mark['read'] {
  const look = `${pose.look} ${pose.crossed}`;
  if (read?.trip === trip && read.look === look) return read;
  const part = element && partOf(element, pose.look);
  if (element === undefined || trail === undefined || part === undefined) return undefined;
  for (const each of [element, trail]) draw(each, { 'data-crossed': String(pose.crossed) });
  const { shape, status, selected, lit, cause, recedes } = element.dataset;
  const colours = `${look} ${trail.getAttribute('style')} ${trail.dataset.dimmed}`;
  const context = [colours, shape, status, selected, lit, cause, recedes].join();
  const shapes = pose.crossed ? 'path:not([data-arrowhead]), text' : 'path:not([data-cross]), text';
  return {
    trip,
    look,
    body: sprites.get(context + part.innerHTML, () => sprites.read(part, shapes, context)),
    backing: sprites.get(`backing ${context}${part.innerHTML}`, () => sprites.read(element, '[data-backing]', context)),
    trail: sprites.get(`trail ${colours}`, () => [{ ...readShape(trail, trail), opacity: 1 }]),
  };
}

/** Paints all trails, then the names, then the heartbeats, the other tokens and the labels. */
function paintMarks(
  overlay: Overlay,
  moment: Moment,
  trips: readonly DrawnTrip[],
  marks: ReadonlyMap<string, Mark>,
  names: readonly PlacedName[],
): void {
  const layers: Record<'heartbeats' | 'tokens' | 'labels', Parameters<Overlay['paint']>[]> = { heartbeats: [], tokens: [], labels: [] };
  for (const trip of trips) {
    const mark = marks.get(trip.key);
    const read = mark?.pose && spritesOf(mark, trip, mark.pose, moment);
    if (mark?.pose === undefined || read === undefined) continue;
    const { x, y, look } = mark.pose;
    mark.read = read;
    mark.age += moment.elapsed;
    if (trip.hasArrived) mark.landed += moment.elapsed;
    else overlay.addTarget(trip.flight.id, { ...lookSize(trip, look), x, y });
    const gone = Math.min(1, mark.landed / LANDING) ** 2;
    const opacity = mark.pose.opacity * Math.min(1, mark.age / LEAVING) * (1 - gone);
    overlay.paint(read.trail, { x: 0, y: 0, opacity, d: trip.pathTo(mark.pose, look) });
    const layer = look !== 'sign' ? 'labels' : trip.isHeartbeat ? 'heartbeats' : 'tokens';
    const strength = trip.recedes && look === 'sign' ? RECEDED : 1;
    layers[layer].unshift([read.body, { x, y, scale: 1 - 0.7 * gone, opacity: opacity * strength }]);
    if (strength < 1) layers[layer].unshift([read.backing, { x, y, opacity }]);
  }
  paintNames(overlay, moment.sprites, names);
  for (const body of [...layers.heartbeats, ...layers.tokens, ...layers.labels]) overlay.paint(...body);
}
