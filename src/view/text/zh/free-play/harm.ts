/** Chinese: the harm of each violation in plain words. */
import type { HARM_EN } from '../../en/free-play/harm.ts';
import { ref } from '../names.ts';

const OF_PROPERTY: (typeof HARM_EN)['ofProperty'] = {
  'leader-append-only': (node, index) => `${ref.node(node)} 在担任领导者时删除了自己日志中的${ref.entry(index)}`,
  'log-matching': (node, index) => `${ref.node(node)} 的日志曾与另一份拥有相同${ref.entry(index)} 的日志不一致`,
  'leader-completeness': (node, index) => `${ref.node(node)} 缺少已提交的${ref.entry(index)} 却当选`,
  'state-machine-safety': (node, index) => `到${ref.entry(index)} 为止，${ref.node(node)} 应用的命令与先前应用的不同`,
  'election-safety': (node, _index, term) => `${ref.node(node)} 曾是任期 ${term} 的两个领导者之一`,
  'term-monotone': (node, _index, term) => `${ref.node(node)} 曾退回到任期 ${term}`,
  'one-vote': (node, _index, term) => `${ref.node(node)} 在任期 ${term} 投了两次票`,
  'write-ahead': (node) => `${ref.node(node)} 在任期或选票落盘之前就将其发出了`,
  'durable-quorum': (node, index) => `${ref.node(node)} 提交了${ref.entry(index)}，而当时它并不在多数派的磁盘上`,
  'committed-kept': (node, index) => `${ref.node(node)} 覆盖了已提交的${ref.entry(index)}`,
  'apply-order': (node, index) => `${ref.node(node)} 没有按顺序应用${ref.entry(index)}`,
  'elected-by-quorum': (node, _index, term) => `${ref.node(node)} 未获多数票就赢得了任期 ${term}`,
  'pre-vote-binds-nobody': (node, _index, term) => `预投票使${ref.node(node)} 进入了任期 ${term}`,
  'timeouts-vary': (node) => `${ref.node(node)} 曾连续多次使用相同的选举超时`,
  'same-members': (node, index) => `在${ref.entry(index)} 处，${ref.node(node)} 曾与其他节点的成员配置不一致`,
  'quorums-meet': (node, index) => `在${ref.node(node)} 的${ref.entry(index)} 之后，新旧多数派一度可以各自做决定`,
  'one-change-at-a-time': (node, index) => `${ref.node(node)} 在另一次成员变更期间提议了${ref.entry(index)}`,
  'true-progress': (node) => `${ref.node(node)} 记错了一个跟随者的进度`,
  'well-formed': (node) => `${ref.node(node)} 发出了格式错误的消息`,
  'commit-proved': (node, index) => `${ref.node(node)} 未与领导者的日志核对就提交了${ref.entry(index)}`,
  'quorum-heard': (node) => `${ref.node(node)} 曾在收不到多数派消息时继续领导`,
  'transfer-is-quiet': (node) => `${ref.node(node)} 在转移期间接受了写入`,
  'joint-is-left': (node) => `${ref.node(node)} 未能及时退出联合共识`,
  'answers-are-heeded': (node) => `${ref.node(node)} 收到跟随者的响应后，没有重发尚未确认的条目`,
  'indexes-ordered': (node) => `${ref.node(node)} 的快照、提交索引和日志曾互相矛盾`,
  recovered: (node) => `${ref.node(node)} 在重启时丢失了已存储的数据`,
  'no-panic': (node) => `${ref.node(node)} 因进入 Raft 排除的状态而停止`,
  'fresh-reads': (node, index) => `${ref.node(node)} 按过时的索引 ${index} 处理了读请求`,
  'exactly-once': (node, index) => `${ref.node(node)} 把一次写入作为${ref.entry(index)} 再次执行`,
  'same-table': (node, index) => `在${ref.entry(index)} 之后，${ref.node(node)} 的值曾与先前节点在该处的值不同`,
  'one-owner': (node) => `在${ref.node(node)} 上，曾有一个键不是恰好属于一个 Region`,
  'epochs-ordered': (node) => `${ref.node(node)} 上的 epoch 一度无法确定 Region 的键和成员`,
  'removed-is-gone': (node) => `已移除的副本在${ref.node(node)} 处再次参与了其 Region`,
  'campaigns-after-split': (node) => `${ref.node(node)} 在分裂后没有立即参选`,
  'sleeps-complete': (node) => `${ref.node(node)} 在有副本缺少条目时进入了休眠`,
  'careful-placement': () => '调度器超出了限制，或危及了多数派',
};

export const HARM_ZH: typeof HARM_EN = {
  ofProperty: OF_PROPERTY,
  twoLeaders: (other, node, term) => `任期 ${term} 出现过两个领导者：${ref.node(other)} 和${ref.node(node)}`,
  wonWithout: (node, what) => `${ref.node(node)} 缺少已提交的 ${what} 却当选`,
  appliedOther: (node, what, index, other, word) =>
    `${ref.node(node)} 把 ${what} 作为${ref.entry(index)} 应用，而${ref.node(other)} 应用的是 ${word}`,
  staleRead: (node) => `${ref.node(node)} 上的读请求返回了过期的值`,
  nonVoterWon: (node, term) => `${ref.node(node)} 当时不是投票成员，却赢得了任期 ${term}`,
  earlyAcknowledgement: (node, index) => `${ref.node(node)} 在落盘之前就确认了${ref.entry(index)}`,
};
