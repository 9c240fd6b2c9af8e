/** Reads single records for display. Unlike recovery, it can start at any record and continue after damage. */
import type { Disk } from './disk.ts';
import { contentOf, fieldsOf, type RecordPicture } from './picture.ts';
import { BATCH_RECORD, CRC_RECORD, claimedPadding, LENGTH_BYTES, parseRecord, recordBytesOf, SNAPSHOT_RECORD } from './record.ts';
import { RecordReader } from './record-reader.ts';
import { listSegments, walPath } from './segments.ts';

export interface UnreadableRecord {
  readonly path: string;
  readonly offset: number;
  readonly isTorn: boolean;
}

/** Parses the record at an offset without verifying its checksum. Returns undefined if the bytes there are not a record. */
export function recordAt(buffer: Uint8Array, offset: number): Omit<RecordPicture, 'durable'> | undefined {
  const body = offset + LENGTH_BYTES;
  const end = body + recordBytesOf(buffer, offset);
  const record = end > body && end <= buffer.length + LENGTH_BYTES ? parseRecord(buffer, body, end) : undefined;
  if (record === undefined) return undefined;
  const bytes = bytesAt(buffer, offset, end + claimedPadding(buffer, offset) - offset);
  return {
    offset,
    bytes,
    fields: fieldsOf(bytes, record.hasData ? record.to - offset : 0),
    content: contentOf({ record, buffer }),
    crc: record.crc,
  };
}

/** Copies a part of a file, including the zeros at its end that are not stored. */
export function bytesAt(buffer: Uint8Array, offset: number, length: number): Uint8Array {
  const bytes = new Uint8Array(length);
  bytes.set(buffer.subarray(offset, offset + length));
  return bytes;
}

/** Returns the first record that fails the checks of recovery. `isShared`: the log is that of several regions. */
export function firstUnreadable(disk: Disk, isShared: boolean): UnreadableRecord | undefined {
  const reader = new RecordReader(disk, listSegments(disk), 'strict', isShared ? BATCH_RECORD : SNAPSHOT_RECORD);
  for (let step = reader.next(); step !== 'end'; step = reader.next()) {
    if (step === 'failed' || (reader.record.type === CRC_RECORD && !reader.adoptCrc())) {
      return { path: walPath(reader.segment), offset: reader.offset, isTorn: reader.failure?.kind === 'torn' };
    }
  }
  return undefined;
}
