/** The history of client calls, and whether it is linearizable. */
import type { Feature } from '#ui/feature.ts';

export const CALLS = {
  id: 'calls',
  title: { en: 'Calls', zh: '调用' },
  icon: 'M3 5.500h8M6 10h9M9 14.500h8M3 4v3M11 4v3M6 8.500v3M15 8.500v3M9 13v3M17 13v3',
  dock: 'right',
  isInClient: true,
  about: { en: 'Client history: is it linearizable?', zh: '客户端历史：是否线性一致？' },
  picture: {
    en: 'All calls in the run by client, with the result for each key.',
    zh: '运行中的全部调用，按客户端排列，并附每个键的检查结果。',
  },
} as const satisfies Feature;
