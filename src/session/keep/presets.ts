/** Gives the page one preset at a time, so that a link does not download the whole library. */
import { isRuleName, type PlayablePreset } from '#scenario';

type Library = (id: string) => PlayablePreset | undefined;

const fetched = new Map<string, PlayablePreset>();
let library: Library | undefined;

/** Called once the whole library has been loaded for another reason. After that, only the pair of a rule needs a request. */
export function providePresets(all: Library): void {
  library = all;
}

/** Returns a preset that is available without a request. */
export function loadedPreset(id: string): PlayablePreset | undefined {
  return fetched.get(id) ?? library?.(id);
}

/** Resolves to a preset that can be played with `seed`, or to undefined if there is no such preset. Rejects if it cannot be fetched. */
export async function loadPreset(id: string, seed?: number): Promise<PlayablePreset | undefined> {
  const isLoaded = (): boolean => fetched.get(id)?.playsSeed(seed) === true;
  if (isLoaded()) return loadedPreset(id);
  if (library !== undefined && !isRuleName(id)) {
    // The library's preset plays every seed.
    fetched.delete(id);
    return library(id);
  }
  const preset = await (await import('./link-codec.ts')).fetchPreset(id, seed);
  if (preset !== undefined && !isLoaded()) fetched.set(id, preset);
  return loadedPreset(id);
}
