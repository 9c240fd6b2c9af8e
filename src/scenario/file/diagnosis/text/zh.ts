/** Chinese: what a failed condition found, and the remedies for a run's errors and warnings. */
import type { NodeId } from '#raft';
import type { Role } from '#sim';
import type { DiagnosisWords } from './en.ts';

const nodes = (ids: readonly NodeId[]): string => `节点 ${ids.join('、')}`;

const ROLES: Readonly<Record<Role, string>> = {
  leader: '是领导者',
  follower: '是跟随者',
  candidate: '是候选人',
  'pre-candidate': '是预候选人',
  learner: '是学习者',
  off: '未启动',
  down: '已宕机',
  stopped: '已停止',
};

const quoted = (texts: readonly string[]): string => texts.map((text) => `“${text}”`).join('、');

const FOLLOWER_PREFIX = '凡是以“follower”开头的词都表示第一个跟随者。';

export const DIAGNOSIS_ZH: DiagnosisWords = {
  clauses: (clauses) => clauses.join('；'),
  at: (time, found) => `在 ${time} 时，${found}。`,
  inRegion: (region, found) => `在 Region ${region} 中，${found}`,
  noRegion: (region) => `Region ${region} 不存在`,
  value: (key, value, ids) => `在${nodes(ids)} 上，${key} ${value === undefined ? '没有值' : `为 ${value}`}`,
  down: (ids) => `${nodes(ids)} 已宕机`,
  notStarted: (ids) => `${nodes(ids)} 未启动`,
  noReplica: (ids, region) => `${nodes(ids)} 上没有 Region ${region} 的副本`,
  role: (id, role, term) => `节点 ${id} ${ROLES[role]}${['off', 'down', 'stopped'].includes(role) ? '' : `，任期为 ${term}`}`,
  named: (name, id) => (id === 0 ? `没有节点符合“${name}”` : `“${name}”是节点 ${id}`),
  noLeader: '没有领导者',
  notEstablished: (id) => `节点 ${id} 尚未提交本任期的条目`,
  counter: { term: '任期', commit: '提交索引', applied: '已应用索引', last: '最后的日志索引' },
  violated: (properties) => (properties.length === 0 ? '没有违反任何性质' : `运行已违反 ${properties.join('、')}`),
  noRequest: '尚未发出这样的请求',
  unanswered: (call, id) => `发往节点 ${id} 的第 ${call} 个请求没有响应`,
  printed: (text) => (text === undefined ? '尚无任何输出' : `最近的输出是 ${text}`),
  operand: (text, value) => `${text} 为 ${value}`,
  isFalse: '条件不成立',

  addWithin: (line) => `这一步不会等待。要给集群留出时间，请写“${line}”。`,
  waitFirst: (line) => `使用“for”时，条件必须从一开始就成立。要先等它成立，请在前面写“${line}”。`,
  manualMode: '在手动模式下，消息要等“deliver-all”才送达，计时器要等“timeout 1”这样的步骤才触发。“manual off”可退出该模式。',
  droppedWrite: (id) => `节点 ${id} 丢弃了这次写入，可能是因为它不知道谁是领导者。要等待领导者，请在写入之前写“when established: wait”。`,
  staysLeader: '除非集群设置了“checkQuorum: on”，失去多数派的领导者在得知更高的任期之前仍是领导者。',
  needsCheckQuorum: (leader, candidate) =>
    `仅靠 PreVote 没能保护节点 ${leader}：它的跟随者把预投票投给了节点 ${candidate}。只有集群同时设置了“checkQuorum: on”，仍能收到领导者消息的节点才会拒绝预投票。`,
  currentLeader: '这里的“leader”指当前的领导者。要指之前的领导者，请在它还在任时写“let old = leader”。',
  absentKey: (line) => `要表示键没有值，请写“${line}”。`,
  notMember: (id) => `节点 ${id} 不是成员。要添加它，请写“conf-change at leader add ${id}”。`,
  waitForLeader: (line) => `要等待选举完成，请写“${line}”。`,
  nameFirst: (role, line) =>
    `“${role}”在每一步都会从运行中的节点里重新选取。要始终指同一个节点，请在故障之前写“let chosen = ${role}”，在故障命令中使用这个名称，并在这里写“${line}”。`,
  fewFollowers: (count) => `只有运行中的跟随者才算在内，目前有 ${count} 个。`,
  machines: (count) => `节点编号为 1 到 ${count}。如需更多节点，请调大“voters”，或先写“add-machine”。`,
  inFlight: (messages) => (messages.length === 0 ? '网络中没有消息' : `传输中的消息有 ${messages.join('、')}`),
  waitForMessage: (line) => `要等待这样的消息，请写“${line}”。`,
  lostAtReceiver: (type, from, to, hasCrashed) =>
    `节点 ${from} 发往节点 ${to} 的最后一条 ${type} 已丢失，因为节点 ${to} 当时${hasCrashed ? '已宕机' : '没有运行'}。即使接收方重启，丢失的消息也不会恢复。`,
  noneComing: (type) => `集群此时没有理由发送这样的消息，请把这一步放在引起 ${type} 的写入或故障之后。`,
  laterMessages: (line) => `要影响之后的所有消息而不只是一条，请写“${line}”。`,
  agreeFirst: '领导者可能还在等待较早的响应。请在写入之前（如有“manual on”，也在它之前）写“when agreed: wait”。',
  useAfter: (now, line) => `运行已经到了 ${now}。要从上一步开始计时，请写“${line}”。`,

  misread: (word, id) => `这里的“${word}”${id === 0 ? '不对应任何节点' : `是节点 ${id}`}。`,
  renameFollower: (word, name, line) => `${FOLLOWER_PREFIX}请在“let”步骤中把“${word}”改名为“${name}”，并写“${line}”。`,
  numberFollower: (line) => `${FOLLOWER_PREFIX}请写“${line}”。`,
  nameEachFollower: (first, second) => `${FOLLOWER_PREFIX}请逐个写出跟随者，例如“${first}”和“${second}”。`,
  safeAtOnce: (line) => `运行此刻已经是安全的，因此这一步不会推进时间，也不会检查之后的情况。请写“${line}”。`,
  missingUnit: (asMicros, asMillis) =>
    `没有单位的时间表示微秒。${asMillis === undefined ? '' : `要表示毫秒，请写“${asMillis}”。`}要保留此次运行，请写“${asMicros}”。`,
  leftOff: (options) => `文件没有设置${quoted(options)}，而在课程、实验或带有步骤编号的文件中，省略的选项保持关闭。`,
  stateOptions: (real, earlier, isInline) =>
    isInline
      ? `要得到真实的行为，请在这一行的选项中添加“${real.join('; ')}”。要保留此次运行，请添加“${earlier.join('; ')}”。`
      : `要得到真实的行为，请在“cluster”下添加${quoted(real)}。要保留此次运行，请添加${quoted(earlier)}。`,
  needsEarlierDefaults: (lines) =>
    `这只有在 Flotilla 2.0.0 之前的默认值下才能成立，而那些默认值与真实程序不同。要使用它们，请在“cluster”下添加${quoted(lines)}。`,
  beganAt: (time) => `这一步从 ${time} 开始。`,
  deadlinePassed: (line) => `“by”从运行开始时计时，因此这个期限已经过了。要从上一步开始计时，请写“${line}”。`,
  termIs: (term) => `任期已经到了 ${term}。`,
  atLeastTerm: (exact, atLeast) =>
    `这个条件表示“至少”，因此在更大的任期中仍然成立。要求恰好是该任期，请写“${exact}”；允许更大的任期，请写“${atLeast}”。`,
  oneChangeOnly: (line) => `v1 条目只能容纳一项变更，且不使用联合共识，因此其余内容被丢弃。要提议全部内容，请写“${line}”。`,
  wentToRunning: (id) => `这条命令发给了正在运行的节点 ${id}，因此没有效果。`,
  noSuchCommand: (count) =>
    count === 0
      ? '此次运行没有可去掉的命令，因此无法比较。请添加一条命令，或删除这一行。'
      : `此次运行只有 ${count} 条命令，因此无法比较。要去掉最后一条命令，请写“versus: without ${count}”。`,
  regroupedSite: (name) => `这些步骤使站点 ${name} 失效，但它在第二次运行中包含的节点不同。要比较不同的布局，请使用带“compare”的实验。`,
  longerTimeout: (roundTrip, advice) => `最长的往返时间是 ${roundTrip}，etcd 建议把超时设为它的十倍。请写“${advice}”。`,
  tooManyToCompare: '这些步骤添加的节点超出了比较所能显示的数量，因此无法比较。请少添加一些节点，或删除这一行。',

  target: (id) => `这条命令发给了节点 ${id}。`,
  sentences: (sentences) => sentences.join(''),
  bothAre: (first, second, id) => `这里的“${first}”和“${second}”都是节点 ${id}。`,
  instead: (line) => `你想写的可能是“${line}”。`,
  alone: (ids) => `这里${nodes(ids)} 彼此之间也被切断了。`,
  stillLeads: (id) => `这里的旧领导者是节点 ${id}。`,
  timedElection: (node) => `要在计时模式下发起选举，请写“campaign ${node}”。要保留“timeout ${node}”，请先写“manual on”。`,
  manualFirst: '请先写“manual on”。',
  laterReplies: (line) => `要影响“heal”之前的所有后续响应，请写“${line}”。`,
  receiver: (id) => `这条消息是发往节点 ${id} 的。`,
};
