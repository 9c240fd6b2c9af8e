/** The prepared experiments in the search. */
import { navigate } from '#page/route.ts';
import type { SearchEntry } from '#ui/feature.ts';
import type { BuiltInId } from '../core/built-in.ts';
import { EXPERIMENT_WORDS } from '../text/index.ts';

const [EN, ZH] = [EXPERIMENT_WORDS.en.experiments.builtIn, EXPERIMENT_WORDS.zh.experiments.builtIn];

export const SEARCH_ENTRIES: readonly SearchEntry[] = (Object.keys(EN) as BuiltInId[]).map((id) => ({
  name: id,
  experimentTitle: { en: EN[id].title, zh: ZH[id].title },
  explanation: { en: EN[id].description, zh: ZH[id].description },
  open: async () => navigate({ screen: 'experiment', parameters: { id } }),
}));
