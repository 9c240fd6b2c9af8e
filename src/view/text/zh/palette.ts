/** Chinese: the header's search. */
import type { Words } from '../catalogue.ts';
import type { PALETTE_EN } from '../en/palette.ts';

export const PALETTE_ZH: Words<typeof PALETTE_EN> = {
  title: '搜索',
  tooltip: (key) => `搜索场景、规则、课程和命令${key === '' ? '' : `（${key}）`}`,
  find: '搜索内容',
  example: '输入问题、术语或命令',
  nothing: '没有找到结果',
  count: (count) => `${count} 个结果`,
  panel: (name) => `面板：${name}`,
  theme: (name) => `配色：${name}`,
};
