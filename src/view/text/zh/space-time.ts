/** Chinese: the space-time diagram. */
import type { VirtualTime } from '#sim';
import type { Words } from '../catalogue.ts';
import type { SPACE_TIME_EN } from '../en/space-time.ts';
import { list } from './words.ts';

const short = (micros: VirtualTime): string =>
  micros < 10_000_000 ? `${Math.round(micros / 1_000)} ms` : `${Math.round(micros / 100_000) / 10} s`;

export const SPACE_TIME_ZH: Words<typeof SPACE_TIME_EN> = {
  label: '时空图',
  events: '按时间和节点排列的事件',
  hint: '方向键沿泳道或消息移动，回车转到该事件，Shift+Enter 与之比较。',
  view: '查看',
  axis: { elide: '时间（跳过空闲时段）', time: '时间', order: '事件顺序' },
  axisShort: { elide: '跳过空闲', time: '时间', order: '顺序' },
  axisTitle: '时间轴',
  heartbeats: '心跳',
  turn: { down: '旋转：时间向右', right: '旋转：时间向下' },
  closer: '放大',
  wider: '缩小',
  follow: '跟随播放位置',
  list: '列表视图',
  diagram: '图形视图',
  saveTitle: '保存此图',
  save: '保存',
  svg: 'SVG 图片',
  mermaid: 'Mermaid 文本',
  gap: (micros, heartbeats) => `… ${short(micros)}${heartbeats === 0 ? '' : `，${heartbeats} 次心跳`}`,
  tick: short,
  lane: (node, role, term) => `节点 ${node} 的泳道，${role}，${term}`,
  folded: (count) => `另 ${count} 个`,
  foldedNodes: (ids) => `节点 ${list(ids)} 共用此泳道`,
  dot: (step, sentence) => `第 ${step} 步：${sentence}`,
  message: (type, from, to, fate) => `消息：${type}，从节点 ${from} 到节点 ${to}${fate}`,
  fate: {
    arrived: (step) => `，在第 ${step} 步送达`,
    lost: '，已丢失',
    open: '，传输中',
    several: (count) => `，另有 ${count - 1} 条同类消息`,
  },
  rest: '悬停在事件上，可高亮其原因（实心）和结果（空心）。',
  cone: (past, future) => `${past} 个事件先于它发生；它先于 ${future} 个事件发生。`,
  goTo: '转到此事件',
  compare: '比较……',
  comparing: (step) => `选择一个事件，与第 ${step} 步比较。`,
  stopComparing: '停止比较',
  before: (a, b, path) => `是：第 ${a} 步先于第 ${b} 步发生，${path}。`,
  concurrent: (a, b) => `否：第 ${a} 步和第 ${b} 步是并发的，彼此不可能产生影响。`,
  path: (count) => (count === 0 ? '在同一节点上' : `经由 ${count} 条消息`),
  pathSteps: '两个事件之间的路径',
  cause: {
    machine: '同一节点',
    message: '一条消息',
    act: '一条命令',
    flush: '磁盘写入完成',
    call: '客户端的请求',
    transport: '传输层的报告',
  },
  comesFrom: (step, kind) => `来自第 ${step} 步，${kind}`,
  mermaidNote: (step, sentence) => `${step}: ${sentence}`,
  participant: (node) => `节点 ${node}`,
  fileName: (from, to) => `space-time-${from}-${to}`,
};
