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
  legend: {
    reply: '响应',
    replyMeans: '显示答复的结果',
    lost: '丢失',
    lostMeans: '不会到达',
    signMeans: '空间不足，省略标签',
  },
};
