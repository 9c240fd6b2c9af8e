/** Chinese: links that lose or hold messages by their type. */
import type { Words } from '../catalogue.ts';
import type { FILTER_EN } from '../en/filter.ts';

export const FILTER_ZH: Words<typeof FILTER_EN> = {
  title: '消息过滤',
  means: '被过滤类型的新消息会被丢弃，或被拦截到过滤解除为止。其他类型不受影响。',
  where: '范围',
  way: (from, to) => `${from} → ${to}`,
  both: '双向',
  all: '所有链路',
  fate: { through: '通过', lost: '丢弃', held: '拦截' },
  loses: (from, to) => `按类型丢弃，${from} → ${to}`,
  nothing: '无',
  clear: '移除所有过滤',
};
