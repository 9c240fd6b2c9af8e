/** Names the options of a new cluster that differ from the defaults. The dialog takes them from the open run, and folds them away. */
import type { ClusterSetup } from '#sim';
import type { Catalogue } from '#view/text';

type Words = Catalogue['newCluster'];

/** Returns each option's label with its value, in the unit of its field. */
function fieldsOf(words: Words, cluster: ClusterSetup): readonly (readonly [label: string, value: boolean | number | string])[] {
  const millis = (ticks: number): number => (ticks * cluster.tick) / 1_000;
  return [
    [words.learners, cluster.learners],
    [words.electionTimeout, millis(cluster.electionTick)],
    [words.heartbeat, millis(cluster.heartbeatTick)],
    [words.latency, cluster.latency / 1_000],
    [words.preVote, cluster.preVote],
    [words.leaderStickiness, cluster.leaderStickiness === true],
    [words.checkQuorum, cluster.checkQuorum],
    [words.leaseReads, cluster.leaseReads],
    [words.asyncStorageWrites, cluster.asyncStorageWrites],
    [words.snapshotEvery, cluster.snapshotEvery],
    [words.catchUpEntries, cluster.catchUpEntries],
    [words.maxInflightMsgs, cluster.maxInflightMsgs],
    [words.quota, cluster.quotaBytes / 1_024],
    [words.retention, cluster.compactionRetention / 1_000_000],
    [words.revisions, cluster.compactionRevisions],
    [words.manualStart, cluster.manualStart],
    [words.segmentBytes, words.bytes(cluster.segmentBytes)],
    [words.clientRetries, cluster.clientRetries],
    [words.paperMembership, cluster.membership === 'paper'],
    [words.hibernate, cluster.hibernate],
    [words.placement, cluster.placement],
    [words.zones, Math.max(1, ...cluster.zones)],
  ];
}

export function changedOptions(words: Words, cluster: ClusterSetup, defaults: ClusterSetup): readonly string[] {
  const usual = fieldsOf(words, defaults);
  const changed = fieldsOf(words, cluster)
    .filter(([, value], position) => value !== usual[position]?.[1])
    .map(([label, value]) => (value === true ? label : value === false ? words.switchedOff(label) : words.setTo(label, `${value}`)));
  // This option has no field, and only the button for etcd's defaults sets it.
  return cluster.maxSizePerMsg === defaults.maxSizePerMsg ? changed : [...changed, words.etcdLimits];
}
