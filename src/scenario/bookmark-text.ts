/** Bookmarks as people write them: typed as `name | note`, or as the beats of a scenario file. */
import type { FrameNumber } from '#sim';
import { BOOKMARK_LENGTH, BOOKMARKS_KEPT, type Bookmark, NOTE_LENGTH } from './bookmark.ts';
import { plainOf } from './plain-text.ts';

export const NOTE_AFTER = '|';
/** As a person typed it, or wrote it into a file; what is longer than the limits is cut. */
export function bookmarkOf(frame: FrameNumber, text: string): Bookmark {
  const plain = plainOf(text, ' ');
  const cut = plain.indexOf(NOTE_AFTER);
  const name = cutTo(BOOKMARK_LENGTH, cut < 0 ? plain : plain.slice(0, cut));
  const note = cut < 0 ? '' : cutTo(NOTE_LENGTH, plain.slice(cut + 1));
  return note === '' ? { frame, name } : { frame, name, note };
}

/** Reads the bookmark field, in which the text after the bar is a speaker note. */
export function typedBookmark(frame: FrameNumber, text: string): Bookmark {
  const { note, ...bookmark } = bookmarkOf(frame, text);
  return note === undefined ? bookmark : { ...bookmark, speakerNote: note };
}

/** Not in the middle of a letter. */
function cutTo(length: number, text: string): string {
  return plainOf(text.trim().slice(0, length));
}

/** Turns the scenes of a file into bookmarks, as many as are kept. Scenes at the same frame become one, with the view of the last. */
export function bookmarksOf(beats: readonly (Bookmark & { readonly note: string })[]): readonly Bookmark[] {
  const byFrame = new Map<FrameNumber, Bookmark & { readonly note: string }>();
  for (const beat of beats) {
    const before = byFrame.get(beat.frame) ?? { name: '', note: '' };
    const points = [...(byFrame.get(beat.frame)?.points ?? []), ...(beat.points ?? [])];
    byFrame.set(beat.frame, { ...beat, points, name: join(before.name, beat.name, ', '), note: join(before.note, beat.note, ' ') });
  }
  const all = [...byFrame.values()].map(({ frame, name, note, view, region, points = [] }) => ({
    ...bookmarkOf(frame, `${name}${NOTE_AFTER}${note}`),
    ...(view && { view }),
    ...(region !== undefined && { region }),
    ...(points.length > 0 && { points }),
  }));
  return all.sort((a, b) => a.frame - b.frame).slice(0, BOOKMARKS_KEPT);
}

function join(first: string, second: string, between: string): string {
  return first === '' || second === '' ? first + second : `${first}${between}${second}`;
}
