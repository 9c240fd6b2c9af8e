/** Places the names that stand beside tokens. */

import type { Term } from '#raft';
import { textWidth } from '../drawing/text-width.ts';
import { type Area, crosses, type Segment, type Size, type Space } from './space.ts';

export interface MessageName {
  /** The same for all messages of a broadcast, which is named once. */
  readonly key: string;
  /** Longest first. */
  readonly wordings: readonly string[];
  readonly fontSize: number;
  /** It names heartbeats or their replies. */
  readonly isRoutine?: boolean;
  /** The term that gives it its colour. */
  readonly term: Term;
}

export interface WantedName extends MessageName {
  /** The candidates for a label of a size, in groups. A shorter wording in an earlier group beats a longer one in a later group. */
  readonly places: readonly ((size: Size) => Iterable<Area>)[];
}

export interface PlacedName extends Area, Omit<MessageName, 'wordings'> {
  readonly text: string;
}

function sizeOf(text: string, { fontSize }: MessageName): Size {
  return { width: textWidth(text, fontSize) + 2, height: fontSize + 3 };
}

/** Takes the first free place that no `token` covers on its way along one of the `lanes`. */
export function placeNameBesideLanes(space: Space, name: WantedName, lanes: readonly Segment[], token: Size): PlacedName | undefined {
  const places = name.places.map((candidates) => (size: Size) => [...candidates(size)].filter((area) => isBesideLanes(area, lanes, token)));
  return placeName(space, { ...name, places }, []);
}

export function isBesideLanes(area: Area, lanes: readonly Segment[], token: Size): boolean {
  const grown = { ...area, width: area.width + token.width, height: area.height + token.height };
  return !lanes.some((lane) => crosses(grown, lane));
}

/** Takes the first free place. It lies on none of the `lines`, unless there is no other. */
export function placeName(space: Space, name: WantedName, lines: readonly Segment[]): PlacedName | undefined {
  const { key, fontSize, term } = name;
  for (const candidates of name.places) {
    for (const text of name.wordings) {
      const area = firstFree(space, candidates(sizeOf(text, name)), lines);
      if (area === undefined) continue;
      space.take(area);
      return { ...area, key, text, fontSize, term };
    }
  }
  return undefined;
}

/** Places several names. Those of equal messages get the same wording, which is the shortest that one of them needs. */
export function placeNamesAlike(
  space: Space,
  names: readonly WantedName[],
  lines: readonly Segment[],
): readonly (PlacedName | undefined)[] {
  const trial = space.fork();
  const needed = new Map<string | undefined, number>();
  for (const name of names.length > 1 ? names : []) {
    const position = name.wordings.indexOf(placeName(trial, name, lines)?.text ?? '');
    needed.set(name.wordings[0], Math.max(position, needed.get(name.wordings[0]) ?? 0));
  }
  return names.map((name) => placeName(space, { ...name, wordings: name.wordings.slice(needed.get(name.wordings[0])) }, lines));
}

function firstFree(space: Space, candidates: Iterable<Area>, lines: readonly Segment[]): Area | undefined {
  let onLine: Area | undefined;
  for (const area of candidates) {
    if (!space.isFree(area)) continue;
    if (!lines.some((line) => crosses(area, line, 1))) return area;
    onLine ??= area;
  }
  return onLine;
}
