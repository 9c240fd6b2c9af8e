/** A scene's subject as text. Links and printed files use the words of the `point` step. */
import { LIMITS, POINTED_PANELS, POINTED_PARTS, type Point } from '#sim';

export const MAX_POINTED_INDEX = 999_999_999;

export function formatPoint(point: Point): string {
  if (typeof point !== 'object') return typeof point === 'number' ? `node ${point}` : point;
  if ('entry' in point) return `entry ${point.entry}${point.at === undefined ? '' : ` at ${point.at}`}`;
  return 'link' in point ? `link ${point.link.join(' ')}` : `panel ${point.panel}`;
}

/** Returns undefined unless `formatPoint` gives this text. */
export function parsePoint(text: string): Point | undefined {
  const [first = 1, second = 1] = (text.match(/[1-9]\d{0,8}/g) ?? []).map(Number);
  const [a, b] = [Math.min(first, LIMITS.machines), Math.min(second, LIMITS.machines)];
  const candidates: readonly Point[] = [
    a,
    { entry: first },
    { entry: first, at: b },
    { link: [a, b] },
    ...POINTED_PARTS,
    ...POINTED_PANELS.map((panel) => ({ panel })),
  ];
  return candidates.find((point) => formatPoint(point) === text);
}
