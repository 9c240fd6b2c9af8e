/** Chinese: the list of scenarios. */
import type { Words } from '../catalogue.ts';
import type { LIBRARY_EN } from '../en/library.ts';

export const LIBRARY_ZH: Words<typeof LIBRARY_EN> = {
  groups: { raft: 'Raft 算法', etcd: '深入 etcd', more: '更多' },
  chapters: {
    elections: '选举',
    replication: '日志复制',
    partitions: '网络分区',
    membership: '成员变更',
    snapshots: '快照',
    reads: '读操作',
    library: 'etcd 的 Raft 库',
    transport: 'raftexample 与传输层',
    progress: '复制进度与流量控制',
    disks: '磁盘与恢复',
    etcd: 'etcd 集群',
    regions: '多 Raft 组（Multi-Raft）',
    large: '大规模集群',
    bugs: '真实缺陷复现',
  },
};
