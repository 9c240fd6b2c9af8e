/** Experiments in a lecture. Their feature is loaded when one is first needed. */

import { lazy, lazyCode } from '../../controls/loading/lazy.ts';
import type { ExperimentSlides } from '../../feature.ts';
import { features } from '../../installed-features.ts';

async function loadExperiments(): Promise<ExperimentSlides | undefined> {
  return features()
    .all.find(({ experimentSlides }) => experimentSlides !== undefined)
    ?.experimentSlides?.();
}

export const useExperiments: (isWanted: boolean) => ExperimentSlides | undefined = lazyCode(loadExperiments);

export const ExperimentSlide: ExperimentSlides['Slide'] = lazy(async () => (await loadExperiments())?.Slide ?? (() => null));
