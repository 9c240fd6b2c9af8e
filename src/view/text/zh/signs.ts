/** Chinese: what the signs on a link say. */
import type { Words } from '../catalogue.ts';
import type { SIGNS_EN } from '../en/signs.ts';

export const SIGNS_ZH: Words<typeof SIGNS_EN> = {
  cut: '已断开',
  hold: '拦截消息',
  delay: '延迟已更改',
  chance: '丢失或重复消息',
  reorder: '消息乱序',
  filter: '丢弃或拦截部分类型的消息',
};
