/** Chinese: the view switch, the start button, the logs and the entry points. */
import type { Catalogue } from '../catalogue.ts';

export const VIEWS_ZH: Catalogue['views'] = {
  label: '主视图',
  named: (title) => `主视图：${title}`,
  figure: (number) => `图 ${number}`,
  hint: (title) => `主视图：${title}（按 V 切换）`,
  unknown: (name, known) => `此集群没有“${name}”视图。可用的视图：${known}。`,
  start: '开始',
  startHint: '播放到下一个场景',
  fullScreen: '全屏（F）',
  isolate: '隔离领导者',
  restartCrashed: '重启一个宕机的节点',
  shortActs: { read: '读取', write: '写入', crash: '宕机', isolate: '隔离', partition: '分区', heal: '恢复', restart: '重启' },
  commandKeys: { partition: '分区（X）：圈住节点，或画线切断链路', heal: '恢复所有链路（Shift X）' },
  cluster: '集群',
  divider: { label: '节点环占舞台的比例', hint: '拖动以调整节点环和日志的大小；双击或按 Enter 复原' },
  skipToOutcome: '跳到结果',
  mode: {
    label: '由谁选择下一个事件',
    timed: '计时',
    manual: '手动',
    timedMeans: '消息自行到达，计时器自行触发',
    manualMeans: '消息和计时器等待你的操作',
    deliverAll: '全部投递',
    dropAll: '全部丢弃',
    clickToDeliver: '点击以投递',
  },
  showDisk: '查看磁盘',
  lookInside: '查看内部',
  logs: {
    columns: { commit: '提交', next: 'next', match: 'match', state: '状态' },
    states: { StateProbe: '探测', StateReplicate: '复制', StateSnapshot: '快照' },
    commitIndex: (node, index) => `节点 ${node} 的提交索引为 ${index}`,
    progress: (leader, node, next, match, state) =>
      `领导者 ${leader} 记录的节点 ${node} 进度：nextIndex ${next}，matchIndex ${match}${state === undefined ? '' : `，${state}`}`,
    matchIndex: 'matchIndex',
    nextIndex: 'nextIndex',
    check: {
      pending: (node, index, term) => `AppendEntries 将检查：节点 ${node} 的条目 ${index} 是否属于任期 ${term}？`,
      passed: (node, index, term) => `检查通过：节点 ${node} 的条目 ${index} 属于任期 ${term}。`,
      first: (node) => `AppendEntries 从节点 ${node} 的日志开头写起，没有前一个条目需要检查。`,
      conflict: (node, index, term, found) => `检查失败：节点 ${node} 的条目 ${index} 属于任期 ${found}，而不是任期 ${term}。`,
      missing: (node, index) => `检查失败：节点 ${node} 没有条目 ${index}。`,
    },
  },
  entries: { label: '探索', chapters: '章节' },
};
