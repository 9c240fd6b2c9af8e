/** The text of the Regions view, with the text of the panel that it reuses. */
import { REGIONS_WORDS } from './index.ts';
import { OVERVIEW_EN } from './overview-en.ts';
import { OVERVIEW_ZH } from './overview-zh.ts';
import { PLACEMENT_WORDS } from './placement.ts';

export const OVERVIEW_WORDS = {
  en: { ...REGIONS_WORDS.en, ...PLACEMENT_WORDS.en, overview: OVERVIEW_EN },
  zh: { ...REGIONS_WORDS.zh, ...PLACEMENT_WORDS.zh, overview: OVERVIEW_ZH },
};
