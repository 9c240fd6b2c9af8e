/** Assignments: answering, composing, grading and printing. */
import type { FeatureScreen, ScreenFeature } from '#ui/feature.ts';

const load: FeatureScreen['load'] = async () => (await import('./ui/index.tsx')).HomeworkScreen;

/** In all of these screens, the parameter `homework` holds the assignment. */
export const HOMEWORK = {
  id: 'homework',
  claimsText: /"format"\s*:\s*"flotilla-(?:assignment|result)"|(?:[?&;]|%3F|%26)homework(?:=|%3D)/i,
  work: async () => (await import('./ui/stored-homework.ts')).HOMEWORK_KINDS,
  screens: [
    {
      name: 'homework',
      title: { en: 'Homework', zh: '作业' },
      showsRun: false,
      linkParameter: 'homework',
      formerTabKey: { key: 'flotilla/homework', read: (formerView) => ({ screen: 'homework', data: { formerView } }) },
      load,
    },
    // Other screens pass the text of a lesson as `data` to add it.
    {
      name: 'assignment',
      title: { en: 'Assignment', zh: '布置作业' },
      showsRun: false,
      parent: 'teach',
      listedAs: { en: 'Set homework', zh: '编写作业' },
      load,
    },
    {
      name: 'grade',
      title: { en: 'Grade', zh: '评分' },
      showsRun: false,
      parent: 'teach',
      listedAs: { en: 'Grade the results of homework', zh: '为作业结果评分' },
      load,
    },
    { name: 'print', title: { en: 'Print', zh: '打印' }, showsRun: false, parent: 'teach', load },
  ],
} as const satisfies ScreenFeature;
