/** Chinese: what a leader knows of the logs of its followers. */
import type { Words } from '../catalogue.ts';
import type { PROGRESS_EN } from '../en/progress.ts';

export const PROGRESS_ZH: Words<typeof PROGRESS_EN> = {
  of: (id) => `节点 ${id} 记录的跟随者进度`,
  stale: '过期的领导者：更高的任期已有其他领导者。',
  columns: { node: '节点', state: '状态', match: 'Match', next: 'Next', rail: '日志', inflight: '传输中' },
  state: { StateProbe: 'Probe', StateReplicate: 'Replicate', StateSnapshot: 'Snapshot' },
  paused: '已暂停',
  inactive: '不活跃',
  learner: '学习者',
  inflightOf: (used, all) => `${used}/${all}`,
  rail: (match, next, last) => `matchIndex 为 ${match}，已发送至 ${next - 1}，最后一个条目为 ${last}`,
  sending: (index) => `快照 ${index}`,
};
