/** Assignments: answering, composing, grading and printing. */
import type { FeatureScreen, ScreenFeature } from '#ui/feature.ts';

const load: FeatureScreen['load'] = async () => (await import('./ui/screen.tsx')).HomeworkScreen;

/** The names that Moodle and Canvas give to submissions. */
const SUBMISSION = /_\d+_assignsubmission_|(?:^|\/)submissions[^/]*\/[^/]*_\d+_/;
/** Documents in which a result does not show before they are unpacked or decoded. */
const DOCUMENT = /\.(?:docx|xlsx|pptx|od[tsp]|rtf|eml|mbox)$/i;

/** In these screens, the parameter `homework` holds the assignment. */
export const HOMEWORK = {
  id: 'homework',
  claimsText: /"format"\s*:\s*"flotilla-(?:assignment|result)"|(?:[?&;]|%3F|%26)homework(?:=|%3D)/i,
  claimsPaths: (paths) => paths.some((path) => SUBMISSION.test(path)) || (paths.length > 0 && paths.every((path) => DOCUMENT.test(path))),
  inCourse: 'first',
  authored: async () => (await import('./ui/authored.ts')).authoredAssignments,
  work: async () => (await import('./ui/stored-homework.ts')).HOMEWORK_KINDS,
  screens: [
    {
      name: 'homework',
      manual: 'guide-homework',
      title: { en: 'Homework', zh: '作业' },
      showsRun: false,
      parent: 'learn',
      isForStudents: true,
      linkParameter: 'homework',
      formerTabKey: { key: 'flotilla/homework', read: (formerView) => ({ screen: 'homework', data: { formerView } }) },
      load,
    },
    // Other screens pass a `LessonOffer` as `data` to add it. The parameter `id` names the assignment.
    {
      name: 'assignment',
      manual: 'guide-homework',
      title: { en: 'Assignment', zh: '布置作业' },
      showsRun: false,
      parent: 'teach',
      listedAs: { en: 'Set homework', zh: '编写作业' },
      load,
    },
    {
      name: 'grade',
      manual: 'guide-homework',
      title: { en: 'Grade', zh: '评分' },
      showsRun: false,
      parent: 'teach',
      listedAs: { en: 'Grade the results of homework', zh: '为作业结果评分' },
      load,
    },
    // The parameters `question` and `number` choose a generated question.
    {
      name: 'practice',
      manual: 'be-the-node',
      title: { en: 'Practice', zh: '练习' },
      showsRun: false,
      parent: 'learn',
      load: async () => (await import('./ui/practice.tsx')).PracticeScreen,
    },
    { name: 'print', manual: 'guide-homework', title: { en: 'Print', zh: '打印' }, showsRun: false, parent: 'teach', load },
  ],
} as const satisfies ScreenFeature;
