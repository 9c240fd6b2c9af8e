/** Reads a node's disk after each of its events. It parses only the new bytes, except after a crash, a restart or a fault. */
import type { AnyFact, NodeConfig } from '#node';
import { brokenRules, type EntryId } from '#raft';
import { type Disk, type FileContent, firstUnreadable, readSnapshotFile } from '#wal';
import { type DiskRecord, RecordList } from './records.ts';
import { NO_SURVIVORS, recoverSurvivors, type Survivors, survivingLog, withRecord } from './survivors.ts';

interface SnapshotFile extends EntryId {
  readonly name: string;
  readonly state: 'synced' | 'unsynced' | 'damaged' | 'skipped';
}

export type Removal = 'lost' | 'cut' | 'missing';

/** A disk at one step. Its numbers are positions in `list`, and its ranges exclude their end. */
export interface DiskReading {
  readonly list: Pick<RecordList, 'records' | 'supersededBy'>;
  /** The records on the disk. Those before `start` were in segments that have been purged. */
  readonly start: number;
  readonly end: number;
  readonly syncedEnd: number;
  /** Exceeds `syncedEnd` if fsync has lied. */
  readonly reportedEnd: number;
  readonly snapshots: readonly SnapshotFile[];
  readonly survivors: Survivors;
  /** Present from a crash, restart or fault until the next write. */
  readonly check: DiskCheck | undefined;
}

interface DiskCheck {
  /** The checksums hold up to here. */
  readonly validEnd: number;
  /** From here on, records were unsynced at the crash and survived it. */
  readonly keptStart: number;
  /** The records that used to follow the last one. */
  readonly removed: readonly { readonly record: DiskRecord; readonly cause: Removal }[];
}

export const EMPTY_READING: DiskReading = {
  list: { records: [], supersededBy: new Map() },
  start: 0,
  end: 0,
  syncedEnd: 0,
  reportedEnd: 0,
  snapshots: [],
  survivors: NO_SURVIVORS,
  check: undefined,
};

/** The facts after which old bytes may have changed, and what it means if records are gone then. */
const REMOVALS: Partial<Record<AnyFact['type'], Removal>> = {
  Crashed: 'lost',
  Stopped: 'lost',
  Recovered: 'cut',
  Damaged: 'missing',
  OldDiskRestored: 'missing',
  DiskLost: 'missing',
  DiskLoaded: 'missing',
};

export class DiskReader {
  readonly #disk: Disk;
  readonly #config: NodeConfig;
  readonly #isShared: boolean;
  #list = new RecordList();
  #reading = EMPTY_READING;
  #version = '';
  /** The lowest index of a synced snapshot record that the commit index has not reached. Recovery uses it once that happens. */
  #pendingSnapshot = Number.POSITIVE_INFINITY;

  /** `isShared`: the disk holds the log of several regions. */
  constructor(disk: Disk, config: NodeConfig, isShared: boolean) {
    this.#disk = disk;
    this.#config = config;
    this.#isShared = isShared;
  }

  /** Returns the same object until the disk changes. */
  read(facts: readonly AnyFact[]): DiskReading {
    const disk = this.#disk;
    const [cause] = facts.flatMap(({ type }) => REMOVALS[type] ?? []);
    const last = this.#list.records.at(-1);
    const version = `${disk.nextOp} ${disk.durableOps} ${disk.reportedOps}`;
    // The shell of an etcd machine can replace the data directory without reporting a fact.
    const isReplaced = last === undefined ? disk.list('wal').length > 0 : !holds(disk.read(last.path), last);
    if (facts.some(({ type }) => type === 'DiskLoaded')) this.#reading = EMPTY_READING;
    if (cause !== undefined || isReplaced) this.#reading = this.#readAll(cause ?? 'missing');
    else if (version !== this.#version) this.#reading = this.#readAppended();
    this.#version = version;
    return this.#reading;
  }

  /**
   * Parses the whole disk into a new list, and compares it with the previous reading.
   *
   * Invariants:
   * - The previous list is not changed, because the readings of earlier steps share it.
   * - Positions start again at 0, so records of the two lists are compared by path and offset.
   * - validEnd ≤ syncedEnd = reportedEnd ≤ end, and keptStart ≤ end.
   * - A newly removed record lay after the last synced one, and its bytes are gone. Records of purged segments therefore do not count.
   * - A restart that writes nothing retains what the crash before it kept and removed. A fault starts a new list of removed records.
   */
  #readAll(cause: Removal): DiskReading {
    const before = this.#reading;
    const earlier = before.list.records.slice(before.start, before.end);
    this.#list = new RecordList();
    this.#list.extend(this.#disk, firstUnreadable(this.#disk, this.#isShared), earlier);
    const { records } = this.#list;
    const end = records.length;
    const syncedEnd = this.#syncedEnd(0);
    const positionOf = (test: (record: DiskRecord) => boolean): number => (records.some(test) ? records.findIndex(test) : end);
    const keptFrom = Math.min(before.check?.keptStart ?? before.end, cause === 'lost' ? before.syncedEnd : before.end);
    const firstKept = earlier[keptFrom - before.start];
    const removed = earlier.filter((record) => isAfter(record, records[syncedEnd - 1]) && !holds(this.#disk.read(record.path), record));
    const check: DiskCheck = {
      validEnd: Math.min(
        syncedEnd,
        positionOf(({ defect }) => defect !== undefined),
      ),
      keptStart: positionOf((record) => firstKept !== undefined && !isAfter(firstKept, record)),
      removed: [
        ...removed.map((record) => ({ record, cause })),
        ...(cause === 'missing' || end > earlier.length ? [] : (before.check?.removed ?? [])),
      ],
    };
    const isNewLog = earlier.length === 0 && cause === 'cut';
    return {
      list: this.#list,
      start: 0,
      end,
      syncedEnd,
      reportedEnd: syncedEnd,
      snapshots: this.#snapshots([]),
      survivors: this.#recover(syncedEnd),
      check: isNewLog ? undefined : check,
    };
  }

  #readAppended(): DiskReading {
    const [disk, before, { records }] = [this.#disk, this.#reading, this.#list];
    this.#list.extend(disk);
    const end = records.length;
    let { start } = before;
    while (start < end && disk.read(records[start]?.path ?? '') === undefined) start += 1;
    const syncedEnd = this.#syncedEnd(before.syncedEnd);
    let survivors: Survivors | undefined = before.survivors;
    for (const { content } of records.slice(before.syncedEnd, syncedEnd)) survivors &&= withRecord(survivors, content);
    if (survivors === undefined || survivingLog(survivors, 1).state.commit >= this.#pendingSnapshot) survivors = this.#recover(syncedEnd);
    // Each record is one write.
    const unreported = disk.unsyncedOps(disk.reportedOps).filter(({ type, path }) => type === 'write' && path.startsWith('wal'));
    const reportedEnd = disk.reportedOps > disk.durableOps ? Math.max(syncedEnd, end - unreported.length) : syncedEnd;
    return {
      list: this.#list,
      start,
      end,
      syncedEnd,
      reportedEnd,
      snapshots: this.#snapshots(before.snapshots),
      survivors,
      check: end === before.end ? before.check : undefined,
    };
  }

  #syncedEnd(from: number): number {
    const { records } = this.#list;
    // Segments are purged from the oldest on, so a later durable segment proves that this one was synced.
    const newest = this.#disk.list('wal').findLast((name) => name.endsWith('.wal') && this.#disk.readDurable(`wal/${name}`) !== undefined);
    for (let position = from; ; position += 1) {
      const record = records[position];
      if (record === undefined) return position;
      const file = this.#disk.readDurable(record.path);
      if (file === undefined ? record.path > `wal/${newest ?? ''}` : !holds(file, record)) return position;
    }
  }

  #recover(syncedEnd: number): Survivors {
    const survivors = recoverSurvivors(this.#disk, this.#config, brokenRules(this.#config.brokenRules), this.#isShared);
    const { commit } = survivingLog(survivors, 1).state;
    const indexes = this.#list.records
      .slice(0, syncedEnd)
      .flatMap(({ content }) => (content?.type === 'snapshot' ? content.snapshot.index : []));
    this.#pendingSnapshot = Math.min(...indexes.filter((index) => index > commit));
    return survivors;
  }

  #snapshots(known: readonly SnapshotFile[]): readonly SnapshotFile[] {
    const disk = this.#disk;
    return disk.list('snap').flatMap((name): SnapshotFile | [] => {
      const [, term, index, skipped] = /^([\da-f]{16})-([\da-f]{16})\.snap(\.broken)?$/.exec(name) ?? [];
      if (term === undefined || index === undefined) return [];
      const file = { name, term: Number.parseInt(term, 16), index: Number.parseInt(index, 16) };
      if (skipped !== undefined) return { ...file, state: 'skipped' };
      if (known.some((each) => each.name === name && each.state === 'synced')) return { ...file, state: 'synced' };
      const cached = disk.read(`snap/${name}`);
      if (cached === undefined || typeof readSnapshotFile(disk, name) === 'string') return { ...file, state: 'damaged' };
      const isSynced = holds(disk.readDurable(`snap/${name}`), { offset: 0, bytes: cached.buffer.subarray(0, cached.used) });
      return { ...file, state: isSynced ? 'synced' : 'unsynced' };
    });
  }
}

function holds(file: FileContent | undefined, { offset, bytes }: Pick<DiskRecord, 'offset' | 'bytes'>): boolean {
  return file !== undefined && bytes.every((byte, i) => (file.buffer[offset + i] ?? 0) === byte);
}

function isAfter(record: DiskRecord, other: DiskRecord | undefined): boolean {
  return other === undefined || record.path > other.path || (record.path === other.path && record.offset > other.offset);
}
