/** Chinese: the sentences that tell a run. Each says who did what; `because` and `so` sentences stand after it. */
import type { ConfChangeTransition, NodeId } from '#raft';
import type { Words } from '../catalogue.ts';
import type { EVENTS_EN, MemberChange } from '../en/events.ts';
import { entries, entry, list, ms, tight } from './words.ts';

type Events = Words<typeof EVENTS_EN>;

/** Links that are cut, both directions as one: 1 ⇄ 2、3 → 4. */
const linksText = (cut: readonly (readonly [NodeId, NodeId])[]): string => {
  const has = (from: NodeId, to: NodeId) => cut.some(([a, b]) => a === from && b === to);
  const shown = cut.filter(([from, to]) => from < to || !has(to, from));
  return shown.map(([from, to]) => `${from} ${has(to, from) ? '⇄' : '→'} ${to}`).join('、');
};

const PLACEMENT = {
  on: '调度器正常工作。',
  slow: '调度器收发一切都有延迟。',
  cut: '调度器与所有节点断开。',
  off: '调度器已关闭。',
};
const CHANGE: Record<MemberChange['to'], (node: NodeId) => string> = {
  voter: (node) => `添加节点 ${node} 为投票成员`,
  promoted: (node) => `提升节点 ${node} 为投票成员`,
  learner: (node) => `添加节点 ${node} 为学习者`,
  demoted: (node) => `降级节点 ${node} 为学习者`,
  removed: (node) => `移除节点 ${node}`,
  updated: (node) => `更新节点 ${node}`,
};
const TRANSITION: Record<ConfChangeTransition, string> = {
  ConfChangeTransitionAuto: '',
  ConfChangeTransitionJointImplicit: '，经过联合共识',
  ConfChangeTransitionJointExplicit: '，经过联合共识，手动退出',
};

const ELECTIONS = {
  stands: (node, term) => `节点 ${node} 成为候选人，开始任期 ${term}。`,
  standsBecause: (millis) => `它的选举计时器到期：已有 ${millis} ms 没有收到领导者的消息。`,
  standsAgainBecause: (millis, writing) =>
    writing.length === 0
      ? `它的选举 ${millis} ms 内没有胜者，于是在新的任期再试。`
      : `它在 ${millis} ms 内没有胜出：节点 ${list(writing)} 的选票还在写入磁盘。于是在新的任期再试。`,
  standsSo: () => '它先投自己一票，再向其他节点请求选票。',
  standsAlone: () => '它自己的一票就是多数派。',
  asksFirst: (node, term) => `节点 ${node} 为任期 ${term} 发起预投票（PreVote）。`,
  asksFirstSo: () => '在多数派同意之前，任何节点的任期都不变。',
  preVoteWon: () => '多数派愿意投票给它，于是它正式发起选举。',
  cannotStand: (node) => `节点 ${node} 不发起选举。`,
  cannotStandBecause: {
    'not-member': '它不是投票成员。',
    learner: '它是学习者，学习者不参选。',
    'snapshot-pending': '它还在恢复快照。',
  },
  campaignBlocked: '它的日志中有尚未应用的成员变更。',
  alreadyLeads: '它已经是领导者。',
  stepsDownNoQuorum: (node) => `节点 ${node} 退位。`,
  heartbeatsSent: (node, count) => `领导者节点 ${node} 发出 ${count} 个心跳。`,
  heartbeatsSo: () => '收到心跳的跟随者重新开始选举计时。',
  timer: (node) => `节点 ${node} 的时钟走了一格。`,
  receives: (node, type, from) => tight(`节点 ${node} 收到节点 ${from} 的 ${type}。`),

  votes: (node, candidate, term) => `节点 ${node} 在任期 ${term} 投票给节点 ${candidate}。`,
  votesPre: (node, candidate, term) => `节点 ${node} 愿在任期 ${term} 投票给节点 ${candidate}。`,
  votesSo: () => '选票先写入磁盘，响应才发出，因此宕机也不会使它投两次票。',
  refuses: (node, candidate) => `节点 ${node} 拒绝投票给节点 ${candidate}。`,
  ignoresVote: (node, candidate) => `节点 ${node} 不参与节点 ${candidate} 的选举。`,
  voteCounted: (node, from) => (node === from ? `节点 ${node} 投给自己的选票已落盘，计入票数。` : `节点 ${node} 收到节点 ${from} 的选票。`),
  refusalCounted: (node, from) => `节点 ${from} 拒绝把选票投给节点 ${node}。`,
  wins: (node, term) => `节点 ${node} 赢得选举，成为任期 ${term} 的领导者。`,
  winsSo: () => '它为自己的任期追加一个空操作（no-op）条目，并复制给其他节点。',
  loses: (node) => `节点 ${node} 落选。`,
  tooLate: (from, won) => (won ? `选举已有结果，节点 ${from} 的选票才到达。` : `节点 ${from} 对投票请求的响应来得太晚。`),

  follows: (node, leader, term) => `节点 ${node} 跟随任期 ${term} 的领导者节点 ${leader}。`,
  newerTerm: (node, term) => `节点 ${node} 作为跟随者进入任期 ${term}。`,
  staleMessage: (node, from, messageTerm) => `节点 ${node} 拒绝节点 ${from} 来自旧任期 ${messageTerm} 的消息。`,
} satisfies Partial<Events>;

const REPLICATION = {
  appends: (node, from, to) => `节点 ${node} 追加领导者发来的${entries(from, to)}。`,
  replaces: (node, from) => `节点 ${node} 从条目 ${from} 起替换自己的日志。`,
  replacesBecause: (index, own, leaders) => `它的条目 ${index} 属于任期 ${own}，领导者的属于任期 ${leaders}；以领导者的日志为准。`,
  agrees: (node, leader, index) => `节点 ${node} 的日志与节点 ${leader} ${index > 0 ? `到条目 ${index} 为止` : ''}一致。`,
  rejectsAppend: (node, leader, name) => `节点 ${node} 拒绝节点 ${leader} 的 ${name}。`,
  learnsRejection: (node, from, index) => `节点 ${node} 得知节点 ${from} 没有条目 ${index}。`,
  acked: (node, from, index) => {
    const upTo = index === 1 ? '日志条目 1' : `到 ${index} 为止的日志条目`;
    if (node === from) return `节点 ${node} 自己的${upTo} 已落盘。`;
    return index === 0 ? `节点 ${from} 确认日志为空。` : `节点 ${from} 确认${upTo}。`;
  },
  commits: (from, to) => `${entries(from, to)} 已提交。`,
  nodeLearnsCommit: (node, from, to, applied) => `节点 ${node} 得知${entries(from, to)} 已提交，${applied ? '并应用' : '随后应用'}。`,
  learnsCommit: (from, to, applied) => `它得知${entries(from, to)} 已提交，${applied ? '并应用' : '随后应用'}。`,
  heartbeat: (node, leader) => `节点 ${node} 收到节点 ${leader} 的心跳。`,
  heartbeatSo: () => '它的选举计时器重新开始。',
  heartbeatAnswer: (from) => `节点 ${from} 响应心跳。`,

  snapshotArrives: (node, leader, index) => `节点 ${node} 恢复节点 ${leader} 到条目 ${index} 为止的快照。`,
  snapshotBecause: () => '它缺少的条目在领导者那里已被压缩掉。',
  feedback: (node, peer, ok) => `节点 ${node} 得知向节点 ${peer} 发送快照${ok ? '成功' : '失败'}。`,
  snapshotIgnored: (node, index) => `节点 ${node} 不需要到条目 ${index} 为止的快照。`,
  snapshotTaken: (node, index) => `节点 ${node} 生成到条目 ${index} 为止的快照。`,
  snapshotTakenSo: (snapshot, to) => `快照包含到条目 ${snapshot} 的一切；日志${to === 0 ? '没有压缩' : `压缩到条目 ${to}`}。`,
  nothingToSnapshot: () => '什么也没有发生：自上次快照以来它没有应用任何条目。',
  snapshotNeeded: (node, to) => `节点 ${node} 将向节点 ${to} 发送快照。`,
  snapshotSent: (node, to, index) => `节点 ${node} 向节点 ${to} 发送到条目 ${index} 为止的快照。`,
} satisfies Partial<Events>;

const REQUESTS = {
  timeoutNow: (node, from, name) => `节点 ${from} 通知节点 ${node} 立即发起选举（${name}）。`,
  transferStarts: (node, to) => `节点 ${node} 把领导权转移给节点 ${to}。`,
  askedToTransfer: (node, target) => `节点 ${node} 被要求把领导权转移给节点 ${target}。`,
  transferSo: () => '完成之前它不接受提案。',
  proposal: (node, from) => `节点 ${node} 收到节点 ${from} 转发的提案。`,
  proposes: (node, from, to) => `节点 ${node} 把${entries(from, to)} 追加到日志并发送出去。`,
  passesOn: (node, leader) => `节点 ${node} 把它转发给领导者节点 ${leader}。`,
  dropped: (node) => `节点 ${node} 丢弃该请求。`,
  droppedBecause: {
    ProposalDroppedNoLeader: '它不知道领导者。',
    ProposalNotForwarded: '它不是领导者，也不转发提案。',
    ProposalDroppedInTransfer: '领导权正在转移。',
    ProposalOverLimit: '等待提交的字节太多。',
    ReadDroppedNoLeader: '它不知道领导者。',
    TransferDroppedNoLeader: '它不知道领导者。',
    ConfChangeIgnored: '另一项成员变更尚未完成。',
    TransferToLearnerIgnored: '学习者不能成为领导者。',
    TransferToSelfIgnored: '它已经是领导者。',
  },
  read: (node, from, name) => `节点 ${node} 收到节点 ${from} 的 ${name} 请求。`,
  readAnswer: (node, index) => `节点 ${node} 应用到条目 ${index} 之后就可以读。`,

  stored: (node) => `节点 ${node} 的磁盘完成一次写入。`,
  storedSnapshot: (node, index) => `节点 ${node} 的快照（到条目 ${index}）已落盘。`,
  storedEntries: (node, from, to) => `节点 ${node} 的${entries(from, to)} 已落盘。`,
  storedVote: (node, candidate, term) => `节点 ${node} 在任期 ${term} 投给节点 ${candidate} 的选票已落盘。`,
  storedTerm: (node, term) => `节点 ${node} 的任期 ${term} 已落盘。`,
  storedSends: (count) => `等待中的 ${count} 条消息已发出。`,
  applied: (node, from, to) => `节点 ${node} 应用${entries(from, to)}。`,
  stopped: (node) => `节点 ${node} 自行停止。`,
  elsewhere: (region, node) => (region === 0 ? '调度器收到报告。' : `Region ${region} 在节点 ${node} 上行动，本 Region 没有变化。`),
  supports: () => '节点互相请求支持。',
  splitsItself: (node, key) => `节点 ${node} 在 ${key} 处分裂 Region。`,
  splitsItselfBecause: (keys, most) => `Region 有 ${keys} 个键，超过 ${most} 个就太多了。`,
  memberBorn: (node) => `节点 ${node} 为这个 Region 创建一个空成员。`,
  memberBornBecause: () => '给它的第一条消息到了。它既不知道键也不知道成员，只能投票并等待快照。',
  memberLeft: (node) => `节点 ${node} 删除它在这个 Region 的成员，只留下 tombstone。`,
  memberLeftBecause: () => '该成员已被移除。它的编号保留下来，迟到的消息就不会让它复活。',
  fellAsleep: (node) => `节点 ${node} 在这个 Region 里休眠。`,
  fellAsleepBecause: () => 'Region 空闲。在被唤醒之前，它不发心跳，也没有选举超时。',
  letterIgnored: (node, from) => `节点 ${node} 忽略来自节点 ${from} 的一条消息。`,
  letterIgnoredBecause: {
    receiver: () => '它是给这个节点上更早的成员的，那个成员已被移除。',
    sender: () => '发出它的成员已被移除。',
    keys: () => '这个节点上另一个 Region 还持有该快照的键。',
  },
  callTimeout: (what, node) => `客户端不再等待节点 ${node} 对 ${what} 的响应。`,
  callTimeoutSo: (isRead) => (isRead ? '读操作没有副作用；客户端可以重试。' : '客户端无从知道请求是否已生效；以后也仍可能生效。'),
  retry: (what, node) => `客户端没有得到响应，在节点 ${node} 重试：${what}。`,
  retrySo: (isRead) => (isRead ? '读操作可以随时重复。' : '请求带着相同的编号，因此只会生效一次。'),
  redirected: (what, region, node) => `客户端改问节点 ${node} 上的 Region ${region}：${what}。`,
  redirectedBecause: {
    'not-leader': (region, by, leader) =>
      leader === 0
        ? `节点 ${by} 不知道 Region ${region} 的领导者（NotLeader）。`
        : `节点 ${by} 不是 Region ${region} 的领导者，它指出了节点 ${leader}（NotLeader）。`,
    'epoch-not-match': (region, by) => `客户端所知的 Region ${region} 已经改变，节点 ${by} 告诉了它现在的 Region（EpochNotMatch）。`,
    'region-not-found': (region, by) => `节点 ${by} 上已没有 Region ${region} 的成员（RegionNotFound），客户端重新查询了它的位置。`,
  },
  redirectedSo: () => '被拒绝的请求没有生效。',
  answered: (what, result) => `客户端的 ${what} 得到响应：${result}。`,
} satisfies Partial<Events>;

const ACTS = {
  crash: (node) => `节点 ${node} 宕机。`,
  crashSo: (lost) => (lost === 0 ? '它写过的一切都已落盘。' : `${lost} 次写入还没到达磁盘，因而丢失。`),
  restart: (node) => `节点 ${node} 重启。`,
  pause: (node) => `节点 ${node} 暂停。`,
  pauseSo: () => '发给它的消息排队中。',
  resume: (node) => `节点 ${node} 恢复运行。`,
  flushLatency: (node, micros) => `节点 ${node} 每次刷盘（fsync）现在需要 ${ms(micros)}。`,
  failFlush: (node) => `节点 ${node} 的下一次刷盘会失败。`,
  diskCapacity: (node, bytes) => `节点 ${node} 的磁盘限制为 ${bytes} 字节。`,
  damage: (node) => `节点 ${node} 磁盘上的一个比特翻转。`,
  damagedSo: (file, offset) => `它在 ${file} 的第 ${offset} 字节。只有下次启动才能发现。`,
  nothingToDamage: () => '磁盘上还没有这类内容。',
  lyingDisk: (node, on) => (on ? `从现在起，节点 ${node} 的磁盘声称已刷盘，其实没有。` : `节点 ${node} 的磁盘恢复真正的刷盘。`),
  lyingDiskSo: () => '这超出 Raft 的故障模型：它确认过的条目可能丢失。',
  loadDisk: (node, files) => `节点 ${node} 换了一块磁盘，上面有 ${files} 个文件。`,
  loadDiskSo: () => '它的选票和确认都在旧磁盘上；下次启动读取的是新磁盘。',
  staleDisk: (node) => `节点 ${node} 的磁盘恢复为旧备份。`,
  staleDiskSo: (records) => `它的日志缺少最后 ${records} 条记录。这超出 Raft 的故障模型：它可能重复投票，或缺少确认过的条目。`,
  loseDisk: (node) => `节点 ${node} 的磁盘丢失。`,
  loseDiskSo: () => '它不再知道自己投过什么票，因此绝不能以原来的编号回来。可以由一个新节点代替它。',
  run: (node, line, isSamePort) => `在节点 ${node} 输入：${line}${isSamePort ? '（成员在同一个端口接受 HTTP 和 gRPC。）' : ''}`,
  interrupt: (node) => `在节点 ${node} 按下 Ctrl-C。`,
  muteFeedback: (node, on) => (on ? `从现在起，节点 ${node} 不会得知快照发送的结果。` : `节点 ${node} 又能得知快照发送的结果。`),
  addMachine: (node) => `新增一个节点：节点 ${node}。`,
  campaign: (node) => `触发节点 ${node} 的选举超时。`,
  transfer: (node, to) => `请求节点 ${node} 把领导权转移给节点 ${to}。`,
  placement: (reach, leaving) =>
    [reach && PLACEMENT[reach], leaving && (leaving.length === 0 ? '没有节点需要清空。' : `调度器要清空节点 ${leaving.join('、')}。`)]
      .filter(Boolean)
      .join(''),
  byPlacement: () => '这是调度器的要求。',
  split: (node, key) => `要求节点 ${node} 在 ${key} 处分裂 Region。`,
  heartbeats: {
    alone: '从现在起，每条消息单独成包。',
    bundled: '从现在起，同一时刻发出的消息合成一个包。',
    collected: '从现在起，心跳等待一个所有 Region 共用的心跳包。',
    shared: '从现在起，对心跳的一次响应算作所有 Region 的响应。',
  },
  forgetLeader: (node) => `让节点 ${node} 忘记它的领导者。`,
  snapshot: (node) => `请求节点 ${node} 生成快照。`,
  confChange: (node, changes, transition) =>
    `请求节点 ${node} 变更成员：${changes.length === 0 ? '退出联合共识' : `${changes.map(({ node: id, to }) => CHANGE[to](id)).join('、')}${TRANSITION[transition]}`}。`,
  cut: (from, to, both) => `链路 ${from} ${both ? '⇄' : '→'} ${to} 被切断。`,
  heal: (from, to, both) => `链路 ${from} ${both ? '⇄' : '→'} ${to} 恢复。`,
  partition: (groups) =>
    `网络分区：${groups
      .filter((group) => group.length > 0)
      .map((group) => `{${group.join(', ')}}`)
      .join(' 与 ')}。`,
  topology: (cut) => (cut.length === 0 ? '网络恢复。' : `链路被切断：${linksText(cut)}。其他链路都畅通。`),
  holdAll: (on) => (on ? '从现在起拦截所有消息。' : '放行所有被拦截的消息。'),
  partitionSo: (can) => (can === undefined ? '没有一边有多数派：什么也无法提交。' : `只有节点 ${list(can)} 能形成多数派并提交。`),
  reachSo: (can, all) =>
    can.length === all
      ? '集群仍然连通；每个节点都能联系到多数派。'
      : can.length === 0
        ? '集群仍然连通，但没有节点能联系到多数派：选不出领导者。'
        : `集群仍然连通，但只有节点 ${list(can)} 能联系到多数派并成为领导者。`,
  healAll: () => '网络恢复。',
  link: (from, to, both, settings) => {
    const { latency, jitter, loss, duplicate, reorder, hold } = settings;
    const set = [
      ...(latency === undefined ? [] : [`延迟 ${ms(latency)}`]),
      ...(jitter === undefined ? [] : [`抖动 ${ms(jitter)}`]),
      ...(loss === undefined ? [] : [`丢包 ${loss / 10} %`]),
      ...(duplicate === undefined ? [] : [`重复 ${duplicate / 10} %`]),
      ...(reorder === undefined ? [] : [reorder ? '消息可能乱序' : '消息保持顺序']),
      ...(hold === undefined ? [] : [hold ? '拦截新消息' : '不再拦截消息']),
    ];
    return `链路 ${from} ${both ? '⇄' : '→'} ${to}：${set.length === 0 ? '没有变化' : set.join('，')}。`;
  },
  drop: (message) => tight(`${message} 被丢弃。`),
  hold: (message) => tight(`${message} 被拦截。`),
  release: (message) => tight(`${message} 被放行。`),
  deliver: (message) => tight(`${message} 被立即投递。`),
  delay: (message, micros) => tight(`${message} 被延迟 ${ms(micros)}。`),
  duplicate: (message) => tight(`${message} 被复制。`),
  request: (what, node) => `客户端向节点 ${node} 发送 ${what}。`,
  note: {
    'no-such-node': '什么也没发生：没有这个节点。',
    'no-such-message': '什么也没发生：该消息已不在。',
    'node-is-down': '什么也没发生：该节点已宕机。',
    'node-is-paused': '什么也没发生：该节点已暂停。',
    'node-is-up': '什么也没发生：该节点在运行。',
    'same-node': '什么也没发生：节点没有通向自己的链路。',
    'disk-is-lost': '什么也没发生：它的磁盘已丢失，只能作为新成员回来。',
    limit: '什么也没发生：已达上限。',
    'not-inside': '什么也没发生：这个键不在该 Region 内部。',
  },
} satisfies Partial<Events>;

export const EVENTS_ZH: Events = {
  origin: (count) => `${count} 个节点，尚未启动。`,
  booted: (node) => `节点 ${node} 以跟随者身份启动。`,
  bootedBecause: () => '每个节点启动时都是跟随者，等待领导者的消息。',
  recovered: (node, last, term) => `节点 ${node} 已重启，处于任期 ${term}；日志${last.index === 0 ? '为空' : `结束于${entry(last)}`}。`,
  recoveredSo: () => '谁是领导者、此后提交了什么，它必须重新了解。',
  ...ELECTIONS,
  ...REPLICATION,
  ...REQUESTS,
  ...ACTS,
  message: (type, from, to) => tight(`从节点 ${from} 到节点 ${to} 的 ${type}`),
  messageGone: () => '一条消息',
  lost: {
    chance: '随机丢失',
    cut: '在切断的链路上丢失',
    filter: '在丢弃该类型的链路上丢失',
    dropped: '被丢弃',
    down: '丢失：接收方已宕机',
  },
};
