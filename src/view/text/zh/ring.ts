/** Chinese: labels on the ring of nodes, and the legend's rows for its signs. */

import type { Catalogue, Words } from '../catalogue.ts';
import type { SIGNS_EN } from '../en/ring.ts';

function voterLabels(name: string): Catalogue['ring']['voters']['old'] {
  return {
    long: (voters) => `${name}投票者：${voters.join('、')}`,
    short: (voters) => `${name}：${voters.join('、')}`,
    name,
    tip: (voters) => `${name}：${voters.join('、')}。联合共识期间，选举和提交都需要新旧两个配置各自的多数派。`,
  };
}

export const RING_ZH: Catalogue['ring'] = {
  voters: { old: voterLabels('旧配置'), new: voterLabels('新配置') },
  following: (count, upToDate) => `×${count} 跟随中，${upToDate} 个已同步`,
  commit: (index) => `提交至 ${index}`,
  cause: (name, from, to) => `节点 ${from} 发出的 ${name} 已到达节点 ${to}。`,
  triggers: {
    electionTimeout: { long: '选举超时', short: '超时' },
    timer: { long: '计时器到期', short: '到期' },
    diskWrite: { long: '已写入磁盘', short: '已写盘' },
  },
  commands: {
    write: (entry) => `写入 ${entry}`,
    read: (key) => `读取 ${key}`,
    delete: (key) => `删除 ${key}`,
    request: '请求',
    cut: (to) => `切断到 ${to} 的链路`,
    heal: (to) => `恢复到 ${to} 的链路`,
    transfer: (to) => `转移给 ${to}`,
    byType: {
      crash: '宕机',
      restart: '重启',
      pause: '暂停',
      resume: '恢复运行',
      timeout: '触发超时',
      campaign: '发起选举',
      snapshot: '创建快照',
      'conf-change': '变更成员',
      'forget-leader': '忘记领导者',
      split: '分裂 Region',
      damage: '翻转一位',
      'fail-flush': '让下次 fsync 失败',
      'lose-disk': '丢失磁盘',
      'stale-disk': '换上旧磁盘',
      'load-disk': '载入磁盘',
    },
    other: '命令',
  },
  names: {
    vote: (isGranted) => (isGranted ? '同意投票' : '拒绝投票'),
    preVote: (isGranted) => (isGranted ? '同意预投票' : '拒绝预投票'),
    hasEntry: (index) => `已有条目 ${index}`,
    has: (index) => `已有 ${index}`,
    entries: (first, last) => (first === last ? `条目 ${first}` : `条目 ${first}–${last}`),
    carrying: (name, payload) => `${name}：${payload}`,
  },
  to: (name, receivers) => `${name} 发往 ${receivers}`.trimStart(),
  lostTo: (count, receivers) => `${count} 条，发往 ${receivers}`,
  moreWaiting: (count) => `另 ${count} 条等待`,
  moreInFlight: (count) => `另 ${count} 条在途`,
  moreName: (count, areWaiting) => `另有 ${count} 条消息${areWaiting ? '在等待' : ''}：打开列表`,
  beforePartition: (name) => `${name}（分区前发出）`,
  timerKey: '选举计时器',
  wall: '分区',
  wallHeals: '恢复网络',
  unknownRole: '角色未知',
  staleLeader: '旧领导者',
  short: { preCandidate: '预投票', cannotCommit: '受阻' },
  writing: '写盘中…',
  empty: '无条目',
  heartbeat: '心跳',
  brief: { vote: '投票？', preVote: '预投票？', snapshot: '快照', term: (term) => `t${term}` },
  legend: {
    reply: '响应',
    replyMeans: '为空心；对勾表示同意，叉号表示拒绝',
    replyDotMeans: '为空心',
    colour: '颜色',
    colourMeans: '表示消息所带的任期',
    entries: '携带条目，图中显示最后一条',
    commit: '携带提交索引，不带条目',
    status: { lost: '不会到达', held: '等待放行', waiting: '等待节点恢复运行' },
    cause: '琥珀色箭头',
    causeMeans: '刚刚到达并引发这一步的消息',
    trigger: '琥珀色标签',
    triggerMeans: '引起这一步的计时器、刚完成的写盘或命令',
    halo: '光环',
    haloMeans: '这一步所讲的节点',
  },
};

export const SIGNS_ZH: Words<typeof SIGNS_EN> = {
  cut: '已断开',
  hold: '拦截消息',
  delay: '延迟已更改',
  chance: '丢失或重复消息',
  reorder: '消息乱序',
  filter: '丢弃或拦截部分类型的消息',
};
