/** Chinese: what the picture of the cluster, the logs and the leader's table say beside the words that all panels share. */
import type { LogClass } from '../../stage/level.ts';
import type { Words } from '../catalogue.ts';
import type { STAGE_EN } from '../en/stage.ts';
import { list } from './words.ts';

const CLASS: Record<LogClass, string> = {
  'in-step': '已同步',
  behind: '落后',
  silent: '无响应',
  down: '宕机',
  leaderless: '无领导者',
};

export const STAGE_ZH: Words<typeof STAGE_EN> = {
  node: {
    learned: (before, now) => `t${before}→${now}`,
    learnedName: (before, now) => `任期刚从 ${before} 更新为 ${now}`,
    drew: (millis) => `超时 ${millis} ms`,
    left: (millis) => `${millis} ms`,
  },
  says: { granted: '同意', denied: '拒绝', success: '成功', rejected: '失败' },
  leader: {
    stale: '已过期',
    'can-commit': '可以提交',
    'cannot-commit': '无法提交',
  },
  message: {
    place: (place, of) => `该链路上传输中的第 ${place} 条，共 ${of} 条`,
    overtakes: '先于更早发出的消息到达',
    onDisk: '已落盘',
  },
  cell: { empty: 'no-op', config: '配置', deleted: '删', unknown: '…', split: '分裂' },
  log: {
    rows: (ids, role) => `节点 ${list(ids)}，${role}，日志相同`,
    row: (id, role) => `节点 ${id}，${role}`,
    times: (count) => `×${count}`,
    hole: (from, to) => `条目 ${from} 到 ${to} 已在所有节点上压缩`,
    compacted: (index) => `条目 ${index}，已被压缩`,
    missing: (index) => `条目 ${index}，缺失`,
    isNext: '三角形是 nextIndex，即领导者接下来要发给该节点的条目。',
    lost: (index, term) => `条目 ${index}，缺失：任期 ${term} 的条目刚被删除`,
    replaces: (term) => `刚覆盖了任期 ${term} 的条目`,
    earlier: (last) => `… 到 ${last}`,
    endsAt: (last) => `最后一个条目是 ${last}，位于左侧。`,
    whyNot: '为何未提交？',
    whyNotTitle: (stable, commit) => `条目 ${stable} 已存储在多数派节点上，但提交索引为 ${commit}。`,
    markers: (stable, commit, applied) => `已落盘至 ${stable}，已提交至 ${commit}，已应用至 ${applied}`,
  },
  vote: (from, to, durable) => `节点 ${from} 投给节点 ${to} 的选票，${durable ? '已落盘' : '仅在内存'}`,
  many: {
    sector: (count, name) => `×${count} ${CLASS[name]}`,
    sectorShort: (count) => `×${count}`,
    select: '选择节点',
    focus: '重点显示',
    focusHint: '领导者、最新任期的一个候选人和保持关注的节点会放大显示。',
    keep: (id) => `重点显示节点 ${id}`,
    letGo: (id) => `取消重点显示节点 ${id}`,
  },
  progress: {
    cutOff: '该领导者无法联系多数派：新条目无法提交。',
    sending: (percent) => `发送中，${percent} %`,
    rejected: (id, index, last, term, next) =>
      `${id}：拒绝 ${index}；提示 ${last}${term > 0 ? ` @t${term}` : ''}。nextIndex 改为 ${next}。`,
    machine: '跟随者的复制状态，高亮的是本次状态转换。',
    sends: { StateProbe: '发送一个请求，然后等待回复', StateReplicate: '连续发送条目，不等待回复', StateSnapshot: '发送快照，不发送条目' },
    reason: {
      ack: '找到匹配',
      reject: '被拒绝',
      unreachable: '不可达',
      compacted: '已压缩',
      'snapshot-arrived': '已送达',
      'snapshot-failed': '失败',
    },
    took: (peers, from, to, reason) => `节点 ${list(peers)} 从 ${from.slice(5)} 到 ${to.slice(5)}：${STAGE_ZH.progress.reason[reason]}。`,
  },
  termDetail: {
    nodes: '处于该任期的节点',
    leader: '领导者',
    votes: '选票',
    vote: (from, to) => `${from} → ${to}`,
    entries: '条目',
    range: (from, to) => (from === to ? `${from}` : `${from}–${to}`),
    toStart: (step) => `转到该任期的起点（第 ${step} 步）`,
  },
  eventDetail: { time: '时间', go: '转到这一步' },
};
