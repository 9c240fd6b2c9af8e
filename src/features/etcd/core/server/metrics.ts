/** The metrics of one etcd process, under etcd's names. Only what the simulation really measures is exported. */
import type { AnyFact } from '#node';
import { NONE } from '#raft';
import type { Change } from '../store/change.ts';
import { CLUSTER_VERSION, VERSION } from './config.ts';
import type { Server } from './server.ts';

/** The upper bounds of etcd's fsync histogram, in milliseconds: 1, 2, 4 … 8192. */
const FSYNC_BOUNDS = Array.from({ length: 14 }, (_, i) => 1 << i);

/** The name, the type, the help text, and the samples as pairs of a suffix to the name and a value. */
type Metric = readonly [string, 'gauge' | 'counter' | 'histogram', string, number | readonly (readonly [string, number])[]];

export class Metrics {
  readonly counts = { leaderChanges: 0, proposalsFailed: 0, puts: 0, deletes: 0, healthSuccesses: 0, healthFailures: 0 };
  /** The start of each fsync in progress, in microseconds. */
  private readonly syncing = new Map<number, number>();
  private readonly syncs = { count: 0, micros: 0, buckets: FSYNC_BOUNDS.map(() => 0) };

  observe(fact: AnyFact, time: number): void {
    if (fact.type === 'FlushStarted') this.syncing.set(fact.id, time);
    if (fact.type !== 'Flushed') return;
    const { syncs } = this;
    const micros = time - (this.syncing.get(fact.id) ?? time);
    this.syncing.delete(fact.id);
    syncs.count += 1;
    syncs.micros += micros;
    syncs.buckets = syncs.buckets.map((count, i) => count + Number(micros <= (FSYNC_BOUNDS[i] ?? 0) * 1_000));
  }

  applied(changes: readonly Change[]): void {
    const deleted = changes.filter(({ isDeletion }) => isDeletion).length;
    this.counts.puts += changes.length - deleted;
    this.counts.deletes += deleted;
  }

  /** The Prometheus text format, sorted by name. */
  text(server: Server): string {
    const metrics = [...this.ofServer(server), ...this.ofStorage(server)].sort(([a], [b]) => (a < b ? -1 : 1));
    return metrics
      .map(([name, type, help, value]) => {
        const samples = typeof value === 'number' ? [['', value] as const] : value;
        return `# HELP ${name} ${help}\n# TYPE ${name} ${type}\n${samples.map(([suffix, each]) => `${name}${suffix} ${numberText(each)}\n`).join('')}`;
      })
      .join('');
  }

  private ofServer(server: Server): readonly Metric[] {
    const { raw, replica, config, quota } = server;
    const { counts } = this;
    const label = (name: string, value: string) => [[`{${name}="${value}"}`, 1] as const];
    return [
      [
        'etcd_cluster_version',
        'gauge',
        'The cluster version, as a label.',
        label('cluster_version', CLUSTER_VERSION.replace(/\.\d+$/, '')),
      ],
      ['etcd_server_version', 'gauge', 'The server version, as a label.', label('server_version', VERSION)],
      ['etcd_server_id', 'gauge', 'The member ID, as a label.', label('server_id', config.id.toString(16))],
      ['etcd_server_has_leader', 'gauge', 'Whether or not a leader exists. 1 is existence, 0 is not.', Number(raw.lead !== NONE)],
      ['etcd_server_is_leader', 'gauge', 'Whether or not this member is a leader. 1 if is, 0 otherwise.', Number(server.isLeader)],
      ['etcd_server_is_learner', 'gauge', 'Whether or not this member is a learner. 1 if is, 0 otherwise.', Number(server.isLearner)],
      ['etcd_server_leader_changes_seen_total', 'counter', 'Leader changes that this member has seen.', counts.leaderChanges],
      ['etcd_server_proposals_committed_total', 'gauge', 'The commit index.', raw.committed],
      ['etcd_server_proposals_applied_total', 'gauge', 'The applied index.', replica.applied],
      ['etcd_server_proposals_pending', 'gauge', 'Proposals of this member that wait to be applied.', server.pendingProposals],
      ['etcd_server_proposals_failed_total', 'counter', 'Proposals that were dropped, canceled or timed out.', counts.proposalsFailed],
      ['etcd_server_health_success', 'counter', 'Successful requests for /health.', counts.healthSuccesses],
      ['etcd_server_health_failures', 'counter', 'Failed requests for /health.', counts.healthFailures],
      [
        'etcd_server_quota_backend_bytes',
        'gauge',
        'Current backend storage quota size in bytes.',
        Number.isFinite(quota) ? quota : config.quota,
      ],
    ];
  }

  private ofStorage({ file, replica: { store }, watches }: Server): readonly Metric[] {
    const { counts, syncs } = this;
    const histogram = [
      ...FSYNC_BOUNDS.map((bound, i) => [`_bucket{le="${bound / 1_000}"}`, syncs.buckets[i] ?? 0] as const),
      ['_bucket{le="+Inf"}', syncs.count] as const,
      ['_sum', syncs.micros / 1_000_000] as const,
      ['_count', syncs.count] as const,
    ];
    // etcd's index keeps a deleted key until it is compacted.
    const keys = new Set(store.changesFrom(0).map(({ kv }) => kv.key)).size;
    return [
      ['etcd_disk_wal_fsync_duration_seconds', 'histogram', 'The latency of WAL fsyncs.', histogram],
      ['etcd_mvcc_db_total_size_in_bytes', 'gauge', 'Total size of the underlying database physically allocated in bytes.', file.size],
      ['etcd_mvcc_db_total_size_in_use_in_bytes', 'gauge', 'Total size of the underlying database logically in use in bytes.', file.inUse],
      ['etcd_mvcc_put_total', 'counter', 'Keys that this member has put.', counts.puts],
      ['etcd_mvcc_delete_total', 'counter', 'Keys that this member has deleted.', counts.deletes],
      ['etcd_debugging_mvcc_keys_total', 'gauge', 'Keys in the index, including deleted keys that are not yet compacted.', keys],
      ['etcd_debugging_mvcc_current_revision', 'gauge', 'The current revision of the store.', store.revision],
      ['etcd_debugging_mvcc_compact_revision', 'gauge', 'The revision of the last compaction.', store.compacted],
      ['etcd_debugging_mvcc_watcher_total', 'gauge', 'Open watches.', watches.length],
    ];
  }
}

/** As Go's `%g` prints it: `2.147483648e+09`. */
function numberText(value: number): string {
  return Math.abs(value) < 1_000_000 ? String(value) : value.toExponential().replace(/e\+(\d)$/, 'e+0$1');
}
