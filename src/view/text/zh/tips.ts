/** Chinese: what a mark of the picture means, in one sentence, for whoever points at it. */
import type { Words } from '../catalogue.ts';
import type { TIPS_EN } from '../en/tips.ts';

export const TIPS_ZH: Words<typeof TIPS_EN> = {
  status: {
    held: '它被拦截，直到有人放行。',
    waiting: '它在排队，等节点恢复运行。',
    lost: '它已丢失，不会到达。',
  },
  role: {
    follower: '保存领导者发来的日志，并参与投票。',
    candidate: '没有收到领导者的消息，正在请求选票。',
    'pre-candidate': '先询问自己能否当选，再开始新任期。',
    leader: '接受客户端的请求，并复制自己的日志。',
    learner: '接收日志，但没有投票权。',
    off: '尚未启动。',
    down: '只剩下磁盘上的内容，可以从那里重启。',
    stopped: '它已自行停止，因为不能再使用这块磁盘。',
  },
  stale: (term, newer) => `任期 ${term} 已经结束：它还不知道任期 ${newer}，无法提交新条目。`,
  paused: '它已暂停，发给它的消息在排队。',
  term: '每次选举都开始一个新任期；一个任期最多有一个领导者。',
  timer: {
    title: '选举超时',
    left: (left, whole, node) => `还剩 ${left} ms，共 ${whole} ms；计时结束后，节点 ${node} 发起选举。`,
    none: '它没有投票权，因此从不发起选举。',
    earliest: '最早的选举超时',
    earliestMeans: (millis) => `超时时间是随机的，以免同时到期；至少为 ${millis} ms。`,
    heartbeat: '心跳计时器',
    heartbeatLeft: (millis) => `领导者在 ${millis} ms 后发送下一次心跳。`,
    quorum: '多数派检查',
    quorumMeans: '计时结束时，如果没有收到多数派的响应，领导者就退位。',
  },
  vote: {
    title: (voter) => `节点 ${voter} 的选票`,
    asked: '还没有响应。',
    answering: '响应正在途中。',
    granted: (candidate) => `节点 ${candidate} 已得到这张选票。`,
    refused: (candidate) => `节点 ${candidate} 没有得到这张选票。`,
  },
  log: {
    title: '日志',
    none: '还没有条目。',
    to: (last, commit) => `最后一条是 ${last}，已提交到 ${commit}。`,
    strip: '最后几个条目，颜色表示任期，深色边框表示已提交。',
  },
  votedFor: (vote, term) => `它在任期 ${term} 投票给节点 ${vote}。`,
  flag: {
    stable: 'S：已落盘',
    commit: 'C：已提交',
    applied: 'A：已应用',
    stableMeans: (node, index) => `节点 ${node} 的磁盘上已有到 ${index} 为止的条目。`,
    commitMeans: (node, index) => `节点 ${node} 知道到 ${index} 为止的条目都已提交。`,
    appliedMeans: (node, index) => `节点 ${node} 已把到 ${index} 为止的条目应用到键值存储。`,
  },
  entry: {
    unstable: '条目只在节点的内存中，现在宕机可能会丢失。',
    stable: '条目已在节点的磁盘上，宕机后仍然存在。',
    committed: '多数派已保存该条目，它不会丢失。',
    applied: '命令已在键值存储上执行。',
  },
  group: (name, nodes) => `分组 ${name}：节点 ${nodes.join('、')}`,
  groupCan: (what) => `${what}。`,
  wall: (a, b) => `分组 ${a} 和 ${b} 之间没有消息通过。`,
  client: '客户端向一个节点发请求；不是领导者的节点会把请求转发给领导者。',
  call: {
    asked: (node, what) => `它发给节点 ${node}：${what}。`,
    answered: (result) => `响应：${result}。`,
  },
};
