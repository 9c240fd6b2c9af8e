/** All screens of the page: its own, and those that the features declare. */
import { LAB, useRoute } from '#page/route.ts';
import type { FeatureScreen } from '../../feature.ts';
import { features } from '../../installed-features.ts';

export const LAB_SCREEN: FeatureScreen = {
  name: LAB.screen,
  title: { en: 'Laboratory', zh: '实验室' },
  showsRun: true,
  listedAs: { en: 'The cluster and its logs', zh: '集群及其日志' },
};

export const LESSON_SCREEN: FeatureScreen = {
  name: 'lesson',
  title: { en: 'Lesson', zh: '课程' },
  showsRun: true,
  parent: 'learn',
  linkParameter: 'lesson',
  pageParameters: ['lesson'],
  runPrefix: 'lesson/',
  formerTabKey: { key: 'flotilla/lesson', read: (lesson) => ({ screen: 'lesson', parameters: { lesson } }) },
};

export const LEARN_SCREEN: FeatureScreen = {
  name: 'learn',
  manual: 'tour',
  title: { en: 'Learn', zh: '学习' },
  showsRun: false,
  listedAs: { en: 'Lessons, challenges and practice', zh: '课程、挑战和练习' },
};

/** Stands in for a screen that a link names and this version does not have. */
export const UNKNOWN_SCREEN: FeatureScreen = {
  name: '',
  title: { en: 'Unknown link', zh: '无法识别的链接' },
  showsRun: false,
};

export const SCREENS: readonly FeatureScreen[] = [
  LAB_SCREEN,
  LESSON_SCREEN,
  LEARN_SCREEN,
  ...features().all.flatMap(({ screens = [] }) => screens),
];

export function screenNamed(name: string): FeatureScreen {
  return SCREENS.find((screen) => screen.name === name) ?? UNKNOWN_SCREEN;
}

/** Returns true while a student does graded work, on its screen or in a lesson that it has opened. */
export function useIsStudentScreen(): boolean {
  const { screen, parameters } = useRoute();
  return screenNamed(parameters.host ?? screen).isForStudents === true;
}

/** Returns the page of the manual about a screen. The pages of Start also exist in Chinese. */
export function manualPageOf({ manual, parent }: FeatureScreen, language: string): string {
  if (manual === undefined && parent !== undefined) return manualPageOf(screenNamed(parent), language);
  const page = manual ?? 'screen';
  return language === 'zh' && (page === 'screen' || page === 'tour') ? `${page}-zh` : page;
}
