/** Logs of a real cluster: what happened, and why. */
import type { ScreenFeature } from '#ui/feature.ts';

const TITLE = { en: 'Log analysis', zh: '日志分析' };

/** In all of these screens, the parameter `server-logs` holds the facts of the report. */
export const SERVER_LOGS = {
  id: 'server-logs',
  icon: 'M4 3h12v5H4zM4 12h12v5H4zM7 5.500h.01M7 14.500h.01M10 5.500h3M10 14.500h3',
  opensFiles: { en: 'Open server logs', zh: '打开服务器日志' },
  entry: { title: TITLE },
  screens: [
    {
      name: 'log-analysis',
      manual: 'guide-incident',
      title: TITLE,
      showsRun: false,
      listedAs: { en: 'Open server logs and find the cause of an incident', zh: '打开服务器日志，查找故障原因' },
      tab: 'server-logs',
      linkParameter: 'server-logs',
      load: async () => (await import('./ui/index.tsx')).AnalysisScreen,
    },
    {
      name: 'incident',
      title: { en: 'Recording', zh: '日志回放' },
      showsRun: false,
      parent: 'log-analysis',
      load: async () => (await import('./ui/index.tsx')).IncidentScreen,
    },
    {
      name: 'incident-replay',
      title: { en: 'Simulated incident', zh: '故障模拟' },
      showsRun: true,
      place: 'beside-stage',
      parent: 'log-analysis',
      load: async () => (await import('./ui/index.tsx')).ReplayScreen,
    },
  ],
} as const satisfies ScreenFeature;
