/** Present, with the speaker's window and the listeners' voting card. */
import type { ScreenFeature } from '#ui/feature.ts';

export const PRESENT = {
  id: 'present',
  screens: [
    {
      name: 'present',
      title: { en: 'Present', zh: '演示' },
      showsRun: true,
      place: 'whole-window',
      acceptsNewRun: true,
      load: async () => (await import('./ui/present.tsx')).Present,
    },
  ],
  app: { parameters: ['speaker', 'card'], load: async () => (await import('./ui/speaker-app.tsx')).SpeakerApp },
} as const satisfies ScreenFeature;
