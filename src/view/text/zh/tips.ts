/** Chinese: what a mark of the picture means, in one sentence, for whoever points at it. */
import type { Words } from '../catalogue.ts';
import type { TIPS_EN } from '../en/tips.ts';

export const TIPS_ZH: Words<typeof TIPS_EN> = {
  status: {
    held: '消息被拦截，等待放行。',
    waiting: '消息在排队，等待节点恢复运行。',
    lost: '消息已丢失，不会送达。',
  },
  role: {
    follower: '存储领导者的条目，并参与投票。',
    candidate: '已发起选举，正在请求投票。',
    'pre-candidate': '在递增任期之前，先确认自己能否当选。',
    leader: '处理客户端请求，并复制日志。',
    learner: '接收日志，但没有投票权。',
    off: '尚未启动。',
    down: '只保留已持久化的状态，可据此重启。',
    stopped: '因无法安全地继续运行而自行停止。',
  },
  stale: (term, newer) => `任期 ${term} 的过期领导者：它尚未发现任期 ${newer}，无法提交新条目。`,
  paused: '它已暂停，发给它的消息在排队。',
  term: '每次选举都开始一个新任期；一个任期最多有一个领导者。',
  timer: {
    title: '选举超时',
    left: (left, whole, node) => `剩余 ${left} ms，共 ${whole} ms。超时后节点 ${node} 将发起选举。`,
    none: '它没有投票权，因此从不发起选举。',
    heartbeat: '心跳计时器',
    heartbeatLeft: (millis) => `领导者在 ${millis} ms 后发送下一次心跳。`,
    quorum: '多数派检查',
    quorumMeans: '计时结束时，如果没有收到多数派的响应，领导者就退位。实心圆点表示上次检查后有响应的投票者。',
  },
  majority: {
    title: '多数派',
    votes: '每个圆点表示一个投票者：实心表示本节点已计入其选票，划掉表示拒绝，虚线表示自己的一票正在等待落盘。',
    copies: '每个圆点表示一个投票者：实心表示领导者已得知它存储了该条目，虚线表示领导者自己的副本正在等待落盘。',
  },
  log: {
    title: '日志',
    strip: '最后几个条目，颜色表示任期，虚线为仅在内存中，浅色为已落盘，深色为本节点已知其提交。',
  },
  votedFor: (vote, term) => `它在任期 ${term} 投票给节点 ${vote}。`,
  flag: {
    stable: 'S：已落盘',
    commit: 'C：已提交',
    applied: 'A：已应用',
    stableMeans: (node, index) => `节点 ${node} 已持久化截至 ${index} 的所有条目。`,
    commitMeans: (node, index) => `节点 ${node} 已知截至 ${index} 的所有条目均已提交。`,
    appliedMeans: (node, index) => `节点 ${node} 已将截至 ${index} 的所有条目应用到状态机。`,
  },
  entry: {
    unstable: '条目只在节点的内存中，现在宕机可能会丢失。',
    stable: '条目已在该节点上持久化，宕机后不会丢失。',
    committed: '条目已提交：之后的每个领导者都会持有它。',
    applied: '命令已应用到状态机。',
  },
  sentence: (what) => (what.endsWith('。') ? what : `${what}。`),
  nodes: (nodes) => `节点 ${nodes.join('、')}`,
  group: (nodes) => `分区的这一侧：节点 ${nodes.join('、')}`,
  groupCount: '只计入运行中的投票者。',
  wall: { title: '分区', text: '任何消息都无法穿过这道墙，两个方向都不行。' },
  sector: {
    'in-step': '它们持有领导者全部或绝大部分已提交的条目。',
    behind: '它们有响应，但缺少许多已提交的条目。',
    silent: '它们缺少许多已提交的条目，且最近没有响应。',
    down: '它们没有运行。',
    leaderless: '这一侧没有领导者向它们复制日志。',
  },
  standing: {
    stale: '集群已进入更新的任期，但本节点还不知道。',
    'can-commit': '该领导者能联系到多数派，因此可以提交新条目。',
    'cannot-commit': '该领导者无法让多数派存储新条目。',
  },
  trouble: (what) => `它有故障：${what}。选中节点可查看详情。`,
  notes: {
    writing: '它正在写盘。依赖这次写入的响应要等写入完成。',
    removedUnaware: '一个已提交的条目已把它从集群中移除。它还不知道这一点，仍把自己当作成员。',
    joining: '它正在加入集群，但自己还不知道。',
    notMember: '它所使用的配置不包含它自己。',
    reconnected: '它的链路刚刚恢复。',
    transferTarget: '领导者正在把领导权转移给该节点。',
  },
  client: '客户端向某个节点发送请求；跟随者会将请求转发给领导者。',
};
