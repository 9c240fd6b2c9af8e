/** Positions menus and tooltips. */
import {
  autoUpdate,
  computePosition,
  flip,
  offset,
  type Placement,
  type Platform,
  platform,
  type Rect,
  type ReferenceElement,
  shift,
  size,
} from '@floating-ui/dom';
import { type RefObject, useLayoutEffect } from 'react';
import { magnified } from './magnified.ts';

/** Pixels between a popup and its anchor, and the edge of the window. */
const GAP = 8;

/** Measures in window pixels throughout, because a large screen zooms the page. */
const PLATFORM: Platform = {
  ...platform,
  getScale: () => ({ x: 1, y: 1 }),
  convertOffsetParentRelativeRectToViewportRelativeRect: ({ rect }) => rect,
  getDimensions: (element) => element.getBoundingClientRect(),
  getClippingRect: () => ({ x: 0, y: 0, width: innerWidth, height: innerHeight }),
  getElementRects: ({ reference, floating }) => ({ reference: rectOf(reference), floating: { ...rectOf(floating), x: 0, y: 0 } }),
};

function rectOf(element: ReferenceElement): Rect {
  const { x, y, width, height } = element.getBoundingClientRect();
  return { x, y, width, height };
}

/**
 * Shows an element with `popover="manual"` above the page, and keeps it beside its anchor and inside the window. It sets `--room` to the
 * height that is available. `isMoving`: the anchor may move in any animation frame.
 */
export function useAnchored(
  popup: RefObject<HTMLElement | null>,
  anchor: () => ReferenceElement | null,
  placement: Placement,
  isMoving = false,
): void {
  // biome-ignore lint/correctness/useExhaustiveDependencies: a popup keeps its anchor.
  useLayoutEffect(() => {
    const [element, reference] = [popup.current, anchor()];
    if (element === null || reference === null) return undefined;
    element.showPopover?.();
    const pixels = (value: number): string => `${(value / magnified(document.body)).toFixed(1)}px`;
    const limit = size({ padding: GAP, apply: ({ availableHeight }) => element.style.setProperty('--room', pixels(availableHeight)) });
    const middleware = [offset(GAP), flip({ padding: GAP, crossAxis: false }), shift({ padding: GAP }), limit];
    const place = async (): Promise<void> => {
      const { x, y } = await computePosition(reference, element, { placement, strategy: 'fixed', middleware, platform: PLATFORM });
      element.style.translate = `${pixels(x)} ${pixels(y)}`;
    };
    return autoUpdate(reference, element, () => void place(), { animationFrame: isMoving });
  }, [popup, placement, isMoving]);
}
