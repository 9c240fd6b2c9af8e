/** The screens that belong to no feature. */
import { LAB } from '#page/route-address.ts';
import type { FeatureScreen } from '../../feature.ts';

export const LAB_SCREEN: FeatureScreen = {
  name: LAB.screen,
  title: { en: 'Laboratory', zh: '实验室' },
  showsRun: true,
  listedAs: { en: 'The cluster and its logs', zh: '集群及其日志' },
};

export const LESSON_SCREEN: FeatureScreen = {
  name: 'lesson',
  replacesRun: true,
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
