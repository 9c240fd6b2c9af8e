/** Chinese: why machines stop, how they come back, what is wrong with their disks, and what can be made wrong. */

import type { Filter } from '#sim';
import type { Words } from '../catalogue.ts';
import type { FAULTS_EN } from '../en/faults.ts';
import type { MessageNamer } from '../message-names.ts';
import { ref } from './names.ts';
import { entries, entry, list, nodes, tight } from './words.ts';

type Faults = Words<typeof FAULTS_EN>;

const RECORD = { metadata: '元数据', entry: '条目', state: '状态', crc: 'crc', snapshot: '快照', batch: '批次' };

const FAILURES: Faults['failure'] = {
  log: '日志',
  record: (record, type, file, offset) =>
    `${file} 第 ${offset} 字节处的第 ${record} 条记录${type === undefined ? '' : `（${RECORD[type]}）`}`,
  complaint: {
    'no-log': '不存在',
    exists: '已存在',
    'no-segment': '从快照之后才开始：缺少更早的段',
    'sequence-gap': '中间缺少一段',
    'newest-segment-missing': '缺少最新的段',
    torn: '不完整，类似断电所致',
    'crc-mismatch': '与校验和不符',
    'bad-record': '无法读取',
    'unknown-type': '类型未知',
    'metadata-conflict': '中的节点 ID 与之前的记录不同',
    'snapshot-mismatch': '记录的快照任期不一致',
    'snapshot-not-found': '没有该快照的记录',
    'entry-gap': '不连续：之前的条目缺失',
    'no-conf-state': '中的快照不含配置',
    'data-after-end': '缺失，但其后仍有数据',
    'not-as-written': '与写入时不同',
    'impossible-record': '含有 Raft 不可能写入的值',
  },
  logDamaged: (subject, complaint) => `${subject}${complaint}。`,
  logDamagedSo: () => '跳过它启动可能丢失已确认的条目，因此节点拒绝启动。',
  etcd: (text) => `etcd 的报错：${text}`,
  snapshotUnreadable: (index) => `截至${ref.entry(index)} 的快照无法读取。`,
  diskFull: () => '磁盘已满。节点只确认过已持久化的状态。',
  flushFailed: () => 'fsync 失败。无法确定哪些写入已落盘，因此节点不能重试。',
  foreignDisk: (owner) =>
    `这块磁盘上的日志${owner === undefined ? '没有成员 ID' : `属于另一个成员或集群（成员 ID 为 ${owner.toString(16)}）`}。成员不能使用其他成员的日志启动。`,
  raftexampleRemoved: () => '它已应用了移除自己的条目，于是 raftexample 关闭 commitC 和 errorC，进程随之结束。',
  memberRemoved: () => '该成员已从集群中移除，因此 etcd 已退出。这台机器只能作为新成员重新加入。',
  awaitsMembership: (node) => `集群中有成员使用${ref.node(node)} 的地址后，它才能启动。`,
  notAMember: () => '请把该节点添加为投票成员或学习者。如果已经添加，请更正该成员的 peer URL。',
  cannotJoin: (error) => `etcd 无法启动该成员：“${error}”。`,
  diskLost: () => '磁盘已丢失，该成员的投票记录和已确认的条目也随之丢失。它只能作为新成员重新加入。',
  assumptionBroken: (detail) => `Raft 核心 panic：${detail}`,
};

const RECOVERY: Faults['recovery'] = {
  title: '最近一次恢复',
  show: (step) => `转到第 ${step} 步`,
  marks: (count) => `它的日志记有 ${count} 个有效快照。`,
  noSnapshot: () => '它没有快照，所以从头读取日志。',
  snapshot: (id) => `它加载截至${entry(id)} 的快照。`,
  setAside: (file) => `快照文件 ${file} 已损坏，被跳过。`,
  read: (records) => `它读取日志的 ${records} 条记录。`,
  cut: (file, offset) => `最后一条记录不完整：${file} 在第 ${offset} 字节处被截断。`,
  last: (last) => (last.index === 0 ? '它的日志为空。' : `它的日志结束于${entry(last)}。`),
  commit: (commit) => `它恢复出的提交索引为 ${commit}。`,
  state: (term, vote) => `它此前处于任期 ${term}，${vote === 0 ? '尚未投票' : `已投票给${ref.node(vote)}`}。`,
  members: (voters, learners) =>
    `它的配置：投票成员 ${voters.length === 0 ? '无' : list(voters)}${learners.length === 0 ? '' : `，学习者 ${list(learners)}`}。`,
};

const CRASH: Faults['crash'] = {
  menu: '宕机并保留部分写入',
  title: '存在未刷盘写入时宕机',
  pending: '仅在页缓存中的写入，从旧到新',
  keep: '磁盘保留',
  keepNone: '仅已刷盘的写入',
  keepFirst: (kept, all) => (kept === all ? `全部 ${all} 个` : `前 ${kept} 个，共 ${all} 个`),
  tear: '以及下一次写入的一部分',
  tornBytes: (bytes, all) => (bytes === 0 ? '无' : `${bytes} 字节，共 ${all} 字节`),
  fate: { kept: '保留', torn: '不完整', lost: '丢失' },
  crash: '宕机',
  nothingPending: () => '所有写入均已持久化：此时宕机不会丢失数据。',
  losesNothing: () => '丢失：无。所有写入恰好都已落盘。',
  loses: (gone) => `丢失：${gone.join('；')}。`,
  record: {
    entry: (id, what) => `${entry(id)}（${what}）`,
    state: (term, vote, commit) => `HardState：任期 ${term}，${vote === 0 ? '未投票' : `投给${ref.node(vote)}`}，提交 ${commit}`,
    snapshot: (index) => `截至${ref.entry(index)} 的快照记录`,
    crc: '新段的段头',
    metadata: '新段的元数据',
  },
};

const MENU: Faults['menu'] = {
  title: '时钟、磁盘与传输',
  ofNode: (node) => `节点 ${node} 的故障`,
  show: '磁盘与时钟故障',
  inForce: '生效中',
  beyond: '超出故障模型',
  beyondMeans: 'Raft 假定已刷盘的写入不会丢失。该假设不成立时，违反安全性质是预期结果。',
  means: {
    clock: '它的时钟过慢或过快。Raft 的安全性不依赖时序，但租约读依赖。',
    slow: '选票和确认都要等待磁盘。',
    'fail-flush': '节点遇到错误后停止。',
    full: '写下一个段或快照时会失败。',
    lying: '已同步的写入并未持久化。',
    muted: '传输层不再报告快照是否送达，领导者可能无限期等待。',
    damage: '只有重启时才能发现。',
    stale: '最新的记录丢失。',
    lose: '该成员无法重新加入。',
  },
  act: {
    clock: '设置时钟',
    slow: '降低速度',
    'fail-flush': '让下一次刷盘失败',
    full: '写满磁盘',
    lying: '伪造 fsync',
    muted: '屏蔽快照状态报告',
    damage: '翻转比特',
    stale: '恢复旧备份',
    lose: '销毁磁盘',
  },
  bar: { 'in-force': '已生效。', 'node-is-up': '请先让该节点宕机。', 'disk-is-lost': '磁盘已丢失。' },
  clockRate: '将每个 tick 设为',
  clockRates: (perMille) => `${perMille / 10} %${perMille > 1_000 ? '（慢）' : '（快）'}`,
  flushTime: '将每次刷盘放慢到',
  time: (micros) => (micros >= 1_000_000 ? `${micros / 1_000_000} s` : `${micros / 1_000} ms`),
  place: '位置',
  places: { tail: '最新记录', middle: '中间的记录', header: '最旧一段的段头', length: '中间记录的长度字段', snapshot: '最新的快照文件' },
  lacks: '缺少',
  records: (count) => (count > 1_000 ? '尽可能多的记录' : `${count} 条记录`),
};

const BADGES: Faults['badge'] = {
  means: {
    'clock-slow': '它的时钟偏慢，因此超时时间更长。',
    'clock-fast': '它的时钟偏快，因此超时时间更短。',
    slow: '它的 fsync 比正常情况慢。',
    'fail-flush': '它的下一次 fsync 会返回错误，节点将停止。',
    full: '它的磁盘空间已耗尽。',
    limited: '它的磁盘空间受限。',
    lying: '它的磁盘对 fsync 返回成功，但写入并未持久化。',
    muted: '它无法得知快照是否送达。',
    damaged: '它的文件中有一个比特翻转。',
    lost: '它的磁盘已丢失。',
    'beyond-model': '它的磁盘可能丢失了已刷盘的写入，此后违反安全性质是预期结果。',
  },
  heal: {
    'clock-slow': '校准时钟',
    'clock-fast': '校准时钟',
    slow: '恢复正常速度',
    'fail-flush': '',
    full: '释放空间',
    limited: '释放空间',
    lying: '恢复 fsync',
    muted: '恢复快照状态报告',
    damaged: '',
    lost: '',
    'beyond-model': '',
  },
};

const REPLACE: Faults['replace'] = {
  title: '替换该成员',
  why: (node) => `${ref.node(node)} 已丢失投票记录和已确认的条目，不能以原 ID 重新加入，需要用新成员替换。`,
  'wait-for-leader': '成员变更需要领导者，请等待选出领导者。',
  'add-machine': '第 1 步：添加一个磁盘为空的节点。',
  'add-member': (fresh) => `第 2 步：添加${ref.node(fresh)} 为投票成员，领导者会向它复制日志。`,
  'remove-member': (lost) => `第 3 步：从配置中移除${ref.node(lost)}。`,
  done: (lost) => `${ref.node(lost)} 已不是成员，替换完成。`,
  act: {
    'add-machine': '添加节点',
    'add-member': (fresh) => `添加${ref.node(fresh)} 为投票成员`,
    'remove-member': (lost) => `移除${ref.node(lost)}`,
  },
};

const filterText = ({ drop, hold }: Filter, nameOf: MessageNamer): string =>
  [drop.length === 0 ? '' : `丢弃 ${drop.map(nameOf).join('、')}`, hold.length === 0 ? '' : `拦截 ${hold.map(nameOf).join('、')}`]
    .filter((part) => part !== '')
    .map(tight)
    .join('，');

const TOLD: Faults['told'] = {
  tickPeriod: (node, perMille) =>
    perMille === 1_000
      ? `${ref.node(node)} 的时钟恢复正常。`
      : `${ref.node(node)} 的时钟变${perMille > 1_000 ? '慢' : '快'}：每个 tick 耗时为正常的 ${perMille / 10} %。`,
  tickPeriodSo: (slow) => (slow ? '它的超时时间变长，担任领导者时的租约也随之变长。' : '它的超时时间变短，可能过早发起选举。'),
  filter: (from, to, both, filter, nameOf) => `链路 ${from} ${both ? '⇄' : '→'} ${to} ${filterText(filter, nameOf) || '没有消息过滤'}。`,
  filterAll: (filter, nameOf) => `所有链路${filterText(filter, nameOf) || '没有消息过滤'}。`,
  filterSo: () => '只影响此后发出的这些类型的消息，其他消息照常通过。',
  crashKeeping: (node, kept, tornBytes) =>
    kept === 0
      ? `${ref.node(node)} 在写入中途宕机：其中 ${tornBytes} 字节已落盘。`
      : `${ref.node(node)} 宕机；${kept} 次未刷盘的写入仍到达磁盘${tornBytes === 0 ? '' : `，还有下一次的 ${tornBytes} 字节`}。`,
  restarts: (node, last, torn, setAside) =>
    `${ref.node(node)} 重启；${last === 0 ? '它的日志为空' : `它的日志结束于${ref.entry(last)}`}${torn ? '，已截断不完整的记录' : ''}${setAside === 0 ? '' : '，已跳过损坏的快照'}。`,
  etcdExits: (node) => `${ref.node(node)} 上的 etcd 退出。`,
  etcdExitsBecause: () => '终端中的命令停止了它。它写入的内容都已落盘。',
  terminalGoesOn: (node) => `${ref.node(node)} 的终端继续工作。`,
  terminalGoesOnBecause: () => '即使机器上没有 etcd 成员，终端也照常运行。',
  restartFails: (node) => `${ref.node(node)} 无法重启。`,
  tornSo: () => '下次重启必须检测到不完整的记录并将其截断。',
  luckySo: () => '没有数据丢失，尽管这些写入尚未确认。',
  slowSo: () => '选票和确认都要等待它完成。',
  slowEnds: (node) => `${ref.node(node)} 的磁盘恢复正常速度。`,
  failFlushSo: () => '届时节点将停止：fsync 失败后无法确定哪些写入已落盘。',
  diskFull: (node) => `${ref.node(node)} 的磁盘已满。`,
  diskFullSo: () => '节点会在写下一个段或快照时停止，不会确认相应的写入。',
  diskLimitedSo: () => '空间耗尽时节点会停止，不会确认相应的写入。',
  diskRoom: (node) => `${ref.node(node)} 的磁盘恢复可用空间。`,
  honestSo: () => '已丢失的写入无法找回：该节点仍超出故障模型。',
  mutedSo: () => '此时若快照丢失，跟随者会一直等待，直到丢失被报告。',
  unreachable: (node, peer) => `${ref.node(node)} 得到报告：${ref.node(peer)} 不可达。`,
  snapshotReport: (node, peer, ok) => `${ref.node(node)} 得到报告：发给${ref.node(peer)} 的快照${ok ? '已送达' : '已丢失'}。`,
  reportedSo: {
    PeerUnreachable: '领导者探测该跟随者，直到收到响应。',
    SnapshotSucceeded: '领导者继续发送快照之后的条目。',
    SnapshotFailed: '领导者停止等待，稍后重试。',
  },
  reportIgnored: () => '该报告目前不起作用。',
};

const SESSION: Faults['session'] = {
  applied: (index, what) => `${ref.entry(index)} 生效：${what}。`,
  repeated: (index, first, what) =>
    `${ref.entry(index)} 是${first === 0 ? '某个' : `已在${ref.entry(first)} 生效的`}请求的重试（${what}）：直接返回保存的响应，不再重复执行。`,
  tooOld: (index, what, remembered) =>
    `${ref.entry(index)}（${what}）过旧，不会被应用。会话只记得该客户端最近的 ${remembered} 个请求，因此无法判断它是否重复。客户端不会收到响应。`,
  attempt: (attempts, most) => `第 ${attempts} 次尝试，最多 ${most} 次`,
  retrying: (attempts, most, node) => `等待中；第 ${attempts} 次尝试，最多 ${most} 次，在${ref.node(node)}`,
  once: '返回保存的响应：该请求此前已生效，且恰好一次',
  firstAt: (index) => `在${ref.entry(index)}`,
  unknown: (attempts, isRead) =>
    `${attempts === 1 ? '响应超时' : `${attempts} 次尝试后仍无响应`}；${isRead ? '读请求可以重试' : '可能生效，也可能不生效'}`,
};

export const FAULTS_ZH: Faults = {
  told: TOLD,
  session: SESSION,
  noticed: { title: '本步骤的日志输出' },
  failure: FAILURES,
  recovery: RECOVERY,
  crash: CRASH,
  menu: MENU,
  badge: BADGES,
  replace: REPLACE,
  report: {
    title: '传输层报告',
    means: '模拟传输层，向领导者报告某个对端的状态。',
    peer: '对端',
    unreachable: '不可达',
    failed: '快照失败',
    arrived: '快照已送达',
  },
  expected: {
    lease: () =>
      '这是 etcd 租约读的预期行为：领导者只是周期性地检查多数派，因此按它自己的时钟，最长可在两个选举超时内继续处理读请求，而其他节点在一个选举超时后就可以投票。',
    leaseAfterTransfer: (to) =>
      `这是 etcd 租约读的预期行为：领导权已转移给${ref.node(to)}。转移时各节点会立即投票，而旧领导者仍然信任自己的租约。`,
    noSessions: (program) => `符合预期：${program} 没有客户端会话，请求在日志中出现几次，就执行几次。`,
    clock: (node) => `此外，${ref.node(node)} 的时钟发生了漂移。`,
    cause: {
      lied: (node) => `${ref.node(node)} 的磁盘丢失了已刷盘的写入`,
      stale: (node) => `${ref.node(node)} 的磁盘被替换为旧备份或其他磁盘`,
    },
    sentence: (causes) => `符合预期：${causes.join('，且')}。这超出了 Raft 的故障模型。`,
  },
  where: (nodes, term, index) => `节点 ${nodes.join('、')}${term > 0 ? `，任期 ${term}` : ''}${index > 0 ? `，${ref.entry(index)}` : ''}`,
  broken: (property, where, means) => `违反：${property}（${where.join('；')}）。${means}`,
  certificate: {
    refused: (node, ids) => `${ref.node(node)} 的证书被${nodes(ids)} 拒绝，它们之间无法交换 Raft 消息。`,
    allowed: '设置 --peer-cert-allowed-cn 后，该成员只接受名称在此列表中的对等节点证书。',
    onlyNames: '这里只检查证书的名称。',
    healsNothing: '恢复链路不能解除对证书的拒绝。',
    remedy: '请在拒绝方重启 etcd，把该名称加入 --peer-cert-allowed-cn，或去掉这个参数。',
  },
  threads: {
    append: '追加线程',
    apply: '应用线程',
    idle: '空闲',
    entries: (from, to) => `${entries(from, to)} 待处理`,
    state: '任期和投票待处理',
    done: (time) => `${time} 后完成`,
  },
};
