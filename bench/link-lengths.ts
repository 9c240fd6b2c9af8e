/** Measures the lengths of links to presets and to five-minute sessions. */

import { fetchProgram } from '#programs';
import { presetLinkLengths, sessionLinkLengths } from '#scenario';
import { type Figure, figure } from './benchmark.ts';

export async function benchmark(): Promise<readonly Figure[]> {
  const { named, packed } = await presetLinkLengths({ program: await fetchProgram() });
  const kinds = { 'preset by name': named, 'preset written out': packed, 'five-minute session': await sessionLinkLengths() };
  return Object.entries(kinds).flatMap(([kind, { median, largest }]) => [
    figure(`${kind}: median`, median, 'chars'),
    figure(`${kind}: longest`, largest, 'chars'),
  ]);
}
