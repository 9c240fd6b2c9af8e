/** Installs the features in the UI. An entry point imports this module before any component. */
import { FEATURES, fetchPage, fetchScreen, type FeatureId as ListedId } from '#features';
import { fetchProgram } from '#programs';
import { installFeatures } from './ui/installed-features.ts';

declare module './ui/installed-features.ts' {
  interface FeatureIds extends Record<ListedId, true> {}
}

installFeatures({ list: FEATURES, fetchScreen, fetchPage, loadProgram: fetchProgram });
