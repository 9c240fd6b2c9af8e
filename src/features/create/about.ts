/** Create: the editor in which a lecturer writes lessons and challenges. */
import type { ScreenFeature } from '#ui/feature.ts';

export const CREATE = {
  id: 'create',
  screens: [{ name: 'teach', load: async () => (await import('./ui/create-panel.tsx')).CreatePanel }],
} as const satisfies ScreenFeature;
