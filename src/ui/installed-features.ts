/**
 * The features of this page. The entry point installs them before the rest of `ui` is evaluated, because the tables of tabs, panels and
 * views are built when their modules load.
 */
import type { ProgramLoader } from '#scenario';
import type { Feature, Screen, ScreenFeature } from './feature.ts';

/** The entry point adds one key for each feature by module augmentation, so that the compiler checks the names of tabs. */
// biome-ignore lint/suspicious/noEmptyInterface: only an interface can be augmented.
export interface FeatureIds {}

export type FeatureId = keyof FeatureIds;

interface InstalledFeatures {
  readonly all: readonly ScreenFeature[];
  /** The features that have a panel. */
  readonly list: readonly Feature<FeatureId>[];
  /** Fetches the components of a feature. Rejects if the id is unknown or the code cannot be fetched. */
  readonly fetchScreen: (id: string) => Promise<Screen>;
  readonly loadProgram: ProgramLoader;
}

let installed: InstalledFeatures | undefined;

/** Throws if features are already installed: tables that were built from the first set would not change. */
export function installFeatures(features: InstalledFeatures): void {
  if (installed !== undefined) throw new Error('The features of this page are already installed. Call installFeatures() only once.');
  installed = features;
}

/** Throws if the entry point has not installed any. */
export function features(): InstalledFeatures {
  if (installed === undefined) throw new Error('No features are installed. Import src/page-features.ts before any other module of the UI.');
  return installed;
}
