/** English: the list of scenarios. */
export const LIBRARY_EN = {
  chapters: {
    elections: 'Elections',
    replication: 'Log replication',
    partitions: 'Network partitions',
    membership: 'Membership changes',
    snapshots: 'Snapshots',
    reads: 'Reads',
    disks: 'Disks',
    etcd: 'etcd clusters',
    regions: 'Multi-Raft',
    large: 'Large clusters',
    bugs: 'Real bugs, reproduced',
  },
};
