/** English: the list of scenarios. */
export const LIBRARY_EN = {
  groups: { raft: 'Raft', etcd: 'Inside etcd', more: 'More' },
  chapters: {
    elections: 'Elections',
    replication: 'Log replication',
    partitions: 'Network partitions',
    membership: 'Membership changes',
    snapshots: 'Snapshots',
    reads: 'Reads',
    library: 'etcd’s Raft library',
    transport: 'raftexample and transport',
    progress: 'Progress and flow control',
    disks: 'Disks and recovery',
    etcd: 'etcd clusters',
    regions: 'Multi-Raft',
    large: 'Large clusters',
    bugs: 'Real bugs, reproduced',
  },
};
