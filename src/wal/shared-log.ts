/**
 * One write-ahead log for all the regions on a node. Each record is a batch of their writes, with the framing and the CRC chain of etcd's
 * log. Nothing is ever removed from the middle. The oldest segment is deleted once no region needs it, and a region that would keep it for
 * too long is copied to the end of the log.
 */
import type { Entry, HardState, RegionRules, Snapshot } from '#raft';
import { REGION_RULES, RULES } from '#raft';
import type { Disk } from './disk.ts';
import { type DurableSummary, DurableTracker, EMPTY_SUMMARY } from './durable.ts';
import { failure, type WalFailure } from './failure.ts';
import { EMPTY_HARD_STATE } from './payload.ts';
import { cutTail, zeroTail } from './read.ts';
import { BATCH_RECORD, CRC_RECORD, METADATA_RECORD } from './record.ts';
import { RecordReader } from './record-reader.ts';
import { SegmentWriter } from './segment-writer.ts';
import { isNewestMissing, listSegments, noteNewest, segmentName, walPath } from './segments.ts';
import { type BatchPart, decodeBatch, encodeBatch, type ReplicaRecord } from './shared-batch.ts';
import type { CreateOptions, WalRules } from './wal.ts';

/** A region is copied to the end of the log once the oldest segment that it needs is this many segments behind the newest. */
const FILES_KEPT = 5;

/** The index and term of a new region's first snapshot (TiKV's `RAFT_INIT_LOG_INDEX` and `RAFT_INIT_LOG_TERM`). */
export const FIRST_STATE = { index: 5, term: 5 } as const;

interface SharedLogOptions extends CreateOptions {
  /** The log's rules, and any region rules that replace the correct ones. */
  readonly rules?: WalRules & Partial<RegionRules>;
}

/** One region's contents in the log. */
export interface GroupLog {
  readonly hardState: HardState;
  readonly snapshot: Snapshot | undefined;
  /** The entries after the snapshot. */
  readonly entries: readonly Entry[];
  readonly replicaRecord?: ReplicaRecord | undefined;
}

const EMPTY_LOG: GroupLog = { hardState: EMPTY_HARD_STATE, snapshot: undefined, entries: [] };

interface Group extends GroupLog {
  readonly tracker: DurableTracker;
  /** The sequence number of the oldest segment that the region still needs. */
  readonly since: number;
}

type SharedLogResult = { readonly ok: true; readonly log: SharedLog } | { readonly ok: false; readonly failure: WalFailure };

export class SharedLog {
  readonly metadata: Uint8Array | undefined;
  /** The place at which a torn write was cut off when the log was opened, if there was one. */
  readonly cut: { readonly file: string; readonly offset: number } | undefined;
  private readonly disk: Disk;
  private readonly options: SharedLogOptions;
  private readonly groups = new Map<number, Group>();
  private writer: SegmentWriter;
  private sequence: number;

  private constructor(disk: Disk, options: SharedLogOptions, writer: SegmentWriter, sequence: number, cut: SharedLog['cut']) {
    this.disk = disk;
    this.options = options;
    this.metadata = options.metadata;
    this.writer = writer;
    this.sequence = sequence;
    this.cut = cut;
  }

  /** Reads all segments, or creates the log if there is none. A torn write at the end is cut off, and any other damage is a failure. */
  static open(disk: Disk, options: SharedLogOptions): SharedLogResult {
    if (isNewestMissing(disk)) return { ok: false, failure: failure('newest-segment-missing', 'the newest segment is missing') };
    if (listSegments(disk).length === 0) return { ok: true, log: SharedLog.create(disk, options) };
    const found = read(disk);
    if (!('kind' in found)) return { ok: true, log: SharedLog.resume(disk, options, found) };
    const { kind, file, offset } = found;
    const mayCutOff = (options.rules ?? RULES).mayCutOff(kind === 'torn') && file !== undefined && offset !== undefined;
    if (!mayCutOff || (disk.read(walPath(file))?.size ?? 0) <= offset) return { ok: false, failure: found };
    cutTail(disk, file, offset);
    const rest = read(disk);
    return 'kind' in rest
      ? { ok: false, failure: rest }
      : { ok: true, log: SharedLog.resume(disk, options, { ...rest, cut: { file, offset } }) };
  }

  private static create(disk: Disk, options: SharedLogOptions): SharedLog {
    const name = segmentName(0, 0);
    const writer = SegmentWriter.begin(disk, `wal.tmp/${name}`, options.segmentBytes, 0, options.metadata);
    disk.rename(writer.path, walPath(name));
    writer.path = walPath(name);
    noteNewest(disk, 0);
    disk.sync();
    return new SharedLog(disk, options, writer, 0, undefined);
  }

  private static resume(disk: Disk, options: SharedLogOptions, { reader, metadata, parts, cut }: Contents): SharedLog {
    const newest = listSegments(disk).at(-1);
    const writer = new SegmentWriter(disk, walPath(newest?.name ?? ''), reader.position, reader.crc);
    const log = new SharedLog(disk, { ...options, metadata }, writer, newest?.sequence ?? 0, cut);
    for (const { sequence, part } of parts) log.take(part, sequence);
    for (const [region, group] of log.groups) log.groups.set(region, { ...group, tracker: new DurableTracker(disk, summaryOf(group)) });
    return log;
  }

  regions(): readonly number[] {
    return [...this.groups.keys()];
  }

  of(region: number): GroupLog {
    return this.groups.get(region) ?? EMPTY_LOG;
  }

  durable(region: number): DurableSummary {
    return this.groups.get(region)?.tracker.current() ?? EMPTY_SUMMARY;
  }

  /** Appends one region's writes as a single record, so that a crash keeps all or none of them. They are durable after the next fsync. */
  save(region: number, hardState: HardState | undefined, entries: readonly Entry[], snapshot: Snapshot | undefined): void {
    if (hardState === undefined && entries.length === 0 && snapshot === undefined) return;
    this.append([{ region, hardState, entries, snapshot }]);
    if (this.writer.position >= this.options.segmentBytes) this.cutSegment();
  }

  /** Records that the region has a new replica on this node, whose replica ID is `life`. */
  addReplica(region: number, life: number): void {
    this.append([{ region, hardState: undefined, entries: [], snapshot: undefined, replicaRecord: { life, isGone: false } }]);
  }

  /** Discards the region's data, and keeps the replica ID `life` as a tombstone, by which late messages to the replica are recognized. */
  removeReplica(region: number, life: number): void {
    this.append([{ region, hardState: undefined, entries: [], snapshot: undefined, replicaRecord: { life, isGone: true } }]);
  }

  /** Saves a snapshot that the replica has taken itself. The later entries are written again with it, so that no older record is needed. */
  saveSnapshot(region: number, snapshot: Snapshot): void {
    const { hardState, entries } = this.of(region);
    const { index } = snapshot.metadata;
    const state = { ...hardState, commit: Math.max(hardState.commit, index) };
    this.save(
      region,
      state,
      entries.filter((entry) => entry.index > index),
      snapshot,
    );
  }

  /**
   * Saves a split: the region's own snapshot and the new region's first state go into one record, so that after a crash every key is in
   * exactly one of them. Any vote that the new region's replica has already cast is kept. `life` is that replica's ID.
   *
   * Returns false, and saves only the region's own snapshot, if the new region already has a snapshot, a tombstone or a later replica here.
   */
  saveSplit(region: number, snapshot: Snapshot, newRegion: number, data: Uint8Array, life?: number): boolean {
    const { hardState, entries } = this.of(region);
    const { index, confState } = snapshot.metadata;
    const state = { ...hardState, commit: Math.max(hardState.commit, index) };
    const own = { region, hardState: state, entries: entries.filter((entry) => entry.index > index), snapshot };
    const before = this.of(newRegion);
    const { life: last = 0, isGone = false } = before.replicaRecord ?? {};
    const isNew = before.snapshot === undefined && !isGone && last <= (life ?? 0);
    const rules = { ...REGION_RULES, ...this.options.rules };
    const first = rules.firstEntry(FIRST_STATE);
    const { term, vote } = rules.stateBefore(before.hardState);
    const newPart: BatchPart = {
      region: newRegion,
      hardState: { term: Math.max(term, first.term), vote: term < first.term ? 0 : vote, commit: first.index },
      entries: [],
      snapshot: { data, metadata: { confState, ...first } },
      ...(life === undefined ? {} : { replicaRecord: { life, isGone: false } }),
    };
    const parts = isNew ? [own, newPart] : [own];
    if (rules.isOneRecord(true)) this.append(parts);
    else for (const part of parts) this.append([part]);
    if (this.writer.position >= this.options.segmentBytes) this.cutSegment();
    return isNew;
  }

  /** Removes the segments that no region needs. */
  purge(): void {
    const needed = Math.min(this.sequence, ...[...this.groups.values()].map(({ since }) => since));
    for (const { name, sequence } of listSegments(this.disk)) if (sequence < needed) this.disk.remove(walPath(name));
  }

  private append(given: readonly BatchPart[]): void {
    // Every part repeats the replica record, so that the segment that first held it can be deleted.
    const parts = given.map((part) => {
      const { replicaRecord } = this.of(part.region);
      return replicaRecord === undefined || part.replicaRecord !== undefined ? part : { ...part, replicaRecord };
    });
    this.writer.appendBatch(encodeBatch(parts));
    for (const part of parts) this.take(part, this.sequence);
  }

  private take(part: BatchPart, sequence: number): void {
    const { region, hardState, snapshot, replicaRecord } = part;
    if (replicaRecord?.isGone) {
      this.groups.set(region, { ...EMPTY_LOG, replicaRecord, tracker: new DurableTracker(this.disk, EMPTY_SUMMARY), since: sequence });
      return;
    }
    const before = this.groups.get(region);
    const entries = entriesAfter(before?.entries ?? [], part);
    const tracker = before?.tracker ?? new DurableTracker(this.disk, EMPTY_SUMMARY);
    const isWhole = part.entries.length === entries.length && (snapshot !== undefined || before?.snapshot === undefined);
    const group = {
      tracker,
      hardState: hardState ?? before?.hardState ?? EMPTY_HARD_STATE,
      snapshot: snapshot ?? before?.snapshot,
      entries,
      replicaRecord: replicaRecord ?? before?.replicaRecord,
      since: before === undefined || (isWhole && hardState !== undefined) ? sequence : before.since,
    };
    this.groups.set(region, group);
    if (snapshot !== undefined) tracker.savedSnapshot(snapshot.metadata, true);
    tracker.saved(hardState, entries.at(-1));
  }

  /** Trims the current segment to its contents and begins the next one. Regions that still need a very old segment are copied into it. */
  private cutSegment(): void {
    const { path, position, crc } = this.writer;
    if (this.disk.read(path)?.size !== position) this.disk.truncate(path, position);
    this.sequence += 1;
    const name = segmentName(this.sequence, 0);
    this.writer = SegmentWriter.begin(this.disk, `wal.tmp/${name}`, this.options.segmentBytes, crc, this.metadata);
    const outdated = [...this.groups].filter(([, { since }]) => since <= this.sequence - FILES_KEPT);
    if (outdated.length > 0)
      this.append(
        outdated.map(([region, { hardState, entries, snapshot, replicaRecord }]) => ({
          region,
          hardState,
          entries,
          snapshot,
          replicaRecord,
        })),
      );
    this.disk.rename(this.writer.path, walPath(name));
    this.writer.path = walPath(name);
    noteNewest(this.disk, this.sequence);
    this.purge();
  }
}

/** Returns a region's entries after a part. A snapshot replaces all earlier entries, because those that follow it are in the same part. */
function entriesAfter(before: readonly Entry[], { snapshot, entries }: BatchPart): readonly Entry[] {
  const first = entries[0];
  if (snapshot !== undefined) return entries;
  if (first === undefined) return before;
  const kept = before.findIndex(({ index }) => index >= first.index);
  return [...(kept < 0 ? before : before.slice(0, kept)), ...entries];
}

function summaryOf({ hardState, snapshot, entries }: GroupLog): DurableSummary {
  const { term = 0, index = 0 } = snapshot?.metadata ?? {};
  const last = entries.at(-1) ?? { term, index };
  return { ...hardState, last: { term: last.term, index: last.index }, snapshot: { term, index } };
}

interface Contents {
  readonly reader: RecordReader;
  readonly metadata: Uint8Array | undefined;
  readonly parts: readonly { readonly sequence: number; readonly part: BatchPart }[];
  readonly cut: SharedLog['cut'];
}

function read(disk: Disk): Contents | WalFailure {
  const segments = listSegments(disk);
  const reader = new RecordReader(disk, segments, 'strict', BATCH_RECORD);
  const parts: { sequence: number; part: BatchPart }[] = [];
  let metadata: Uint8Array | undefined;
  for (let step = reader.next(); step !== 'end'; step = reader.next()) {
    if (step === 'failed') return reader.failure as WalFailure;
    const { type, from, to } = reader.record;
    if (type === CRC_RECORD && !reader.adoptCrc()) return reader.blame('crc-mismatch', 'crc mismatch');
    if (type === METADATA_RECORD) metadata = reader.buffer.slice(from, to);
    if (type !== BATCH_RECORD) continue;
    const batch = decodeBatch(reader.buffer, from, to);
    if (batch === undefined) return reader.blame('bad-record', 'not a batch');
    const sequence = segments.find(({ name }) => name === reader.segment)?.sequence ?? 0;
    parts.push(...batch.map((part) => ({ sequence, part })));
  }
  zeroTail(disk, reader);
  const cut = reader.tornRest ? { file: reader.segment, offset: reader.position } : undefined;
  return { reader, metadata, parts, cut };
}
