/** Chinese: the questions in which a student decides for a node. */
import type { DecisionWords, RuleValues } from './en.ts';

const ROLES = { follower: '跟随者', candidate: '候选人', leader: '领导者' };

const entries = (first: number, last: number): string => (first === last ? `条目 ${first}` : `条目 ${first}–${last}`);

const comparison = (v: RuleValues): string =>
  v.last + v.index === 0
    ? '两份日志都为空'
    : v.indexTerm === v.lastTerm
      ? `最后的任期都是 ${v.lastTerm}，它的日志到索引 ${v.index}，你的到 ${v.last}`
      : `它最后一个条目的任期是 ${v.indexTerm}，你的是 ${v.lastTerm}`;

const followCommit = (v: RuleValues): string =>
  `把提交索引设为 ${v.after.commit}：取 leaderCommit（${v.leaderCommit}）和请求覆盖的最后一个索引（${v.end}）中的较小者。`;

export const DECISION_ZH: DecisionWords = {
  rules: {
    grant: (v) => `同意投票：你在任期 ${v.sentTerm} 没有投给别人，而且节点 ${v.from} 的日志至少和你的一样新（${comparison(v)}）。`,
    'grant-shorter': (v) => `同意投票：节点 ${v.from} 的日志虽然较短，却比你的新，因为${comparison(v)}。只有最后的任期相同时才比较长度。`,
    'deny-old-term': (v) => `拒绝投票：请求属于任期 ${v.sentTerm}，而你已处于任期 ${v.before.term}。`,
    'deny-voted': (v) => `拒绝投票：你在任期 ${v.sentTerm} 已投给节点 ${v.before.vote}。每个任期最多投给一个候选人。`,
    'deny-behind': (v) => `拒绝投票：节点 ${v.from} 的日志不如你的新（${comparison(v)}）。`,
    'deny-longer': (v) => `拒绝投票：节点 ${v.from} 的日志虽然较长，却不如你的新，因为${comparison(v)}。只有最后的任期相同时才比较长度。`,
    restart: (v) =>
      `保留任期 ${v.after.term}、${v.after.vote === 0 ? '尚未投票的状态' : `投给节点 ${v.after.vote} 的选票`}和整份日志：它们在磁盘上。其余状态是易失的，所以你以跟随者身份启动，提交索引为 0。`,
    append: (v) => `追加${entries(v.last + 1, v.end)}：一致性检查通过，而你的日志原先${v.last === 0 ? '为空' : `只到索引 ${v.last}`}。`,
    'follow-commit': followCommit,
    conflict: (v) =>
      `删除你的${entries(v.after.kept + 1, v.last)}，并存入领导者的条目：在索引 ${v.after.kept + 1}，你的任期 ${v.ownTermAt(v.after.kept + 1)} 与它的任期 ${v.sentTermAt(v.after.kept + 1)} 冲突。冲突之后的条目也要删除。`,
    'keep-heartbeat': (v) => `保留整份日志，包括${entries(v.end + 1, v.last)}：只有冲突才会删除条目，而心跳不带条目，不会造成冲突。`,
    'keep-late': (v) => `保留整份日志，包括${entries(v.end + 1, v.last)}：请求中没有条目与它冲突。请求可能迟到，那时你已确认了更多条目。`,
    'reject-old-term': (v) => `拒绝：请求来自任期 ${v.sentTerm}，而你已处于任期 ${v.before.term}。你的回复会把新任期告诉节点 ${v.from}。`,
    'reject-missing': (v) => `拒绝：你在 prevLogIndex ${v.index} 处没有条目。领导者会从更早的条目重试。`,
    'reject-other-term': (v) =>
      `拒绝：你的条目 ${v.index} 属于任期 ${v.ownTermAt(v.index)}，而 prevLogTerm 是 ${v.indexTerm}。索引和任期都必须匹配。`,
    timeout: (v) => `发起选举：以候选人身份把任期增加到 ${v.after.term}，并投票给自己。`,
    win: (v) => `成为任期 ${v.after.term} 的领导者：加上节点 ${v.from} 的选票，你获得了 ${v.clusterSize} 票中的 ${v.votes} 票，已是多数。`,
    commit: (v) => `提交到条目 ${v.after.commit}：算上你自己，它已在多数节点上，而且属于你的当前任期 ${v.after.term}。`,
    'wait-for-own-term': (v) =>
      `提交索引保持为 ${v.after.commit}：条目 ${v.onMajority} 已在多数节点上，但它属于任期 ${v.ownTermAt(v.onMajority)}。只有当前任期 ${v.after.term} 的条目才能按副本数提交。`,
    'lower-next': (v) => `把 nextIndex 减小到 ${v.after.next} 并重试：节点 ${v.from} 没有任期 ${v.indexTerm} 的条目 ${v.index}。`,
    'step-down': (v) => `成为任期 ${v.sentTerm} 的跟随者：回复中的任期比你的任期 ${v.before.term} 大。`,
  },
  sideRules: {
    newerTerm: (v) => `你应是任期 ${v.sentTerm} 的跟随者：它比你的任期 ${v.before.term} 大，无论如何回复都要采用它。`,
    sameTerm: (v) => `任期保持为 ${v.before.term}：消息的任期 ${v.sentTerm} 并不更大。`,
    sameRole: (v) => `仍是${ROLES[v.before.role]}：消息的任期并不更大，其他内容也不会改变你的角色。`,
    followLeader: (v) => `成为跟随者：节点 ${v.from} 已赢得任期 ${v.sentTerm}。`,
    matches: (v) =>
      `回复成功：请求的任期不比你的小，而且${v.index === 0 ? ' prevLogIndex 0 与任何日志都匹配' : `你的条目 ${v.index} 属于任期 ${v.indexTerm}，与 prevLogTerm 相同`}。`,
    rejected: (v) => `被拒绝的请求不改变你的日志，提交索引也仍是 ${v.before.commit}。`,
    noConflict: (v) => `保留${entries(1, v.after.kept)}：只删除与请求冲突的条目及其后的条目。`,
    followCommit,
    sameCommit: (v) => `提交索引保持为 ${v.before.commit}：leaderCommit 是 ${v.leaderCommit}，并不更大。`,
    progress: (v) =>
      `把 matchIndex 设为 ${v.after.match}，nextIndex 设为 ${v.after.next}：节点 ${v.from} 接受了到索引 ${v.end} 为止的请求。`,
    noProgress: (v) => `节点 ${v.from} 的拒绝没有确认任何条目，所以 matchIndex 和提交索引都不变。`,
  },
  kinds: {
    grant: '同意投票',
    'grant-shorter': '投给较短但较新的日志',
    'deny-old-term': '不投给旧任期',
    'deny-voted': '不投给第二个候选人',
    'deny-behind': '不投给落后的日志',
    'deny-longer': '不投给较长但较旧的日志',
    restart: '从磁盘重启',
    append: '追加条目',
    'follow-commit': '推进提交索引',
    conflict: '删除冲突的条目',
    'keep-heartbeat': '收到心跳时保留条目',
    'keep-late': '收到迟到的请求时保留条目',
    'reject-old-term': '拒绝旧任期的请求',
    'reject-missing': '拒绝：缺少前一个条目',
    'reject-other-term': '拒绝：前一个条目的任期不同',
    timeout: '发起选举',
    win: '赢得选举',
    commit: '提交条目',
    'wait-for-own-term': '不提交更早任期的条目',
    'lower-next': '减小 nextIndex',
    'step-down': '退为跟随者',
  },
  comma: '，',
  sentence: (text) => `${text}。`,
  sentences: (all) => all.join(''),
  titles: { voter: '扮演节点：投票者', follower: '扮演节点：跟随者', leader: '扮演节点：领导者' },
  about: {
    voter: '同意或拒绝投票，并在宕机后重启。',
    follower: '接受或拒绝条目，并修复自己的日志。',
    leader: '赢得选举，跟踪跟随者的进度，并提交条目。',
  },
  mastered: (count, of) => `${of} 类决定中，已有 ${count} 类一次答对。`,
  isMastered: '已一次答对',
  opening: (node) => `你是节点 ${node}`,
  intro: (node, count) => `你是节点 ${node}。运行会暂停 ${count} 次，由你按 Raft 论文图 2 的规则做决定。其余的事由你的节点自动完成。`,
  question: '你会怎么做？',
  questionAbout: (node) => `你是节点 ${node}。你会怎么做？`,
  place: (place, of) => `第 ${place} 个决定，共 ${of} 个`,
  youAre: (node, role, term, commit) => `你是节点 ${node}：任期 ${term} 的${ROLES[role]}，提交索引为 ${commit}。`,
  youWere: (node, role, term, commit) => `你是节点 ${node}。此前你是任期 ${term} 的${ROLES[role]}，提交索引为 ${commit}。`,
  voted: (node, isSelf) => (node === 0 ? '你在本任期还没有投票。' : `你在本任期投给了${isSelf ? '自己' : `节点 ${node}`}。`),
  votes: (nodes) => (nodes.length === 1 ? '你目前只有自己的一票。' : `你已获得节点 ${nodes.join('、')} 的选票。`),
  cluster: (size) => `集群有 ${size} 个节点。`,
  inputs: {
    requestVote: (from) => `来自节点 ${from} 的 RequestVote`,
    requestVoteReply: (from) => `节点 ${from} 回复了你的 RequestVote`,
    appendEntries: (from) => `来自节点 ${from} 的 AppendEntries`,
    appendEntriesReply: (from) => `节点 ${from} 回复了你的 AppendEntries`,
    timeout: '你的选举计时器超时了',
    restart: '你宕机了，现在重启',
  },
  yourRequest: (fields) => `你发出的请求：${fields}`,
  entryCount: (count) => (count === 0 ? '没有条目' : `${count}\u00a0个条目`),
  entry: (index, term) => `任期 ${term} 的条目 ${index}`,
  logIs: (list) => (list === '' ? '你的日志为空。' : `你的日志中有${list}。`),
  progress: (node, match, next) => `节点 ${node}：matchIndex ${match}，nextIndex ${next}。`,
  rows: { index: '索引', request: '请求', sent: '已发出', log: '你的日志', empty: '空', previous: '前一条', last: '最后' },
  node: (node) => (node === 0 ? '未投票' : `节点 ${node}`),
  roles: ROLES,
  parts: {
    accepts: '回复',
    term: '任期',
    role: '角色',
    vote: '选票',
    log: '日志',
    commit: '提交索引',
    match: 'matchIndex',
    next: 'nextIndex',
  },
  replies: { vote: { yes: '同意投票', no: '拒绝投票' }, append: { yes: '回复成功', no: '拒绝' } },
  action: {
    role: (role, isSame) => `${isSame ? '仍是' : '成为'}${ROLES[role]}`,
    vote: (node) => (node === 0 ? '未投票' : `投给节点 ${node}`),
    remove: (first, last) => `删除${entries(first, last)}`,
    store: (first, last) => `存入${entries(first, last)}`,
    keep: '日志不变',
  },
  storeEntry: (entry) => `存入${entry}`,
  deleteEntry: (entry) => `删除${entry} 及其后的条目`,
  unstoreEntry: (entry) => `撤销存入${entry}`,
  lower: (name) => `减小 ${name}`,
  raise: (name) => `增大 ${name}`,
  hints: {
    store: '点请求中的条目可存入；点自己的条目可删除它及其后的条目。再点一次即撤销。',
    remove: '点条目可删除它及其后的条目。再点一次即撤销。',
    request: '先设置你的新状态，再回复。',
    other: '设置你的新状态，然后按“完成”。',
  },
  done: '完成',
  wrong: '不太对。',
  wrongPart: (name) => `✗ ${name}`,
  logMistakes: { deleted: '不该删除', missing: '没有存入', kept: '不该保留', stored: '不该存入' },
  tryAgain: '再试一次',
  showHarm: '看看这个错误会造成什么危害',
  backToQuestion: '返回题目',
  youDo: (action) => `正确的做法：${action}。`,
  roundDone: '本轮结束。',
  score: (right, of) => `${of} 个决定中，有 ${right} 个一次答对。`,
  missed: (kinds) => `还需练习：${kinds.join('；')}。`,
  nextRound: '下一轮',
};
