/** Figures 1, 3, 4 and 5 of the paper, drawn from the run. Figure 2 is with the rules, in `own-raft`. */
import type { ScreenFeature } from '#ui/feature.ts';

const loadViews = (): Promise<typeof import('./ui/views.ts')> => import('./ui/views.ts');

export const FIGURES = {
  id: 'figures',
  figures: [
    { number: 1, load: async () => (await loadViews()).StateMachinesFigure },
    { number: 3, withLogs: true, load: async () => (await loadViews()).PropertiesFigure },
    { number: 4, load: async () => (await loadViews()).RolesFigure },
    { number: 5, load: async () => (await loadViews()).TermsFigure },
  ],
} as const satisfies ScreenFeature;
