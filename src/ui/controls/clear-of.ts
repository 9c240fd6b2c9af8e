/** Moves a popup up or down so that it leaves certain things in sight. */

type Rect = Pick<DOMRect, 'x' | 'y' | 'width' | 'height'>;

/**
 * Returns the nearest `y` in the window at which the popup covers no obstacle, or its own `y` if there is none.
 * A place within `boundary` comes first, because the page has its controls outside it.
 */
export function topClearOf(popup: Rect, obstacles: readonly Rect[], windowHeight: number, gap: number, boundary?: Rect): number {
  const inColumn = obstacles.filter(({ x, width }) => x < popup.x + popup.width && popup.x < x + width);
  const isClear = (top: number): boolean => inColumn.every(({ y, height }) => top + popup.height <= y || y + height <= top);
  const isInWindow = (top: number): boolean => top >= 0 && top + popup.height <= windowHeight;
  const tops = [popup.y, ...inColumn.flatMap(({ y, height }) => [y - gap - popup.height, y + height + gap])];
  tops.sort((a, b) => Math.abs(a - popup.y) - Math.abs(b - popup.y));
  const clearTops = tops.filter((top) => isInWindow(top) && isClear(top));
  const inBoundary = boundary && clearTops.find((top) => top >= boundary.y && top + popup.height <= boundary.y + boundary.height);
  return inBoundary ?? clearTops[0] ?? popup.y;
}
