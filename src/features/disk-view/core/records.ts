/** The records of a write-ahead log in the order of writing. The list only grows, so the readings of many steps can share it. */
import type { Entry, EntryId } from '#raft';
import { bytesAt, type Disk, listSegments, type RecordContent, type RecordPicture, recordAt, type UnreadableRecord, walPath } from '#wal';

export interface DiskRecord extends Omit<RecordPicture, 'durable' | 'content'> {
  readonly path: string;
  readonly segment: number;
  /** For a torn or damaged record, what was written there; undefined if the run never saw it intact. */
  readonly content: RecordContent | undefined;
  readonly defect?: 'torn' | 'damaged' | undefined;
  /** The bytes as they were written, if they have changed since. */
  readonly original?: Uint8Array | undefined;
}

/** How much is shown of a record whose length is unknown. */
const UNKNOWN_BYTES = 32;

export class RecordList {
  readonly records: DiskRecord[] = [];
  /** Maps the position of a superseded entry to that of the record which replaced it. */
  readonly supersededBy: Map<number, number> = new Map();
  /** The entries of each region that are not superseded. */
  readonly #live = new Map<number, (EntryId & { readonly position: number })[]>();

  /** Reads the records after the last one. `earlier` tells where damaged records end, and what they held. */
  extend(disk: Disk, unreadable?: UnreadableRecord, earlier: readonly DiskRecord[] = []): void {
    const known = new Map(earlier.map((record) => [`${record.path} ${record.offset}`, record]));
    const last = this.records.at(-1);
    let isPastDamage = false;
    for (const { name, sequence: segment } of listSegments(disk)) {
      const path = walPath(name);
      const buffer = disk.read(path)?.buffer;
      if (buffer === undefined || path < (last?.path ?? '')) continue;
      for (let offset = path === last?.path ? last.offset + last.bytes.length : 0; ;) {
        const isUnreadable = unreadable?.path === path && unreadable.offset === offset;
        const before = isUnreadable || isPastDamage ? known.get(`${path} ${offset}`) : undefined;
        const record = (before && changedRecord(buffer, before)) ?? recordAt(buffer, offset);
        if (isUnreadable) {
          const unknown = { offset, bytes: bytesAt(buffer, offset, UNKNOWN_BYTES), fields: [], crc: 0 };
          this.#add({ ...(record ?? unknown), path, segment, content: before?.content, defect: unreadable.isTorn ? 'torn' : 'damaged' });
          isPastDamage = !unreadable.isTorn;
        } else if (record !== undefined) this.#add({ ...record, path, segment });
        if (record === undefined) break;
        offset += record.bytes.length;
      }
    }
  }

  #add(record: DiskRecord): void {
    const { content, defect } = record;
    this.records.push(record);
    if (defect !== undefined) return;
    if (content?.type === 'entry') this.#append(1, content.entry);
    if (content?.type === 'batch')
      for (const { region, entries } of content.parts) for (const entry of entries) this.#append(region, entry);
  }

  #append(region: number, { index, term }: Entry): void {
    const position = this.records.length - 1;
    const live = this.#live.get(region) ?? [];
    for (const replaced of live.splice(live.findLastIndex((entry) => entry.index < index) + 1))
      this.supersededBy.set(replaced.position, position);
    live.push({ index, term, position });
    this.#live.set(region, live);
  }
}

/** Returns the record with its current bytes, unless they are unchanged or gone. */
function changedRecord(buffer: Uint8Array, before: DiskRecord): DiskRecord | undefined {
  const original = before.original ?? before.bytes;
  const bytes = bytesAt(buffer, before.offset, original.length);
  if (bytes.every((byte, i) => byte === original[i]) || bytes.every((byte) => byte === 0)) return undefined;
  return { ...before, bytes, original, crc: recordAt(buffer, before.offset)?.crc ?? before.crc, defect: before.defect ?? 'damaged' };
}
