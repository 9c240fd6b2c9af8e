/**
 * Bookmarks in a link: `mark=120:name` for each, or all of them packed as JSON in `beats=` when one has more than a name.
 *
 * Version 1 has one kind of note, which may be a scene's text or a speaker note. Version 2 tells them apart, adds captions, and
 * begins with `v2.`.
 */

import { LIMITS } from '#sim';
import { BOOKMARK_LENGTH, BOOKMARKS_KEPT, type Bookmark, HEADLINE_LENGTH, NOTE_LENGTH } from '../bookmark.ts';
import { bookmarkOf, NOTE_AFTER } from '../bookmark-text.ts';
import { deflate } from '../pack/deflate.ts';
import type { inflate } from '../pack/inflate.ts';
import { readJson } from '../pack/json.ts';
import { plainOf } from '../plain-text.ts';
import { formatPoint, parsePoint } from '../point-text.ts';
import type { Decoded } from '../problem.ts';
import { formatView, parseView } from '../stage-view.ts';

const VERSION_2 = 'v2.';
const VERSION_1_FIELDS = 6;

/** Returns the parameters of a link, in the lowest version that has the bookmarks' fields. */
export async function writeBookmarks(
  bookmarks: readonly Bookmark[],
): Promise<readonly (readonly [name: 'mark' | 'beats', text: string])[]> {
  if (bookmarks.some(needsVersion2)) return [['beats', VERSION_2 + (await deflate(JSON.stringify(bookmarks.map(packBookmark))))]];
  const packed = bookmarks.map(({ isNotePrivate: _, ...bookmark }) => packBookmark(bookmark));
  if (packed.some(({ length }) => length > 2)) return [['beats', await deflate(JSON.stringify(packed))]];
  return bookmarks.map(({ frame, name }) => ['mark', `${frame}:${name}`]);
}

function needsVersion2({ note, isNotePrivate, speakerNote, caption }: Bookmark): boolean {
  return (Boolean(note) && !isNotePrivate) || speakerNote !== undefined || caption !== undefined;
}

/** Returns `[frame, name, note, view, region, points, isNotePrivate, speakerNote, headline, explanation]`, without empty fields at its end. */
function packBookmark(bookmark: Bookmark): readonly (number | string | boolean)[] {
  const { frame, name, note = '', view, region = '', points = [], isNotePrivate = '', speakerNote = '' } = bookmark;
  const { headline = '', explanation = '' } = bookmark.caption ?? {};
  const ofVersion1 = [note, view === undefined ? '' : formatView(view), region, points.map(formatPoint).join()];
  const optional = [...ofVersion1, isNotePrivate, speakerNote, headline, explanation];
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
  const packed = beats.flatMap((payload) =>
    payload.startsWith(VERSION_2)
      ? readBeats(unpack(payload.slice(VERSION_2.length))).map(readVersion2)
      : readBeats(unpack(payload)).map(readBeat).map(withPrivateNote),
  );
  const all = [...marks.map(readMark).map(withPrivateNote), ...packed];
  const byFrame = new Map(all.slice(0, BOOKMARKS_KEPT).flatMap((each) => (each === undefined ? [] : [[each.frame, each]])));
  return { bookmarks: [...byFrame.values()], found: all.length };
}

/** What cannot be unpacked stands for one beat that cannot be read. */
function readBeats(text: Decoded<string>): readonly unknown[] {
  const raw = text.ok ? readJson(text.value)?.value : undefined;
  return Array.isArray(raw) ? raw : [undefined];
}

function withPrivateNote(bookmark: Bookmark | undefined): Bookmark | undefined {
  return bookmark?.note === undefined ? bookmark : { ...bookmark, isNotePrivate: true };
}

function readVersion2(raw: unknown): Bookmark | undefined {
  const bookmark = readBeat(raw);
  if (bookmark === undefined) return undefined;
  const [isNotePrivate, speakerText, headlineText, explanationText] = (raw as readonly unknown[]).slice(VERSION_1_FIELDS);
  const speakerNote = readText(speakerText, NOTE_LENGTH);
  const headline = readText(headlineText, HEADLINE_LENGTH);
  const explanation = readText(explanationText, NOTE_LENGTH);
  if (speakerNote === undefined || headline === undefined || explanation === undefined) return undefined;
  const whole = { ...bookmark, ...(speakerNote !== '' && { speakerNote }), ...(headline !== '' && { caption: { headline, explanation } }) };
  return isNotePrivate === true ? withPrivateNote(whole) : whole;
}

/** An absent text is empty, and one that cannot be read is undefined. */
function readText(raw: unknown, maxLength: number): string | undefined {
  if (raw === undefined) return '';
  return typeof raw === 'string' && raw.length <= maxLength ? plainOf(raw, ' ').trim() : undefined;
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
