/** Logs of a real cluster: what happened, and why. */
import type { Feature } from '#ui/feature.ts';

export const SERVER_LOGS = {
  id: 'server-logs',
  title: { en: 'Server logs', zh: '服务器日志' },
  icon: 'M4 3h12v5H4zM4 12h12v5H4zM7 5.500h.01M7 14.500h.01M10 5.500h3M10 14.500h3',
  dock: 'right',
  opensFiles: { en: 'Open server logs', zh: '打开服务器日志' },
  entry: { title: { en: 'Log analysis', zh: '日志分析' } },
} as const satisfies Feature;
