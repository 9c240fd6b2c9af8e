/** Chinese: labels on the ring of nodes, and the legend's rows for its signs. */
import type { Catalogue } from '../catalogue.ts';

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
  writing: '写盘中…',
  empty: '无条目',
  heartbeat: '心跳',
  majority: {
    count: (have, needed) => `已有 ${have}，需 ${needed}`,
    new: (count) => `${count}（新）`,
    old: (count) => `${count}（旧）`,
    of: { votes: () => '选票', 'pre-votes': () => '预投票', copies: (index) => `条目 ${index} 的副本` },
  },
  legend: {
    reply: '响应',
    replyMeans: '为空心；轨迹始于发送方',
    entries: '携带这些条目',
    commit: '携带提交索引，不带条目',
    status: { lost: '不会到达', held: '等待放行', waiting: '等待节点恢复运行' },
    majority: '多数派',
    votes: '每计入一票，填满一个圆点',
    copies: '领导者每得知一个副本，填满一个圆点',
    halo: '光环',
    haloMeans: '这一步所讲的节点',
  },
};
