/**
 * Watches of one member. A stream carries many. Those that are up to date get each txn as it is applied; those that
 * start in the past, or before a compaction, are served from the store in `catchUp`, every 100 ms.
 */
import type { Revision, Span } from '../api/requests.ts';
import type { KeyValue } from '../api/responses.ts';
import type { Change } from '../store/change.ts';
import { isWithin } from '../store/span.ts';
import type { Store } from '../store/store.ts';
import { DEFAULTS } from './config.ts';

export interface WatchRequest extends Span {
  /** 0: from the next revision on. */
  readonly startRevision: Revision;
  /** 0: the next free one. */
  readonly watchId: number;
  readonly prevKv: boolean;
  readonly noPut: boolean;
  readonly noDelete: boolean;
  /** Long answers come in pieces. */
  readonly fragment: boolean;
  readonly progressNotify: boolean;
}

export interface WatchEvent {
  readonly type: 'PUT' | 'DELETE';
  readonly kv: KeyValue;
  readonly prevKv: KeyValue | undefined;
}

export interface WatchResponse {
  /** -1: about no watch, or about all of the stream. */
  readonly watchId: number;
  /** In the header. */
  readonly revision: Revision;
  readonly created: boolean;
  readonly canceled: boolean;
  readonly fragment: boolean;
  /** The watch has ended because its start was compacted: where it may start. 0: not so. */
  readonly compactRevision: Revision;
  readonly cancelReason: string;
  readonly events: readonly WatchEvent[];
}

export interface WatchPlace extends Span {
  /** The first revision that it has not seen. */
  readonly next: Revision;
  readonly start: Revision;
  /** The revision of its latest event; 0 if it has had none. */
  readonly sent: Revision;
}

interface Watch {
  readonly request: WatchRequest;
  readonly id: number;
  /** The first revision that it has not seen. */
  next: Revision;
  readonly start: Revision;
  sent: Revision;
  isSynced: boolean;
  /** Cancelled by a compaction, and not yet by the client: it keeps its id. */
  isLost: boolean;
  /** When it was last sent something, in milliseconds. */
  heardAt: number;
}

/** Revisions that one answer to a watch from the past can have. */
const MOST_REVISIONS = 1_000;
/** Watches served in one round. */
const MOST_WATCHES = 512;

const NOTHING: Omit<WatchResponse, 'watchId' | 'revision'> = {
  created: false,
  canceled: false,
  fragment: false,
  compactRevision: 0,
  cancelReason: '',
  events: [],
};

export class WatchStream {
  private readonly store: Store;
  private readonly send: (response: WatchResponse) => void;
  private readonly mostBytes: number;
  private readonly progressInterval: number;
  private readonly watches = new Map<number, Watch>();
  private nextId = 0;
  private now: number;

  /**
   * `mostBytes`: from there on an answer is cut, where the watch wants that. `progressInterval`: milliseconds of silence after which one that
   * wants it is told how far things are.
   */
  constructor(
    store: Store,
    mostBytes: number,
    now: number,
    send: (response: WatchResponse) => void,
    progressInterval: number = DEFAULTS.progressInterval,
  ) {
    this.store = store;
    this.now = now;
    this.mostBytes = mostBytes;
    this.progressInterval = progressInterval;
    this.send = send;
  }

  /** What is watched, and how far each watch is. */
  get places(): readonly WatchPlace[] {
    return [...this.watches.values()].map(({ request, next, start, sent }) => ({
      key: request.key,
      rangeEnd: request.rangeEnd,
      next,
      start,
      sent,
    }));
  }

  create(request: WatchRequest): void {
    const { revision } = this.store;
    const refused = this.refuse(request);
    if (refused !== undefined) {
      this.send({ ...NOTHING, watchId: -1, revision, created: true, canceled: true, cancelReason: refused });
      return;
    }
    const id = request.watchId === 0 ? this.freeId() : request.watchId;
    const { startRevision } = request;
    const isSynced = startRevision === 0 || startRevision > revision;
    const next = isSynced ? Math.max(startRevision, revision + 1) : startRevision;
    this.watches.set(id, { request, id, next, start: next, sent: 0, isSynced, isLost: false, heardAt: this.now });
    this.send({ ...NOTHING, watchId: id, revision, created: true });
  }

  private refuse({ key, rangeEnd, startRevision, watchId }: WatchRequest): string | undefined {
    if (startRevision < 0) return 'etcdserver: mvcc: required revision has been compacted';
    if (rangeEnd !== '' && rangeEnd !== '\0' && rangeEnd <= key) return 'mvcc: watcher range is empty';
    return watchId !== 0 && this.watches.has(watchId) ? 'mvcc: duplicate watch ID provided on the WatchStream' : undefined;
  }

  private freeId(): number {
    while (this.watches.has(this.nextId)) this.nextId += 1;
    return this.nextId++;
  }

  cancel(id: number): void {
    if (this.watches.delete(id)) this.send({ ...NOTHING, watchId: id, revision: this.store.revision, canceled: true });
  }

  /** A txn has been applied. */
  notify(changes: readonly Change[]): void {
    const revision = changes[0]?.main ?? 0;
    for (const watch of this.watches.values()) {
      if (!watch.isSynced || watch.isLost || revision < watch.next) continue;
      watch.next = revision + 1;
      this.tell(watch, changes, revision);
    }
  }

  /** Serves what starts in the past, and tells of progress where nothing else was to be told. Every 100 ms. */
  catchUp(now: number): void {
    this.now = now;
    const watches = [...this.watches.values()].filter(({ isLost }) => !isLost);
    for (const watch of watches.filter(({ isSynced }) => !isSynced).slice(0, MOST_WATCHES)) this.serve(watch);
    for (const watch of watches) {
      if (!watch.isSynced || !watch.request.progressNotify || now - watch.heardAt < this.progressInterval) continue;
      watch.heardAt = now;
      this.send({ ...NOTHING, watchId: watch.id, revision: this.store.revision });
    }
  }

  /** The store was replaced by a snapshot: what it holds beyond what a watch has seen is served as from the past. */
  fallBehind(): void {
    for (const watch of this.watches.values()) watch.isSynced &&= watch.next > this.store.revision;
  }

  private serve(watch: Watch): void {
    const { compacted, revision } = this.store;
    if (watch.next < compacted) {
      watch.isLost = true;
      this.send({ ...NOTHING, watchId: watch.id, revision: 0, canceled: true, compactRevision: compacted });
      return;
    }
    const changes = this.store.changesFrom(watch.next).filter(({ kv }) => isWithin(spanOf(watch.request), kv.key));
    const revisions = [...new Set(changes.map(({ main }) => main))];
    const rest = revisions[MOST_REVISIONS];
    watch.next = rest ?? revision + 1;
    watch.isSynced = rest === undefined;
    this.tell(watch, rest === undefined ? changes : changes.filter(({ main }) => main < rest), revision);
  }

  /** Whether all watches are up to date and have reached their start: only then progress is told. */
  progress(): boolean {
    const { revision } = this.store;
    const all = [...this.watches.values()];
    if (all.length === 0 || all.some(({ isSynced, isLost, request }) => !isSynced || isLost || request.startRevision > revision))
      return false;
    this.send({ ...NOTHING, watchId: -1, revision });
    return true;
  }

  private tell(watch: Watch, changes: readonly Change[], revision: Revision): void {
    const { id, request } = watch;
    const { noPut, noDelete, prevKv } = request;
    const span = spanOf(request);
    const events = changes
      .filter(({ kv, isDeletion }) => !(isDeletion ? noDelete : noPut) && isWithin(span, kv.key))
      .map((change) => this.eventOf(change, prevKv));
    if (events.length === 0) return;
    watch.heardAt = this.now;
    watch.sent = events.at(-1)?.kv.modRevision ?? revision;
    const pieces = request.fragment ? inPieces(events, this.mostBytes) : [events];
    for (const [i, piece] of pieces.entries()) {
      this.send({ ...NOTHING, watchId: id, revision, fragment: i < pieces.length - 1, events: piece });
    }
  }

  private eventOf({ kv, isDeletion }: Change, withPrevious: boolean): WatchEvent {
    const before = kv.modRevision - 1;
    const isCreated = !isDeletion && kv.createRevision === kv.modRevision;
    const isKnown = withPrevious && !isCreated && before >= this.store.compacted;
    return { type: isDeletion ? 'DELETE' : 'PUT', kv, prevKv: isKnown ? this.store.get(kv.key, before) : undefined };
  }
}

/** In a watch no key means the first of all. */
function spanOf({ key, rangeEnd }: Span): Span {
  return { key: key === '' ? '\0' : key, rangeEnd };
}

/** Cut between events, each piece as long as fits. */
function inPieces(events: readonly WatchEvent[], mostBytes: number): readonly (readonly WatchEvent[])[] {
  const pieces: WatchEvent[][] = [[]];
  let size = 0;
  for (const event of events) {
    const more = sizeOf(event.kv) + (event.prevKv === undefined ? 0 : sizeOf(event.prevKv));
    if (size > 0 && size + more >= mostBytes) {
      pieces.push([]);
      size = 0;
    }
    pieces.at(-1)?.push(event);
    size += more;
  }
  return pieces;
}

/** Beside key and value: about what the numbers take. */
const EVENT_OVERHEAD = 32;

function sizeOf({ key, value }: KeyValue): number {
  return key.length + value.length + EVENT_OVERHEAD;
}
