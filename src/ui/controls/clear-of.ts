/** Moves a popup up or down so that it leaves certain things in sight. */

type Rect = Pick<DOMRect, 'x' | 'y' | 'width' | 'height'>;

/** Returns the nearest `y` in the window at which the popup covers no obstacle, or its own `y` if there is none. */
export function topClearOf(popup: Rect, obstacles: readonly Rect[], windowHeight: number, gap: number): number {
  const inColumn = obstacles.filter(({ x, width }) => x < popup.x + popup.width && popup.x < x + width);
  const isClear = (top: number): boolean => inColumn.every(({ y, height }) => top + popup.height <= y || y + height <= top);
  const isInWindow = (top: number): boolean => top >= 0 && top + popup.height <= windowHeight;
  const tops = [popup.y, ...inColumn.flatMap(({ y, height }) => [y - gap - popup.height, y + height + gap])];
  tops.sort((a, b) => Math.abs(a - popup.y) - Math.abs(b - popup.y));
  return tops.find((top) => isInWindow(top) && isClear(top)) ?? popup.y;
}
