/** Chinese: going to a step, a term, an index or a time. */
import type { Words } from '../catalogue.ts';
import type { GOTO_EN } from '../en/goto.ts';

export const GOTO_ZH: Words<typeof GOTO_EN> = {
  title: '转到',
  field: '步、任期、索引或时间',
  kinds: { step: '步', term: '任期', index: '索引', time: '秒' },
  kindsTitle: '纯数字表示',
  go: '转到',
  playOn: '播放到该位置',
  examples: { step: '某一步', term: '某个任期的第一步', index: '某个索引首次提交的那一步', time: '时间，如 0.5s 或 500ms' },
  at: (step, time) => `第 ${step} 步，${time}`,
  away: (by) => (by === 0 ? '当前步骤' : by < 0 ? `后退 ${-by} 步` : `前进 ${by} 步`),
  committed: (index, appended) => `索引 ${index} 在此首次提交；它在第 ${appended} 步首次追加。`,
  appended: (index) => `索引 ${index} 在此首次追加；尚无节点提交它。`,
  aheadStep: (step, head) => `运行目前到第 ${head} 步。将播放到第 ${step} 步。`,
  aheadTime: (time, end) => `运行目前到 ${end}。将播放到 ${time} 或之后的第一个事件。`,
  nowhere: {
    term: (reached) => `运行尚未到达该任期：目前最高为 ${reached}。`,
    skipped: (reached) => `该任期被跳过，没有节点曾处于该任期。目前最高任期为 ${reached}。`,
    index: (reached) => (reached === 0 ? '还没有任何日志条目。' : `所有日志中都没有该条目：目前最后的索引是 ${reached}。`),
    firstIndex: (first) => `索引从 ${first} 开始。`,
    tooManySteps: (most) => `一次运行最多有 ${most} 步。`,
    tooLate: (latest) => `超出运行末尾太远：最晚为 ${latest}。`,
  },
  unreadable: '位置无效。请输入数字，或 #120、t2、i1、0.5s、1500ms。',
};
