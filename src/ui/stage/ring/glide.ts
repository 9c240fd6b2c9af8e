/** Nodes glide to new places. Meanwhile, the marks that already stand at those places are hidden. */
import { type RefObject, useLayoutEffect, useRef } from 'react';
import type { StageLayout } from '#view/stage';
import { cssOffset } from '../../controls/screen-matrix.ts';

/** As long as `--time-glide`, with which the rows of the logs move. */
const GLIDE: EffectTiming = { duration: 480, easing: 'ease-in-out' };
const CHANGE: EffectTiming = { duration: 180, easing: 'ease-out' };

/** Milliseconds; a little longer than `--time-glide`. */
const FADE = 560;
const MARKS =
  '[data-part="trails"], [data-part="message-names"], [data-mark="wall"], [data-message], [data-asked], [data-link][data-drawn="true"], [data-voters]';

/** A node glides when the sides or the members change. Among many, it does when its role or class changes at a paused step. */
function timingOf(svg: SVGSVGElement): EffectTiming | undefined {
  if (matchMedia('(prefers-reduced-motion: reduce)').matches) return undefined;
  if (svg.dataset.crowd === 'true') return svg.dataset.playing === 'true' ? undefined : CHANGE;
  return svg.closest('[data-glides="true"]') === null ? undefined : GLIDE;
}

/**
 * A node's place is its `transform` attribute, which WebKit cannot animate with a CSS transition. So the node moves at once, and an
 * offset back to its previous place shrinks to nothing. The offsets of overlapping glides add up.
 */
export function useGlide(picture: RefObject<SVGSVGElement | null>, layout: StageLayout): void {
  const previous = useRef(layout);
  useLayoutEffect(() => {
    const before = previous.current.places;
    previous.current = layout;
    const svg = picture.current;
    const timing = svg && timingOf(svg);
    if (!timing) return;
    for (const [index, { x, y }] of layout.places.entries()) {
      const from = before[index];
      if (from === undefined || (from.x === x && from.y === y)) continue;
      const translate = [cssOffset(from.x - x, from.y - y, layout), cssOffset(0, 0, layout)];
      svg
        .querySelector(`[data-mark="node"][data-node="${index + 1}"]`)
        ?.animate({ translate }, { ...timing, id: 'glide', composite: 'add' });
    }
  }, [picture, layout]);
}

export function useFadeAfterGlide(picture: RefObject<SVGSVGElement | null>, { places, sectors }: StageLayout): void {
  const key = sectors.length > 0 ? '' : JSON.stringify(places);
  useLayoutEffect(() => {
    const board = picture.current?.closest('[data-glides="true"]');
    if (key === '' || !board || matchMedia('(prefers-reduced-motion: reduce)').matches) return;
    for (const mark of board.querySelectorAll(MARKS)) mark.animate([{ opacity: 0 }, { opacity: 0, offset: 0.75 }], FADE);
  }, [picture, key]);
}
