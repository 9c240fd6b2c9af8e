/** A user's own implementation of Raft: an editor, a checker, and the calls of each step. */
import type { ScreenFeature } from '#ui/feature.ts';

export const OWN_RAFT = {
  id: 'own-raft',
  opensFor: 'code',
  inCourse: true,
  work: async () => [(await import('./ui/stored-programs.ts')).PROGRAMS],
  figures: [{ number: 2, withLogs: true, load: async () => (await import('./ui/rules-figure.tsx')).RulesFigure }],
  screens: [
    {
      // The parameter `exercise` names the selected program.
      name: 'code',
      manual: 'own-raft',
      title: { en: 'Code', zh: '代码' },
      showsRun: true,
      place: 'beside-stage',
      acceptsNewRun: true,
      listedAs: { en: 'Write your own Raft, or change a rule', zh: '编写你的 Raft，或修改一条规则' },
      tab: 'own-raft',
      pageParameters: ['exercise'],
      linkParameter: 'exercise',
      load: async () => (await import('./ui/panel.tsx')).CodeScreen,
    },
  ],
} as const satisfies ScreenFeature;
