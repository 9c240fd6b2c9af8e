/** Chinese: the command palette. */
import type { Words } from '../catalogue.ts';
import type { PALETTE_EN } from '../en/palette.ts';

export const PALETTE_ZH: Words<typeof PALETTE_EN> = {
  title: '命令',
  find: '查找命令',
  nothing: '没有匹配的命令',
  count: (count) => `${count} 个命令`,
  panel: (name) => `面板：${name}`,
  theme: (name) => `配色：${name}`,
  scenario: (name) => `场景：${name}`,
};
