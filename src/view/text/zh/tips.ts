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
    quorumMeans: '计时结束时，如果没有收到多数派的响应，领导者就退位。',
  },
  majority: {
    title: '多数派',
    votes: '每个圆点表示当选所需的一票。本节点每计入一票（包括自己的一票），就填满一个圆点。',
    copies: '每个圆点表示提交该条目所需的一个副本。领导者每得知一个投票者已存储它，就填满一个圆点。',
  },
  log: {
    title: '日志',
    none: '还没有条目。',
    to: (last, commit) => `最后索引 ${last}，提交索引 ${commit}。`,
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
  group: (name, nodes) => `分区 ${name}：节点 ${nodes.join('、')}`,
  groupCan: (what) => `${what}。`,
  wall: (a, b) => `分区 ${a} 和 ${b} 之间没有消息通过。`,
  client: '客户端向某个节点发送请求；跟随者会将请求转发给领导者。',
};
