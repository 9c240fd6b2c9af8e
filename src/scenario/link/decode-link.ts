/** Decodes a link of any form. codec.ts describes the forms. */
import { inflate } from '../pack/inflate.ts';
import type { Decoded } from '../problem.ts';
import { decodeLinkWith, type LinkContent, type LinkLimits, type PresetLookup } from './codec.ts';
import { decodeLessonPath } from './read-lesson-link.ts';

/** Never throws: whatever the text, the answer is a scenario within the limits or one problem. */
export function decodeLink(fragment: string, presets: PresetLookup, limits?: LinkLimits): Decoded<LinkContent> {
  return decodeLinkWith({ inflate, decodeLessonPath }, fragment, presets, limits);
}
