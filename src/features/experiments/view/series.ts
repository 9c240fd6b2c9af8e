/** How the variants differ without colour: the dashes of curves and the patterns of bars. */
import { range } from 'd3';
import { type Area, boxMark, colourOf, lineMark, type Mark, type Palette } from './marks.ts';

/** In line widths. From the ninth variant on, they repeat at a larger scale. */
const DASHES = [[], [4, 1.5], [1, 1], [4, 1, 1, 1], [8, 2], [2, 2], [4, 1, 1, 1, 1, 1], [1, 1, 1, 3]];

export function seriesLine(d: string, variant: number, palette: Palette, width: number): Mark {
  const round = Math.floor(variant / DASHES.length);
  const dashes = variant > 0 && variant % DASHES.length === 0 ? [3, 3, 1, 3] : (DASHES[variant % DASHES.length] ?? []);
  const strokeDasharray = dashes.map((length) => (length * width * (1 + 0.6 * round)).toFixed(1)).join(' ');
  return lineMark(d, colourOf(palette, variant), width, variant === 0 ? {} : { strokeDasharray });
}

/** The three lowest bits of `variant` choose rising, vertical and falling lines, and the others widen their spacing. */
export function seriesBox(box: Area, variant: number, palette: Palette, font: number): readonly Mark[] {
  const { left, right, top, bottom } = box;
  const [width, height, spacing] = [right - left, bottom - top, font * (0.45 + 0.25 * (variant >> 3))];
  const diagonals = (edge: number, direction: number): string[] =>
    range(spacing, width + height, 1.2 * spacing).map((offset) => {
      const [from, to] = [Math.max(0, offset - height), Math.min(width, offset)];
      return `M${[from, to].map((x) => `${(edge + direction * x).toFixed(1)} ${(top + offset - x).toFixed(1)}`).join('L')}`;
    });
  const lines = [
    ...(variant & 1 ? diagonals(left, 1) : []),
    ...(variant > 0 && variant % 8 === 0
      ? range(top + spacing / 2, bottom, spacing).map((y) => `M${left.toFixed(1)} ${y.toFixed(1)}h${width.toFixed(1)}`)
      : []),
    ...(variant & 4 ? diagonals(right, -1) : []),
    ...(variant & 2 ? range(left + 2, right, spacing).map((x) => `M${x} ${top}V${bottom}`) : []),
  ];
  return [boxMark(box, colourOf(palette, variant)), ...(lines.length === 0 ? [] : [lineMark(lines.join(''), palette.ground, font / 10)])];
}
