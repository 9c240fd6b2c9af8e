/** The writes of one etcd cluster. For a cluster that was recovered from another, also the acknowledged writes that it lacks. */
import type { Entry, EntryId, Index } from '#raft';
import { entryAt, type Frame, type FrameNumber, type NodeView } from '#sim';
import { type Change, Replica } from '../core/index.ts';

/** The changes of one revision. */
export interface Write {
  /** Undefined if it came from a backup, and not from this cluster's log. */
  readonly entry: EntryId | undefined;
  readonly changes: readonly Change[];
}

type Recovered = Extract<Frame['facts'][number], { readonly type: 'ClusterRecovered' }>;

export interface Recovery extends Pick<Recovered, 'by' | 'revision'> {
  /** Writes of the old cluster that a client was told had succeeded, and that the new cluster does not have. */
  readonly lost: readonly Write[];
}

const revisionOf = ({ changes }: Write): number => changes[0]?.main ?? 0;

export class ClusterHistory {
  /** A new list whenever `publish` finds new writes. */
  writes: readonly Write[] = [];
  /** The log as far as it was committed. */
  readonly committed: Entry[] = [];
  /** Leases are not read from it, so their shortest TTL does not matter. */
  private readonly replica = new Replica({ shortestTtl: 1 });
  private readonly gathered: Write[] = [];
  private readonly revisions = new Map<Index, number>();
  /** The frame in which each revision was acknowledged. */
  private readonly acknowledged = new Map<number, FrameNumber>();
  private firstState: Uint8Array | undefined;
  private origin:
    | (Pick<Recovered, 'by' | 'revision'> & { readonly old: ClusterHistory | undefined; has(write: Write): boolean })
    | undefined;

  /** Whether `recover` was given this state. */
  startsFrom({ state }: Recovered): boolean {
    return state.length === this.firstState?.length && this.firstState.every((byte, i) => byte === state[i]);
  }

  /** Starts from the state of a backup, or of one member of the cluster `old`. */
  recover({ by, revision, state }: Recovered, old: ClusterHistory | undefined, frame: FrameNumber): void {
    const { store } = this.replica;
    this.replica.restore(state);
    this.firstState = state;
    const kept = new Map<number, Change[]>();
    for (const change of store.changesFrom(0)) kept.set(change.main, [...(kept.get(change.main) ?? []), change]);
    for (const changes of kept.values()) this.gathered.push({ entry: undefined, changes });
    const { compacted } = store;
    // A backup of another history may have other writes at the same revisions.
    const has = (write: Write) => {
      const [at, first] = [revisionOf(write), write.changes[0]?.kv];
      const same = kept.get(at)?.[0]?.kv;
      return at <= revision && (at <= compacted || (same?.key === first?.key && same?.value === first?.value));
    };
    this.origin = { by, revision, old, has };
    for (const write of old?.acknowledgedBy(frame) ?? []) if (has(write)) this.acknowledged.set(revisionOf(write), frame);
  }

  /** `node` is a member of this cluster, and `frame` one of its events. */
  follow({ commit, log, server }: NodeView, { number, calls }: Frame): void {
    const { replica } = this;
    // After a disk from outside, the run begins in the middle of a log whose first entries are nowhere.
    for (let index = Math.max(replica.applied, log.snapshot.index) + 1; index <= commit; index += 1) {
      const entry = entryAt(log, index);
      if (entry === undefined) break;
      this.committed.push(entry);
      const changes = replica.apply(entry.type === 'EntryNormal' ? entry.data : undefined, index)?.changes ?? [];
      if (changes.length === 0) continue;
      this.gathered.push({ entry, changes });
      this.revisions.set(index, replica.store.revision);
    }
    for (const revision of server?.acknowledged ?? []) this.acknowledge(revision, number);
    // Writes by buttons are answered by the node, not by its etcd server.
    for (const { op, result, endedAt } of calls) {
      if (op.type !== 'get' && result?.ok && endedAt === server?.toldAt) this.acknowledge(this.revisions.get(result.index), number);
    }
  }

  hasWrites(): boolean {
    return this.gathered.length > 0;
  }

  publish(): void {
    if (this.writes.length !== this.gathered.length) this.writes = [...this.gathered];
  }

  /** Undefined for a cluster that was bootstrapped empty. The old cluster may still run, so the lost writes depend on the frame. */
  recoveryAt(frame: FrameNumber): Recovery | undefined {
    if (this.origin === undefined) return undefined;
    const { by, revision, old, has } = this.origin;
    return { by, revision, lost: old?.acknowledgedBy(frame).filter((write) => !has(write)) ?? [] };
  }

  private acknowledge(revision: number | undefined, frame: FrameNumber): void {
    if (revision !== undefined && !this.acknowledged.has(revision)) this.acknowledged.set(revision, frame);
  }

  private acknowledgedBy(frame: FrameNumber): readonly Write[] {
    return this.gathered.filter((write) => (this.acknowledged.get(revisionOf(write)) ?? Number.POSITIVE_INFINITY) <= frame);
  }
}
