/** Chinese: two branches side by side. */
import type { Words } from '../catalogue.ts';
import type { COMPARING_EN } from '../en/comparing.ts';

export const COMPARING_ZH: Words<typeof COMPARING_EN> = {
  title: '分支比较',
  shared: (step) => `截至第 ${step} 步两者相同。`,
  moment: '时间',
  after: (time) => `分叉后 ${time}`,
  step: (step) => `第 ${step} 步`,
  ended: '终点',
  ours: '本次运行',
  theirs: '分支',
  leader: '领导者',
  nobody: '无',
  term: '最高任期',
  commit: '已提交至',
  node: '节点',
  log: '日志',
  side: (role, term, commit) => `${role}，任期 ${term}，提交索引 ${commit}`,
  missing: '不存在',
  sameLog: '日志相同',
  logsPart: (index) => `从索引 ${index} 起不同：`,
  nothing: '无',
  terms: (terms) => `任期 ${terms.join(' ')}`,
  differs: '不同',
  differsSign: '≠',
  same: '相同',
  sameSign: '=',
  count: (differing) => (differing === 0 ? '此时没有差异。' : `有 ${differing} 行不同。`),
};
