/** Chinese: the headlines of a run, and what to try next. */

import type { NodeId } from '#raft';
import type { PropertyName } from '#sim';
import type { Words } from '../catalogue.ts';
import type { STORY_EN } from '../en/story.ts';
import { refer } from '../references.ts';
import { ref } from './names.ts';

const list = (ids: readonly NodeId[]): string => ids.join('、');
const nodes = (ids: readonly NodeId[]): string => (ids.length > 3 ? `${ids.length} 个节点` : `${refer('node', ids, `节点 ${list(ids)}`)} `);

const BROKEN: Partial<Record<PropertyName, string>> = {
  'election-safety': '同一任期出现两个领导者',
  'leader-completeness': '领导者缺少已提交的条目',
  'committed-kept': '已提交的条目被覆盖',
  'state-machine-safety': '节点应用了不同的条目',
  'one-vote': '一个节点在同一任期投了两次票',
  'fresh-reads': '读请求使用了过时的索引',
  'exactly-once': '一次写入生效了两次',
  'pre-vote-binds-nobody': '预投票改变了任期',
  'timeouts-vary': '选举超时没有随机变化',
  'quorum-heard': '领导者没有退位',
  'transfer-is-quiet': '转移领导权期间接受了写入',
  'joint-is-left': '联合共识没有结束',
  'answers-are-heeded': '领导者没有重发条目',
  'campaigns-after-split': '分裂之后没有立即选举',
  'sleeps-complete': 'Region 过早休眠',
};

export const STORY_ZH: Words<typeof STORY_EN> = {
  sentence: (headline) => `${headline}。`,
  headline: {
    violation: (name, called) => BROKEN[name] ?? `违反：${called}`,
    win: (node, have, of) =>
      of === 1 ? `${ref.node(node)} 成为领导者：它是唯一的投票成员` : `${ref.node(node)} ${2 * have > of ? '获得多数派选票而' : ''}当选`,
    startsAsLeader: (node) => `${ref.node(node)} 以领导者身份启动`,
    twoLeaders: (node) => `两个领导者：${ref.node(node)} 的任期更高`,
    crash: (ids) => `${nodes(ids)}宕机`,
    leaderCrash: (node) => `领导者${ref.node(node)} 宕机`,
    stop: (node) => `${ref.node(node)} 自行停止`,
    partition: (groups) => (groups.length > 1 ? `网络分区：${groups.map((group) => `{${group.join(',')}}`).join(' 与 ')}` : '部分链路断开'),
    heal: (all) => (all ? '网络恢复' : '部分链路恢复'),
    candidate: (ids) => `${nodes(ids)}成为候选人`,
    splitVote: (term) => `选票瓜分：任期 ${term} 无人当选`,
    stepDown: (node, term) => `${ref.node(node)} 发现更高的任期 ${term} 并退位`,
    resigns: (node) => `${ref.node(node)} 退位`,
    noQuorum: (node) => `${ref.node(node)} 失去多数派并退位`,
    write: (what, node) => `客户端向${ref.node(node)} 写入 ${what}`,
    commit: (what, have, of) => `${what} 已提交${2 * have > of ? '：多数派已存储' : ''}`,
    discarded: (what, others) => (others === 0 ? `${what} 被丢弃` : `${what} 和另外 ${others} 个写入被丢弃`),
    restart: (node) => `${ref.node(node)} 从磁盘重启`,
    repair: (ids) => `${nodes(ids)}覆盖冲突的条目`,
    installed: (node) => `${ref.node(node)} 安装快照`,
    configuration: (voters, learners, joint) =>
      joint
        ? '联合共识：新旧配置都需要多数派'
        : learners.length > 0
          ? `投票成员：{${voters}}，学习者：{${learners}}`
          : `投票成员现在是 ${list(voters)}`,
    split: (key) => `Region 在 ${key} 处分裂`,
    pause: (node) => `${ref.node(node)} 暂停`,
    resume: (node) => `${ref.node(node)} 恢复运行`,
    machine: '新节点启动',
    preCandidate: (node) => `${ref.node(node)} 请求预投票`,
    snapshotSent: (node) => `领导者向${ref.node(node)} 发送快照`,
    changeProposed: (node) => `${ref.node(node)} 提议成员变更`,
    transfer: (to) => `领导权转移给${ref.node(to)}`,
    read: (node) => `${ref.node(node)} 响应读请求`,
    retry: (node) => `客户端向${ref.node(node)} 重试`,
    gaveUp: '客户端请求超时',
    vote: (node, candidate) => `${ref.node(node)} 投票给${ref.node(candidate)}`,
    refusal: (ids, candidate) => `${nodes(ids)}拒绝投票给${ref.node(candidate)}`,
    termCommit: (term) => `任期 ${term} 的第一个条目已提交`,
    mismatch: (node) => `${ref.node(node)} 未通过日志一致性检查`,
    store: (node, what) => `${ref.node(node)} 存储 ${what}`,
    compaction: '日志压缩为快照',
    typed: (node, line) => `在${ref.node(node)} 执行：${line}`,
    printed: (node, line) => `${ref.node(node)} 响应：${line}`,
    leaseExpires: '租约过期',
    alarm: '触发告警',
    storeCompacted: '旧的修订版本被压缩',
    printedTable: (node) => `${ref.node(node)} 以表格响应`,
    writes: '客户端持续写入',
    commands: '客户端持续发送命令',
    noMajority: '选举已多次失败',
  },
  state: {
    opening: '正在打开运行…',
    start: '尚无领导者。哪个节点会先超时？',
    prelude: '正在准备场景',
    silence: '没有心跳：选举计时器正在倒计时',
    leads: (node) => `${ref.node(node)} 是领导者。`,
    severalLead: (count) => `同一任期内有 ${count} 个领导者。`,
    leaderless: '当前没有领导者。',
    down: '所有节点均已宕机。',
    fastForward: '快进',
  },
  rule: {
    election: (needed, of, isEveryone) =>
      `候选人要成为领导者，需要多数派的选票：${of} 个${isEveryone ? '节点' : '投票成员'}中的 ${needed} 个。`,
    commit: (needed, of, isEveryone) =>
      `领导者得知 ${of} 个${isEveryone ? '节点' : '投票成员'}中有 ${needed} 个已存储新条目后，就会提交它。`,
    timers: '收不到领导者的心跳，跟随者的选举计时器就会逐渐走完。',
    partition: '只有拥有多数投票成员的一侧才能选出领导者或提交条目。',
    newerTerm: '节点看到更新的任期后，就会成为跟随者。',
    consistency: '只有日志中已有前一个条目，跟随者才会接受新的条目。',
    conflict: '跟随者的日志与领导者的日志冲突时，以领导者的条目为准。',
  },
  introduction: {
    purpose: 'Raft 让多台服务器保存同一份命令日志，这样即使其中一些发生故障，服务也能继续。',
    timer: '节点周围的弧线是它的选举计时器。计时器走完后，节点就会请求投票。',
    noOp: '新领导者先追加一个不含命令的空操作条目（no-op），再把它复制到其他节点的日志。',
    heartbeats: '这些移动的小图标是心跳，表明领导者仍在运行。试着让它宕机。',
  },
  try: {
    crash: (voters) => `${voters} 个节点已选出领导者。试着让它宕机。`,
    isolate: '宕机后集群仍可用。接下来切断领导者与其他节点的联系。',
    write: '现在写入一个值，观察日志复制。',
    heal: '部分链路已切断。请恢复网络。',
    restart: (node) => `${ref.node(node)} 仍处于宕机状态，请重启它。`,
    course: '开始学习课程',
    more: '试试课程或挑战，或注入其他故障。',
  },
  acts: {
    read: '读取',
    label: '操作',
    write: '写入一个值',
    crash: '让领导者宕机',
    partition: '网络分区',
    heal: '恢复网络',
    restart: (node) => `重启${ref.node(node)}`,
  },
  scene: (place, of) => `第 ${place}/${of} 幕`,
  next: '下一幕',
  skipped: {
    since: (step, when, what) => `自第 ${step} 步起经过 ${when}，其间${what}。`,
    heartbeats: '只有心跳',
    acknowledged: (count) => `有 ${count} 次写入得到确认`,
    unacknowledged: '没有写入得到确认',
    writes: (count) => `又有 ${count} 次写入`,
    rejections: (count) => `又有 ${count} 次拒绝`,
    elections: (count) => `又有 ${count} 次竞选`,
    events: (count) => `有 ${count} 个与之前类似的事件`,
  },
  nextHint: '播放到下一幕并暂停',
};
