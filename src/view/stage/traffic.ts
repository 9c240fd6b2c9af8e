/**
 * Moves the messages from one animation frame to the next. Whenever time stands still, all of them are placed again and glide there.
 * While time runs, nothing searches for a place: each token travels along its lane to its receiver, always forwards.
 * The messages that wait for the user stay in their places until the queue of their own lane changes, or a node's label needs the room.
 */

import { groups, max, sum } from 'd3';
import { placeCounter } from './annotations.ts';
import type { Point } from './layout.ts';
import { isBesideLanes, type PlacedName, placeName, placeNameBesideLanes, placeNamesAlike, type WantedName } from './message-names.ts';
import type { MessageLook, PlacedMessage, Spot, Traveller } from './message-spots.ts';
import { coveredAreas, isLabelled, isWaitingTraveller, lookSize, placeMessages, spotArea, spotPoint } from './message-spots.ts';
import type { Area, Segment, Size, Space } from './space.ts';
import { overlaps } from './space.ts';

/** `holding`: playback is on, but waits for a reader or a node. A hold at a decisive event counts as `paused`. */
export type Pace = 'paused' | 'holding' | 'running';

interface Track extends PlacedMessage {
  /** Where it is drawn; this follows `spot` with a short delay. */
  readonly shown: { part: number; aside: number };
  /** It has no free spot. */
  readonly isCrowded: boolean;
}

export interface MessagePose extends Point {
  readonly look: MessageLook;
  readonly isCrowded: boolean;
}

/** The messages without room, and the place of the label that counts them. During playback, only waiting messages are counted. */
export interface Overflow {
  readonly count: number;
  readonly areAllWaiting: boolean;
  readonly place: Area | undefined;
}

/** The widths of a count with words, and of a bare one, in pixels. */
const COUNTER = { worded: 88, bare: 32 };

/** Pixels that a name keeps from the tokens of other messages, if it can. */
const NAME_APART = 9;

/** During playback, further names would pile up under the tokens. */
const MOST_LANE_NAMES = 2;

/** During playback, a name stands at the first of these parts of its lanes that has room. */
const NAME_PARTS = [0.5, 0.7, 0.3];

/** A lane with more equal messages than `most` shows only the first few, and the others are counted. */
const REPEATS = { most: 5, shown: 2 };

/** A glide ends within this many pixels of its spot. */
const SETTLED = 0.3;

/** Invariant: each message of the last update has a track, unless it waits and has no room. */
export class Traffic {
  #tracks = new Map<string, Track>();
  /** By lane, the waiting messages of the last update with their lines. */
  #queues: ReadonlyMap<string, string> = new Map();
  /** The names of playback by key; undefined for one that found no room. */
  #laneNames = new Map<string, PlacedName | undefined>();
  /** The names while time last stood still, until it runs again. */
  #namesAtRest: readonly PlacedName[] = [];

  /** Takes the travellers at the current time. `space` holds the nodes and their labels, and `counter` if its place is reserved. */
  update(space: Space, travellers: readonly Traveller[], pace: Pace, counter?: Area): Overflow | undefined {
    const previous = this.#tracks;
    this.#place(space, travellers, pace);
    const waiting = travellers.length - this.#tracks.size;
    const crowded = pace === 'paused' ? [...this.#tracks.values()].filter(({ isCrowded }) => isCrowded) : [];
    const count = waiting + sum(crowded, ({ traveller }) => traveller.standsFor ?? 1);
    if (count === 0) return undefined;
    const place = counter === undefined && pace === 'paused' ? this.#counterPlace(space) : undefined;
    if (place === undefined) return { count, areAllWaiting: count === waiting, place: counter };
    // The count takes room itself, so the messages are placed once more around it.
    const rest = space.fork();
    rest.take(place);
    this.#tracks = previous;
    return this.update(rest, travellers, pace, place);
  }

  /** The count stands in the band of its messages, where it displaces only signs. Failing that, it takes any place. */
  #counterPlace(space: Space): Area | undefined {
    const free = space.fork();
    for (const { traveller, spot } of this.#tracks.values()) if (spot.look !== 'sign') free.take(spotArea(traveller, spot));
    const box = [...this.#tracks.values()].find(({ isCrowded }) => isCrowded)?.traveller.box;
    return placeCounter(free, COUNTER.worded, box) ?? placeCounter(free, COUNTER.bare, box) ?? placeCounter(space.fork(), COUNTER.bare);
  }

  /** Records the queues of waiting messages, and returns the lanes whose messages can all stay in their places. */
  #steadyLanes(space: Space, travellers: readonly Traveller[], pace: Pace): readonly string[] {
    const before = this.#queues;
    const lanes = groups(travellers.filter(isWaitingTraveller), ({ lane }) => lane);
    this.#queues = new Map(lanes.map(([lane, queue]) => [lane, JSON.stringify(queue.map(({ key, line }) => [key, line]))]));
    const hasRoom = (traveller: Traveller): boolean => {
      const spot = this.#tracks.get(traveller.key)?.spot;
      return spot !== undefined && space.isFree(spotArea(traveller, spot));
    };
    const unchanged = lanes.filter(([lane]) => before.get(lane) === this.#queues.get(lane));
    return unchanged.filter(([, queue]) => pace !== 'paused' || queue.every(hasRoom)).map(([lane]) => lane);
  }

  #place(space: Space, travellers: readonly Traveller[], pace: Pace): void {
    const previous = this.#tracks;
    const steadyLanes = this.#steadyLanes(space, travellers, pace);
    const kept = travellers
      .filter((each) => !isWaitingTraveller(each) || steadyLanes.includes(each.lane))
      .flatMap(
        (traveller) =>
          (travels(traveller, pace)
            ? travelled(previous.get(traveller.key), traveller)
            : keptTrack(previous.get(traveller.key), traveller, pace)) ?? [],
      );
    this.#tracks = new Map(kept.map((track) => [track.traveller.key, track]));
    const unplaced = travellers
      .filter(({ key }) => !this.#tracks.has(key))
      .map((each) => {
        const track = previous.get(each.key);
        const staysAhead =
          pace !== 'paused' &&
          !isWaitingTraveller(each) &&
          track?.spot.isFixed === undefined &&
          each.progress >= (track?.traveller.progress ?? 2);
        const least = staysAhead && track ? Math.min(each.most, track.spot.part) : each.least;
        return { ...each, least, willTravelOn: pace !== 'paused' };
      });
    const repeats = pace === 'paused' ? repeatsAmong(unplaced) : [];
    const wanted = unplaced.filter((each) => !repeats.includes(each));
    const spots = placeMessages(space, wanted, [...this.#tracks.values()]);
    for (const traveller of unplaced) {
      const found = spots.get(traveller.key);
      if (found === undefined && isWaitingTraveller(traveller)) continue;
      const part = traveller.endsAtWall ? 1 : Math.max(traveller.wanted, traveller.least);
      const spot: Spot = found ?? { part, aside: 0, look: 'sign' };
      // During playback, a new token leaves from its sender, and stays in sight even where it has no room.
      const isUnderWay = pace === 'holding' && travels(traveller, 'running');
      const start = isUnderWay ? { part: traveller.progress, aside: 0 } : { part: spot.part, aside: spot.aside };
      const shown = previous.get(traveller.key)?.shown ?? start;
      this.#tracks.set(traveller.key, { traveller, spot, shown, isCrowded: found === undefined && !isUnderWay });
    }
  }

  /** While time stands still, places one name for each broadcast, around the messages of the last update and the arrow of the cause. */
  names(space: Space, cause: Segment | undefined, counter?: Area): readonly PlacedName[] {
    this.#laneNames.clear();
    const tracks = [...this.#tracks.values()].filter(({ isCrowded }) => !isCrowded);
    const free = space.fork();
    for (const area of tracks.flatMap(coveredAreas)) free.take(area);
    if (counter !== undefined) free.take(counter);
    const named = tracks.filter(({ traveller, spot }) => traveller.name !== undefined && spot.look === 'sign');
    named.sort((a, b) => b.traveller.priority - a.traveller.priority);
    const wanted = groups(named, ({ traveller }) => traveller.name?.key).flatMap(([, broadcast]) => wantedName(broadcast, tracks) ?? []);
    const lanes = named.map(({ traveller }) => traveller.line);
    if (cause !== undefined) free.takeLine(cause);
    const ofNews = placeNamesAlike(
      free,
      wanted.filter(({ isRoutine }) => !isRoutine),
      lanes,
    );
    // Heartbeats are not named while something more important has no room for its name.
    const routine = ofNews.includes(undefined) ? [] : wanted.filter(({ isRoutine }) => isRoutine);
    const placed = [...ofNews, ...routine.map((name) => placeName(free, name, lanes))];
    this.#namesAtRest = placed.filter((name) => name !== undefined);
    return this.#namesAtRest;
  }

  /** While time runs, a name is placed once, where no token will pass. It stays there until its messages have arrived. */
  laneNames(space: Space): readonly PlacedName[] {
    const tracks = [...this.#tracks.values()];
    const named = tracks.filter(({ traveller, spot }) => traveller.name !== undefined && spot.look === 'sign');
    const alongLanes = NAME_PARTS.flatMap((part) => named.map((track): Track => ({ ...track, spot: { part, aside: 0, look: 'sign' } })));
    const broadcasts = groups(alongLanes, ({ traveller }) => traveller.name?.key).flatMap(([, each]) => wantedName(each, []) ?? []);
    const lanes = tracks.map(({ traveller }) => traveller.line);
    const tokens = tracks.map(({ traveller }) => traveller.token);
    const largestToken = { width: max(tokens, ({ width }) => width) ?? 0, height: max(tokens, ({ height }) => height) ?? 0 };
    const wanted = broadcasts.slice(0, MOST_LANE_NAMES);
    const known = new Map([...this.#laneNames].filter(([key]) => wanted.some((name) => name.key === key)));
    for (const name of wanted.filter(({ key }) => !known.has(key))) {
      const free = space.fork();
      for (const area of known.values()) if (area !== undefined) free.take(area);
      for (const { traveller, spot } of tracks) if (spot.look !== 'sign') free.take(spotArea(traveller, spot));
      const atRest = this.#namesAtRest.find(({ key }) => key === name.key);
      const canStay = atRest !== undefined && free.isFree(atRest) && isBesideLanes(atRest, lanes, largestToken);
      known.set(name.key, canStay ? atRest : placeNameBesideLanes(free, { ...name, places: name.places.slice(-1) }, lanes, largestToken));
    }
    this.#laneNames = known;
    this.#namesAtRest = [];
    return [...known.values()].filter((name) => name !== undefined);
  }

  /** Moves every message the fraction `by` of the way to its spot. Returns whether any has yet to arrive. */
  glide(by: number): boolean {
    let isGliding = false;
    for (const { traveller, spot, shown } of this.#tracks.values()) {
      shown.part += (spot.part - shown.part) * by;
      shown.aside += (spot.aside - shown.aside) * by;
      const [here, there] = [spotPoint(traveller.line, shown), spotPoint(traveller.line, spot)];
      if (Math.hypot(here.x - there.x, here.y - there.y) > SETTLED) isGliding = true;
      else Object.assign(shown, { part: spot.part, aside: spot.aside });
    }
    return isGliding;
  }

  poseOf(key: string): MessagePose | undefined {
    const track = this.#tracks.get(key);
    return track && { ...spotPoint(track.traveller.line, track.shown), look: track.spot.look, isCrowded: track.isCrowded };
  }
}

/** Returns the messages that only repeat others in their lane, and would bury the rest. A selected message outranks its repeats. */
function repeatsAmong(travellers: readonly Traveller[]): readonly Traveller[] {
  const named = travellers.filter((each) => each.name !== undefined && travels(each, 'running'));
  return groups(named, ({ lane, name }) => `${lane} ${name?.key}`)
    .filter(([, equal]) => equal.length > REPEATS.most)
    .flatMap(([, equal]) => equal.toSorted((a, b) => b.priority - a.priority).slice(REPEATS.shown));
}

/** Returns the track of a message that stays where it is, or undefined if it must be placed again. */
function keptTrack(track: Track | undefined, traveller: Traveller, pace: Pace): Track | undefined {
  if (track === undefined || track.traveller.waitingOrder !== traveller.waitingOrder) return undefined;
  const { look } = track.spot;
  const hasSameLook = look === 'sign' ? isLabelled(traveller) === isLabelled(track.traveller) : traveller.cards[look] !== undefined;
  if (!hasSameLook) return undefined;
  if (isWaitingTraveller(traveller)) return { ...track, traveller };
  // A label on a wall is placed again if it had no room, or if more receivers have made it wider.
  if (traveller.endsAtWall && (track.isCrowded || lookSize(traveller, look).width > lookSize(track.traveller, look).width))
    return undefined;
  const hasSameLine = traveller.line.from.x === track.traveller.line.from.x && traveller.line.to.y === track.traveller.line.to.y;
  if (pace !== 'running' || !hasSameLine || traveller.progress < track.traveller.progress) return undefined;
  return { ...track, traveller };
}

/** A broadcast's name may stand beside any of its tokens, within their band. */
function wantedName(broadcast: readonly Track[], all: readonly Track[]): WantedName | undefined {
  const beside = (size: Size): readonly Area[] =>
    broadcast.flatMap(({ traveller, spot }) => {
      const { top = -Infinity, bottom = Infinity } = traveller.box ?? {};
      const places = traveller.namePlaces?.(spotArea(traveller, spot), size) ?? [];
      return places.filter(({ y, height }) => y - height / 2 >= top && y + height / 2 <= bottom);
    });
  const name = broadcast[0]?.traveller.name;
  const others = all.filter((track) => !broadcast.includes(track)).map(({ traveller, spot }) => spotArea(traveller, spot));
  const apart = (size: Size): readonly Area[] => beside(size).filter((area) => !others.some((other) => overlaps(area, other, NAME_APART)));
  return name && { ...name, places: [apart, beside] };
}

function travels(traveller: Traveller, pace: Pace): boolean {
  return pace === 'running' && !isWaitingTraveller(traveller) && !traveller.endsAtWall;
}

/** A token that has rested elsewhere covers the same share of its remaining way as the message does, so that it arrives on time. */
function travelled(track: Track | undefined, traveller: Traveller): Track {
  const { progress } = traveller;
  const before = track?.traveller.progress ?? 1;
  const continues = track !== undefined && !track.spot.isFixed && before <= progress && before < 1;
  const { part, aside } = continues ? track.shown : { part: progress, aside: 0 };
  const share = continues ? (progress - before) / (1 - before) : 0;
  const shown = { part: part + (1 - part) * share, aside: aside * (1 - share) };
  return { traveller, spot: { ...shown, look: 'sign' }, shown, isCrowded: false };
}
