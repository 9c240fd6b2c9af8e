/** Places each curve's label beside it, where it covers the least. */

import { least, range, sum } from 'd3';
import { textWidth } from '#view/drawing';
import { type Area, areaOf, boxMark, colourOf, lineMark, type Mark, type PlotStyle, type Point, shortened, textMark } from './marks.ts';

/** The distances of a label from its curve, in font sizes. A line connects the two if they are far apart or another curve is near. */
const GAPS = [0.9, 1.8, 3, 5, 8];
const HEIGHTS = range(0.06, 0.96, 0.06);

/** Labels that are closer than this many pixels would read as one. */
const SPACING = 8;

function overlap(a: Area, b: Area): boolean {
  return a.left < b.right + SPACING && b.left < a.right + SPACING && a.top < b.bottom && b.top < a.bottom;
}

/** `traces` has the points along each curve, from the bottom up. No label stands at a height in `reserved`. */
export function labelMarks(
  labels: readonly string[],
  traces: readonly (readonly Point[])[],
  style: PlotStyle,
  reserved: readonly number[] = [],
): readonly Mark[] {
  const { font, palette } = style;
  const area = areaOf(style);
  const rows = HEIGHTS.map((share) => {
    const y = area.bottom + share * (area.top - area.bottom);
    return { share, y, occupied: traces.map((trace) => trace.filter((point) => Math.abs(point[1] - y) < 0.6 * font).map(([x]) => x)) };
  });
  const placed: Area[] = [];
  return labels.flatMap((whole, variant) => {
    const label = shortened(whole, font, (area.right - area.left) / 2);
    const width = textWidth(label, font);
    const candidates = rows.flatMap(({ share, y, occupied }) => {
      const x = traces[variant]?.find((point) => point[1] <= y)?.[0];
      if (x === undefined || reserved.some((height) => Math.abs(height - y) < font)) return [];
      return GAPS.flatMap((gap) => [gap, -gap]).map((gap) => {
        const edge = x + gap * font;
        const left = gap > 0 ? edge : edge - width;
        const box = { left, right: left + width, top: y - 0.6 * font, bottom: y + 0.6 * font };
        const withLine = { ...box, left: Math.min(x, left), right: Math.max(x, box.right) };
        const covered = sum(occupied, (xs) => xs.filter((at) => at > left - 2 && at < box.right + 2).length);
        const isNear = (at: number): boolean => at > Math.min(x - 2, left - font) && at < Math.max(x + 2, box.right + font);
        const neighbours = occupied.filter((xs, other) => other !== variant && xs.some(isNear)).length;
        const clashes = placed.filter((other) => overlap(withLine, other)).length + (left < area.left || box.right > style.width ? 2 : 0);
        const cost = 1_000 * clashes + 2 * covered + 2 * neighbours + Math.abs(gap) + Math.abs(share - 0.5);
        return { x, y, edge, gap, box, withLine, cost, needsLine: Math.abs(gap) > 1 || neighbours > 0 };
      });
    });
    const best = least(candidates, ({ cost }) => cost);
    if (best === undefined || label === '') return [];
    const { x, y, edge, gap, box } = best;
    placed.push(best.withLine);
    const colour = colourOf(palette, variant);
    const connector = [
      lineMark(`M${x} ${y}H${edge - 4 * Math.sign(gap)}`, colour, font / 12),
      lineMark(`M${x} ${y}h0.1`, colour, font / 2, { strokeLinecap: 'round' }),
    ];
    return [
      boxMark(box, palette.ground, 0.85),
      ...(best.needsLine ? connector : []),
      textMark(label, [edge, y + 0.35 * font], colour, { fontWeight: 600, textAnchor: gap > 0 ? 'start' : 'end' }),
    ];
  });
}
