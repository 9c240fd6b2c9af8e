/** The words above and inside a record. */
import type { DiskRecord } from '../core/records.ts';
import type { DISK_VIEW_EN } from '../text/en.ts';
import { entryOf } from './slots.ts';

type DiskWords = typeof DISK_VIEW_EN;

export function captionOf(words: DiskWords, record: DiskRecord): string {
  const { content, offset, segment } = record;
  const entry = entryOf(record);
  if (offset === 0) return words.segment(segment);
  if (record.defect === 'torn' && content?.type === 'state') return words.commit(content.state.commit);
  if (content?.type !== 'batch') return entry === undefined ? '' : words.entry(entry.index);
  if (content.parts.length > 1) return words.regions(content.parts.length);
  return `r${content.parts[0]?.region}${entry === undefined ? '' : ` · ${entry.index}`}`;
}

/** Returns up to three lines for a record that is not drawn as a log cell. */
export function linesOf(words: DiskWords, { content }: DiskRecord): readonly string[] {
  switch (content?.type) {
    case 'state':
      return [words.term(content.state.term), words.vote(content.state.vote), words.commit(content.state.commit)];
    case 'snapshot':
      return content.snapshot.index === 0 ? [words.header, words.logStart] : [words.snapshot, words.upTo(content.snapshot.index)];
    case 'crc':
      return [words.header, 'CRC'];
    case 'metadata':
      return [words.header, words.owner];
    case 'batch': {
      const entries = content.parts.reduce((sum, part) => sum + part.entries.length, 0);
      const lines = [
        ...(content.parts.some(({ snapshot }) => snapshot) ? [words.snapshot] : []),
        ...(entries > 0 ? [words.entries(entries)] : []),
      ];
      const state = content.parts[0]?.hardState;
      if (lines.length > 0) return lines;
      return state === undefined ? [words.replica] : [words.term(state.term), words.vote(state.vote), words.commit(state.commit)];
    }
    default:
      return ['?'];
  }
}
