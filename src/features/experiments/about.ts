/** Experiments: one scenario run with many seeds, as a plot in which every point opens its run. */
import type { ScreenFeature } from '#ui/feature.ts';

const load = (): Promise<typeof import('./ui/entry.ts')> => import('./ui/entry.ts');

export const EXPERIMENTS = {
  id: 'experiments',
  authored: async () => (await import('./ui/saved.ts')).authoredExperiments,
  work: async () => [(await import('./ui/saved.ts')).SAVED_EXPERIMENT],
  screens: [
    {
      // core/address.ts lists the parameters.
      name: 'experiment',
      manual: 'experiments',
      title: { en: 'Experiments', zh: '实验' },
      showsRun: false,
      listedAs: { en: 'Run many times and plot the results, as in Figure 16', zh: '多次运行并绘制结果，例如图 16' },
      load: async () => (await load()).ExperimentScreen,
    },
  ],
  searchEntries: async () => (await import('./ui/search-entries.ts')).SEARCH_ENTRIES,
  runMany: async (comparison) => (await import('./ui/launch.ts')).launchComparison(comparison),
  experimentSlides: async () => (await load()).SLIDES,
  app: { parameters: ['embed'], fragment: /^#experiment\b/, load: async () => (await load()).ExperimentEmbed },
} as const satisfies ScreenFeature;
