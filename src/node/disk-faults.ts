/** The disk faults that can be injected into a node while it is down. */
import { type Disk, type PortableFile, replaceFiles } from '#wal';
import type { DamagePlace, MachineFact } from './protocol.ts';

/** The position of a WAL record with its framing: an 8-byte length, the record, and padding to a multiple of 8 bytes. */
interface RecordRange {
  readonly path: string;
  readonly offset: number;
  readonly bytes: number;
}

/** A range of bytes in a file. */
type ByteRange = RecordRange;

const LENGTH_BYTES = 8;
const SEGMENTS = 'wal';
const SNAPSHOTS = 'snap';
/** The folder with one empty file, whose name is the sequence number of the newest segment. */
const NEWEST = 'newest';
/** The number of records that begin every WAL segment: a CRC, the metadata, and the empty snapshot's marker or a hard state. */
const HEAD_RECORDS = 3;

/** Flips one bit in the given part of the files. `bit` wraps around if that part is shorter. */
export function damage(disk: Disk, where: DamagePlace, bit: number): MachineFact {
  const range = rangeOf(disk, where);
  if (range === undefined) return { type: 'NothingToDamage' };
  const offset = range.offset + (Math.floor(bit / 8) % range.bytes);
  const old = disk.read(range.path)?.buffer[offset] ?? 0;
  disk.damage(range.path, offset, Uint8Array.of(old ^ (1 << (bit % 8))));
  return { type: 'Damaged', file: range.path.slice(range.path.indexOf('/') + 1), offset, bit: bit % 8 };
}

/**
 * Simulates restoring an old copy of the disk by removing the WAL's last `records` records, which works because a WAL only grows. The
 * oldest segment's header stays. Snapshot files stay too, because recovery ignores those that the WAL does not mention.
 */
export function restoreOld(disk: Disk, records: number): MachineFact {
  const ranges = recordRanges(disk);
  const kept = Math.max(Math.min(HEAD_RECORDS, ranges.length), ranges.length - records);
  const last = ranges[kept - 1];
  if (last === undefined) return { type: 'OldDiskRestored', records: 0 };
  for (const path of segmentPaths(disk)) if (path > last.path) disk.remove(path);
  // Truncate the segment, and fill it with zeros to its preallocated size.
  const size = disk.read(last.path)?.size ?? 0;
  disk.truncate(last.path, last.offset + last.bytes);
  disk.truncate(last.path, size);
  // Lower the note of the newest segment too, or recovery would report that a segment is missing.
  const sequence = last.path.slice(SEGMENTS.length + 1, SEGMENTS.length + 17);
  for (const name of disk.list(NEWEST)) disk.rename(`${NEWEST}/${name}`, `${NEWEST}/${sequence}`);
  disk.sync();
  return { type: 'OldDiskRestored', records: ranges.length - kept };
}

/** Deletes all files. */
export function lose(disk: Disk): MachineFact {
  for (const { path } of disk.image().files) disk.remove(path);
  disk.sync();
  return { type: 'DiskLost' };
}

/** Replaces all files with the given ones. */
export function load(disk: Disk, files: readonly PortableFile[]): MachineFact {
  return { type: 'DiskLoaded', files: files.length, bytes: replaceFiles(disk, files) };
}

function rangeOf(disk: Disk, where: DamagePlace): ByteRange | undefined {
  if (where === 'snapshot') return newestSnapshot(disk);
  const ranges = recordRanges(disk);
  if (where === 'tail') return ranges.at(-1);
  if (where === 'header') return ranges[0];
  const middle = ranges[ranges.length >> 1];
  return where === 'length' && middle !== undefined ? { ...middle, bytes: LENGTH_BYTES } : middle;
}

function newestSnapshot(disk: Disk): ByteRange | undefined {
  const name = disk.list(SNAPSHOTS).findLast((file) => file.endsWith('.snap'));
  const bytes = name === undefined ? 0 : (disk.read(`${SNAPSHOTS}/${name}`)?.size ?? 0);
  return bytes === 0 ? undefined : { path: `${SNAPSHOTS}/${name}`, offset: 0, bytes };
}

function segmentPaths(disk: Disk): readonly string[] {
  return disk.list(SEGMENTS).flatMap((name) => (name.endsWith('.wal') ? [`${SEGMENTS}/${name}`] : []));
}

/** Returns the WAL's records in order. Each segment is read up to its first empty or incomplete record. */
function recordRanges(disk: Disk): readonly RecordRange[] {
  return segmentPaths(disk).flatMap((path) => recordRangesIn(disk, path));
}

function recordRangesIn(disk: Disk, path: string): readonly RecordRange[] {
  const file = disk.read(path);
  if (file === undefined) return [];
  const { buffer } = file;
  const view = new DataView(buffer.buffer, buffer.byteOffset, buffer.length);
  const ranges: RecordRange[] = [];
  for (let offset = 0; offset + LENGTH_BYTES <= buffer.length;) {
    const record = view.getUint32(offset, true);
    const bytes = LENGTH_BYTES + record + ((8 - (record % 8)) % 8);
    if (record === 0 || offset + bytes > file.size) break;
    ranges.push({ path, offset, bytes });
    offset += bytes;
  }
  return ranges;
}
