/** Upstream reports of the real bugs that the broken rules reproduce. */
import type { BreakId } from '#raft';

interface BugReport {
  /** GitHub's short form: `owner/repository#issue` or `owner/repository@commit`. */
  readonly label: string;
  readonly url: string;
}

const REPORTS: { readonly [Id in BreakId]?: readonly string[] } = {
  M01: ['logcabin/logcabin#44'],
  M02: ['canonical/raft#386'],
  M06: ['microsoft/CCF#5891'],
  M07: ['etcd-io/raft@76f1249'],
  M09: ['microsoft/CCF#5991'],
  M10: ['microsoft/CCF#6001'],
  M13: ['etcd-io/etcd#14143', 'tikv/tikv#994'],
  M14: ['robustmq/robustmq#2039'],
  M15: ['etcd-io/etcd#14370'],
  M18: ['etcd-io/etcd#11284', 'etcd-io/etcd#5004'],
  M20: ['etcd-io/raft@e515a67', 'camunda/camunda#60086'],
  M21: ['canonical/raft#250'],
  M22: ['etcd-io/etcd#7331'],
  M23: ['tikv/tikv#964', 'vesoft-inc/nebula#2723'],
  M25: ['etcd-io/etcd#20418', 'dgraph-io/dgraph#2469'],
  M26: ['hashicorp/raft#697', 'hashicorp/raft#85'],
  M27: ['etcd-io/etcd#13766'],
  M28: ['etcd-io/raft@8ecce32'],
  M31: ['etcd-io/etcd#12136'],
  M33: ['etcd-io/raft@abb533c', 'scylladb/scylladb#10618'],
  M34: ['etcd-io/raft@d4471b2'],
  M36: ['hashicorp/raft#581'],
  M37: ['etcd-io/etcd#10219'],
  M39: ['eBay/NuRaft#185'],
  M40: ['hashicorp/raft#85'],
  M44: ['etcd-io/raft@e419ba5'],
  M47: ['tikv/tikv#8381'],
  M53: ['tikv/tikv#10533'],
};

/** Returns the issues and commits for a broken rule; empty when none is known. */
export function bugReports(id: BreakId): readonly BugReport[] {
  return (REPORTS[id] ?? []).map((label) => ({
    label,
    url: `https://github.com/${label.replace('#', '/issues/').replace('@', '/commit/')}`,
  }));
}
