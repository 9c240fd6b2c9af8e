/** Chinese: the header's search. */
import type { Words } from '../catalogue.ts';
import type { PALETTE_EN } from '../en/palette.ts';

export const PALETTE_ZH: Words<typeof PALETTE_EN> = {
  title: '搜索',
  tooltip: (key) => `搜索场景、规则、课程、手册和命令${key === '' ? '' : `（${key}）`}`,
  find: '搜索内容',
  example: '输入问题、术语或命令',
  examples: ['多数派', '选举超时', '图 8', '让领导者宕机', '导出'],
  examplesNote: '以上是示例。搜索范围包括课程、场景、规则、命令和手册。',
  loading: '正在加载索引……',
  nothing: '没有找到结果',
  count: (count) => `${count} 个结果`,
  choose: '这些命令会改变运行。请用 ↓ 选择，或直接点击。',
  tooLong: (limit) => `只搜索前 ${limit} 个字符。`,
  cutLink: (a, b) => `切断 ${a} 和 ${b} 之间的链路`,
  option: (name) => `新集群的选项：${name}`,
  optionKeywords: '打开，开启，启用，关闭，修改，设置',
  shape: (name) => `划分网络：${name}`,
  toggle: (name) => `开启或关闭：${name}`,
  panel: (name) => `面板：${name}`,
  theme: (name) => `配色：${name}`,
};
