/** A run inside another page. */
import type { ScreenFeature } from '#ui/feature.ts';

export const EMBED = {
  id: 'embed',
  app: { parameters: ['embed'], load: async () => (await import('./ui/embed-app.tsx')).EmbedApp },
} as const satisfies ScreenFeature;
