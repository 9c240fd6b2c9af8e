/** The health pages and the metrics, requested with curl. */
import { expect, test } from 'vitest';
import { startedLab, type TestLab } from '../conformance/lab.testkit.ts';

const page = (lab: TestLab, node: number, path: string) => lab.ok(node, `curl -s -w '%{http_code}' 'localhost:2379${path}'`);

function metric(lab: TestLab, node: number, name: string): number {
  const line = page(lab, node, '/metrics')
    .split('\n')
    .find((each) => each.startsWith(`${name} `));
  return Number(line?.slice(name.length) ?? expect.unreachable(name));
}

test('a member that hears the leader but is not heard is alive, and neither healthy nor ready', () => {
  const lab = startedLab();
  lab.act({ type: 'cut', from: 2, to: 1, both: false });
  expect(page(lab, 2, '/health')).toBe('{"health":"false","reason":"RANGE ERROR:etcdserver: request timed out"}\n503');
  expect(page(lab, 2, '/livez')).toBe('ok\n200');
  expect(page(lab, 2, '/readyz/linearizable_read')).toBe('[-]linearizable_read failed: etcdserver: request timed out\n\n503');
  expect(page(lab, 2, '/readyz?exclude=linearizable_read&verbose')).toBe(
    '[+]data_corruption ok\n[+]serializable_read ok\n[+]non_learner ok\nok\n200',
  );
});

test('without a leader, only the serializable health check passes', () => {
  const lab = startedLab();
  lab.crash(2, 3);
  lab.elapse(3_000);
  expect(page(lab, 1, '/health')).toBe('{"health":"false","reason":"RAFT NO LEADER"}\n503');
  expect(page(lab, 1, '/health?serializable=true')).toBe('{"health":"true","reason":""}200');
  expect([metric(lab, 1, 'etcd_server_health_success'), metric(lab, 1, 'etcd_server_health_failures')]).toEqual([1, 1]);
});

test('each readiness check tests what its name says', () => {
  const lab = startedLab({ learners: 1 });
  expect(page(lab, 4, '/readyz').match(/\[-\]\w+/g)).toEqual(['[-]non_learner']);
  expect(page(lab, 4, '/health')).toContain('"true"');
  expect(lab.ok(4, 'curl -s n4:2380/members')).toContain('"name":"n1"');
  const raise = (alarm: string) => lab.ok(1, `curl -s localhost:2379/v3/maintenance/alarm -d '{"action":"ACTIVATE","alarm":"${alarm}"}'`);
  raise('NOSPACE');
  expect(page(lab, 1, '/readyz')).toBe('ok\n200');
  raise('CORRUPT');
  expect(page(lab, 1, '/readyz').match(/\[-\]\w+/g)).toEqual(['[-]data_corruption']);
  expect(page(lab, 1, '/health?exclude=NOSPACE')).toContain('ALARM CORRUPT');
  expect(page(lab, 1, '/livez/linearizable_read')).toMatch(/404$/);
});

test('the metrics follow elections, proposals, fsyncs and keys', () => {
  const lab = startedLab({ flushLatency: 3_000, flushJitter: 0 });
  const read = (names: readonly string[]) => names.map((name) => metric(lab, 2, name));
  const names = ['etcd_server_proposals_committed_total', 'etcd_disk_wal_fsync_duration_seconds_count', 'etcd_debugging_mvcc_keys_total'];
  const before = read(names);
  lab.ok(2, 'etcdctl put a 1; etcdctl put b 1; etcdctl put b 2');
  expect(read(names).map((value, i) => value - (before[i] ?? 0))).toEqual([3, 3, 2]);
  const fsyncs = ['bucket{le="0.002"}', 'bucket{le="0.004"}', 'count'].map((suffix) => `etcd_disk_wal_fsync_duration_seconds_${suffix}`);
  const [fast, all, count] = read(fsyncs);
  expect([fast, all]).toEqual([0, count]);
  lab.ok(1, `etcdctl move-leader ${lab.idOf(2)}`);
  expect(read(['etcd_server_leader_changes_seen_total', 'etcd_server_is_leader'])).toEqual([2, 1]);
  lab.crash(1, 3);
  const put = lab.begin(2, 'etcdctl put c 1');
  const proposals = ['etcd_server_proposals_pending', 'etcd_server_proposals_failed_total'];
  lab.elapse(200);
  expect(read(proposals)).toEqual([1, 0]);
  lab.until(() => put.exit !== undefined);
  expect(read([...proposals, 'etcd_server_has_leader'])).toEqual([0, 1, 0]);
  expect(page(lab, 2, '/metrics')).toContain('etcd_server_quota_backend_bytes 2.147483648e+09\n');
});
