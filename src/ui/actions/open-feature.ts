import { LAB, navigate } from '#page/route.ts';
import type { ScreenFeature } from '../feature.ts';
import type { FeatureId } from '../installed-features.ts';
import { openTab } from '../tabs.ts';

/** Opens the first screen of a feature, or else its panel in the laboratory. */
export function openFeature({ id, screens: [first] = [] }: ScreenFeature): void {
  navigate(first === undefined ? LAB : { screen: first.name });
  if (first === undefined) openTab(id as FeatureId);
}
