/** Chinese: the plain questions of the chapters, by the id of the run. */
export const QUESTIONS_ZH = {
  'unit-election': {
    replaces: '节点 2 如何回复？回复中的任期是多少？',
    text: '节点 2 处于任期 0。它如何处理来自任期 1 的请求？',
    choices: [
      { text: '投票，并留在任期 0', reply: '节点总会采用更高的任期。' },
      { text: '进入任期 1 并投票' },
      { text: '进入任期 1 并拒绝', reply: '它在任期 1 还没有投过票。' },
    ],
  },
  'unit-split-vote': {
    replaces: '第二个请求到达节点 3。它会怎么做？',
    text: '节点 3 已投给节点 2。节点 1 的请求到达时，它会怎么做？',
    choices: [
      { text: '拒绝投票' },
      { text: '也投给节点 1', reply: '那样两个候选人都可能在任期 1 当选。' },
      { text: '开始任期 2', reply: '只有超时才会引发新的选举。' },
    ],
  },
  'unit-write': {
    replaces: '节点 2 最先回复。领导者会怎么做？',
    text: '节点 2 将最先确认条目 2。那时领导者会怎么做？',
    choices: [
      { text: '等待节点 3', reply: '领导者自己的副本也算数。' },
      { text: '等节点 2 应用它', reply: '条目要先提交，才能应用。' },
      { text: '提交条目 2' },
    ],
  },
  'unit-partition': {
    replaces: '网络恢复了。节点 2 存有 x = 7，又收到 x = 9。它会怎么做？',
    text: '网络恢复之后，节点 4 把 x = 9 发给节点 2。节点 2 会怎么做？',
    choices: [
      { text: '追加在 x = 7 之后', reply: '两个条目的索引都是 2，互相冲突。' },
      { text: '用它替换 x = 7' },
      { text: '拒绝请求', reply: '条目 1 匹配，所以检查通过。' },
    ],
  },
  'unit-repair': {
    replaces: '节点 7 如何处理第一次心跳？',
    text: '第一次心跳的 prevLogIndex 是 10，prevLogTerm 是 6。节点 7 会怎么做？',
    choices: [
      { text: '拒绝' },
      { text: '接受', reply: '请看它的条目 10 属于哪个任期。' },
      { text: '接受，并删除条目 11', reply: '它必须先检查自己的条目 10。' },
    ],
  },
  'unit-restriction': {
    replaces: '节点 2 如何处理这个请求？',
    text: '节点 2 会投票给节点 5 吗？',
    choices: [
      { text: '会：节点 5 的日志更长', reply: '只有最后的任期相同时才比较长度。' },
      { text: '会：节点 5 的任期更高', reply: '节点 2 会采用该任期，但仍要比较日志。' },
      { text: '不会：节点 5 的日志落后' },
    ],
  },
  'unit-figure-8e': {
    replaces: '领导者如何处理这个回复？',
    text: '节点 3 确认了 x = 2。节点 1 现在可以提交哪些条目？',
    choices: [
      { text: '条目 1 和 2', reply: '请比较它们的任期和领导者的任期 4。' },
      { text: '都不可以' },
      { text: '只有条目 1', reply: '每个节点都有它，但副本再多也没有用。看看它的任期。' },
    ],
  },
  'unit-restart': {
    replaces: '节点 2 宕机后重启。此时它的状态是什么？',
    text: '节点 2 已应用 x = 3。刚重启之后，它的 x 是多少？',
    choices: [
      { text: '3，因为条目在它的日志中', reply: '日志还在，但节点 2 必须重新应用它。' },
      { text: '3，因为条目已提交', reply: '条目确实已提交，但节点 2 已不知道这一点。' },
      { text: '还没有值' },
    ],
  },
};
