/** All screens of the page: its own, and those that the features declare. */
import { useRoute } from '#page/route.ts';
import type { FeatureScreen } from '../../feature.ts';
import { features } from '../../installed-features.ts';
import { LAB_SCREEN, LEARN_SCREEN, LESSON_SCREEN, UNKNOWN_SCREEN } from './own-screens.ts';

export { LAB_SCREEN, LEARN_SCREEN, LESSON_SCREEN, UNKNOWN_SCREEN };

export const SCREENS: readonly FeatureScreen[] = [
  LAB_SCREEN,
  LESSON_SCREEN,
  LEARN_SCREEN,
  ...features().all.flatMap(({ screens = [] }) => screens),
];

export function screenNamed(name: string): FeatureScreen {
  return SCREENS.find((screen) => screen.name === name) ?? UNKNOWN_SCREEN;
}

/** The screens that have their own place in the header. The others at the highest level are in Tools. */
export const AREA_SCREENS: readonly string[] = [LAB_SCREEN.name, LEARN_SCREEN.name, 'teach'];

/** Returns one of `AREA_SCREENS`, or `tools`. An unknown screen is in no area. */
export function areaOf({ name, parent, listedAs }: FeatureScreen): string | undefined {
  if (parent !== undefined) return areaOf(screenNamed(parent));
  return AREA_SCREENS.includes(name) ? name : listedAs && 'tools';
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
