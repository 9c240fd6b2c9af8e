/** Chinese: the scenes that lead to each rule's harm. story.test.ts checks the sentences against the runs. */
import type { RuleId } from '../../catalogue.ts';
import type { StoryWords } from '../../rule.ts';

const HEARTBEAT_TIMER: StoryWords = {
  situation: '节点 1 最先超时，开始请求投票。',
  event: '节点 1 已当选。没有客户端写入，所以它只发送心跳。',
  question: '节点 2 该如何处理不带条目的消息？',
  reactions: ['节点 2 每收到一次心跳，就重置选举超时。', '节点 2 继续计时，马上就要超时了。'],
};

const STEP_DOWN: StoryWords = {
  situation: '节点 1 被隔离时，节点 2 赢得任期 2 并提交了 x=1。',
  event: '网络恢复。任期 1 的领导者节点 1 收到来自任期 2 的回复。',
  question: '节点 1 该怎么做？',
  reactions: ['节点 1 采用任期 2，成为跟随者。', '节点 1 仍是任期 1 的领导者。'],
};

export const STORY_WORDS_ZH: Readonly<Record<RuleId, StoryWords>> = {
  majority: {
    situation: '网络把四个节点分成两半。',
    event: '节点 1 和 3 同时参选，各得到本方的两票。',
    question: '节点 1 得到四票中的两票，可以当选吗？',
    reactions: ['节点 1 仍是候选人。', '节点 1 成为领导者。'],
  },
  'majority-suffices': {
    situation: '节点 3 已崩溃，集群还没有领导者。',
    event: '节点 1 参选，得到了节点 2 的选票，但还没有收到节点 3 的回复。',
    question: '节点 1 应该等待节点 3 吗？',
    reactions: ['节点 1 以两票当选。', '节点 1 继续等待第三票。'],
  },
  'odd-size': {
    situation: '一个集群有五个节点，另一个有四个。',
    event: '节点 3 和 4 崩溃，客户端写入 x=1。',
    question: '两个集群都还能提交 x=1 吗？',
  },
  'one-vote': {
    situation: '节点 1 靠节点 2 的选票赢得了任期 1。',
    event: '节点 3 错过了那次选举，也在任期 1 请求投票。',
    question: '节点 2 应该投票给节点 3 吗？',
    reactions: ['节点 2 已经投过票，拒绝了节点 3。', '节点 2 又把票投给了节点 3。'],
  },
  'repeated-vote': {
    situation: '节点 2 投票给节点 1，但响应丢失了。',
    event: '节点 3 已宕机。节点 1 的请求再次到达节点 2。',
    question: '节点 2 已经投过票。它该如何回复？',
    reactions: ['节点 2 再次投票给节点 1。', '节点 2 拒绝了自己选的候选人。'],
  },
  'random-timeouts': {
    situation: '三个节点同时启动，还没有领导者。',
    event: '集群 A 中还没有节点超时。集群 B 的三个节点同时超时并参选。',
    question: '哪个集群先选出领导者？',
    reactions: ['只有节点 2 超时，它得到了全部选票。', '每个节点都投给了自己，所以无人当选。'],
  },
  'heartbeat-timer': HEARTBEAT_TIMER,
  heartbeats: HEARTBEAT_TIMER,
  'step-down': STEP_DOWN,
  'higher-term': STEP_DOWN,
  'lower-term': {
    situation: '节点 1 被隔离时，节点 2 赢得任期 2 并提交了 x=1。',
    event: '节点 2 崩溃。节点 1 回来了，以任期 1 领导者的身份发送 x=2。',
    question: '节点 3 应该存储 x=2 吗？',
    reactions: ['节点 3 拒绝请求，保留 x=1。', '节点 3 用 x=2 替换了 x=1。'],
  },
  'election-restriction': {
    situation: '节点 3 被隔离时，节点 1 提交了 x=1。',
    event: '节点 1 崩溃。节点 3 回来了，在任期 2 请求投票。',
    question: '节点 2 应该投票给节点 3 吗？',
    reactions: ['节点 3 缺少 x=1，所以节点 2 拒绝投票。', '节点 2 投票给节点 3。'],
  },
  'last-term': {
    situation: '节点 2 和 3 已在任期 2 提交 x=3。',
    event: '节点 1 请求投票。它的日志最长，有两个任期 1 的条目。',
    question: '节点 2 应该投票给节点 1 吗？',
    reactions: ['节点 2 的日志止于更晚的任期，所以拒绝投票。', '节点 2 投票给更长的日志。'],
  },
  'commit-majority': {
    situation: '节点 1 是任期 1 的领导者，所有日志都是空的。',
    event: '就在客户端发来 x=1 之前，节点 1 被隔离了。',
    question: '节点 1 应该何时响应客户端？',
    reactions: ['节点 1 存储 x=1，等待第二个副本。', '节点 1 提交 x=1，立即响应成功。'],
  },
  'match-index': {
    situation: '节点 1 是任期 1 的领导者，所有日志都是空的。',
    event: '就在向跟随者发送 x=1 之前，节点 1 被隔离了。',
    question: '节点 1 应该何时把跟随者的副本计入？',
    reactions: ['没有跟随者确认 x=1，所以节点 1 继续等待。', '节点 1 把已发送的算作副本，提交了 x=1。'],
  },
  'consistency-check': {
    situation: '条目 1 是已提交的 x=2，但节点 2 在那里是旧的 x=1。',
    event: '节点 1 已当选。它的心跳表明条目 1 已提交。',
    question: '节点 2 应该接受这个带有“提交至 1”的心跳吗？',
    reactions: ['节点 2 的条目 1 任期不同，所以它拒绝了心跳。', '节点 2 接受心跳，提交了自己的 x=1。'],
  },
  'append-only': {
    situation: '节点 3 被隔离时，节点 1 提交了 x=1。',
    event: '节点 1 已崩溃，节点 2 当选。节点 3 回复说自己缺少条目 1。',
    question: '节点 2 该如何使两份日志一致？',
    reactions: ['节点 2 把 x=1 发给节点 3。', '节点 2 删除了自己的 x=1。'],
  },
  'conflicts-only': {
    situation: '节点 1 提交了 x=1 和 x=2，但它的第一个请求被延迟了。',
    event: '节点 2 已从第二个请求得到这两个条目。现在第一个请求才到达，其中只有 x=1。',
    question: '节点 2 该如何处理 x=2？',
    reactions: ['没有冲突，所以节点 2 保留 x=2。', '节点 2 删除了 x=1 之后的所有条目。'],
  },
  'commit-limit': {
    situation: '节点 1 是任期 2 的领导者。节点 2 还留着任期 1 未提交的 x=2。',
    event: '节点 2 没收到 x=3。现在心跳核对它的条目 1，并告知条目 2 已提交。',
    question: '节点 2 应该提交到哪里？',
  },
  'follower-commit': {
    situation: '只有节点 1 有 x=1，它从未被提交。',
    event: '节点 2 当选，并把空操作提交为条目 1。只有它的心跳能到达节点 1。',
    question: '节点 2 应该向节点 1 发送哪个提交索引？',
    reactions: ['节点 1 没有确认任何条目，所以节点 2 发送 0。', '节点 2 发送自己的提交索引 1。'],
  },
  'own-term-commit': {
    situation: '节点 1 有任期 1 的 x=1，节点 3 有任期 2 的 x=2。',
    event: '节点 1 是任期 3 的领导者，已把 x=1 复制给节点 2。多数节点存有它，但节点 3 仍存着 x=2。',
    question: '节点 1 可以提交 x=1 吗？',
    reactions: ['x=1 来自更早的任期，所以节点 1 不提交它。', '节点 1 数到两个副本，提交了 x=1。'],
  },
  'no-op': {
    situation: '每个节点都存有 x=1，但节点 1 在提交前崩溃。',
    event: '节点 2 得到任期 2 的决定性一票。没有客户端写入。',
    question: '节点 2 怎样才能让 x=1 提交？',
    reactions: ['节点 2 追加一个本任期的空条目。', '节点 2 不追加任何条目。'],
  },
  'saved-vote': {
    situation: '节点 1 靠节点 2 的选票赢得了任期 1。',
    event: '节点 1 被隔离，节点 2 即将重启。节点 3 错过了那次选举，随时可能参选。',
    question: '选举已经结束。节点 2 还需要记得自己的选票吗？',
    reactions: ['节点 2 从磁盘读回投给节点 1 的选票。', '节点 2 重启后处于任期 1，却没有投票记录。'],
  },
  'saved-term': {
    situation: '节点 1 靠节点 2 的选票赢得了任期 1。',
    event: '节点 1 被隔离，节点 2 即将重启。节点 3 错过了那次选举，随时可能参选。',
    question: '节点 2 保存了选票。它还必须保存任期吗？',
    reactions: ['节点 2 还从磁盘读回了任期 1。', '节点 2 重启后处于任期 0。'],
  },
  fsync: {
    situation: '节点 3 被隔离时，客户端写入 x=1。',
    event: '节点 1 把 x=1 发给磁盘很慢的节点 2。',
    question: '节点 2 应该何时确认 x=1？',
    reactions: ['节点 2 要等 x=1 写入磁盘后才回复。', '节点 2 立即确认 x=1，而它还只在内存中。'],
  },
  'snapshot-suffix': {
    situation: '节点 2 已确认 x=1 和 x=2，但它的回复被延迟了。',
    event: '节点 1 没有收到节点 2 的确认，于是发去截至条目 1 的快照。',
    question: '节点 2 该如何处理 x=2？',
    reactions: ['节点 2 安装快照，并保留 x=2。', '节点 2 丢弃整份日志，包括 x=2。'],
  },
  'joint-consensus': {
    situation: '节点 3 领导着三个节点的集群，节点 4 和 5 即将加入。',
    event: '节点 1 和 2 恰好在变更前被隔离，因此不知道这次变更。',
    question: '节点 3 可以直接切换到五个成员吗？',
    reactions: ['节点 3 先要求新旧成员各自达到多数。', '节点 3 立即切换，五个节点中任意三个就是多数。'],
  },
  'join-as-learner': {
    situation: '节点 1 领导着三个节点的集群，它们的日志都相同。',
    event: '节点 4 即将加入，日志还是空的。复制很慢，而其间可能有别的节点崩溃。',
    question: '节点 4 应该从何时起计入多数派？',
    reactions: ['节点 4 先作为学习者（L4）复制日志，然后才成为投票者。', '节点 4 的日志还是空的，就成了投票者。'],
  },
  learners: {
    situation: '节点 4 的链路很慢，所以日志还是空的。',
    event: '节点 3 崩溃，客户端写入 x=1。节点 1 和 2 存储了它。',
    question: '节点 1 能凭两个副本提交 x=1 吗？',
  },
  'removed-servers': {
    situation: '节点 3 在被隔离时遭到移除，所以并不知情。',
    event: '网络恢复。节点 3 收不到心跳，于是在任期 2 请求投票。',
    question: '节点 1 应该采用更高的任期并退位吗？',
    reactions: ['节点 1 忽略请求，继续领导。', '节点 1 采用任期 2 并退位。'],
  },
  'serial-numbers': {
    situation: '节点 1 复制了 x=1，但在响应客户端之前崩溃。',
    event: '节点 2 先后执行了 x=1 和 x=2。第一个客户端重试，所以条目 5 也是 x=1。',
    question: '节点 2 应该执行条目 5 吗？',
  },
  'read-index': {
    situation: '节点 1 提交了 x=1，随后被隔离。',
    event: '节点 1 不知道节点 2 已当选并提交了 x=2。客户端即将在节点 1 读取 x。',
    question: '节点 1 何时可以响应读取？',
  },
  'commit-before-read': {
    situation: '节点 1 已提交 x=1，但跟随者还不知道。',
    event: '节点 1 已崩溃，节点 2 刚刚当选。客户端即将在那里读取 x。',
    question: '节点 2 何时可以响应读取？',
  },
  'pre-vote': {
    situation: '节点 1 是任期 1 的领导者，节点 3 被隔离。',
    event: '节点 1 已提交 x=1。节点 3 收不到领导者的消息，想要参选。',
    question: '节点 3 应该开始新的任期吗？',
    reactions: ['节点 3 先询问自己能否当选，仍留在任期 1。', '节点 3 虽然无法当选，仍开始了任期 2。'],
  },
  'check-quorum': {
    situation: '从现在起，节点 1 能发送却不能接收。',
    event: '节点 1 的心跳能送达，但它在整个选举超时内都没有收到回复。',
    question: '节点 1 应该继续领导吗？',
    reactions: ['节点 1 退位，心跳随之停止。', '节点 1 继续发送心跳。'],
  },
  'leadership-transfer': {
    situation: '节点 1 赢得任期 1。',
    event: '节点 1 很快要关机，但客户端随时都需要领导者。',
    question: '节点 1 在关机前应该做什么？',
    reactions: ['节点 1 让节点 2 立即参选。', '节点 1 继续领导，直到关机。'],
  },
  'inflight-limit': {
    situation: '节点 1 是领导者，节点 3 已暂停。',
    event: '客户端写入四个值，节点 1 已发出第一个。请求在被读取之前一直占用内存。',
    question: '节点 1 应该把其余三个值也发给节点 3 吗？',
    reactions: ['节点 1 向节点 3 发出两个请求后就停下。', '节点 1 把四个请求都发给节点 3。'],
  },
};
