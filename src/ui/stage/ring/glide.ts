/** While nodes glide to new places, the marks that already stand at those places are hidden. */
import { type RefObject, useLayoutEffect } from 'react';
import type { StageLayout } from '#view/stage';

/** Milliseconds; a little longer than `--time-glide`. */
const FADE = 560;
const MARKS =
  '[data-part="trails"], [data-part="message-names"], [data-mark="wall"], [data-message], [data-asked], [data-link][data-drawn="true"], [data-voters]';

export function useFadeAfterGlide(picture: RefObject<SVGSVGElement | null>, { places, sectors }: StageLayout): void {
  const key = sectors.length > 0 ? '' : JSON.stringify(places);
  useLayoutEffect(() => {
    const board = picture.current?.closest('[data-glides="true"]');
    if (key === '' || !board || matchMedia('(prefers-reduced-motion: reduce)').matches) return;
    for (const mark of board.querySelectorAll(MARKS)) mark.animate([{ opacity: 0 }, { opacity: 0, offset: 0.75 }], FADE);
  }, [picture, key]);
}
