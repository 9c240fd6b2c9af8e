/** The features of the page. Each is a folder here and one line in list.ts. Only entry points import this module. */
import type { Feature, ScreenFeature } from '#ui/feature.ts';
import * as LIST from './list.ts';

export type { Feature, Screen } from '#ui/feature.ts';
export { fetchScreen } from './screens.ts';

/** `never` if the list is empty. */
type Listed = Extract<(typeof LIST)[keyof typeof LIST], Feature>;

export type FeatureId = Listed['id'];
export const ALL_FEATURES: readonly ScreenFeature[] = Object.values(LIST);
/** The features that have a panel. */
export const FEATURES: readonly Feature<FeatureId>[] = Object.values<object>(LIST).filter((each): each is Listed => 'dock' in each);
