/** Chinese: the headlines of a run, and what to try next. */

import type { NodeId } from '#raft';
import type { PropertyName } from '#sim';
import type { Words } from '../catalogue.ts';
import type { STORY_EN } from '../en/story.ts';
import { refer } from '../references.ts';
import { ref } from './names.ts';
import { tight } from './words.ts';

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
    startsAsLeader: (node) => `${ref.node(node)} 以领导者身份启动`,
    crash: (ids) => `${nodes(ids)}宕机`,
    leaderCrash: (node) => `领导者${ref.node(node)} 宕机`,
    candidate: (ids) => `${nodes(ids)}成为候选人`,
    splitVote: (term) => `选票瓜分：任期 ${term} 无人当选`,
    nextTerm: (ids, term) => `任期 ${term - 1} 无人当选，${nodes(ids)}开始任期 ${term}`,
    twoLeaders: (node) => `两个领导者：${ref.node(node)} 当选，任期更高`,
    noLongerVoter: (node) => `${ref.node(node)} 已不是投票成员，因此退位`,
    resent: (node, index, write) => `${refer('entry', [index], write)} 被重发，${ref.node(node)} 将其追加`,
    noQuorum: (node) => `${ref.node(node)} 失去多数派并退位`,
    discarded: (what, others, areWrites) =>
      tight(others === 0 ? `${what} 被丢弃` : `${what} 和另外 ${others} 个${areWrites ? '写入' : '请求'}被丢弃`),
    repair: (ids) => `${nodes(ids)}覆盖冲突的条目`,
    backOff: (node, follower, next) => `${ref.node(node)} 把${ref.node(follower)} 的 nextIndex 降为 ${next}`,
    installed: (node) => `${ref.node(node)} 安装快照`,
    configuration: (voters, learners, joint) =>
      joint
        ? '联合共识：新旧配置都需要多数派'
        : learners.length > 0
          ? `投票成员：{${voters}}，学习者：{${learners}}`
          : `投票成员现在是 ${list(voters)}`,
    retry: (node) => `客户端向${ref.node(node)} 重试`,
    typed: (node, line) => `在${ref.node(node)} 执行：${line}`,
    printed: (node, line) => `${ref.node(node)} 响应：${line}`,
    printedTable: (node) => `${ref.node(node)} 以表格响应`,
    writes: '客户端持续写入',
    writesAtOnce: '客户端同时发出多个写入',
    commands: '终端中又执行了一些命令',
    noMajority: '选举已多次失败',
    keepsCampaigning: (ids, leader) => `${nodes(ids)}不断竞选，但${ref.node(leader)} 仍是领导者`,
    win: (node, term) => `${ref.node(node)} 当选任期 ${term} 的领导者`,
    restart: (ids) => `${nodes(ids)}从磁盘重启`,
    sides: (count) => `网络被分成 ${count} 个分区`,
    lyingDisk: (node) => `${ref.node(node)} 的 fsync 不再真正写入`,
    clock: (node, isSlow) => `${ref.node(node)} 的时钟变${isSlow ? '慢' : '快'}`,
    someHealed: '部分链路恢复',
    snapshotSent: (node, to) => `${ref.node(node)} 向${ref.node(to)} 发送快照`,
    write: (what, node) => `客户端向${ref.node(node)} 发送 ${what}`,
    read: (key, node) => `客户端请求${ref.node(node)} 读取 ${key}`,
    changeAsked: (node) => `${ref.node(node)} 收到变更多个成员的请求`,
    refused: (node, request) => `${ref.node(node)} 拒绝${request}`,
    unreachable: (node, request) => `${ref.node(node)} 无法处理${request}`,
    waiting: (request, node) => `${ref.node(node)} 尚未响应${request}`,
    gaveUp: (request) => `客户端放弃等待${request}`,
  },
  request: {
    write: (what) => `写请求 ${what}`,
    read: (key) => `对 ${key} 的读请求`,
    transfer: '领导权转移',
    change: '成员变更',
    other: '一个请求',
  },
  state: {
    opening: '正在打开运行…',
    start: '尚无领导者。哪个节点会先超时？',
    prelude: '正在准备场景',
    nextScene: (name) => (name === '' ? '正在播放到下一幕' : `下一幕：${name}`),
    continues: '稍后继续播放',
    end: '场景结束',
    silence: '没有心跳：选举计时器正在倒计时',
    leads: (node) => `${ref.node(node)} 是领导者。`,
    leadsRegion: (node, region) => `${ref.node(node)} 是 Region ${region} 的领导者。`,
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
    noOp: 'no-op 是新领导者追加的空条目，现在多数派已经存储了它，因此它已提交。',
    readWaits: '多数派确认它仍是领导者之后，领导者才会响应读请求。',
    timers: '收不到领导者的心跳，跟随者的选举计时器就会逐渐走完。',
    partition: '只有拥有多数投票成员的一侧才能选出领导者或提交条目。',
    newerTerm: '节点看到更新的任期后，就会成为跟随者。',
    consistency: '只有日志中已有前一个条目，跟随者才会接受新的条目。',
    conflict: '跟随者的日志与领导者的日志冲突时，以领导者的条目为准。',
  },
  reason: {
    splitVote: (ids, term) => `${nodes(ids)}瓜分了任期 ${term} 的选票，都没有获得多数。`,
    noMajority: (ids, term) => `${nodes(ids)}在任期 ${term} 没有收到多数派的选票。`,
    droppedVote: (isRequest, term) => `${isRequest ? '一条投票请求' : '一张选票'}被丢弃，任期 ${term} 没有节点当选。`,
    outdatedLog: (node, term) => `${ref.node(node)} 没能赢得任期 ${term}，因为当时多数投票成员的日志比它的更新。`,
    newerLog: (voter, candidate) => `${ref.node(voter)} 的日志比${ref.node(candidate)} 的更新，因此不能投票给它。`,
    unsaved: (node, write, isOnItsWay) =>
      `${ref.node(node)} 上的 ${write} 尚未写入磁盘，因此丢失。${isOnItsWay ? '它已发出的副本仍在途中。' : ''}`,
    tooFewCopies: (node, count, needed) => `到目前为止，${ref.node(node)} 只知道该条目有 ${count} 个副本，而提交需要 ${needed} 个。`,
    staleLeader: (node, staleTerm, term) => `${ref.node(node)} 仍以任期 ${staleTerm} 的领导者自居，但多数派已进入任期 ${term}。`,
    rejected: (node, name) => tight(`${ref.node(node)} 拒绝了与其日志衔接不上的 ${name}，于是领导者补发了缺少的条目。`),
    resent: '先前的消息丢失了。领导者会重发条目，直到跟随者确认为止。',
    inherited: (write, leader) => `${ref.node(leader)} 当选时已有 ${write}。它提交自己的条目，也就提交了之前的所有条目。`,
    rival: (write, index) => `这是新领导者的空条目。索引 ${index} 处的另一个条目 ${write} 并未提交。`,
    discarded: '从未提交的条目与领导者的日志冲突时，就会被替换。',
  },
  introduction: {
    purpose: 'Raft 让多台服务器保存同一份命令日志，这样即使其中一些发生故障，服务也能继续。',
    timer: '每个节点周围的弧线是它的选举计时器。',
    majority: '候选人需要获得多数派的选票。',
    heartbeats: '这些移动的小图标是心跳，表明领导者仍在运行。试着让它宕机。',
  },
  try: {
    crash: '集群已选出领导者。试着让它宕机。',
    crashNext: '现在试着让领导者宕机。',
    isolate: '宕机后集群仍可用。接下来切断领导者与其他节点的联系。',
    write: '现在写入一个值，观察日志复制。',
    heal: '部分链路已切断。请恢复网络。',
    restart: (node) => `${ref.node(node)} 仍处于宕机状态，请重启它。`,
    healNext: '现在试着恢复网络。',
    restartNext: (node) => `现在试着重启${ref.node(node)}。`,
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
