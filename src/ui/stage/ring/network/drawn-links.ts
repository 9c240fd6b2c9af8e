import { useMemo } from 'react';
import type { Frame } from '#sim';
import { useStoryPicture } from '../../../state/stage-scene.ts';

/** Returns the changed links that the stage draws. A story leaves out the filters that only arrange its situation. */
export function useDrawnLinks({ links }: Pick<Frame, 'links'>): Frame['links'] {
  const hidesFilters = useStoryPicture()?.topics.includes('filters') === false;
  return useMemo(() => {
    if (!hidesFilters) return links;
    const kept = links.filter(({ cut, drops, holds }) => cut || drops.length + holds.length === 0);
    return kept.map((link) => ({ ...link, drops: [], holds: [] }));
  }, [links, hidesFilters]);
}
