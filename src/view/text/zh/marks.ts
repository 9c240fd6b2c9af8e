/** Chinese: the marks of a step as sentences. */
import type { Words } from '../catalogue.ts';
import type { MARKS_EN } from '../en/marks.ts';
import { list } from './words.ts';

export const MARKS_ZH: Words<typeof MARKS_EN> = {
  title: '图中的标记',
  at: (node, what) => `节点 ${node}：${what}`,
  halo: (node) => `这一步与节点 ${node} 有关。`,
  cell: (node, index) => `节点 ${node} 的条目 ${index} 被框出。`,
  tally: (node, what, halves) =>
    `节点 ${node} 统计${what}：${halves.map(({ have, needed }) => `已有 ${have.length} 个${have.length > 0 ? `（${list(have)}）` : ''}，需 ${needed} 个`).join('；')}。`,
};
