/** Downloads only the code that some links need in order to be decoded. public/first-visit.js requests the same files ahead. */
import { decodeLinkWith, type LinkNeeds, type PayloadReaders, type PresetLookup } from '#scenario';
import type { LinkDecoder } from './kept-runs.ts';

function notLoaded(): never {
  throw new Error('The link needs code that was not loaded for it.');
}

/** Returns a decoder for the links that have these needs. */
export async function loadDecoder(needs: readonly LinkNeeds[], presets: PresetLookup): Promise<LinkDecoder> {
  const [packed, files] = await Promise.all([
    needs.some(({ inflate }) => inflate) ? import('./packed-links.ts') : undefined,
    needs.some(({ decodeLessonPath }) => decodeLessonPath) ? import('./scenario-files.ts') : undefined,
  ]);
  const readers: PayloadReaders = { inflate: packed?.inflate ?? notLoaded, decodeLessonPath: files?.decodeLessonPath ?? notLoaded };
  return (link, limits) => decodeLinkWith(readers, link, presets, limits);
}
