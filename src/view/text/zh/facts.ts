/** Chinese: one sentence for every fact that a core or its machine can notice. */
import type { ConfState, EntryId, NodeId } from '#raft';
import type { Words } from '../catalogue.ts';
import type { FACTS_EN } from '../en/facts.ts';
import { entry, list, tight } from './words.ts';

type Facts = Words<typeof FACTS_EN>;

const place = (id: EntryId): string => (id.index === 0 ? '日志开头' : entry(id));
const ids = (all: readonly NodeId[]): string => (all.length === 0 ? '无' : list(all));
const members = ({ voters, votersOutgoing, learners }: ConfState): string =>
  `投票成员 ${ids(voters)}${votersOutgoing.length === 0 ? '' : `，旧配置的投票成员 ${ids(votersOutgoing)}`}${learners.length === 0 ? '' : `，学习者 ${ids(learners)}`}`;
const peer = (fact: { readonly progress: { readonly id: NodeId } }): string => `节点 ${fact.progress.id}`;
const pre = (voteType: string): string => (voteType.startsWith('MsgPre') ? '预选票' : '选票');

const REFUSED_CHANGE = {
  pending: '另一项成员变更仍在进行',
  'new-leader': '它必须先提交一个本任期的条目',
  'still-joint': '集群必须先退出联合共识',
  'not-joint': '集群不处于联合共识',
};
const REFUSED_SNAPSHOT = { 'not-newer': '它不比本地状态新', 'not-member': '其配置不包含该节点', 'log-matches': '日志中已有其全部条目' };
export const UNPROMOTABLE = { 'not-member': '它不是投票成员', learner: '它是学习者', 'snapshot-pending': '快照尚未恢复完' };

const ELECTIONS = {
  SwitchedConfig: ({ config }) => `当前配置：${members(config)}。`,
  NewRaft: ({ term, commit, last }) => `Raft 核心以任期 ${term}、提交索引 ${commit} 启动；日志结束于${place(last)}。`,
  BecameFollower: ({ term, lead }) => `它成为任期 ${term} 的跟随者${lead === 0 ? '' : `；领导者是节点 ${lead}`}。`,
  BecamePreCandidate: ({ term }) => `它在任期 ${term} 成为预候选人。`,
  BecameCandidate: ({ term }) => `它成为任期 ${term} 的候选人。`,
  BecameLeader: ({ term }) => `它成为任期 ${term} 的领导者。`,
  HupIgnored: () => '它已是领导者，忽略选举超时。',
  Unpromotable: ({ reason }) => `它不能发起选举：${UNPROMOTABLE[reason]}。`,
  CampaignBlocked: () => '它不能发起选举：日志中有尚未应用的成员变更。',
  ElectionStarted: ({ term }) => `它从任期 ${term} 发起新一轮选举。`,
  VoteRequested: ({ voteType, to, term, last }) => `它向节点 ${to} 请求任期 ${term} 的${pre(voteType)}；自己的日志结束于${place(last)}。`,
  VoteReceived: ({ voteType, from, term }) => `它在任期 ${term} 收到节点 ${from} 的${pre(voteType)}。`,
  VoteRejectionReceived: ({ voteType, from }) => `节点 ${from} 拒绝向它投出${pre(voteType)}。`,
  VotesCounted: ({ voteType, granted, rejected }) => `它已收到 ${granted} 张${pre(voteType)}和 ${rejected} 次拒绝。`,
  VoteCast: ({ voteType, candidate, term }) => `它把任期 ${term} 的${pre(voteType)}投给节点 ${candidate}。`,
  VoteRejected: ({ voteType, candidate, last, candidateLast }) =>
    `它拒绝向节点 ${candidate} 投出${pre(voteType)}；它的日志结束于${place(last)}，候选人的结束于${place(candidateLast)}。`,
  VoteIgnored: ({ candidate, remaining }) => `它忽略节点 ${candidate} 的投票请求：领导者的租约还剩 ${remaining} 个 tick。`,
  HigherTermReceived: ({ messageType, from, messageTerm, term }, nameOf) =>
    tight(`它收到节点 ${from} 的 ${nameOf(messageType)}，其任期 ${messageTerm} 高于自己的任期 ${term}。`),
  LowerTermIgnored: ({ messageType, from, messageTerm, term }, nameOf) =>
    tight(`它忽略节点 ${from} 的 ${nameOf(messageType)}：其任期 ${messageTerm} 低于自己的任期 ${term}。`),
  LowerTermAppendIgnored: ({ messageType, messageTerm, term }, nameOf) =>
    tight(`它忽略存储线程的 ${nameOf(messageType)}：其任期 ${messageTerm} 低于自己的任期 ${term}。`),
  QuorumLost: () => '它已退位：一个选举超时内多数派不活跃。',
  TimeoutNowIgnored: ({ from }, nameOf) => `它忽略节点 ${from} 的 ${nameOf('MsgTimeoutNow')}。`,
  TimeoutNowReceived: ({ from }, nameOf) => `它收到节点 ${from} 的 ${nameOf('MsgTimeoutNow')}，立即发起选举以接任领导者。`,
  LeaderForgotten: ({ lead }) => `它清除了记录的领导者（节点 ${lead}）。`,
  ForgetLeaderRefused: () => '由于使用租约读，它没有清除记录的领导者。',
} satisfies Partial<Facts>;

const REQUESTS = {
  ProposalDroppedNoLeader: () => '它丢弃提案：没有领导者。',
  ProposalNotForwarded: ({ lead }) => `它丢弃提案：向领导者节点 ${lead} 的转发已禁用。`,
  ProposalDroppedInTransfer: ({ transferee }) => `它丢弃提案：正在把领导权转移给节点 ${transferee}。`,
  ProposalOverLimit: () => '它丢弃提案：未提交的字节数过多。',
  ConfChangeIgnored: ({ reason }) => `它忽略成员变更，改为追加空操作条目：${REFUSED_CHANGE[reason.type]}。`,
  AutoLeaveProposed: () => '它发起自动退出联合共识。',
  AutoLeaveRefused: () => '它未能发起退出联合共识，稍后将重试。',
  TransferToLearnerIgnored: ({ transferee }) => `它忽略领导权转移：节点 ${transferee} 是学习者。`,
  TransferRepeated: ({ transferee }) => `它忽略该请求：向节点 ${transferee} 的转移已在进行。`,
  TransferReplaced: ({ transferee }) => `它中止了之前向节点 ${transferee} 的领导权转移。`,
  TransferToSelfIgnored: () => '它忽略领导权转移：它已是领导者。',
  TransferStarted: ({ transferee }) => `它开始把领导权转移给节点 ${transferee}。`,
  TimeoutNowAtOnce: ({ transferee }, nameOf) => `节点 ${transferee} 的日志已是最新，它向其发送 ${nameOf('MsgTimeoutNow')}。`,
  TimeoutNowAfterCatchUp: ({ transferee }, nameOf) => `节点 ${transferee} 的日志已追平，它向其发送 ${nameOf('MsgTimeoutNow')}。`,
  TransferDroppedNoLeader: () => '它丢弃领导权转移请求：没有领导者。',
  ReadDroppedNoLeader: () => '它丢弃读请求：没有领导者。',
  ReadAnswerMalformed: ({ from }, nameOf) => `它忽略节点 ${from} 发来的无效 ${nameOf('MsgReadIndexResp')}。`,
} satisfies Partial<Facts>;

const REPLICATION = {
  AppendRejected: ({ index, logTerm, ownTerm, from }, nameOf) =>
    `它拒绝节点 ${from} 的 ${nameOf('MsgApp')}：任期 ${logTerm} 的条目 ${index} 不匹配，${ownTerm === 0 ? '它没有该条目' : `它的条目属于任期 ${ownTerm}`}。`,
  ConflictFound: ({ index, existingTerm, conflictingTerm }) =>
    existingTerm === 0 ? `条目 ${index} 是新的。` : `条目 ${index} 冲突：已有条目的任期为 ${existingTerm}，新条目的为 ${conflictingTerm}。`,
  AppendRejectionReceived: ({ from, index, hint }) => `节点 ${from} 没有匹配的条目 ${index}；提示的位置是${place(hint)}。`,
  ProgressDecreased: ({ progress }) => `它将节点 ${progress.id} 的 nextIndex 降为 ${progress.next}。`,
  NoProgress: ({ from }) => `它没有记录节点 ${from} 的复制进度。`,
  PeerUnreachable: (fact) => `${peer(fact)} 被报告为不可达，因此转入探测状态。`,
  SnapshotNotSentInactive: ({ to }) => `节点 ${to} 近期不活跃，因此未向其发送快照。`,
  SnapshotUnavailable: ({ to }) => `发给节点 ${to} 的快照暂时不可用。`,
  SnapshotSent: ({ firstIndex, progress }) => `日志从条目 ${firstIndex} 开始，所以节点 ${progress.id} 需要快照。`,
  ReplicationPaused: (fact) => `快照送达之前，它暂停向${peer(fact)} 发送条目。`,
  SnapshotNoLongerNeeded: (fact) => `${peer(fact)} 无需快照已追平，恢复日志复制。`,
  SnapshotSucceeded: (fact) => `发给${peer(fact)} 的快照已送达。`,
  SnapshotFailed: (fact) => `发给${peer(fact)} 的快照发送失败，将重新发送。`,
  RestoreStarted: ({ snapshot }) => `它开始恢复截至${place(snapshot)} 的快照。`,
  LogRestored: ({ snapshot }) => `它的日志现在从${place(snapshot)} 之后开始。`,
  SnapshotRestored: ({ snapshot }) => `它已恢复截至${place(snapshot)} 的快照。`,
  SnapshotIgnored: ({ snapshot, reason }) => `它忽略截至${place(snapshot)} 的快照：${REFUSED_SNAPSHOT[reason]}。`,
  CommitFastForwarded: ({ snapshot }) => `它将提交索引直接推进到快照的位置，即${place(snapshot)}。`,
  NotInSnapshot: ({ config }) => `快照的配置不包含该节点：${members(config)}。`,
  StableEntryUnknown: ({ index }) => `条目 ${index} 已写盘，但它已不在日志中。`,
  StableEntryInSnapshot: ({ index }) => `条目 ${index} 已写盘，但它已包含在快照中。`,
  StableEntryMismatched: ({ reported, found }) => `${place(reported)} 已写盘，但日志中该位置现在是${place(found)}。`,
  UnstableReplaced: ({ index }) => `它从条目 ${index} 起替换了 unstable 条目。`,
  UnstableTruncated: ({ index }) => `它保留了条目 ${index} 之前的 unstable 条目，并替换了其余的条目。`,
} satisfies Partial<Facts>;

const MACHINES = {
  Crashed: ({ keptOps, lostOps, lostBytes }) => `宕机：未刷盘的写入中保留 ${keptOps} 次，丢失 ${lostOps} 次（${lostBytes} 字节）。`,
  Damaged: ({ file, offset, bit }) => `${file} 第 ${offset} 字节的第 ${bit} 位翻转。`,
  NothingToDamage: () => '磁盘上没有这类数据。',
  OldDiskRestored: ({ records }) => `磁盘已从旧备份恢复，缺少 ${records} 条记录。`,
  DiskLost: () => '所有文件均已丢失。',
  DiskLoaded: ({ files, bytes }) => `已加载磁盘：${files} 个文件，${bytes} 字节。`,
  FlushStarted: ({ id, bytes }) => `第 ${id} 次 fsync 开始，共 ${bytes} 字节。`,
  Flushed: ({ id }) => `第 ${id} 次 fsync 完成。`,
  ConfApplied: ({ index, conf }) => `它应用了条目 ${index} 中的成员变更：${members(conf)}。`,
  ConfCancelled: ({ index }) => `它取消了条目 ${index} 中的成员变更，因为该变更会移除最后一个投票成员。`,
  RegionTooLarge: ({ keys, most, key }) => `Region 有 ${keys} 个键，超过 ${most} 个；领导者在 ${key} 处把它分裂。`,
  EpochPassed: ({ index, asked, now }) => `条目 ${index} 没有生效：它是按 Region 的版本 ${asked} 提议的，而现在是版本 ${now}。`,
  PlacementAsked: () => '长时间没有领导者，它向调度器查询，得知自己已被移除。',
  MemberLeft: () => '它已被移出 Region，于是删除数据，只保留副本 ID（tombstone）。',
  LetterIgnored: ({ from, reason }) =>
    ({
      receiver: `它忽略来自节点 ${from} 的消息：其目标是该节点上的旧副本。`,
      sender: `它忽略这条消息：节点 ${from} 上发送它的副本已被移除。`,
      keys: `它忽略来自节点 ${from} 的快照：它与本节点上的另一个 Region 重叠。`,
    })[reason],
  FellAsleep: () => '它的 Region 空闲，因此停止计时并进入休眠。',
  WokeUp: () => '它已被唤醒。',
  SplitOff: ({ key, region }) => `从 ${key} 开始的键现在属于 Region ${region}。`,
  SnapshotTaken: ({ snapshot, compactedTo }) => `它生成截至${place(snapshot)} 的快照；日志已压缩至条目 ${compactedTo}。`,
  SnapshotInstalled: ({ snapshot }) => `状态机已从截至${place(snapshot)} 的快照恢复。`,
  RequestDropped: ({ call }) => `请求 ${call} 被丢弃。`,
  JobStarted: ({ line }) => `$ ${line}`,
  Printed: ({ text }) => text.trimEnd(),
  JobWaits: () => '命令正在等待一行输入。',
  JobInput: ({ line }) => (line === '' ? '命令读到一个空行。' : `命令读到：${line}`),
  ClusterRecovered: ({ by, revision }) =>
    `它用${by === 'restore' ? '备份' : '自己的数据'}（修订版本 ${revision}）建立新集群。旧集群此后的写入不在其中。`,
  JobEnded: ({ exit }) => (exit === 0 ? '命令执行成功。' : exit < 0 ? '命令被中断。' : `命令结束，退出码为 ${exit}。`),
  ProposalHeld: () => '它不知道谁是领导者，提案一直等到它知道为止。',
  ProposalsReleased: ({ count }) => `它现在知道了领导者，核心于是接收等待中的 ${count} 个提案。`,
  LocalReadServed: ({ call, index }) => `它在本地响应了读请求 ${call}，此时已应用索引为 ${index}。`,
  ReadServed: ({ call, index }) => `它以读索引 ${index} 响应了读请求 ${call}。`,
  EndpointTried: ({ node, call, outcome }) => {
    if (outcome === 'asked') return `客户端把 ${call} 发给节点 ${node}。任何成员都可以接受。`;
    if (outcome === 'unreachable') return `客户端无法连接节点 ${node}，改为尝试下一个端点。`;
    return outcome === 'repeated'
      ? `节点 ${node} 没有响应。客户端把 ${call} 发给下一个端点：读请求可以安全重试。`
      : `节点 ${node} 没有响应。客户端不重试 ${call}：它可能已经被应用。`;
  },
} satisfies Partial<Facts>;

export const FACTS_ZH: Facts = { ...ELECTIONS, ...REQUESTS, ...REPLICATION, ...MACHINES };
