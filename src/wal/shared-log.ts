/**
 * One log for many Raft groups: every record is a batch of what groups want saved, in the frames and the crc chain of etcd's log. Nothing is ever cut
 * out of the middle: the oldest file goes when no group needs anything in it, and a group that has been silent for long is copied to the end.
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

/** Files that may stand before a silent group is copied out of the oldest. */
const FILES_KEPT = 5;

/** A region that has split off begins as if cut off behind this entry (TiKV's RAFT_INIT_LOG_TERM and _INDEX). */
export const FIRST_STATE = { index: 5, term: 5 } as const;

interface SharedLogOptions extends CreateOptions {
  /** The log's rules, and any region rules that replace the correct ones. */
  readonly rules?: WalRules & Partial<RegionRules>;
}

/** What the log holds of one group. */
export interface GroupLog {
  readonly hardState: HardState;
  readonly snapshot: Snapshot | undefined;
  /** After the snapshot. */
  readonly entries: readonly Entry[];
  readonly replicaRecord?: ReplicaRecord | undefined;
}

const EMPTY_LOG: GroupLog = { hardState: EMPTY_HARD_STATE, snapshot: undefined, entries: [] };

interface Group extends GroupLog {
  readonly tracker: DurableTracker;
  /** The number of the oldest segment in which something of it is needed. */
  readonly since: number;
}

type SharedLogResult = { readonly ok: true; readonly log: SharedLog } | { readonly ok: false; readonly failure: WalFailure };

export class SharedLog {
  readonly metadata: Uint8Array | undefined;
  /** Where a torn tail was cut off at the start. */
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

  /** Reads all files once; makes the log where there is none. A torn tail is cut off, any other damage is a failure. */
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

  /** Appends what one group wants saved, all in one record: after a crash all of it is there or nothing. A flush makes it durable. */
  save(region: number, hardState: HardState | undefined, entries: readonly Entry[], snapshot: Snapshot | undefined): void {
    if (hardState === undefined && entries.length === 0 && snapshot === undefined) return;
    this.append([{ region, hardState, entries, snapshot }]);
    if (this.writer.position >= this.options.segmentBytes) this.cutSegment();
  }

  /** Another member of the group is here from now on. */
  addReplica(region: number, life: number): void {
    this.append([{ region, hardState: undefined, entries: [], snapshot: undefined, replicaRecord: { life, isGone: false } }]);
  }

  /** All that it had is gone, but for the number by which a late message to it is known. */
  removeReplica(region: number, life: number): void {
    this.append([{ region, hardState: undefined, entries: [], snapshot: undefined, replicaRecord: { life, isGone: true } }]);
  }

  /** A snapshot of the group's own log: with all that still follows it, so that nothing older is needed. */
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
   * A border moves: the group's own snapshot, and the first state of the region that has split off, in one record. After a crash no key is on both sides
   * or on neither. What the new one has voted before stays. `life`: of its member here. False: that one has got its state in another way already, or has left.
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
    const born: BatchPart = {
      region: newRegion,
      hardState: { term: Math.max(term, first.term), vote: term < first.term ? 0 : vote, commit: first.index },
      entries: [],
      snapshot: { data, metadata: { confState, ...first } },
      ...(life === undefined ? {} : { replicaRecord: { life, isGone: false } }),
    };
    const parts = isNew ? [own, born] : [own];
    if (rules.isOneRecord(true)) this.append(parts);
    else for (const part of parts) this.append([part]);
    if (this.writer.position >= this.options.segmentBytes) this.cutSegment();
    return isNew;
  }

  /** Removes the files that no group needs. */
  purge(): void {
    const needed = Math.min(this.sequence, ...[...this.groups.values()].map(({ since }) => since));
    for (const { name, sequence } of listSegments(this.disk)) if (sequence < needed) this.disk.remove(walPath(name));
  }

  private append(given: readonly BatchPart[]): void {
    // So that no older record is needed to know it.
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

  /** The file ends at its content, and the next one begins; whoever still needs the oldest of too many is copied. */
  private cutSegment(): void {
    const { path, position, crc } = this.writer;
    if (this.disk.read(path)?.size !== position) this.disk.truncate(path, position);
    this.sequence += 1;
    const name = segmentName(this.sequence, 0);
    this.writer = SegmentWriter.begin(this.disk, `wal.tmp/${name}`, this.options.segmentBytes, crc, this.metadata);
    const silent = [...this.groups].filter(([, { since }]) => since <= this.sequence - FILES_KEPT);
    if (silent.length > 0)
      this.append(
        silent.map(([region, { hardState, entries, snapshot, replicaRecord }]) => ({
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

/** A snapshot takes the place of everything before it: what follows it comes in the same record. */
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
