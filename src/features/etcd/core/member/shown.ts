/** What a member tells of itself beside its keys: for the picture of its store. */
import type { RefusedChange, ServerView } from '#node';
import { textOfBytes } from '../bytes.ts';
import { refusedChanges } from '../server/member-calls.ts';
import type { Server } from '../server/server.ts';

/** Leases and watches that are told, and keys of a lease: more than anybody can look at. */
const MOST = 50;
/** The database file changes every 100 ms. */
const ROUND = 100;

/** The settings that a process keeps for as long as it runs. */
type Flags = Pick<ServerView, 'electionTick' | 'allowedPeers'>;

export class Shown {
  private readonly server: Server;
  private readonly flags: Flags;
  private told: ServerView | undefined;
  /** All that it was made of. */
  private parts: readonly unknown[] = [];
  private stirred = -1;
  private round = -1;
  private wasLeader = false;
  private isReachable = true;
  private isStopping = false;
  private refusedChanges: readonly RefusedChange[] = [];

  constructor(server: Server, flags: Flags) {
    this.server = server;
    this.flags = flags;
  }

  /** The same object until something but the time has changed. `stirred`: differs when something has happened. */
  at(clock: number, stirred: number, isReachable: boolean, isStopping: boolean): ServerView {
    const { isLeader } = this.server;
    const round = Math.floor(clock / ROUND);
    if (this.server.acknowledged.length > 0 || isReachable !== this.isReachable || isStopping !== this.isStopping) this.told = undefined;
    // These depend on the connections and on the learners' progress, which change without any activity of the server.
    const refused = isLeader ? refusedChanges(this.server) : [];
    if (!areSameRefusals(refused, this.refusedChanges)) [this.told, this.refusedChanges] = [undefined, refused];
    this.isReachable = isReachable;
    this.isStopping = isStopping;
    if (this.told !== undefined && stirred === this.stirred && round === this.round && isLeader === this.wasLeader) return this.told;
    [this.stirred, this.round, this.wasLeader] = [stirred, round, isLeader];
    const parts = this.look();
    if (this.told === undefined || parts.length !== this.parts.length || parts.some((part, i) => part !== this.parts[i]))
      this.told = this.make(clock);
    this.parts = parts;
    return this.told;
  }

  /** Cheaper than to make a view that nobody needs. */
  private look(): readonly unknown[] {
    const { file, lessor, quota, replica, watches } = this.server;
    const parts: unknown[] = [replica.store.revision, replica.store.compacted, file.size, file.inUse, quota];
    for (const { alarm } of replica.alarms.get()) parts.push(alarm);
    for (const { id, ttl, keys } of replica.leases.first(MOST)) {
      parts.push(id, ttl, Number(lessor.isRevoking(id)), lessor.endOf(id));
      for (const key of first(keys)) parts.push(key);
    }
    for (const { key, rangeEnd, next } of first(watches)) parts.push(key, rangeEnd, next);
    return parts;
  }

  private make(clock: number): ServerView {
    const { file, lessor, quota, replica, watches } = this.server;
    return {
      revision: replica.store.revision,
      compacted: replica.store.compacted,
      database: { size: file.size, inUse: file.inUse, quota: Number.isFinite(quota) ? quota : 0 },
      alarms: replica.alarms.get().map(({ alarm }) => alarm),
      leases: replica.leases.first(MOST).map(({ id, ttl, keys }) => ({
        id: id.toString(16).padStart(16, '0'),
        ttl,
        end: lessor.endOf(id),
        isExpired: lessor.isRevoking(id),
        keys: first(keys).map(textOfBytes),
      })),
      watches: first(watches).map(({ key, rangeEnd, ...revisions }) => ({
        key: textOfBytes(key),
        rangeEnd: textOfBytes(rangeEnd),
        ...revisions,
      })),
      clock,
      ...this.flags,
      acknowledged: this.server.acknowledged.splice(0),
      ...(!this.isReachable && { isUnreachable: true }),
      ...(this.isStopping && { isStopping: true }),
      ...(this.refusedChanges.length > 0 && { refusedChanges: this.refusedChanges }),
    };
  }
}

function areSameRefusals(a: readonly RefusedChange[], b: readonly RefusedChange[]): boolean {
  return (
    a.length === b.length && a.every(({ type, node, reason }, i) => type === b[i]?.type && node === b[i].node && reason === b[i].reason)
  );
}

function first<T>(all: Iterable<T>): readonly T[] {
  return [...all].slice(0, MOST);
}
