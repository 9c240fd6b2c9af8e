/** Chinese: the plain questions of the chapters, by the id of the run. */
export const QUESTIONS_ZH = {
  'unit-election': {
    text: '节点 2 处于任期 0。它如何处理来自任期 1 的请求？',
    choices: [
      { text: '投票，并留在任期 0', reply: '节点总会采用更高的任期。' },
      { text: '进入任期 1 并投票' },
      { text: '进入任期 1 并拒绝', reply: '它在任期 1 还没有投过票。' },
    ],
  },
  'unit-split-vote': {
    text: '节点 3 已投给节点 2。节点 1 的请求到达时，它会怎么做？',
    choices: [
      { text: '拒绝投票' },
      { text: '也投给节点 1', reply: '那样两个候选人都可能在任期 1 当选。' },
      { text: '开始任期 2', reply: '只有超时才会引发新的选举。' },
    ],
  },
  'unit-write': {
    text: '节点 2 将最先确认条目 2。那时领导者会怎么做？',
    choices: [
      { text: '等待节点 3', reply: '领导者自己的副本也算数。' },
      { text: '等节点 2 应用它', reply: '条目要先提交，才能应用。' },
      { text: '提交条目 2' },
    ],
  },
  'unit-partition': {
    text: '网络恢复之后，节点 4 把 x = 9 发给节点 2。节点 2 会怎么做？',
    choices: [
      { text: '追加在 x = 7 之后', reply: '两个条目的索引都是 2，互相冲突。' },
      { text: '用它替换 x = 7' },
      { text: '拒绝请求', reply: '条目 1 匹配，所以检查通过。' },
    ],
  },
  'unit-repair': {
    text: '第一次心跳的 prevLogIndex 是 10，prevLogTerm 是 6。节点 7 会怎么做？',
    choices: [
      { text: '拒绝' },
      { text: '接受', reply: '请看它的条目 10 属于哪个任期。' },
      { text: '接受，并删除条目 11', reply: '它必须先检查自己的条目 10。' },
    ],
  },
  'unit-restriction': {
    text: '节点 2 会投票给节点 5 吗？',
    choices: [
      { text: '会：节点 5 的日志更长', reply: '只有最后的任期相同时才比较长度。' },
      { text: '会：节点 5 的任期更高', reply: '节点 2 会采用该任期，但仍要比较日志。' },
      { text: '不会：节点 5 的日志落后' },
    ],
  },
  'unit-figure-8e': {
    text: '节点 3 确认了 x = 2。节点 1 现在会提交这个条目吗？',
    choices: [
      { text: '会：多数派已有它', reply: '请比较它的任期和领导者的任期 4。' },
      { text: '不会：它的任期太早' },
      { text: '不会：还需要第四个副本', reply: '副本再多也没有用。看看它的任期。' },
    ],
  },
  'unit-restart': {
    text: '节点 2 宕机后重启。它忘记了下面哪一项？',
    choices: [
      { text: '它的投票', reply: '投票已存盘，否则它可能在一个任期内投两次票。' },
      { text: '最后一个日志条目', reply: '它在确认之前已把该条目存盘。' },
      { text: '它的提交索引' },
    ],
  },
};
