/** Chinese: placement (PD), and the heat map of writes. */
import type { OperatorReason, SchedulerRefusal } from '#sim';
import type { Words } from '#view/text';
import type { PLACEMENT_EN } from '../en/placement.ts';

type Of<Union extends { readonly type: string }, Type extends Union['type']> = Extract<Union, { readonly type: Type }>;

const seconds = (micros: number): string => `${Math.round(micros / 100_000) / 10} 秒`;
const few = (value: number): string => `${Math.round(value * 10) / 10}`;

type Compared = Pick<Of<OperatorReason, 'leaders'>, 'from' | 'to' | 'high' | 'low'>;

const COMPARED = {
  leaders: ({ from, to, high, low }: Compared) => `节点 ${from} 有 ${high} 个领导者，节点 ${to} 有 ${low} 个`,
  sizes: ({ from, to, high, low }: Compared) => `节点 ${from} 有 ${high} 个键，节点 ${to} 有 ${low} 个`,
};

const REASON: { readonly [Type in OperatorReason['type']]: (reason: Of<OperatorReason, Type>) => string } = {
  silent: ({ node, silent }) => `节点 ${node} 已有 ${seconds(silent)}未上报。`,
  leaving: ({ node }) => `节点 ${node} 正在下线。`,
  'too-few': ({ members, wanted }) => `该 Region 有 ${members} 个投票成员，应有 ${wanted} 个。`,
  'too-many': ({ members, wanted }) => `该 Region 有 ${members} 个投票成员，应有 ${wanted} 个。`,
  'left-over': ({ node }) => (node === 0 ? '该 Region 停留在联合共识中。' : `节点 ${node} 上遗留了一个学习者。`),
  leaders: (difference) => `${COMPARED.leaders(difference)}，相差超过 ${few(difference.tolerated)}。`,
  sizes: (difference) => `${COMPARED.sizes(difference)}，相差超过 ${few(difference.tolerated)}。`,
  zone: ({ node, other, zone }) => `节点 ${node} 和 ${other} 都在可用区 ${zone}。`,
  'member-load': ({ from, to, high, low, mean }) =>
    `每次上报中，节点 ${from} 上的副本有 ${high} 次写入，节点 ${to} 上有 ${low} 次；平均 ${few(mean)} 次。`,
  load: ({ from, to, high, low, mean }) => `每次上报中，节点 ${from} 有 ${high} 次写入，节点 ${to} 有 ${low} 次；平均 ${few(mean)} 次。`,
};

const REFUSAL: { readonly [Type in SchedulerRefusal['type']]: (refusal: Of<SchedulerRefusal, Type>) => string } = {
  nothing: () => '无需调度。',
  'not-yet': ({ node, silent, after }) => `节点 ${node} 已有 ${seconds(silent)}未上报。满 ${seconds(after)}后将替换其副本。`,
  'no-place': ({ region }) => `没有其他节点可以放置 Region ${region} 的副本。`,
  'no-leader': ({ region }) => `Region ${region} 没有领导者，无法进行成员变更。`,
  operators: ({ most }) => `已有 ${most} 个调度操作在执行，达到上限。`,
  'per-node': ({ node, most }) => `节点 ${node} 已达到 ${most} 次副本迁移的速率上限。`,
  tolerated: (difference) => `${COMPARED[difference.of](difference)}。允许的差值为 ${few(difference.tolerated)}。`,
  'no-region': ({ from, to }) => `节点 ${from} 与 ${to} 不均衡，但当前没有可迁移的 Region。`,
  'not-hot-yet': ({ region, reports, after }) => `Region ${region} 已连续 ${reports} 次上报有写入；达到 ${after} 次才视为热点。`,
  'hot-alone': ({ region, node }) => `节点 ${node} 的负载主要来自 Region ${region}，迁移它只会转移热点。`,
};

export const PLACEMENT_ZH: Words<typeof PLACEMENT_EN> = {
  title: '调度',
  means: '调度器（TiKV 中的 PD）决定副本和领导者的位置。它向各 Region 的领导者下发调度操作，由领导者执行。',
  reach: '调度器',
  reaches: { on: '正常', slow: '缓慢', cut: '被隔离', off: '关闭' },

  node: '节点',
  zone: '可用区',
  heard: '上次上报',
  now: '刚刚',
  ago: (micros) => `${seconds(micros)}前`,
  risk: '有风险的 Region',
  none: '无',
  empty: '下线',
  emptyNode: (node) => `下线节点 ${node}`,
  join: '添加节点',

  operators: '调度操作',
  idle: '没有正在执行的调度操作。',
  goal: ({ region, goal: { add, remove, lead } }) => {
    if (lead !== undefined) return `r${region}：领导权转移到节点 ${lead}`;
    if (add === undefined) return remove === undefined ? `r${region}：退出联合共识` : `r${region}：移除节点 ${remove}`;
    return remove === undefined ? `r${region}：添加节点 ${add}` : `r${region}：节点 ${remove} → 节点 ${add}`;
  },
  because: (reason) => (REASON[reason.type] as (reason: OperatorReason) => string)(reason),
  steps: {
    learner: '学习者',
    snapshot: '快照',
    promote: '提升',
    transfer: '转移',
    votes: '联合共识',
    joint: '退出联合共识',
    remove: '移除',
  },
  ended: '最近结束',
  outcome: {
    done: '完成',
    timeout: '已取消：步骤超时',
    changed: '已取消：Region 已变更',
    'node-down': '已取消：节点无响应',
  },

  whyNot: '调度受什么限制？',
  schedulers: {
    repair: '修复',
    'balance-leader': '均衡领导者',
    'balance-region': '均衡 Region',
    'hot-region': '均衡热点 Region',
  },
  refusal: (refusal) => (REFUSAL[refusal.type] as (refusal: SchedulerRefusal) => string)(refusal),

  numbers: '本模拟与 PD 的参数',
  here: '本模拟',
  pd: 'PD',
  long: (micros) => (micros >= 60_000_000 ? `${micros / 60_000_000} 分钟` : seconds(micros)),
  rules: {
    down: '替换副本前的失联时长',
    repairs: '并发修复数',
    leaderMoves: '并发领导权转移数',
    regionMoves: '并发 Region 迁移数',
    leaders: '允许的领导者数量差',
    regions: '允许的数据量差（以平均 Region 大小计）',
    perNode: '每个节点添加的副本数',
    hot: '判定热点所需的上报次数',
  },
  each: (count, time) => `${time}内 ${count} 个`,

  heat: '写入热力图',
  heatMeans: '行为键范围，列为时间。颜色越深，写入越多。',
  noWrites: '暂无写入。',
  cell: (region, writes, from, to) => `r${region}：${writes} 次写入，${seconds(from)}至 ${seconds(to)}`,
  first: '第一个键',
};
