/** Chooses the records that fit on the stage, and folds the others. The cost does not depend on the length of the log. */
import type { Entry } from '#raft';
import type { DiskReading, Removal } from '../core/reader.ts';
import type { DiskRecord } from '../core/records.ts';

export type RecordStatus = Removal | 'torn' | 'damaged' | 'kept' | 'reported' | 'unsynced' | 'superseded' | 'synced';

/** One record, or a fold of several. */
export interface Slot {
  readonly start: number;
  readonly end: number;
  /** Undefined for a fold. */
  readonly record: DiskRecord | undefined;
  readonly status: RecordStatus;
  readonly isSuperseded: boolean;
}

/** Returns the slot of one record. Removed records follow those on the disk. */
export function slotAt(reading: DiskReading, position: number): Slot {
  const { list, end, check } = reading;
  const range = { start: position, end: position + 1 };
  if (position >= end) {
    const removed = check?.removed[position - end];
    return { ...range, record: removed?.record, status: removed?.cause ?? 'missing', isSuperseded: false };
  }
  const record = list.records[position];
  const isSuperseded = (list.supersededBy.get(position) ?? end) < end && record !== undefined && entryOf(record) !== undefined;
  return {
    ...range,
    record,
    isSuperseded,
    status: record?.defect ?? durability(reading, position) ?? (isSuperseded ? 'superseded' : 'synced'),
  };
}

function durability({ syncedEnd, reportedEnd, check, end }: DiskReading, position: number): RecordStatus | undefined {
  if (position >= syncedEnd) return position < reportedEnd ? 'reported' : 'unsynced';
  return position >= (check?.keptStart ?? end) ? 'kept' : undefined;
}

/**
 * Returns at most `capacity` slots, which must be 4 or more. They show the first defect, the boundaries of what is synced, and the
 * newest records; or, if the user has opened a fold, the records around `focus`.
 */
export function slotsOf(reading: DiskReading, capacity: number, focus?: number): readonly Slot[] {
  const { start, end, syncedEnd, reportedEnd, check } = reading;
  const total = end + (check?.removed.length ?? 0);
  const isFocused = focus !== undefined && focus >= start && focus < total;
  const centre = isFocused ? focus : total - 1;
  const boundaries = isFocused ? [] : [check?.validEnd ?? syncedEnd, total - 1, end, reportedEnd, (check?.validEnd ?? syncedEnd) - 1];
  const nearby = Array.from({ length: capacity }, (_, distance) => [centre - distance, centre + distance]).flat();
  let edges = [...new Set([start, total])];
  for (const position of [...boundaries, ...nearby].filter((each) => each >= start && each < total)) {
    const wider = [...new Set([...edges, position, position + 1])];
    if (wider.length - 1 <= capacity) edges = wider;
  }
  edges.sort((a, b) => a - b);
  return edges.slice(1).map((to, i) => {
    const [first, last] = [slotAt(reading, edges[i] ?? start), slotAt(reading, to - 1)];
    if (first.end === to) return first;
    const isUniform = first.status === last.status && !first.isSuperseded && first.record?.defect === undefined;
    return { start: first.start, end: to, record: undefined, isSuperseded: false, status: isUniform ? first.status : 'synced' };
  });
}

/** Returns the entry of a record that holds exactly one. Such a record is drawn as a log cell. */
export function entryOf({ content }: DiskRecord): Entry | undefined {
  if (content?.type === 'entry') return content.entry;
  const part = content?.type === 'batch' && content.parts.length === 1 ? content.parts[0] : undefined;
  return part?.entries.length === 1 && part.snapshot === undefined ? part.entries[0] : undefined;
}

/** Returns how many bytes of a torn record reached the disk. A tear keeps whole units of 8 bytes. */
export function writtenBytes({ bytes }: DiskRecord): number {
  return Math.ceil((bytes.findLastIndex((byte) => byte !== 0) + 1) / 8) * 8;
}
