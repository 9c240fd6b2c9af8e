/** Chinese: a step at which a leader's record of a follower changes. */
import type { Words } from '../catalogue.ts';
import type { PROGRESS_CHANGE_EN } from '../en/progress-change.ts';
import { nodes } from './words.ts';

export const PROGRESS_CHANGE_ZH: Words<typeof PROGRESS_CHANGE_EN> = {
  moves: (ids, before, after) => `${nodes(ids)} 从“${before}”状态转为“${after}”状态。`,
  means: {
    StateProbe: '领导者不确定双方日志在哪里一致，因此每次只发送一个请求。',
    StateReplicate: '领导者已知道双方日志在哪里一致，因此不等回复就连续发送新条目。',
    StateSnapshot: '得知快照的结果之前，领导者不再发送条目。',
  },
  windowFull: (ids) => `${nodes(ids)} 的发送窗口已满。`,
  holdsBack: (count) => `已有 ${count} 个请求未得到确认，领导者暂不发送后续条目。`,
};
