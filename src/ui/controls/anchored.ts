/** Positions menus and tooltips. */
import { autoUpdate, computePosition, flip, offset, type Placement, type ReferenceElement, shift, size } from '@floating-ui/dom';
import { type RefObject, useLayoutEffect } from 'react';
import { topClearOf } from './clear-of.ts';

/** Pixels between a popup and its anchor, and the edge of the window. */
const GAP = 8;

/**
 * Shows an element with `popover="manual"` above the page, and keeps it beside its anchor and inside the window. It sets `--room` to the
 * height that is available. `isMoving`: the anchor may move in any animation frame. The popup changes sides rather than leave `boundary`.
 * It moves up or down rather than cover one of the elements that `keptInSight` returns.
 */
export function useAnchored(
  popup: RefObject<HTMLElement | null>,
  anchor: () => ReferenceElement | null,
  placement: Placement,
  isMoving = false,
  boundary?: Element,
  keptInSight?: () => readonly Element[],
): void {
  // biome-ignore lint/correctness/useExhaustiveDependencies: a popup keeps its anchor.
  useLayoutEffect(() => {
    const [element, reference] = [popup.current, anchor()];
    if (element === null || reference === null) return undefined;
    element.showPopover?.();
    const pixels = (value: number): string => `${value.toFixed(1)}px`;
    const limit = size({ padding: GAP, apply: ({ availableHeight }) => element.style.setProperty('--room', pixels(availableHeight)) });
    const middleware = [
      offset(GAP),
      flip({ padding: GAP, crossAxis: false, ...(boundary && { boundary }) }),
      // Beside its anchor, a popup that fits on neither side covers the anchor rather than leave the window.
      shift({ padding: GAP, crossAxis: /^(left|right)/.test(placement) }),
      limit,
    ];
    const place = async (): Promise<void> => {
      const { x, y } = await computePosition(reference, element, { placement, strategy: 'fixed', middleware });
      const obstacles = keptInSight?.().map((each) => each.getBoundingClientRect()) ?? [];
      const box = { x, y, width: element.offsetWidth, height: element.offsetHeight };
      const top = topClearOf(box, obstacles, window.innerHeight, GAP, boundary?.getBoundingClientRect());
      element.style.translate = `${pixels(x)} ${pixels(top)}`;
    };
    return autoUpdate(reference, element, () => void place(), { animationFrame: isMoving });
  }, [popup, placement, isMoving]);
}
