/** Chinese: one sentence for each difference between etcd's Raft and the paper. */
import type { Words } from '../catalogue.ts';
import type { DIFFERENCES_EN } from '../en/differences.ts';

export const DIFFERENCES_ZH: Words<typeof DIFFERENCES_EN> = {
  title: 'etcd 与论文',
  noOp: '在 etcd 中，新领导者立即追加一个空操作条目；在论文中，图 2 只追加客户端命令，空操作条目到第 8 节才引入。',
  configuration: '在 etcd 中，节点应用配置条目之后才使用新配置；在论文中，该条目一写入日志，新配置就生效。',
  rejectionHint: (from, to) => `在 etcd 中，跟随者的提示使 nextIndex 从 ${from} 直接回退到 ${to}；在论文中，图 2 每被拒绝一次只将它减 1。`,
  pipelining: '在 etcd 中，AppendEntries 以流水线方式发送，先于前一条到达的会被拒绝；在论文中，它会重发尚未确认的条目，因而被接受。',
  savedCommit: (commit) => `在 etcd 中，提交索引会落盘，因此该节点重启后提交索引为 ${commit}；在论文中，它是易失状态，重启后为 0。`,
  heartbeat:
    '在 etcd 中，心跳不做一致性检查，即使该日志缺少条目也会成功；在论文中，心跳是带有 prevLogIndex 和 prevLogTerm 的 AppendEntries。',
  commitNotice: '在 etcd 中，领导者立即发送新的提交索引；在论文中，跟随者从下一次 AppendEntries 或心跳得知它。',
  staleRequest: '在 etcd 中，这个来自旧任期的请求得不到响应；在论文中，响应会带上当前任期，发送方随即转为跟随者。',
  knownLeader: '在 etcd 中，已知本任期领导者的节点会拒绝投票；在论文中，它在本任期尚未投票，因此会同意投票。',
  voteLost: '在 etcd 中，候选人被多数派拒绝后立即转为跟随者；在论文中，它保持候选人身份，直到选举超时或收到领导者的消息。',
  timerReset: '在 etcd 中，任何更高的任期都会重置选举计时器；在论文中，只有投出选票或收到当前领导者的 AppendEntries 才会重置。',
};
