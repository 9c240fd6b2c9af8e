/** Installs the features in the UI. An entry point imports this module before any component. */
import { ALL_FEATURES, FEATURES, fetchScreen, type FeatureId as ListedId } from '#features';
import { fetchProgram } from '#programs';
import { installFeatures } from './ui/installed-features.ts';

declare module './ui/installed-features.ts' {
  interface FeatureIds extends Record<ListedId, true> {}
}

installFeatures({ all: ALL_FEATURES, list: FEATURES, fetchScreen, loadProgram: fetchProgram });
