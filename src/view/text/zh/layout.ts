/** Chinese: the names of panels, layouts and themes, what moves them, and the legend. */

import type { Words } from '../catalogue.ts';
import type { LAYOUT_EN } from '../en/layout.ts';

export const LAYOUT_ZH: Words<typeof LAYOUT_EN> = {
  tabs: {
    events: '事件',
    why: '为什么',
    client: '客户端',
    groups: '分区',
    network: '网络',
    time: '时间',
    logs: '日志',
    cluster: '集群',
    details: '详情',
    leader: '领导者',
    'space-time': '时空图',
    disk: '磁盘',
    legend: '图例',
    rules: '规则',
    text: '文本',
  },
  docks: { left: '操作与事件', right: '状态', all: '面板' },
  parts: { left: '操作与事件', right: '状态', pinned: '固定的面板', below: '时空图' },
  sizeOf: {
    left: '“操作与事件”的宽度',
    right: '“状态”的宽度',
    pinned: '固定面板的高度',
    below: '时空图的高度',
    sheet: '面板的高度',
  },
  ask: { button: '为什么？', title: '为什么会这样？（W）' },
  hide: (part) => `收起：${part}`,
  pin: (panel) => `将“${panel}”固定在标签页上方`,
  unpin: (panel) => `取消固定“${panel}”`,

  view: {
    title: '视图',
    face: (layout) => `视图：${layout}`,
    layout: '布局',
    names: { learn: '简洁', lab: '实验', debug: '调试' },
    means: { learn: '集群、解说和日志。', lab: '全部控件和面板。', debug: '按时间排列的事件和消息，以及状态。' },
    parts: '面板',
    theme: '配色',
    themes: { system: '跟随系统', light: '浅色', dark: '深色', contrast: '高对比度' },
    inLink: (layout) => `以“${layout}”布局打开`,
  },

  language: { title: '语言 · Language', names: { system: '跟随浏览器', en: 'English', zh: '中文' } },

  messageNames: {
    title: '消息名称',
    names: { paper: '论文（RequestVote）', etcd: 'etcd（MsgVote）' },
    command: (name) => `消息名称：${name}`,
  },

  legend: {
    title: '图例',
    role: {
      follower: '响应领导者和候选人的请求',
      candidate: '请求投票以成为领导者',
      leader: '获得多数派选票，负责复制日志',
      down: '只保留已持久化的状态',
    },
    timer: '计时器',
    timerMeans: '超时后发起选举',
    kind: { vote: '向其他节点请求投票', append: '向跟随者复制日志条目', heartbeat: '维持领导者地位' },
    entry: '条目',
    entryMeans: '命令及其任期',
    noop: '新领导者的第一个条目',
    config: '成员变更',
  },
};
