/** The texts of regions, of placement and of the Regions view. */
import { OVERVIEW_EN } from './en/overview.ts';
import { PLACEMENT_EN } from './en/placement.ts';
import { REGIONS_EN } from './en.ts';
import { OVERVIEW_ZH } from './zh/overview.ts';
import { PLACEMENT_ZH } from './zh/placement.ts';
import { REGIONS_ZH } from './zh.ts';

export const REGIONS_WORDS = {
  en: { regions: REGIONS_EN, placement: PLACEMENT_EN, overview: OVERVIEW_EN },
  zh: { regions: REGIONS_ZH, placement: PLACEMENT_ZH, overview: OVERVIEW_ZH },
};
