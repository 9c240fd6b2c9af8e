/** The narrator's code and words, which load only when a range of steps may have to be told. Until then, a step describes its own event. */
import { currentUrl } from '#page/address.ts';
import { currentRoute, LAB } from '#page/route.ts';
import { Part, type Session } from '#session';
import type { NarratedRun } from '#view/step';

export const NARRATOR_PART: Part<NonNullable<NarratedRun['narrator']>> = new Part(
  async () => (await import('#view/narrator/step')).NARRATOR,
);

/** A link with a path, unlike the id of a preset, has commands whose scenes it tells. Every screen but the laboratory tells outcomes too. */
export function fetchNarratorForAddress(): void {
  if (currentRoute().screen !== LAB.screen || currentUrl().hash.includes('/')) void NARRATOR_PART.fetch();
}

/** Fetches the narrator once the run moves or changes, so that it is there before any outcome. Returns a function that ends the watch. */
export function fetchNarratorOnMove({ store }: Session): () => void {
  return store.subscribe((state, previous) => {
    const hasMoved = previous.status === 'ready' && (state.cursor !== previous.cursor || state.status === 'opening');
    if (hasMoved || state.playing) void NARRATOR_PART.fetch();
  });
}
