import { range } from 'd3';
import type { Index } from '#raft';
import { entryAt, type Frame } from '#sim';
import { entryGlyph } from './rows.ts';

/** Older columns are folded anyway. */
const RECENT_INDEXES = 24;

/** Returns the recent indexes, up to `last`, at which no node has anything but a no-op. */
export function noOpIndexes(frames: readonly Frame[], last: Index): readonly Index[] {
  const logs = frames.flatMap(({ nodes }) => nodes.map(({ log }) => log));
  return range(Math.max(0, last - RECENT_INDEXES) + 1, last + 1).filter((index) => {
    const entries = logs.flatMap((log) => entryAt(log, index) ?? []);
    return entries.length > 0 && entries.every((entry) => entryGlyph(entry) === 'empty');
  });
}
