/** Measures the lengths of links to presets and to five-minute sessions. */

import { fetchProgram } from '#programs';
import { type LinkLengths, presetLinkLengths, sessionLinkLengths } from '#testkit/scenario/sample/link-length';
import { type Context, type Figure, figure } from './benchmark.ts';

export async function benchmark({ isSmoke }: Context): Promise<readonly Figure[]> {
  const { named, packed } = await presetLinkLengths({ program: await fetchProgram() });
  // The sessions have no smaller size, and link-length.test.ts plays them.
  const sessions = isSmoke ? undefined : { 'five-minute session': await sessionLinkLengths() };
  const kinds: Record<string, LinkLengths> = { 'preset by name': named, 'preset written out': packed, ...sessions };
  return Object.entries(kinds).flatMap(([kind, { median, largest }]) => [
    figure(`${kind}: median`, median, 'chars'),
    figure(`${kind}: longest`, largest, 'chars'),
  ]);
}
