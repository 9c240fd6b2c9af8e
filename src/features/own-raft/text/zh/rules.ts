/** Chinese: the referee's rules, and the other ways in which a run can fail. */
import type { OutcomeTexts, RULES_EN } from '../en/rules.ts';

export const RULES_ZH: typeof RULES_EN = {
  'start-state': '节点启动和重启时都是跟随者，commitIndex 为 0。',
  restore: '节点以它保存的 currentTerm、votedFor 和 log 启动。',
  'persist-vote': '节点在发送依赖 currentTerm 和 votedFor 的消息之前必须保存它们。请调用 persist()。',
  'persist-log': '节点在确认条目或把自己的副本计入多数之前必须保存这些条目。请调用 persist()。',
  'term-monotonic': 'currentTerm 从不减小。',
  'commit-monotonic': '节点运行期间 commitIndex 从不减小。',
  'vote-reset': 'votedFor 只属于一个任期，因此新任期开始时没有投票。',
  'progress-reset': '新领导者把每个 nextIndex 设为自己最后的日志索引加 1，把每个 matchIndex 设为 0。',
  'match-index': 'matchIndex 是跟随者在本任期确认过的最高条目：被回复的请求的 prevLogIndex 加上其条目数。',
  'apply-order': '节点按顺序把每个已提交的条目应用一次，包括空操作条目。重启后从索引 1 重新开始。要从快照之后继续，请先用它调用 restore。',
  'apply-committed': '节点只应用已提交的条目，所用命令就是其日志中该索引处的命令。',
  'higher-term': '节点在请求或回复中看到更高的任期时，采用该任期并成为跟随者。',
  'term-change': 'currentTerm 只会变为消息中更高的任期，或在超时引发选举时加 1。',
  'reply-term': '回复携带回复节点的 currentTerm。',
  'stale-request': '来自更早任期的请求被拒绝，且不改变任何状态。',
  'vote-args': '只有候选人发送 RequestVote，其中带有它的任期、编号以及最后一个条目的索引和任期。',
  'one-vote': '节点在一个任期内至多投票给一个候选人，并保留这一票直到任期结束。',
  'record-vote': '投出选票时设置 votedFor，且仅在此时设置。',
  'up-to-date': '节点只投票给日志至少和自己一样新的候选人。最后任期更高者更新；只有最后任期相同时才比较长度。',
  'grant-vote': '如果节点在本任期没有投票给其他候选人，且候选人的日志至少和自己一样新，它就投票。',
  'append-args': 'AppendEntries 描述领导者自己的状态：任期和编号、日志中的一个条目、其后的条目以及 commitIndex。',
  'log-check': '除非日志在 prevLogIndex 处有任期为 prevLogTerm 的条目，否则跟随者拒绝 AppendEntries。心跳也是如此。',
  'accept-entries': '如果日志在 prevLogIndex 处有任期为 prevLogTerm 的条目，跟随者就接受当前领导者的 AppendEntries。',
  'keep-entries': '跟随者只从第一个与领导者冲突（索引相同、任期不同）的条目开始删除。迟到的请求不得缩短它的日志。',
  'store-entries': '跟随者删除冲突的条目及其后的所有条目，并且只追加自己没有的条目。',
  'follower-commit':
    '跟随者只在接受 leaderCommit 更高的 AppendEntries 时改变 commitIndex：取 leaderCommit 与该请求最后一个条目的索引中的较小者。',
  'election-timer':
    "跟随者或候选人在超时后发起选举，因此总需要一个正在运行的计时器。请在启动时、每次选举时以及领导者退位时设置它：setTimer('election', 150, 300)。",
  'reset-timer': '当前领导者的请求和投出的选票会重置选举超时。这次调用没有重置它，旧的计时器随后引发了选举。',
  'keep-timer': '拒绝投票或收到过期领导者的请求不会重置选举超时。否则无法获胜的节点会拖延能够获胜的节点。',
  'follower-log': '跟随者或候选人的日志只会因当前领导者的请求或自己生成快照而改变。',
  'start-election': '发起选举时，节点把 currentTerm 加 1，成为候选人并投票给自己。',
  'request-votes': '新的候选人立即向其他每个节点发送 RequestVote：最迟在选举超时的十二分之一以内。',
  'needs-majority': '只有获得多数选票的候选人才能成为领导者。每个节点只计一次，且只计入请求该选票的任期。',
  'wins-election': '候选人一旦获得多数选票（包括自己的一票）就成为领导者，最迟在选举超时的四分之一以内。在单节点集群中，自己的一票就足够。',
  'accept-leader': '候选人收到本任期的 AppendEntries 或 InstallSnapshot 时成为跟随者，即使日志检查失败也是如此。',
  'first-heartbeat': '新领导者立即向其他每个节点发送 AppendEntries：最迟在选举超时的十二分之一以内。',
  'heartbeat-timer': '领导者要重复发送心跳，因此总需要一个正在运行的计时器。计时器只触发一次，每次都要重新设置。',
  'leader-timeout': '领导者不发起选举。请清除或忽略它的选举计时器。',
  'leader-sends': '只有领导者发送 AppendEntries。退位之后心跳计时器仍可能触发。',
  command: '领导者接受客户端的命令，其他节点都拒绝。',
  'append-only': '领导者从不覆盖或删除自己日志中的条目。',
  'entry-term': '领导者给每个新条目标上自己的 currentTerm。',
  'commit-majority': '只有多数节点（包括自己）在本任期确认了某个条目，领导者才提交它。',
  'commit-term': '领导者只对本任期的条目通过计数副本来提交。更早的条目即使在多数节点上也仍可能被覆盖（图 8）。',
  'request-rate': '空闲的领导者以稳定的速率发送心跳，而这里的速率持续增长。除非有新内容要发送，否则不要在收到回复后再发请求。',
  'snapshot-last-entry': '快照的索引和任期就是它涵盖的最后一个条目的索引和任期。在日志检查和选举中，它们代表该条目。',
  'snapshot-trim': '快照恰好取代其索引之前（含）的条目。此后，索引为 i 的条目是 log[i - snapshot.index]。',
  'persist-snapshot': '快照和缩短后的日志必须一起保存，且在回复 InstallSnapshot 之前保存。请先设置两者，再调用 persist()。',
  'snapshot-restart': '带着快照启动的节点要保留快照，把它传给 restore()，并把 commitIndex 和 lastApplied 设为快照的索引。',
  'snapshot-prefix':
    'AppendEntries 可能从跟随者的快照内部开始。请跳过快照涵盖的条目，或告诉领导者从哪里继续。这个跟随者反复拒绝了同一个请求。',
  'send-snapshot': '跟随者需要的条目已被丢弃时，领导者向它发送 InstallSnapshot。这次调用之后没有发送。',
  'snapshot-args': '只有领导者发送 InstallSnapshot，其中带有它的任期和编号。',
  'snapshot-suffix': '拥有快照最后一个条目的跟随者要保留其后的条目，因为它可能已经确认过这些条目。',
  'snapshot-install': '缺少快照最后一个条目的跟随者要采用该快照，并丢弃整份日志。',
  'snapshot-rollback': '状态机从不倒退。迟到的快照如果止于最后应用的条目之前，就不得用它恢复状态机。',
};

export const OUTCOMES_ZH: OutcomeTexts = {
  'no-leader': ({ seconds }) =>
    `尽管多数节点相互连通，${seconds} 秒内仍没有选出领导者。请检查超时是否会引发选举，以及超时是否从一个范围中随机选取。`,
  'not-followed': ({ node, seconds }) =>
    `节点 ${node} 是领导者，但 ${seconds} 秒后连通的节点仍没有全部跟随它。请检查它的心跳是否发往每个节点。`,
  'not-appended': ({ node, seconds }) => `领导者节点 ${node} 收到了命令，但 ${seconds} 秒内没有把它追加到日志。`,
  'not-replicated': ({ node, seconds }) =>
    `链路正常，但节点 ${node} 在 ${seconds} 秒内没有得到领导者的日志。请检查领导者是否从 nextIndex 开始发送、被拒绝后是否减小它并重试。`,
  'not-committed': ({ node, seconds }) =>
    `每个连通的节点都有领导者的最后一个条目，但节点 ${node} 在 ${seconds} 秒内没有提交它。请检查 matchIndex、commitIndex 和 leaderCommit 如何推进。`,
  'not-applied': ({ node, seconds }) =>
    `节点 ${node} 在 ${seconds} 秒内没有应用已提交的条目。请对 commitIndex 之前（含）的每个条目调用 apply；若条目已被快照覆盖，则调用 restore。`,
  unsteady: ({ node }) => `节点 ${node} 结束了一个领导者正常且连通的任期。心跳间隔必须明显短于最短的选举超时。`,
  'no-stable-leader': ({ seconds }) => `链路正常，但 ${seconds} 秒内没有一个领导者把任期保持到集群完成同步。请检查哪些情况会重置选举超时。`,
  'not-compacted': ({ node }) => `节点 ${node} 在五次 onSnapshot 调用中都没有缩短日志。请设置 snapshot，并丢弃它涵盖的条目。`,
  'unsteady-under-load': ({ node }) =>
    `在持续写入时，节点 ${node} 结束了一个领导者正常且连通的任期。命令不得推迟领导者的下一次 AppendEntries。`,
  'too-busy': () => '一次运行中与计时器无关的步骤超过了 60,000 步。请检查是否有消息无休止地相互触发。',
  'not-deterministic': ({ node }) =>
    `重复同一次运行时，节点 ${node} 给出了不同的回答。程序不得使用时钟、随机数、哈希表的遍历顺序或在重启后仍然存在的状态。`,
  'not-linearizable': () => '客户端收到的回答不满足线性一致性。',
};
