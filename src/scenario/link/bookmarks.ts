/** Bookmarks in a link: `mark=120:name` for each, or all of them packed as JSON in `beats=` when one has a note, a view, a region or a subject. */

import { LIMITS } from '#sim';
import { BOOKMARK_LENGTH, BOOKMARKS_KEPT, type Bookmark, NOTE_LENGTH } from '../bookmark.ts';
import { bookmarkOf, NOTE_AFTER } from '../bookmark-text.ts';
import { deflate } from '../pack/deflate.ts';
import type { inflate } from '../pack/inflate.ts';
import { readJson } from '../pack/json.ts';
import { formatPoint, parsePoint } from '../point-text.ts';
import type { Decoded } from '../problem.ts';
import { formatView, parseView } from '../stage-view.ts';

/** The parameters of a link, by name. */
export async function writeBookmarks(
  bookmarks: readonly Bookmark[],
): Promise<readonly (readonly [name: 'mark' | 'beats', text: string])[]> {
  const packed = bookmarks.map(packBookmark);
  if (packed.some(({ length }) => length > 2)) return [['beats', await deflate(JSON.stringify(packed))]];
  return bookmarks.map(({ frame, name }) => ['mark', `${frame}:${name}`]);
}

/** Returns `[frame, name, note, view, region, points]` without the empty fields at its end. */
function packBookmark({ frame, name, note = '', view, region, points = [] }: Bookmark): readonly (number | string)[] {
  const optional = [note, view === undefined ? '' : formatView(view), region ?? '', points.map(formatPoint).join()];
  return [frame, name, ...optional.slice(0, optional.findLastIndex((field) => field !== '') + 1)];
}

interface ReadBookmarks {
  /** One a frame. */
  readonly bookmarks: readonly Bookmark[];
  /** How many were there, good and bad; what cannot be read at all counts as one. */
  readonly found: number;
}

/** Never throws. `marks` and `beats` are the parameters of these names, and `unpack` is needed only for the latter. */
export function readBookmarks(marks: readonly string[], beats: readonly string[], unpack: typeof inflate): ReadBookmarks {
  const packed = beats.flatMap((payload) => readBeats(unpack(payload)));
  const all = [...marks.map(readMark), ...packed.map(readBeat)];
  const byFrame = new Map(all.slice(0, BOOKMARKS_KEPT).flatMap((each) => (each === undefined ? [] : [[each.frame, each]])));
  return { bookmarks: [...byFrame.values()], found: all.length };
}

/** What cannot be unpacked stands for one beat that cannot be read. */
function readBeats(text: Decoded<string>): readonly unknown[] {
  const raw = text.ok ? readJson(text.value)?.value : undefined;
  return Array.isArray(raw) ? raw : [undefined];
}

function readBeat(raw: unknown): Bookmark | undefined {
  if (!Array.isArray(raw)) return undefined;
  const [frame, name, note = '', viewText = '', region, pointTexts] = raw as readonly unknown[];
  if (typeof frame !== 'number' || typeof name !== 'string' || typeof note !== 'string') return undefined;
  const bookmark = within(frame, name, note);
  // A scene is still worth showing when its view or region cannot be read.
  const view = typeof viewText === 'string' ? parseView(viewText) : undefined;
  const hasRegion = typeof region === 'number' && Number.isInteger(region) && region > 1 && region <= LIMITS.regions;
  const points = typeof pointTexts === 'string' ? pointTexts.split(',').flatMap((text) => parsePoint(text) ?? []) : [];
  return bookmark && { ...bookmark, ...(view && { view }), ...(hasRegion && { region }), ...(points.length > 0 && { points }) };
}

function readMark(text: string): Bookmark | undefined {
  const [, frame, name = ''] = /^(\d{1,9})(?::(.*))?$/s.exec(text) ?? [];
  if (frame === undefined) return undefined;
  const cut = name.indexOf(NOTE_AFTER);
  return cut < 0 ? within(Number(frame), name, '') : within(Number(frame), name.slice(0, cut), name.slice(cut + 1));
}

function within(frame: number, name: string, note: string): Bookmark | undefined {
  if (!Number.isInteger(frame) || frame < 0 || frame > LIMITS.frames) return undefined;
  if (name.length > BOOKMARK_LENGTH || note.length > NOTE_LENGTH) return undefined;
  return bookmarkOf(frame, note === '' ? name : `${name}${NOTE_AFTER}${note}`);
}
